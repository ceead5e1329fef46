import Checkers
import Persistence
import Simulator
import Vocabulary

/// Checks what a server recovers after a crash. The server is `Durable`, which saves the state of an inner server to
/// disk, around `LaterLabServer`, a stub whose state the test sets. It works with any file format.
///
/// Once the server has sent an event's reply, the whole new state must survive a crash. Until then, only what the old
/// and the new state have in common must survive. A compaction has no reply, so a design may keep the entries on disk
/// instead of the snapshot.
struct CrashingRun {
  /// The points in an event at which copies of the server crash.
  enum Crashes {
    /// After the last effect.
    case atEnd
    /// After each effect.
    case everywhere
    /// After each effect. The restarted server also saves a snapshot and an entry over whatever files were left.
    case everywhereAndContinuing
  }

  private var server: Durable<LaterLabServer>
  /// The state that the server should have.
  private var state = LaterLabState()
  private var syncedDisk = MemoryDisk()
  private var unsyncedWrites: [DiskWrite] = []
  /// What has happened to the server so far, for failure messages.
  private var pastEvents: [String] = []

  /// Lab 8's leader arms this timer before it sends a heartbeat. `Durable` must not reorder the two.
  private static let armLeaseTimer = Effect.arm(Timer("lease"), .milliseconds(135) ... .milliseconds(135))

  init() throws {
    let effects: [Effect]
    (server, effects) = try Self.boot(from: DiskImage())
    for effect in effects { try applyToDisk(effect) }
  }

  private static func boot(from disk: DiskImage) throws -> (Durable<LaterLabServer>, [Effect]) {
    try Durable.boot(1, in: Configuration(voters: [1, 2, 3]), settings: Settings(), from: disk)
  }

  /// Delivers an event, performs its effects, and crashes copies of the server between them.
  ///
  /// - Parameter change: replaces the event's usual change of state.
  mutating func perform(
    _ event: LaterLabEvent, crashing crashes: Crashes = .atEnd, _ change: ((inout LaterLabState) -> Void)? = nil
  ) throws {
    // The latest state that the server has revealed to others, and therefore must not lose.
    var acknowledged = state.persistent
    let oldBase = acknowledged.base
    if let change { change(&state) } else { state.apply(event) }
    pastEvents.append(event.rawValue)
    let replies = replies(to: event)
    let effects = try deliver(event, returning: replies)

    for (effectCount, effect) in zip(1..., effects) {
      try applyToDisk(effect)
      if effect != Self.armLeaseTimer, replies.contains(effect) { acknowledged = state.persistent }
      // A sync only rules out some of the disks that a crash after the previous effect could leave.
      let isCrashPoint = crashes != .atEnd && effect != .sync && effect != Self.armLeaseTimer
      guard isCrashPoint || effectCount == effects.count else { continue }
      for writes in crashOutcomes {
        var copy = self
        // Other tests check that a server can start after an interrupted write of an ordinary event.
        if state.persistent.base == oldBase, writes != unsyncedWrites, !canStart(keeping: writes) { continue }
        try copy.crash(
          keeping: writes, acknowledged: acknowledged, "crashed after effect \(effectCount) of \(effects.count)")
        guard crashes == .everywhereAndContinuing else { continue }
        for next in [LaterLabEvent.compactAll, .serveClient] { try copy.perform(next) }
      }
    }
    try expect(effects, toPassOn: replies)
  }

  /// Restarts the server without losing any writes.
  mutating func restart() throws { try crash(keeping: unsyncedWrites, acknowledged: state.persistent, "restarted") }

  /// Flips a bit in each byte of each file. The server may refuse to start, but must not start with a wrong state.
  func damageEveryByte() throws {
    for (file, bytes) in syncedDisk.files().sorted(by: { $0.key < $1.key }) {
      for offset in bytes.indices {
        var copy = self
        var image = syncedDisk.image
        image.files[file]?[offset] ^= 0x10
        guard let (server, _) = try? Self.boot(from: image) else { continue }
        copy.server = server
        copy.pastEvents.append("restarted with a flipped bit in byte \(offset) of \"\(file)\"")
        try copy.expectRecovery(of: state.persistent)
      }
    }
  }

  // MARK: Events

