import AuditRules
import Checkers
import Simulator
import Vocabulary

/// The end of a mixed run: once the faults have healed, everything that was started must finish.
extension CheckedCluster where Server: Reconfigurable {
  /// Heals all faults. Requires that every change and transfer gets an outcome, that all members agree on a leader and
  /// a log, and that the cluster can still change its membership.
  package mutating func healAndAwaitStability() throws {
    simulation.setWorkload(nil)
    try heal()
    try awaitStability()
    // Catching up can take more rounds than the settings allow, so retry. "Undecided" is a valid outcome: without
    // PreVote, a server that never learned of its removal has a higher term, and deposes any leader that adds it.
    for _ in 1...10 {
      let voters = leaderConfiguration?.voters ?? []
      let change = servers.subtracting(voters).min().map(MembershipChange.add) ?? .remove(ServerID(servers.count))
      let earlierOutcomes = simulation.world.outcomes.count
      let isAccepted = try self.change(change, at: leader ?? 1) == .accepted
      _ = try run(
        until: { $0.simulation.world.outcomes.count > earlierOutcomes },
        within: isAccepted ? completionTimeout : .seconds(1))
      try awaitStability()
      if case .notCaughtUp = simulation.world.outcomes.last { continue }
      if isAccepted { return }
    }
    throw Violation(
      .progress(.changesComplete),
      "Expected a membership change to succeed after all faults had healed, but ten attempts failed.")
  }

  /// Picks random survivors. Unless they are none or a majority, shuts down all other servers and requires that
  /// `resetPeers` recovers the cluster in a new term.
  package mutating func recoverFromLostMajority() throws {
    try awaitStability()
    guard let configuration = leaderConfiguration else { return }
    let survivors = configuration.members.intersection(randomServers(probability: 0.4))
    let lostVoters = configuration.voters.subtracting(survivors)
    guard let id = survivors.min(), 2 * lostVoters.count >= configuration.voters.count else { return }
    for lost in servers.subtracting(survivors) { try crash(lost) }
    dropAll()
    try run(for: simulation.settings.election.timeout.upperBound * 3)
    let term = term(id)
    let answer = try resetPeers(to: survivors, at: id)
    let entry = log(id).last { $0.content == .configuration(Configuration(voters: survivors)) }
    try conventions.require(
      answer == .accepted && entry?.term == term.next, .convention(.latestConfiguration),
      """
      Only \(survivors) survived, and resetPeers was called on \(id) in term \(term). Expected it to accept and to \
      append the configuration in term \(term.next), but it answered "\(answer?.description ?? "nothing")" and its \
      log \(entry.map { "has that configuration in term \($0.term)" } ?? "does not have that configuration").
      """, advice: "Check when resetPeers is refused, and that it enters a new term before it appends.")
    if answer == .accepted { try awaitStability() }
  }

  /// Runs until the cluster `isStable`, and fails if it does not get there in time.
  private mutating func awaitStability() throws {
    let end = now + completionTimeout
    while !isStable, now < end {
      try ensureEntryInTerm()
      try run(for: .milliseconds(50))
    }
    let pending = serversWithPendingOutcome
    try require(
      pending.isEmpty, .progress(.changesComplete),
      """
      Expected every accepted change or transfer to have an outcome \(completionTimeout) after all faults had \
      healed, but \(pending) reported none.
      """)
    let leaderStatus = leader.flatMap { status($0) }
    let commitIndexes: [Index] = servers.map { commitIndex($0) }
    let details: String? = leaderStatus.map { status in
      """
       The leader's configuration is \(status.configuration ?? Configuration.none), and its log ends at \
      \(status.last). The commit indexes of \(servers) are \(commitIndexes).
      """
    }
    let ruleWithLeader: Property = leaderStatus?.configuration?.isJoint == true ? .changesComplete : .replication
    try require(
      isStable, .progress(leaderStatus == nil ? .liveness : ruleWithLeader),
      """
      Expected all members to follow one leader and commit its whole log, with no change left unfinished, \
      \(completionTimeout) after all faults had healed. Current state: \(summary(of: servers)).\(details ?? "")
      """)
  }

  /// The current leader's configuration, or nil if there is no leader.
  package var leaderConfiguration: Configuration? { leader.flatMap { status($0)?.configuration } }

  /// The servers that have accepted a change or transfer and not yet reported its outcome. The audit tracks every
  /// request.
  private var serversWithPendingOutcome: ServerSet {
    ServerSet(servers.filter { audit?.hasPendingOutcome($0) == true })
  }

  /// Whether no request is in progress, and all members follow the leader and have committed its whole log.
  private var isStable: Bool {
    guard let leader, let status = status(leader), let configuration = status.configuration else { return false }
    return !configuration.isJoint && status.last.term == status.term && serversWithPendingOutcome.isEmpty
      && agree(configuration.members) && configuration.members.allSatisfy { commitIndex($0) == status.last.index }
  }
}

extension CheckedCluster where Server: Service {
  /// Requires that every call completes, and that every member answers the reads that it has received. Call this after
  /// `healAndAwaitStability`.
  ///
  /// As an operator would, this first shuts down the servers that were removed. For the reference solution, they keep
  /// running.
  package mutating func finishCalls() throws {
    let members = leaderConfiguration?.members ?? []
    if !CodeOrigin.isReference { for id in servers.subtracting(members) { try crash(id) } }
    try awaitAnswers()
  }

  /// Cuts one member off from the other servers, but not from the clients, and calls `action` with that member.
  /// Requires that every call and every read still finishes.
  ///
  /// Only the reference solution is tested this way. The code that makes it pass is not part of any exercise.
  package mutating func finishCallsWithoutOneMember(_ action: (inout CheckedCluster, ServerID) throws -> Void) throws {
    guard CodeOrigin.isReference, let configuration = leaderConfiguration else { return }
    let isolatableMembers = configuration.voters.count >= 3 ? configuration.members : configuration.learners
    guard let id = simulation.world.random.element(of: Array(isolatableMembers)) else { return }
    isolate(id)
    try action(&self, id)
    try awaitAnswers()
    reconnect()
  }

  /// Runs until every call has ended and every read has been answered.
  private mutating func awaitAnswers() throws {
    try awaitEnd(of: calls.indices.filter { calls[$0].outcome == nil }, within: completionTimeout)
    let end = now + completionTimeout
    for id in running {
      while let read = audit?.unansweredReads(at: id).first {
        try require(
          now < end, .progress(.callsComplete),
          "Expected \(id) to answer or redirect the read \(read) within \(completionTimeout), but the read is "
            + "still waiting."
        )
        try run(for: .milliseconds(100))
      }
    }
  }
}

/// How long a healed cluster may take to finish its work. Tiny batches and snapshot chunks can make catching up very
/// slow.
private let completionTimeout = Duration.seconds(20)
