import Checkers
import Persistence
import Simulator
import Vocabulary

/// Runs `Durable` around a `LaterServer`, and checks what it recovers after a crash. It knows no file format.
///
/// Once an event's reply is out, the whole new state must survive. Until then, only what the old and the new state have
/// in common must. A compaction has no reply, so a design may keep the entries on disk instead of the snapshot.
struct CrashingRun {
  enum Crashes {
    case atEnd, everywhere
    /// After each crash, the server also saves a snapshot and an entry over whatever files were left.
    case everywhereAndContinuing
  }

  private var server: Durable<LaterServer>
  private var state = LaterState()
  private var synced = MemoryDisk()
  private var unsynced: [DiskWrite] = []
  private var history: [String] = []

  private static let lease = Effect.arm(Timer("lease"), .milliseconds(135) ... .milliseconds(135))

  init() throws {
    let effects: [Effect]
    (server, effects) = try Self.boot(from: DiskImage())
    for effect in effects { try write(effect) }
  }

  private static func boot(from disk: DiskImage) throws -> (Durable<LaterServer>, [Effect]) {
    try Durable.boot(1, in: Configuration(voters: [1, 2, 3]), settings: Settings(), from: disk)
  }

  /// Delivers an event, performs its effects, and crashes copies of the server on the way.
  ///
  /// - Parameter change: replaces the event's usual change of state.
  mutating func perform(
    _ event: LaterEvent, crashing crashes: Crashes = .atEnd, _ change: ((inout LaterState) -> Void)? = nil
  ) throws {
    var promised = state.persistent
    let base = promised.base
    if let change { change(&state) } else { state.apply(event) }
    history.append(event.rawValue)
    let replies = replies(to: event)
    let effects = try deliver(event, returning: replies)
    for (count, effect) in zip(1..., effects) {
      try write(effect)
      if effect != Self.lease, replies.contains(effect) { promised = state.persistent }
      // A sync only rules out some of the disks that a crash after the previous effect could leave.
      guard count == effects.count || crashes != .atEnd && effect != .sync && effect != Self.lease else { continue }
      for writes in survivingWrites {
        var run = self
        // Other tests check that a server can start after an interrupted write of an ordinary event.
        if state.persistent.base == base, writes != unsynced, !canStart(keeping: writes) { continue }
        try run.crash(keeping: writes, promised: promised, "crashed after effect \(count) of \(effects.count)")
        guard crashes == .everywhereAndContinuing else { continue }
        for next in [LaterEvent.compactAll, .serveClient] { try run.perform(next) }
      }
    }
    try expect(effects, toPassOn: replies)
  }

  mutating func restart() throws { try crash(keeping: unsynced, promised: state.persistent, "restarted") }

  /// Flips a bit in each byte of each file. The server may refuse to start, but must not start with a wrong state.
  func damageEveryByte() throws {
    for (file, bytes) in synced.files().sorted(by: { $0.key < $1.key }) {
      for offset in bytes.indices {
        var (run, image) = (self, synced.image)
        image.files[file]?[offset] ^= 0x10
        guard let (server, _) = try? Self.boot(from: image) else { continue }
        run.server = server
        run.history.append("restarted with a flipped bit in byte \(offset) of \"\(file)\"")
        try run.expectRecovery(of: state.persistent)
      }
    }
  }

  // MARK: Events

  /// The effects by which others learn of the new state.
  private func replies(to event: LaterEvent) -> [Effect] {
    let (term, last) = (state.persistent.term, state.persistent.lastPosition)
    let heartbeat = AppendEntries(term: term, previous: last, commitIndex: last.index)
    return switch event {
    case .vote: [.send(.requestVoteReply(RequestVote.Reply(term: term, granted: true)), to: 64)]
    case .lead: [Self.lease, .send(.appendEntries(heartbeat), to: 2), .apply(Entry(term: term, .noop), at: last.index)]
    case .receiveCommands, .receiveConfigurations, .overwrite:
      [.send(.appendEntriesReply(heartbeat.reply(.matched(through: last.index), in: term)), to: 2)]
    case .serveClient: [.respond(Response(to: 1, .done([]), members: [1], asOf: 1), to: 1)]
    case .commitLater: [.apply(Entry(term: term, .command([1])), at: last.index)]
    case .changeMembers: [.announce(.done(Configuration(voters: [1], learners: [2])))]
    case .compactSome, .compactAll: []
    case .install: [.send(.installSnapshotReply(.init(term: term, outcome: .installed(through: last.index))), to: 2)]
    }
  }

