import Dispatch
import FileDisk
import Vocabulary

/// A server together with the state that its host keeps for it: timers, queued events and pending effects.
///
/// A process runs one server per group. Each group is an independent Raft cluster with its own leader, log and members.
final class HostedServer<Server: ProcessServer> {
  /// The group to which the server belongs.
  let group: GroupID
  var server: Server
  /// When each armed timer expires.
  var timers: [Timer: MonotonicInstant] = [:]
  /// The events waiting to be handled.
  var messages: [(Message, from: ServerID)] = []
  var requests: [(Request, from: ClientID)] = []
  /// Whether the server has armed `Timer.work`.
  var hasWork = false
  /// The effects waiting for the next group commit.
  var effects: GroupCommit
  /// The administrators waiting for a result.
  var waiting = WaitingOrders()
  /// Set while the server is kept out of elections, because its folder is a copy.
  var quarantine: Quarantine?
  /// The reset in progress, and the survey of the peers on which it or the quarantine is waiting.
  var reset: PendingReset?
  var survey: PeerSurvey?
  /// Why the server must stop, if a leader has contradicted one of its committed entries.
  private(set) var conflict: String?
  /// The commit index that the folder recorded before this start. Raft itself does not persist it.
  private let savedCommitIndex: Index
  /// The work waiting for the background thread.
  private var isSnapshotDue = false
  private var arrivedSnapshot: (lastChunk: InstallSnapshot, sender: ServerID)?
  /// The work in progress on the background thread.
  private var longEvent: BackgroundSnapshot<Server>?
  /// Why the server's latest snapshot was discarded, or nil if it was usable.
  private(set) var snapshotFailure: String?
  /// Why a leader's snapshot cannot be restored. The server must stop, and has kept its log.
  private var installationFailure: String?
  /// The digest of the latest snapshot, until it has been compared and sent to the peers.
  var newDigest: StateDigest?
  var digests = DigestComparison()
  /// Whether the server has written to disk since the background thread copied it, which makes the copy stale.
  private var hasWritten = false
  /// The server's status when its latest effects had been performed. This term and this log are durable.
  private var durable: Status?
  private var role: Role?
  /// The followers that the server, as leader, does not need for a quorum.
  private(set) var spares = SpareFollowers()

  /// Hosts a newly started server with its startup effects.
  init(of group: GroupID, _ server: Server, _ effects: [Effect], committedThrough index: Index = .zero) {
    self.group = group
    self.server = server
    savedCommitIndex = index
    self.effects = GroupCommit()
    self.effects.add(effects)
  }

  // MARK: Events

  func fireTimers(at now: MonotonicInstant) {
    guard let first = timers.values.min(), first <= now else { return }
    let due = timers.filter { $0.value <= now }.sorted { ($0.value, $0.key.name) < ($1.value, $1.key.name) }
    for (timer, _) in due where !effects.supersedes(timer) {
      timers[timer] = nil
      if timer == .heartbeat, let durable { spares.reconsider(after: durable.last.index) }
      if timer == .election, let quarantine {
        effects.add([.arm(.election, quarantine.timeout)])
      } else {
        effects.add(server.timerFired(timer))
      }
    }
  }

  func handleMessages() {
    guard !messages.isEmpty else { return }
    defer { messages.removeAll(keepingCapacity: true) }
    for (message, sender) in messages where quarantine?.admits(message) ?? true {
      conflict = conflict ?? contradiction(in: message, from: sender)
      guard conflict == nil else { return }
      if case .installSnapshot(let chunk) = message, chunk.isLast {
        // The leader retransmits the chunk, so it can be dropped while the background thread is busy.
        if longEvent == nil { arrivedSnapshot = (chunk, sender) }
      } else {
        effects.add(server.receive(message, from: sender))
      }
    }
  }

