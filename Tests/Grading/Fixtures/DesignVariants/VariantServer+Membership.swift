import Vocabulary

/// Membership changes (§6). Before lab 5, the configuration is always the initial one.
extension VariantServer {
  /// A round of replication to the servers that a change adds (thesis §4.2.1).
  struct CatchUp: Hashable {
    let voters: ServerSet
    let newcomers: ServerSet
    let goal: Int
    var round = 1
    var beats = 0
  }

  /// The latest configuration, whether or not it is committed.
  public var configuration: Configuration { configuration(at: .max) }

  /// The index of the latest configuration, or that of `base` if the log contains none.
  public var configurationIndex: Index { index(configurationIndexes.last ?? baseIndex) }

  /// The membership state, which only lab 5 reports.
  public var membership: MembershipStatus? {
    Self.lab == 5 ? MembershipStatus(configuration: configuration, index: configurationIndex, isSticky: isSticky) : nil
  }

  var isSticky: Bool { role == .leader || hasRecentLeader }
  var hasUnfinishedChange: Bool { configuration.isJoint || configurationIndex.intValue > commitIndex }

  /// The voters of the committed configuration and of all later ones.
  var possibleVoters: ServerSet {
    configurationIndexes.filter { $0 > commitIndex }
      .reduce(configuration(at: commitIndex).voters) { $0.union(configuration(at: $1).voters) }
  }

  func configuration(at i: Int) -> Configuration {
    guard Self.lab == 5 else { return initialConfiguration }
    let latest = configurationIndexes.last { $0 <= i }
    if let latest, case .configuration(let configuration) = entry(at: latest).content { return configuration }
    return snapshot?.metadata.configuration ?? initialConfiguration
  }

  /// Starts a membership change.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    guard role == .leader else { return (.refused(.notLeader(role.followed)), []) }
    guard term(at: commitIndex) == currentTerm else {
      // With `noNoop`, an idle leader would otherwise refuse every retry too.
      if term(at: lastIndex) != currentTerm { append(Entry(term: currentTerm, .noop)) }
      return (.refused(.tooEarly), finishEvent())
    }
    if owesOutcome || hasUnfinishedChange { return (.refused(.anotherChange), []) }
    let old = configuration.voters
    var new = old
    switch change {
    case .add(let id): if !new.insert(id).inserted { return (.refused(.alreadyMember(id)), []) }
    case .remove(let id): if new.remove(id) == nil { return (.refused(.notMember(id)), []) }
    case .replace(let voters): new = voters
    case .setLearners: break
    }
    if new == old { return (.refused(.unchanged), []) }
    if new.isEmpty { return (.refused(.noVoterLeft), []) }
    if settings.membership.method == .singleServer && new.symmetricDifference(old).count > 1 {
      return (.refused(.moreThanOne), [])
    }
    owesOutcome = true
    catchUp = CatchUp(voters: new, newcomers: new.subtracting(old), goal: lastIndex)
    for id in inSendingOrder(new.subtracting(old)) {
      followers[id] = Follower(nextIndex: lastIndex + 1, isProbing: Self.pipelines, minReplyNumber: nextNumber)
      sendAppend(to: id, withEntries: false)
    }
    return (.accepted, finishEvent())
  }

  /// Forces a new set of voters after a majority is permanently lost.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    guard voters.contains(me) else { return (.refused(.notMember(me)), []) }
    enter(currentTerm.next)
    append(Entry(term: currentTerm, .configuration(Configuration(voters: voters))))
    startElection()
    return (.accepted, finishEvent())
  }

  /// Counts a heartbeat toward the timeouts of removed and new servers.
  mutating func tickMembership() {
    followers = followers.filter { $0.value.beatsUntilRemoval != 0 }
    for id in followerIDs { followers[id]?.beatsUntilRemoval? -= 1 }
    catchUp?.beats += 1
    let lagging = laggingNewcomers
    for id in lagging { followers[id]?.beatsWithoutProgress += 1 }
    let stalled = lagging.filter { followers[$0]?.beatsWithoutProgress ?? 0 >= settings.membership.timeoutHeartbeats }
    if !stalled.isEmpty { abortChange(becauseOf: ServerSet(stalled)) }
  }

  private var laggingNewcomers: [ServerID] {
    guard let catchUp else { return [] }
    return catchUp.newcomers.filter { followers[$0]?.matchIndex ?? 0 < catchUp.goal }
  }

  /// Takes the next step of a change. Returns whether another may be due.
  mutating func advanceChange() -> Bool {
    guard term(at: commitIndex) == currentTerm, configurationIndex.intValue <= commitIndex else { return false }
    if let catchUp {
      guard laggingNewcomers.isEmpty else { return false }
      finishRound(catchUp)
    } else if configuration.isJoint {
      append(Entry(term: currentTerm, .configuration(Configuration(voters: configuration.groups[1]))))
    } else {
      finishChange()
      return false
    }
    return true
  }

  private mutating func finishRound(_ last: CatchUp) {
    if settings.election.heartbeatInterval * last.beats < settings.election.minimumTimeout {
      catchUp = nil
      let groups = settings.membership.method == .singleServer ? [last.voters] : [configuration.voters, last.voters]
      append(Entry(term: currentTerm, .configuration(Configuration(groups: groups))))
    } else if last.round >= settings.membership.rounds {
      abortChange(becauseOf: last.newcomers)
    } else {
      catchUp = CatchUp(voters: last.voters, newcomers: last.newcomers, goal: lastIndex, round: last.round + 1)
    }
  }

  private mutating func finishChange() {
    if owesOutcome { effects.append(.announce(.done(configuration))) }
    owesOutcome = false
    let members = configuration.members
    for (id, follower) in followers where !members.contains(id) && follower.beatsUntilRemoval == nil {
      followers[id]?.beatsUntilRemoval = settings.membership.timeoutHeartbeats
    }
    if configuration.voters.contains(me) { return }
    for id in followerIDs { sendAppend(to: id, withEntries: false) }
    becomeFollower()
  }

  private mutating func abortChange(becauseOf slow: ServerSet) {
    for id in catchUp?.newcomers ?? [] { followers[id] = nil }
    (catchUp, owesOutcome) = (nil, false)
    effects.append(.announce(.notCaughtUp(slow)))
  }
}