  private mutating func deliver(_ event: LaterEvent, returning effects: [Effect]) throws -> [Effect] {
    let new = state.persistent
    let (_, others) = server.handle { inner in
      inner.isIdleLeader = event == .lead && new == inner.persistent
      (inner.nextState, inner.nextEffects) = (new, effects)
      return ((), [])
    }
    for effect in others { try write(effect) }
    switch (event, new.snapshot) {
    case (.vote, _): return server.receive(.requestVote(RequestVote(term: new.term, last: new.lastPosition)), from: 64)
    case (.lead, _): return server.timerFired(.election)
    case (.serveClient, _): return server.receive(Request(number: 1, .command([1], in: 1)), from: 1)
    case (.commitLater, _):
      let reply = AppendEntries.Reply(term: new.term, outcome: .matched(through: new.lastPosition.index))
      return server.propose([1]).1 + server.receive(.appendEntriesReply(reply), from: 2)
    case (.changeMembers, _): return server.handle { ((), $0.advance()) }.1
    case (.compactSome, _), (.compactAll, _): return server.compact(through: new.base.index, new.snapshot?.data ?? []).1
    case (.install, let snapshot?):
      let chunk = InstallSnapshot(
        term: new.term, snapshot: snapshot.metadata, offset: 0, data: snapshot.data, isLast: true)
      return server.receive(.installSnapshot(chunk), from: 2)
    default:
      let request = AppendEntries(term: new.term, previous: new.base, entries: new.entries, commitIndex: new.base.index)
      return server.receive(.appendEntries(request), from: 2)
    }
  }

  private func expect(_ effects: [Effect], toPassOn replies: [Effect]) throws {
    try require(
      replies.allSatisfy(effects.contains), .progress(.persistBeforeReply),
      "\(story) Expected `Durable` to pass on the inner server's effects, but it returned \(effects).")
    try require(
      !effects.prefix { $0 != Self.lease }.contains {
        if case .send = $0 { replies.contains(Self.lease) } else { false }
      },
      .safety(.persistBeforeReply),
      """
      The inner server armed a timer and then sent a heartbeat. Expected `Durable` to keep that order, but the \
      heartbeat came first. In lab 8, a lease would then outlast the followers' promises, and allow stale reads.
      """)
  }

  // MARK: Crashes

  private mutating func write(_ effect: Effect) throws {
    if case .write(let write) = effect { unsynced.append(write) }
    guard effect == .sync else { return }
    for write in unsynced { try synced.perform(write) }
    try synced.sync()
    unsynced = []
  }

  /// What a crash may leave of the unsynced writes: all, all but one, none, or all with one torn.
  private var survivingWrites: [[DiskWrite]] {
    var cases = [unsynced] + unsynced.indices.map { Array(unsynced[..<$0] + unsynced[($0 + 1)...]) }
    if unsynced.count > 1 { cases.append([]) }
    for case (let place, .bytes(let bytes, let file, let offset)) in unsynced.enumerated() {
      var writes = unsynced
      writes[place] = .bytes(Array(bytes.prefix(bytes.count / 2)), of: file, at: offset)
      cases.append(writes)
    }
    return cases
  }

  private func canStart(keeping writes: [DiskWrite]) -> Bool {
    var disk = synced
    for write in writes { try? disk.perform(write) }
    return (try? Self.boot(from: disk.image)) != nil
  }

  /// Crashes and restarts the server. Copies of it crash a second time while it repairs its files.
  private mutating func crash(keeping writes: [DiskWrite], promised: PersistentState, _ description: String) throws {
    for effect in try start(keeping: writes, promised: promised, description) {
      try write(effect)
      guard case .write = effect else { continue }
      for writes in survivingWrites where canStart(keeping: writes) {
        var run = self
        _ = try run.start(keeping: writes, promised: promised, "crashed again during its startup")
      }
    }
    state.recover(server.persistent)
  }

  private mutating func start(keeping writes: [DiskWrite], promised: PersistentState, _ description: String) throws
    -> [Effect]
  {
    history.append(description + (writes == unsynced ? "" : " with a loss of unsynced data"))
    unsynced = writes
    try write(.sync)
    let effects: [Effect]
    do {
      (server, effects) = try Self.boot(from: synced.image)
    } catch {
      // If only the state of later labs is unreadable, a cluster works until all of its servers lose their data.
      throw Violation(
        state.isBeyondLab2 ? .safety(.recovery) : .progress(.recovery),
        "\(story) Expected it to recover its state, but it cannot start: \(cause(of: error))")
    }
    try expectRecovery(of: promised)
    return effects
  }

  private func expectRecovery(of promised: PersistentState) throws {
    let (found, new) = (server.persistent, state.persistent)
    let keepsVote = found.term == promised.term && (promised.vote == nil || found.vote == promised.vote)
    let logs = [promised, new].map { state.log(of: $0) ?? [] }
    let shared = zip(logs[0], logs[1]).prefix { $0 == $1 }.count
    let nearest = found.base == new.base || found.entries == new.entries ? new : promised
    let keepsLog = state.log(of: found).map { log in log.count >= shared && logs.contains { $0.starts(with: log) } }
    try require(
      (found.term > promised.term || keepsVote) && keepsLog == true, .safety(.recovery),
      """
      \(story) It then recovered the wrong state: \(difference(of: found, from: nearest)). \
      In later labs, it could vote twice, lose committed entries, or count the wrong voters.
      """,
      advice: """
        Save all of `persistent` before any reply, whatever the event. When you rewrite the file for a snapshot, it \
        must be complete and synced before it replaces the old one.
        """)
  }

  private var story: String { "A server inside `Durable` \(history.suffix(4).joined(separator: ", then "))." }
}
