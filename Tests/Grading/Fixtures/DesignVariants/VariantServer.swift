import Vocabulary

/// An open-form server for labs 1, 2, 4 and 5, with which CI checks how the tests grade each ``Choice``.
///
/// A solution consists of the files in this folder and the file in the lab's subfolder, which defines `lab`.
public struct VariantServer: Hashable, Sendable {
  let me: ServerID
  let initialConfiguration: Configuration
  let settings: Settings
  var currentTerm: Term
  var votedFor: ServerID?
  var snapshot: Snapshot?
  var log: [Entry] = []
  var commitIndex = 0
  var role = Role.follower(of: nil)
  var effects: [Effect] = []

  var refusals = ServerSet()
  var activePeers = ServerSet()
  var beatsSinceQuorumCheck = 0

  /// The servers that a leader replicates to. Empty in the other roles.
  var followers: [ServerID: Follower] = [:]
  var nextNumber = RequestNumber.zero

  var partialSnapshot: SnapshotMetadata?
  var partialData: [UInt8] = []
  var bytesSinceSnapshotRequest = 0
  var beatsUntilCompaction = 0

  var configurationIndexes: [Int] = []
  var hasRecentLeader = false
  var catchUp: CatchUp?
  var owesOutcome = false

  /// Starts or restarts a server.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (Self, [Effect]) {
    var server = Self(
      me: id, initialConfiguration: configuration, settings: settings, currentTerm: disk.savedState.term,
      votedFor: Choice.unsafeForgetVote.isOn ? nil : disk.savedState.vote, snapshot: disk.savedState.snapshot)
    for entry in disk.savedState.entries { server.append(entry) }
    server.commitIndex = server.baseIndex
    if let snapshot = server.snapshot { server.effects.append(.restore(snapshot)) }
    if server.isQuorum([id]) && !Choice.soloWaits.isOn { server.startElection() } else { server.resetElectionTimer() }
    let effects = server.finishEvent()
    return (server, effects)
  }

  /// The state that survives a crash.
  public var persistent: PersistentState {
    PersistentState(term: currentTerm, vote: votedFor, snapshot: snapshot, entries: log)
  }

  /// The state defined in Figure 2.
  public var status: Status {
    let reported = Self.lab == 1 || role != .leader ? [] : followers.sorted { $0.key < $1.key }
    return Status(
      term: currentTerm, vote: votedFor, role: role, last: position(lastIndex), commitIndex: index(commitIndex),
      followers: reported.map { .init(id: $0, matchIndex: index($1.matchIndex), nextIndex: index($1.nextIndex)) })
  }

  /// Handles a message.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    if ignores(message) { return [] }
    if message.term > currentTerm {
      if Choice.resetOnAnyStepDown.isOn && role != .leader { resetElectionTimer() }
      enter(message.term)
    }
    if Choice.checkQuorum.isOn && role == .leader && message.term == currentTerm { activePeers.insert(sender) }
    switch message {
    case .requestVote(let request): handle(request, from: sender)
    case .appendEntries(let request):
      let outcome = follow(sender, in: request.term) ? accept(request) : .refused
      effects.append(.send(.appendEntriesReply(request.reply(outcome, in: currentTerm)), to: sender))
    case .installSnapshot(let request) where Self.lab >= 4:
      let outcome = follow(sender, in: request.term) ? accept(request) : .refused
      effects.append(.send(.installSnapshotReply(request.reply(outcome, in: currentTerm)), to: sender))
    case .requestVoteReply(let reply) where reply.term == currentTerm: handle(reply, from: sender)
    case .appendEntriesReply(let reply) where reply.term == currentTerm && Self.lab >= 2: handle(reply, from: sender)
    case .installSnapshotReply(let reply) where reply.term == currentTerm && Self.lab >= 4: handle(reply, from: sender)
    default: break
    }
    return finishEvent()
  }

  private func ignores(_ message: Message) -> Bool {
    if Self.lab == 5 {
      // Sticky servers ignore a candidate, so only its replies can tell the leader about its higher term.
      guard case .requestVote = message else { return false }
      if isSticky || (lastIndex == 0 && configuration == .none && !Choice.blankVotes.isOn) { return true }
    }
    return Choice.ignoreStale.isOn && message.term < currentTerm
  }

  /// Handles an expired timer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    switch timer {
    case .election where role != .leader:
      if possibleVoters.contains(me) { startElection() } else { resetElectionTimer() }
    case .heartbeat where role == .leader:
      if Choice.checkQuorum.isOn { checkQuorum() }
      guard role == .leader else { break }
      beatsUntilCompaction = max(0, beatsUntilCompaction - 1)
      if Self.lab == 5 { tickMembership() }
      for id in followerIDs {
        sendHeartbeat(to: id)
        tickTransfer(to: id)
      }
      arm(.heartbeat, settings.election.heartbeatInterval)
    case Self.voteRetryTimer: requestVotes()
    case Self.stickinessTimer: hasRecentLeader = false
    default: break
    }
    return finishEvent()
  }

  /// Commits and sends whatever the event has made possible, and returns all of the event's effects.
  mutating func finishEvent() -> [Effect] {
    if role == .leader && Self.lab >= 2 {
      let oldCommitIndex = commitIndex
      repeat { advanceCommitIndex() } while Self.lab == 5 && advanceChange()
      for id in followerIDs {
        startTransferIfNeeded(to: id)
        let didSend = !Choice.entriesOnlyOnHeartbeat.isOn && fillWindow(of: id)
        if Choice.eagerCommit.isOn && commitIndex > oldCommitIndex && !didSend && followers[id]?.isProbing == false {
          sendAppend(to: id, withEntries: false)
        }
      }
    }
    if Self.lab >= 4 { requestSnapshotIfDue() }
    defer { effects = [] }
    return effects
  }

  mutating func arm(_ timer: Timer, _ delay: Duration) { effects.append(.arm(timer, delay...delay)) }

  mutating func disarm(_ timer: Timer) {
    if !Choice.lazyTimers.isOn { effects.append(.disarm(timer)) }
  }

  func inSendingOrder(_ ids: some Sequence<ServerID>) -> [ServerID] {
    Choice.reverseOrder.isOn ? ids.sorted(by: >) : ids.sorted()
  }
}