  /// Returns the effects that reveal the new state to other servers, clients or the state machine.
  private func replies(to event: LaterLabEvent) -> [Effect] {
    let term = state.persistent.term
    let last = state.persistent.lastPosition
    let heartbeat = AppendEntries(term: term, previous: last, commitIndex: last.index)
    return switch event {
    case .vote: [.send(.requestVoteReply(RequestVote.Reply(term: term, granted: true)), to: 64)]
    case .lead:
      [Self.armLeaseTimer, .send(.appendEntries(heartbeat), to: 2), .apply(Entry(term: term, .noop), at: last.index)]
    case .receiveCommands, .receiveConfigurations, .overwrite:
      [.send(.appendEntriesReply(heartbeat.reply(.matched(through: last.index), in: term)), to: 2)]
    // A response to a client's request. Its contents do not matter here.
    case .serveClient: [.respond(Response(to: 1, .done([]), members: [1], asOf: 1), to: 1)]
    case .commitLater: [.apply(Entry(term: term, .command([1])), at: last.index)]
    // A report to the administrator that a membership change is complete.
    case .changeMembers: [.announce(.done(Configuration(voters: [1], learners: [2])))]
    case .compactSome, .compactAll: []
    case .install: [.send(.installSnapshotReply(.init(term: term, outcome: .installed(through: last.index))), to: 2)]
    }
  }

  /// Prepares the inner server to adopt the new state and return `effects`, and then calls the method of `Durable` that
  /// corresponds to the event. Returns the effects of that call.
  private mutating func deliver(_ event: LaterLabEvent, returning effects: [Effect]) throws -> [Effect] {
    let newState = state.persistent
    let (_, setupEffects) = server.handle { inner in
      inner.isIdleLeader = event == .lead && newState == inner.persistent
      inner.nextState = newState
      inner.nextEffects = effects
      return ((), [])
    }
    for effect in setupEffects { try applyToDisk(effect) }

    switch (event, newState.snapshot) {
    case (.vote, _):
      return server.receive(.requestVote(RequestVote(term: newState.term, last: newState.lastPosition)), from: 64)
    case (.lead, _): return server.timerFired(.election)
    case (.serveClient, _): return server.receive(Request(number: 1, .command([1], in: 1)), from: 1)
    case (.commitLater, _):
      let reply = AppendEntries.Reply(term: newState.term, outcome: .matched(through: newState.lastPosition.index))
      let (_, proposalEffects) = server.propose([1])
      return proposalEffects + server.receive(.appendEntriesReply(reply), from: 2)
    case (.changeMembers, _):
      let (_, changeEffects) = server.handle { inner in ((), inner.advance()) }
      return changeEffects
    case (.compactSome, _), (.compactAll, _):
      let (_, compactionEffects) = server.compact(through: newState.base.index, newState.snapshot?.data ?? [])
      return compactionEffects
    case (.install, let snapshot?):
      let chunk = InstallSnapshot(
        term: newState.term, snapshot: snapshot.metadata, offset: 0, data: snapshot.data, isLast: true)
      return server.receive(.installSnapshot(chunk), from: 2)
    default:
      let request = AppendEntries(
        term: newState.term, previous: newState.base, entries: newState.entries, commitIndex: newState.base.index)
      return server.receive(.appendEntries(request), from: 2)
    }
  }

  /// Checks that `Durable` returns all of the inner server's effects, and arms the lease timer before any send.
  private func expect(_ effects: [Effect], toPassOn replies: [Effect]) throws {
    try require(
      replies.allSatisfy(effects.contains), .progress(.persistBeforeReply),
      "\(context) Expected `Durable` to pass on the inner server's effects, but it returned \(effects).")
    let effectsBeforeTimer = effects.prefix { $0 != Self.armLeaseTimer }
    let sendsBeforeTimer = effectsBeforeTimer.contains { if case .send = $0 { true } else { false } }
    try require(
      !(replies.contains(Self.armLeaseTimer) && sendsBeforeTimer), .safety(.persistBeforeReply),
      """
      The inner server armed a timer and then sent a heartbeat. Expected `Durable` to keep that order, but the \
      heartbeat came first. In lab 8, a lease would then outlast the followers' promises, and allow stale reads.
      """)
  }

  // MARK: Crashes

  /// Buffers a write, or makes the buffered writes durable on a sync. Other effects are ignored.
  private mutating func applyToDisk(_ effect: Effect) throws {
    if case .write(let write) = effect { unsyncedWrites.append(write) }
    guard effect == .sync else { return }
    for write in unsyncedWrites { try syncedDisk.perform(write) }
    try syncedDisk.sync()
    unsyncedWrites = []
  }

