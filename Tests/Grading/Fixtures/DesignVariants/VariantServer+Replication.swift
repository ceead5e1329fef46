import Vocabulary

/// A leader's side of replication (§5.3, §5.4). By default, it pipelines batches and probes after a conflict.
extension VariantServer {
  /// A leader's record of one follower. With `noNumbers`, its request numbers stay zero and exclude no reply.
  struct Follower: Hashable {
    var nextIndex: Int
    var matchIndex = 0
    /// The last index of each unacknowledged batch.
    var inFlight: [Int] = []
    var isProbing = false
    var skipsHeartbeat = false
    /// Replies with a lower number describe a log that may be gone.
    var minReplyNumber = RequestNumber.zero
    /// Conflicts with a lower number have already been handled.
    var minConflictNumber = RequestNumber.zero
    /// The number of the first request sent after `matchIndex` last rose.
    var numberAfterMatch = RequestNumber.zero
    var transfer: Transfer?
    var beatsWithoutProgress = 0
    var beatsUntilRemoval: Int?
  }

  /// Whether `nextIndex` waits for the acknowledgment, so that later requests repeat the entries.
  static let resends = Choice.classroom.isOn || Choice.oneInFlight.isOn
  static let pipelines = !resends && !Choice.stopAndWait.isOn
  /// Only request numbers can distinguish a lost disk from a delayed conflict.
  static let detectsLostDisks = lab >= 4 && !Choice.matchNeverDrops.isOn && !Choice.noNumbers.isOn

  var followerIDs: [ServerID] { inSendingOrder(followers.keys) }

