import Vocabulary

extension Raft {
  var usesSingleServerChanges: Bool { settings.membership.method == .singleServer && !alt("alwaysJoint") }

  mutating func abort(_ late: ServerSet) {
    for peer in staging.required.fresh.subtracting(configuration.members) { drop(peer) }
    (staging, owesOutcome) = (nil, false)
    out.append(.announce(.notCaughtUp(late)))
  }

  mutating func enact(_ new: Configuration) {
    for peer in new.members.subtracting(peerIDs) where peer != id { adopt(peer) }
    append(Entry(term: term, .configuration(new)))
  }

  mutating func stepChange() -> Bool {
    let now = configuration
    if bug("heirSkipsJointCommit"), now.isJoint, !owesOutcome {
      enact(Configuration(voters: now.groups[1], learners: now.learners))
      return true
    }
    guard isSettled || bug("earlyChange") || (alt("earlyJoint") && settings.membership.method == .jointConsensus),
      configurationIndex <= commit
    else { return false }
    if let s = staging {
      guard s.fresh.allSatisfy({ peers[$0].required.match >= s.goal }) else { return false }
      if settings.election.heartbeatInterval * s.beats < settings.election.minimumTimeout || alt("oneCatchUpRound") {
        staging = nil
        let single =
          usesSingleServerChanges
          || (alt("directWhenSingle") && s.voters.symmetricDifference(now.voters).count == 1)
          || (bug("promotionSkipsJoint") && now.voters.isSubset(of: s.voters) && s.fresh.isSubset(of: now.learners))
        enact(Configuration(groups: single ? [s.voters] : [now.voters, s.voters], learners: now.learners))
      } else if s.round >= settings.membership.rounds {
        abort(s.fresh)
      } else {
        staging = Staging(voters: s.voters, fresh: s.fresh, goal: lastIndex, round: s.round + 1)
        for peer in s.fresh { peers[peer].required.idle = 0 }
      }
      return true
    }
    if now.isJoint {
      enact(Configuration(voters: now.groups[1], learners: now.learners))
      return true
    }
    if owesOutcome { out.append(.announce(.done(now))) }
    owesOutcome = false
    return false
  }

  mutating func change(_ change: MembershipChange) -> ChangeAnswer {
    guard isLeader else { return .refused(.notLeader(role.followed)) }
    let answer = begin(change)
    if answer == .refused(.tooEarly) { return alt("noTooEarly") ? .refused(.anotherChange) : answer }
    return alt("oneRefusalReason") && answer != .accepted ? .refused(.anotherChange) : answer
  }

  mutating func begin(_ change: MembershipChange) -> ChangeAnswer {
    let single = usesSingleServerChanges
    if target != nil { return .refused(.leadershipTransfer) }
    guard isSettled || bug("earlyChange") || (alt("earlyJoint") && !single) else { return .refused(.tooEarly) }
    if isChanging { return .refused(.anotherChange) }
    let now = configuration
    var voters = now.voters
    switch change {
    case .add(let server): guard voters.insert(server).inserted else { return .refused(.alreadyMember(server)) }
    case .remove(let server): guard voters.remove(server) != nil else { return .refused(.notMember(server)) }
    case .replace(let servers): voters = servers
    case .setLearners(let learners):
      guard level >= 7, learners != now.learners else { return .refused(.unchanged) }
      voters = voters.subtracting(learners)
      if voters.isEmpty { return .refused(.noVoterLeft) }
      for peer in learners.subtracting(now.members) { adopt(peer) }
      let direct = voters == now.voters || bug("demoteDirectly")
      enact(Configuration(groups: direct ? [voters] : [now.voters, voters], learners: learners))
      owesOutcome = true
      return .accepted
    }
    if voters == now.voters { return .refused(.unchanged) }
    if voters.isEmpty { return .refused(.noVoterLeft) }
    let distance =
      bug("singleByCount") ? abs(voters.count - now.voters.count) : voters.symmetricDifference(now.voters).count
    if single, distance > 1 { return .refused(.moreThanOne) }
    let reachable = active.union(wasActive).union([id]).union(voters.subtracting(now.voters))
    if alt("activeQuorum"), !quorum(reachable, [voters]) { return .refused(.noVoterLeft) }
    staging = Staging(voters: voters, fresh: voters.subtracting(now.voters), goal: lastIndex)
    for peer in staging.required.fresh {
      adopt(peer)
      ping(peer)
    }
    owesOutcome = true
    return .accepted
  }

  mutating func reset(_ voters: ServerSet) -> ChangeAnswer {
    if alt("noResetPeers") { return .refused(.notLeader(nil)) }
    guard voters.contains(id) else { return .refused(.notMember(id)) }
    if level >= 7, isSticky { return .refused(.leaderIsAlive) }
    stepDown()
    enter(term.next)
    append(Entry(term: term, .configuration(Configuration(voters: voters))))
    campaign()
    return .accepted
  }

  func best(of servers: ServerSet) -> ServerID? {
    servers.intersection(peerIDs).max { peers[$0].required.match < peers[$1].required.match }
  }

  mutating func transfer(to wish: ServerID?) -> TransferAnswer {
    guard isLeader else { return .refused(.notLeader(role.followed)) }
    let wish = wish ?? (alt("simpleTransfer") ? configuration.voters.first { $0 != id } : nil)
    guard let heir = wish ?? best(of: configuration.voters.intersection(active.union(wasActive))) else {
      return .refused(.noCandidate)
    }
    if heir == id { return .refused(.leadsAlready) }
    guard configuration.voters.contains(heir) else { return .refused(.notVoter(heir)) }
    if let target, !alt("simpleTransfer") { return .refused(.anotherTransfer(to: target)) }
    if isChanging { return .refused(.membershipChange) }
    (target, sentTimeoutNow) = (heir, false)
    if !bug("transferNeverAborts") { arm(Self.transfer, settings.election.timeout.upperBound) }
    handOver(to: heir)
    return .accepted(to: heir)
  }
}