  /// Describes how a message from a current leader contradicts a committed entry, if it does.
  private func contradiction(in message: Message, from leader: ServerID) -> String? {
    guard message.kind == .appendEntries || message.kind == .installSnapshot else { return nil }
    let status = server.statusWithoutCopy()
    // The common case: entries that extend the log cannot contradict it.
    if case .appendEntries(let request) = message, request.previous == status.last { return nil }
    let log = committedLog
    guard message.term >= status.term, let position = log.firstConflict(in: message) else { return nil }
    return
      "its log\(group > 0 ? " of group \(group)" : "") is committed through \(log.committed.words), but the leader "
      + "\(leader) has a conflicting entry at \(position.words), probably after a reset or a restore. Keep this "
      + "folder, because it may have the only copy of acknowledged writes"
  }

  /// The log, with the highest index that the server has ever known to be committed.
  var committedLog: CommittedLog {
    CommittedLog(server.persistent, committedThrough: max(savedCommitIndex, server.statusWithoutCopy().commitIndex))
  }

  /// Handles queued requests until the time or size limit is reached. The rest wait for the next round, so that a few
  /// large requests cannot delay heartbeats.
  func handleRequests() {
    guard !requests.isEmpty else { return }
    let end = MonotonicInstant.now + .milliseconds(5)
    var (handled, bytes) = (0, 0)
    repeat {
      let (request, client) = requests[handled]
      effects.add(server.receive(request, from: client))
      if case .command(let command, _) = request.call { bytes += command.count }
      handled += 1
    } while handled < requests.count && bytes < 1 << 21 && .now < end
    requests.removeFirst(handled)
    guard !requests.isEmpty else { return }
    // A client makes one call at a time and retries it while waiting, so keep only its latest request.
    let latest = Dictionary(requests.map { ($0.from, $0.0) }) { $1.number >= $0.number ? $1 : $0 }
    var seen: Set<ClientID> = []
    requests = requests.compactMap { _, client in
      seen.insert(client).inserted ? latest[client].map { ($0, from: client) } : nil
    }
  }

  /// Lets the server do its deferred work until the deadline, but at least one step.
  ///
  /// A request for a snapshot ends the work early, so that the snapshot is of exactly the requested state.
  func work(until deadline: MonotonicInstant) {
    var needsSnapshot = false
    repeat {
      var step = server.timerFired(.work)
      let count = step.count
      step.removeAll { if case .arm(.work, _) = $0 { true } else { false } }
      hasWork = step.count < count
      needsSnapshot = step.contains { if case .takeSnapshot = $0 { true } else { false } }
      effects.add(step)
    } while hasWork && !needsSnapshot && .now < deadline
  }

  // MARK: Snapshots

  /// The members whose states differed from this server's in the latest comparison.
  var divergentPeers: ServerSet { digests.divergent.isEmpty ? [] : digests.divergent.intersection(members) }

  /// Whether the background thread is working for this server.
  var hasLongEvent: Bool { longEvent != nil }

  /// Whether work is waiting for the background thread.
  var needsLongEvent: Bool { isSnapshotDue || arrivedSnapshot != nil }

  /// The background thread's activity, using braft's names.
  var snapshotStatus: String {
    switch longEvent?.event {
    case .snapshotDue?: "saving"
    case .snapshotArrived?: "loading"
    case nil: "idle"
    }
  }

  /// Requests a snapshot, unless one is already being taken.
  func askForSnapshot() {
    if case .snapshotDue? = longEvent?.event { return }
    isSnapshotDue = true
  }

  /// Starts any waiting background work. All effects must have been performed.
  func beginLongEvent(on disk: FileDisk, by queue: DispatchQueue) {
    guard longEvent == nil else { return }
    let event: BackgroundSnapshot<Server>.Event
    if let (chunk, sender) = arrivedSnapshot {
      event = .snapshotArrived(chunk, from: sender)
      arrivedSnapshot = nil
    } else if isSnapshotDue {
      event = .snapshotDue
      isSnapshotDue = false
    } else {
      return
    }
    hasWritten = false
    longEvent = .begin(event, of: server, in: group, on: disk, by: queue)
  }