  /// The writes that may survive a crash: all unsynced writes, all but one, none, or all with one of them cut in half.
  private var crashOutcomes: [[DiskWrite]] {
    var outcomes =
      [unsyncedWrites] + unsyncedWrites.indices.map { Array(unsyncedWrites[..<$0] + unsyncedWrites[($0 + 1)...]) }
    if unsyncedWrites.count > 1 { outcomes.append([]) }
    for case (let index, .bytes(let bytes, let file, let offset)) in unsyncedWrites.enumerated() {
      var writes = unsyncedWrites
      writes[index] = .bytes(Array(bytes.prefix(bytes.count / 2)), of: file, at: offset)
      outcomes.append(writes)
    }
    return outcomes
  }

  /// Returns whether the server starts after a crash in which only these unsynced writes survive.
  private func canStart(keeping writes: [DiskWrite]) -> Bool {
    var disk = syncedDisk
    for write in writes { try? disk.perform(write) }
    return (try? Self.boot(from: disk.image)) != nil
  }

  /// Crashes and restarts the server. Copies of it crash a second time while it repairs its files.
  private mutating func crash(keeping writes: [DiskWrite], acknowledged: PersistentState, _ description: String) throws
  {
    for effect in try start(keeping: writes, acknowledged: acknowledged, description) {
      try applyToDisk(effect)
      guard case .write = effect else { continue }
      for writes in crashOutcomes where canStart(keeping: writes) {
        var copy = self
        _ = try copy.start(keeping: writes, acknowledged: acknowledged, "crashed again during its startup")
      }
    }
    state.recover(server.persistent)
  }

  /// Starts the server from the synced files and the surviving `writes`, and checks the recovered state. Returns the
  /// effects of the startup, which are not performed yet.
  private mutating func start(keeping writes: [DiskWrite], acknowledged: PersistentState, _ description: String) throws
    -> [Effect]
  {
    pastEvents.append(description + (writes == unsyncedWrites ? "" : " with a loss of unsynced data"))
    unsyncedWrites = writes
    try applyToDisk(.sync)
    let effects: [Effect]
    do {
      (server, effects) = try Self.boot(from: syncedDisk.image)
    } catch {
      // If only the state of later labs (a snapshot or a configuration entry) is unreadable, a cluster works until all
      // of its servers lose their data.
      throw Violation(
        state.isBeyondLab2 ? .safety(.recovery) : .progress(.recovery),
        "\(context) Expected it to recover its state, but it cannot start: \(cause(of: error))")
    }
    try expectRecovery(of: acknowledged)
    return effects
  }

  /// Checks that the server has recovered at least the acknowledged state, and no entry that it never had.
  private func expectRecovery(of acknowledged: PersistentState) throws {
    let recovered = server.persistent
    let newState = state.persistent
    let keepsVote =
      recovered.term == acknowledged.term && (acknowledged.vote == nil || recovered.vote == acknowledged.vote)

    // The recovered log must be a prefix of the acknowledged log or the new one, and include all that those two share.
    let acknowledgedLog = state.log(of: acknowledged) ?? []
    let newLog = state.log(of: newState) ?? []
    let sharedCount = zip(acknowledgedLog, newLog).prefix { $0 == $1 }.count
    let keepsLog = state.log(of: recovered).map { log in
      log.count >= sharedCount && (acknowledgedLog.starts(with: log) || newLog.starts(with: log))
    }

    // A failure message compares the recovered state with the one that it resembles more.
    let closestState =
      recovered.base == newState.base || recovered.entries == newState.entries ? newState : acknowledged
    try require(
      (recovered.term > acknowledged.term || keepsVote) && keepsLog == true, .safety(.recovery),
      """
      \(context) It then recovered the wrong state: \(difference(of: recovered, from: closestState)). \
      In later labs, it could vote twice, lose committed entries, or count the wrong voters.
      """,
      advice: """
        Save all of `persistent` before any reply, whatever the event. When you rewrite the file for a snapshot, it \
        must be complete and synced before it replaces the old one.
        """)
  }

  /// The first sentence of a failure message, which lists the last four events.
  private var context: String { "A server inside `Durable` \(pastEvents.suffix(4).joined(separator: ", then "))." }
}
