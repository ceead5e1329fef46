import Vocabulary

/// Elections and changes of role (§5.2).
extension VariantServer {
  static let voteRetryTimer = Timer("retry")
  static let stickinessTimer = Timer("stickiness")

  func isQuorum(_ servers: ServerSet) -> Bool {
    let groups = configuration.groups
    return !groups.isEmpty && groups.allSatisfy { $0.intersection(servers).count * 2 > $0.count }
  }

  mutating func resetElectionTimer() { effects.append(.arm(.election, settings.election.timeout)) }

  mutating func enter(_ term: Term) {
    if hasRecentLeader { disarm(Self.stickinessTimer) }
    (currentTerm, votedFor, refusals, hasRecentLeader) = (term, nil, [], false)
    (partialSnapshot, partialData) = (nil, [])
    becomeFollower()
  }

  mutating func becomeFollower() {
    if role == .leader {
      disarm(.heartbeat)
      resetElectionTimer()
    }
    if owesOutcome { effects.append(.announce(.undecided)) }
    role = .follower(of: nil)
    (followers, beatsUntilCompaction, catchUp, owesOutcome) = ([:], 0, nil, false)
  }

  /// Accepts the sender of a request as the leader. Returns false if the request must be refused.
  mutating func follow(_ leader: ServerID, in term: Term) -> Bool {
    guard term == currentTerm, role != .leader else { return false }
    role = .follower(of: leader)
    resetElectionTimer()
    if Self.lab == 5 {
      hasRecentLeader = true
      arm(Self.stickinessTimer, settings.election.minimumTimeout)
    }
    return true
  }

  mutating func startElection() {
    enter(currentTerm.next)
    (votedFor, role) = (me, .candidate(votes: [me]))
    resetElectionTimer()
    if isQuorum([me]) { becomeLeader() } else { requestVotes() }
  }

  mutating func requestVotes() {
    guard case .candidate(let votes) = role else { return }
    for id in inSendingOrder(configuration.voters.subtracting(votes.union(refusals))) {
      effects.append(.send(.requestVote(RequestVote(term: currentTerm, last: position(lastIndex))), to: id))
    }
    if Choice.resendVotes.isOn { arm(Self.voteRetryTimer, settings.election.heartbeatInterval) }
  }

  mutating func handle(_ request: RequestVote, from candidate: ServerID) {
    let last = position(lastIndex)
    let isUpToDate = Choice.unsafeLongestLogWins.isOn ? request.last.index >= last.index : request.last >= last
    let granted = request.term == currentTerm && (votedFor == nil || votedFor == candidate) && isUpToDate
    if granted {
      votedFor = candidate
      resetElectionTimer()
    }
    effects.append(.send(.requestVoteReply(.init(term: currentTerm, granted: granted)), to: candidate))
  }

  mutating func handle(_ reply: RequestVote.Reply, from voter: ServerID) {
    guard case .candidate(var votes) = role else { return }
    if reply.granted {
      votes.insert(voter)
      if isQuorum(votes) { becomeLeader() } else { role = .candidate(votes: votes) }
    } else {
      refusals.insert(voter)
      if Choice.loserStepsDown.isOn && isQuorum(refusals) { becomeFollower() }
    }
  }

  private mutating func becomeLeader() {
    (role, nextNumber, activePeers, beatsSinceQuorumCheck) = (.leader, .zero, [], 0)
    disarm(.election)
    for id in configuration.members.union(possibleVoters) where id != me {
      followers[id] = Follower(nextIndex: lastIndex + 1)
    }
    if Self.lab == 5 && configurationIndex == .zero && !Choice.noInitialConfiguration.isOn {
      append(Entry(term: currentTerm, .configuration(initialConfiguration)))
    } else if Self.lab >= 2 && (!Choice.noNoop.isOn || hasUnfinishedChange) {
      append(Entry(term: currentTerm, .noop))
    }
    advanceCommitIndex()
    for id in followerIDs { sendAppend(to: id, withEntries: true) }
    arm(.heartbeat, settings.election.heartbeatInterval)
  }

  mutating func checkQuorum() {
    beatsSinceQuorumCheck += 1
    if settings.election.heartbeatInterval * beatsSinceQuorumCheck < settings.election.timeout.upperBound { return }
    if !isQuorum(activePeers.union([me])) { becomeFollower() }
    (activePeers, beatsSinceQuorumCheck) = ([], 0)
  }
}
