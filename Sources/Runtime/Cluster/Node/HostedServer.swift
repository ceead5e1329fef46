import Dispatch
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
  var pendingCommands = PendingAdminCommands()
  /// Set while the server is kept out of elections, because its folder is a copy.
  var quarantine: Quarantine?
  /// Whether the server is kept out of elections, because it has not met all founders of its cluster.
  var isFounding = false
  /// The reset in progress, and the survey of the peers on which it or the quarantine is waiting.
  var reset: PendingReset?
  var survey: PeerSurvey?
  /// Why the server must stop, if a leader has contradicted one of its committed entries.
  private(set) var conflict: String?
  /// The commit index that the folder recorded before this start. Raft itself does not persist it.
  private let savedCommitIndex: Index
  private let electionTimeout: ClosedRange<Duration>
  var snapshots = SnapshotState<Server>()
  var retention: LogRetention
  var backlog: ApplyBacklog
  var space = GroupSpace()
  var admission = Admission()
  /// How long the election timer has been extended since the server last armed it.
  var electionDelay = Duration.zero
  /// The server's status when its latest effects had been performed. This term and this log are durable.
  private(set) var durable: Status?
  private var role: Role?
  /// The latest term whose leader has been reported.
  private var reportedTerm: Term?
  /// The end of the log at that time. For a leader, this is the first entry of its term.
  private(set) var termStart = Index.zero
  /// The followers that the server, as leader, does not need for a quorum.
  private(set) var spares = SpareFollowers()

  /// Hosts a newly started server with its startup effects.
  init(
    of group: GroupID, _ server: Server, _ effects: [Effect], committedThrough index: Index = .zero,
    settings: Settings = NodeConfiguration.settings
  ) {
    self.group = group
    self.server = server
    savedCommitIndex = index
    electionTimeout = settings.election.timeout
    retention = LogRetention(settings.snapshots)
    backlog = ApplyBacklog(settings.election)
    snapshots.isAutomatic = Server.compactsLog && settings.snapshots.interval != nil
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
      if timer == .election, quarantine != nil || isFounding {
        effects.add([.arm(.election, electionTimeout)])
      } else {
        effects.add(server.timerFired(timer))
      }
    }
  }

  func handleMessages(within credit: inout Int) {
    guard !messages.isEmpty else { return }
    defer { messages.removeAll(keepingCapacity: true) }
    for (message, sender) in messages where !isFounding && quarantine?.admits(message) ?? true {
      conflict = conflict ?? contradiction(in: message, from: sender)
      guard conflict == nil else { return }
      retention.observe(message, from: sender)
      if let step = decline(message, from: sender, within: &credit) {
        effects.add(step)
      } else if case .installSnapshot(let chunk) = message, !(Server.self is any HasOwnFiles.Type) {
        collect(chunk, from: sender)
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
      "its log\(group > 0 ? " of group \(group)" : "") is committed through \(log.committed.longDescription), but "
      + "the leader \(leader) has a conflicting entry at \(position.longDescription), probably after a reset or a "
      + "restore. Keep this folder, because it may have the only copy of acknowledged writes"
  }

  /// The log, with the highest index that the server has ever known to be committed.
  var committedLog: CommittedLog {
    CommittedLog(server.persistent, committedThrough: max(savedCommitIndex, server.statusWithoutCopy().commitIndex))
  }

  /// Handles queued requests until the time or size limit is reached. The rest wait for the next round, so that a few
  /// large requests cannot delay heartbeats.
  func handleRequests(upTo maxBytes: Int, previewingOn queue: DispatchQueue) {
    if admission.hasPreviews { effects.add(admission.finishPreviews(for: &server)) }
    guard !requests.isEmpty else { return }
    let end = MonotonicInstant.now + .milliseconds(5)
    var handled = 0
    var bytes = 0
    while handled < requests.count, bytes < maxBytes, handled == 0 || .now < end {
      let (request, client) = requests[handled]
      effects.add(admission.deliver(request, from: client, to: &server, previewingOn: queue))
      bytes += request.size
      handled += 1
    }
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
    let start = MonotonicInstant.now
    let applied = server.statusWithoutCopy().commitIndex
    var needsSnapshot = false
    repeat {
      var step = server.timerFired(.work)
      let count = step.count
      step.removeAll { if case .arm(.work, _) = $0 { true } else { false } }
      hasWork = step.count < count
      needsSnapshot = step.contains { if case .takeSnapshot = $0 { true } else { false } }
      for case .apply(_, let index) in step where index.intValue.isMultiple(of: 1024) { recordStoreDigest() }
      effects.add(step)
    } while hasWork && !needsSnapshot && .now < deadline
    // Other work, such as answering queries, is no backlog.
    guard hasWork, case let status = server.statusWithoutCopy(), status.commitIndex < status.last.index else {
      return backlog.finishWork()
    }
    backlog.recordWork(entries: applied.distance(to: status.commitIndex), in: .now - start)
  }

  // MARK: Effects

  /// Removes the pending effects and returns them in execution order.
  func takeEffects() -> GroupCommit.Schedule {
    var group = GroupCommit()
    swap(&group, &effects)
    let schedule = group.schedule(after: durable)
    snapshots.hasWritten =
      snapshots.hasWritten || schedule.write != nil
      || schedule.rest.contains { if case .write = $0 { true } else { false } }
    return schedule
  }

  /// Records that all state is durable, and returns the server's status.
  @discardableResult
  func markSynced() -> Status {
    precondition(effects.isEmpty, "a pending effect may be a write")
    let status = server.statusWithoutCopy()
    space.hasChanged = true
    durable = status
    return status
  }

  var currentConfiguration: Configuration { server.configurationWithoutCopy() }
  /// The voters and learners of that configuration.
  var members: ServerSet { currentConfiguration.members }

  /// Why the server's state machine cannot continue, or nil if it is healthy.
  var failure: String? { snapshots.installationFailure ?? server.failureWithoutCopy() }

  /// Recomputes the spare followers from their replication progress at the last sync.
  func chooseSpares(of leader: ServerID) {
    if let durable { spares.choose(of: leader, durable, in: server.configurationWithoutCopy()) }
  }

  /// Returns a notice if the server, whose ID is `id`, has learned of a new leader since the last call.
  func takeNewLeader(as id: ServerID) -> Notice? {
    guard durable?.term != reportedTerm, let status = durable, let leader = status.isLeader ? id : status.role.followed
    else { return nil }
    reportedTerm = status.term
    termStart = status.last.index
    snapshots.installationRetry = nil
    return .leader(leader, status.term)
  }

  /// Returns the server's status and its former role, if the role has changed since the last call.
  func takeRoleChange() -> (Status, former: Role?)? {
    guard let status = durable, status.role != role else { return nil }
    defer { role = status.role }
    return (status, role)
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