  /// Applies the result of the background work if it has finished. Returns the result of a compaction, if any.
  func finishLongEvent() throws(DiskFailure) -> Compaction? {
    guard let longEvent else { return nil }
    let end = longEvent.use { outcome in
      Result { () throws(DiskFailure) in
        switch longEvent.event {
        case .snapshotDue: try compact(outcome)
        case .snapshotArrived(let chunk, let sender): try install(outcome, chunk, from: sender)
        }
      }
    }
    guard let end else { return nil }
    newDigest = longEvent.digest.withLock { $0 }
    longEvent.end()
    self.longEvent = nil
    return try end.get()
  }

  private func compact(_ outcome: BackgroundSnapshot<Server>.Outcome) throws(DiskFailure) -> Compaction {
    let (answer, effects): (Compaction, [Effect])
    snapshotFailure = if case .unusable(let reason) = outcome { reason } else { nil }
    switch outcome {
    case .compacted(let copy): (answer, effects) = server.compact(like: copy)
    case .taken(let last, let data): (answer, effects) = server.compact(through: last, data)
    case .postponed, .unusable: return .postponed
    case .none, .installed: return .outdated(by: server.base)
    case .failed(let failure): throw failure
    }
    self.effects.add(effects)
    return answer
  }

  /// Replaces the server with the copy that installed the snapshot, discarding the events handled since the copy was
  /// made. That is safe only if they caused no writes, as with heartbeats and requests that clients retry. Otherwise
  /// the installation starts over.
  private func install(
    _ outcome: BackgroundSnapshot<Server>.Outcome, _ chunk: InstallSnapshot, from sender: ServerID
  ) throws(DiskFailure) -> Compaction? {
    switch outcome {
    case .installed where hasWritten || !effects.isEmpty: arrivedSnapshot = (chunk, sender)
    case .installed(let copy, let effects):
      (server, snapshotFailure) = (copy, nil)
      self.effects.add(effects)
    case .unusable(let reason): installationFailure = reason
    case .failed(let failure): throw failure
    case .compacted, .taken, .postponed, .none: effects.add(server.receive(.installSnapshot(chunk), from: sender))
    }
    return nil
  }

  // MARK: Effects

  /// Removes the pending effects and returns them in execution order.
  func takeEffects() -> GroupCommit.Schedule {
    var group = GroupCommit()
    swap(&group, &effects)
    let schedule = group.schedule(after: durable)
    hasWritten =
      hasWritten || schedule.write != nil || schedule.rest.contains { if case .write = $0 { true } else { false } }
    return schedule
  }

  /// Records that all state is durable, and returns the server's status.
  @discardableResult
  func synced() -> Status {
    let status = server.statusWithoutCopy()
    durable = status
    return status
  }

  /// The voters and learners of the server's configuration.
  var members: ServerSet { server.configurationWithoutCopy().members }

  /// Why the server's state machine cannot continue, or nil if it is healthy.
  var failure: String? { installationFailure ?? server.failureWithoutCopy() }

  /// Recomputes the spare followers from their replication progress at the last sync.
  func chooseSpares(of leader: ServerID) {
    if let durable { spares.choose(of: leader, durable, in: server.configurationWithoutCopy()) }
  }

  /// Returns the server's status if it has gained or lost leadership since the last call.
  func takeChangeOfRole() -> Status? {
    guard let status = durable, status.role != role else { return nil }
    defer { role = status.role }
    return status.isLeader || role == .leader ? status : nil
  }
}

/// A group's number, starting at 0. A Redis client selects it as a database.
package typealias GroupID = Int

extension ProcessServer {
  /// The status. Reading a property through a class copies the whole server first; a mutating access does not.
  fileprivate mutating func statusWithoutCopy() -> Status { status }

  /// The configuration, also read without a copy.
  fileprivate mutating func configurationWithoutCopy() -> Configuration { configuration }

  /// The state machine's failure, also read without a copy.
  fileprivate mutating func failureWithoutCopy() -> String? { stateMachineFailure }
}