  /// Appends a command to the leader's log.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard role == .leader else { return (.refused(leader: role.followed), []) }
    append(Entry(term: currentTerm, .command(command)))
    if Choice.classroom.isOn {
      // An empty window makes `finishEvent` send the unacknowledged entries again.
      for id in followerIDs { followers[id]?.inFlight = [] }
    }
    return (.accepted(at: position(lastIndex)), finishEvent())
  }

  mutating func advanceCommitIndex() {
    guard commitIndex < lastIndex else { return }
    for i in (followers.values.map { $0.matchIndex } + [lastIndex]).sorted(by: >) where i > commitIndex {
      var replicas: ServerSet = [me]
      for (id, follower) in followers where follower.matchIndex >= i { replicas.insert(id) }
      let mayCount = term(at: i) == currentTerm || Choice.unsafeOldTermCommit.isOn
      // In lab 5, a server that this leader does not know about could still be elected and overwrite the entry.
      let isOnAll = Choice.commitIfOnAll.isOn && Self.lab < 5 && replicas == configuration.members
      if isOnAll || (mayCount && isQuorum(replicas)) { commit(through: i) }
    }
  }

  mutating func handle(_ reply: AppendEntries.Reply, from id: ServerID) {
    guard let follower = followers[id], reply.number >= follower.minReplyNumber else { return }
    switch reply.outcome {
    case .matched(let through): recordMatch(of: id, through: through.intValue)
    case .conflict(let rejected, let hint) where reply.number >= follower.minConflictNumber:
      backUp(id, from: rejected.index.intValue, hint: hint, number: reply.number)
    default: break
    }
  }

  mutating func recordMatch(of id: ServerID, through match: Int) {
    guard var follower = followers[id], match <= lastIndex else { return }
    if match > follower.matchIndex {
      (follower.matchIndex, follower.numberAfterMatch, follower.beatsWithoutProgress) = (match, nextNumber, 0)
    }
    if match + 1 >= follower.nextIndex { (follower.nextIndex, follower.isProbing) = (match + 1, false) }
    follower.inFlight.removeAll { $0 <= match }
    if let last = follower.transfer?.snapshot.last, follower.nextIndex > last.index.intValue { follower.transfer = nil }
    followers[id] = follower
  }

  private mutating func backUp(_ id: ServerID, from rejected: Int, hint: LogPosition, number: RequestNumber) {
    guard var follower = followers[id], rejected > 0, rejected < follower.nextIndex else { return }
    if (Self.resends || follower.isProbing) && rejected != follower.nextIndex - 1 { return }
    var previous = min(rejected - 1, hint.index.intValue)
    let contradictsMatch = (Choice.hintRevealsWipe.isOn ? previous : rejected - 1) < follower.matchIndex
    if Self.detectsLostDisks && contradictsMatch && number >= follower.numberAfterMatch {
      (follower.matchIndex, follower.minReplyNumber) = (0, nextNumber)
    }
    guard rejected > follower.matchIndex else { return }
    if Choice.decrementByOne.isOn {
      // Backing up counts as progress, or a new server could never catch up with a long log.
      (previous, follower.beatsWithoutProgress) = (rejected - 1, 0)
    } else {
      while previous > 0 && previous >= baseIndex && term(at: previous) > hint.term { previous -= 1 }
    }
    follower.nextIndex = max(previous, follower.matchIndex) + 1
    (follower.inFlight, follower.minConflictNumber, follower.isProbing) = ([], nextNumber, Self.pipelines)
    followers[id] = follower
    guard follower.nextIndex > baseIndex else { return }
    sendAppend(to: id, withEntries: !follower.isProbing || Choice.probesCarryEntries.isOn)
  }

  mutating func sendHeartbeat(to id: ServerID) {
    defer { followers[id]?.skipsHeartbeat = false }
    if Choice.entriesOnlyOnHeartbeat.isOn && fillWindow(of: id) { return }
    guard let follower = followers[id], !follower.skipsHeartbeat else { return }
    sendAppend(to: id, withEntries: Self.resends, maxCommit: Choice.cappedCommit.isOn ? follower.matchIndex : .max)
  }

  /// Sends as many batches as the follower's window allows. Returns whether it sent any.
  mutating func fillWindow(of id: ServerID) -> Bool {
    let window = Self.pipelines ? max(1, settings.replication.window) : 1
    let oldCount = effects.count
    while let follower = followers[id], !follower.isProbing, follower.inFlight.count < window,
      follower.nextIndex > baseIndex, follower.nextIndex <= lastIndex
    {
      sendAppend(to: id, withEntries: true)
    }
    return effects.count > oldCount
  }

  mutating func sendAppend(to id: ServerID, withEntries: Bool, maxCommit: Int = .max) {
    guard var follower = followers[id] else { return }
    let previous = max(baseIndex, follower.nextIndex - 1)
    let entries = withEntries && follower.nextIndex > baseIndex ? batch(after: previous) : []
    if !entries.isEmpty && !follower.isProbing {
      if Self.resends { follower.inFlight = [] } else { follower.nextIndex += entries.count }
      follower.inFlight.append(previous + entries.count)
    }
    // Skipping a heartbeat can double the silence, which must stay well below the election timeout.
    follower.skipsHeartbeat =
      Choice.idleHeartbeats.isOn && !entries.isEmpty
      && settings.election.heartbeatInterval * 3 <= settings.election.minimumTimeout
    followers[id] = follower
    let request = AppendEntries(
      term: currentTerm, number: takeNumber(), previous: position(previous), entries: entries,
      commitIndex: index(min(commitIndex, maxCommit)))
    effects.append(.send(.appendEntries(request), to: id))
  }

  private func batch(after previous: Int) -> [Entry] {
    let pending = log[(previous - baseIndex)...]
    if Choice.noBatchLimit.isOn { return Array(pending) }
    let limit = settings.replication.batch
    var (count, bytes) = (0, 0)
    for entry in pending {
      bytes += entry.size
      if count > 0 && (count >= limit.entries || bytes > limit.bytes) { break }
      count += 1
    }
    return Array(pending.prefix(count))
  }

  mutating func takeNumber() -> RequestNumber {
    if Self.lab == 1 || Choice.noNumbers.isOn { return .zero }
    defer { nextNumber = nextNumber.next }
    return nextNumber
  }
}
