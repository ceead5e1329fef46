import Vocabulary

extension Raft {
  mutating func enter(_ new: Term) {
    (term, vote, preGrants, contested, followedThisTerm) = (new, nil, nil, false, false)
    if !bug("mixChunks"), !alt("keepsPartialSnapshot") { download = nil }
    if bug("termEndsStickiness") { heard = false }
  }

  mutating func stepDown() {
    if isLeader {
      out.append(.disarm(.heartbeat))
      if level >= 7 { out.append(.disarm(Self.quorumCheck)) }
      if owesOutcome { out.append(.announce(.undecided)) }
      if let target {
        out.append(.disarm(Self.transfer))
        report(.steppedDown(for: target))
      }
      if alt("uploadSurvivesTerm") { oldUploads = peers.compactMapValues(\.upload) }
      if bug("matchKept") { oldMatches = peers.mapValues(\.match) }
      (peers, peerIDs, counters, holdCompaction) = ([:], [], [:], 0)
      if !bug("stagingSurvivesStepDown") { staging = nil }
      (owesOutcome, target, active, wasActive) = (false, nil, [], [])
      if !alt("leaderKeepsElectionTimer") { armElection() }
    }
    role = .follower(of: nil)
  }

  mutating func campaign(transfer: Bool = false) {
    if !alt("soleServerKeepsTerm") || configuration.members != [id] {
      enter(term.next)
      vote = id
    }
    role = .candidate(votes: [id])
    if !alt("noSoleServer") { count(id) }
    if !isLeader || alt("leaderKeepsElectionTimer") { armElection() }
    if !isLeader { requestVotes(except: [id], transfer: transfer) }
  }

  mutating func requestVotes(except voted: ServerSet, transfer: Bool = false) {
    if alt("resendsVoteRequests") { arm(.heartbeat, settings.election.heartbeatInterval) }
    let request = RequestVote(term: term, last: last)
    for peer in configuration.voters.subtracting(voted) {
      send(transfer ? .requestVoteInTransfer(request) : .requestVote(request), peer)
    }
  }

  mutating func consider(_ request: RequestVote, _ sender: ServerID, transfer: Bool) {
    var mine = last
    if bug("emptyLogVotes"), entries.isEmpty { mine = LogPosition(term: .zero, index: lastIndex) }
    var fresh = request.last >= mine || (transfer && bug("transferSkipsLog"))
    if bug("longerLogWins"), request.last.index > mine.index { fresh = true }
    if alt("repeatsVote"), vote == sender { fresh = true }
    let free = vote == nil || vote == sender || (transfer && bug("transferVotesTwice") && vote != id)
    let granted = request.term == term && free && fresh
    if granted {
      (vote, preGrants, contested) = (sender, nil, false)
      armElection()
    } else if level >= 7, request.term == term, !fresh, !followedThisTerm, !alt("alwaysPreVotes") {
      contested = true
    }
    if alt("outdatedLogClearsVote"), !fresh, last.term == term, !isLeader { vote = nil }
    send(.requestVoteReply(.init(term: term, granted: granted)), sender)
  }

  mutating func count(_ voter: ServerID) {
    guard case .candidate(var votes) = role else { return }
    votes.insert(voter)
    role = .candidate(votes: votes)
    var groups = configuration.groups
    if bug("electByUnion"), !groups.isEmpty { groups = [configuration.voters] }
    if bug("outsiderCountsOwnVote"), groups.count == 1, 2 * votes.count > groups[0].count { groups = [votes] }
    guard quorum(votes, groups) else { return }
    role = .leader
    if bug("ownOldEntriesCounted") { ledTerms.insert(term) }
    if !alt("leaderKeepsElectionTimer") { out.append(.disarm(.election)) }
    if level >= 7 { armQuorumCheck() }
    syncPeers()
    if level == 1 || alt("noNoop") { return beat() }
    arm(.heartbeat, settings.election.heartbeatInterval)
    append(Entry(term: term, level >= 5 && lastIndex == .zero ? .configuration(configuration) : .noop))
  }
}
