import Checkers
import Simulator
import Vocabulary

/// The end of a mixed run: once the faults have healed, everything that was started must finish.
extension CheckedCluster where Server: Reconfigurable {
  /// Heals all faults. Requires that every change and transfer gets an outcome, that all members agree on a leader and
  /// a log, and that the cluster can still change its membership.
  package mutating func settle() throws {
    simulation.setPlan(nil)
    try heal()
    try awaitStability()
    let voters = leader.flatMap { status($0)?.configuration?.voters } ?? []
    let absent = servers.subtracting(voters).min()
    guard let change = absent.map(MembershipChange.add) ?? voters.max().map(MembershipChange.remove) else { return }
    // Catching up can take more rounds than the settings allow, so retry. "Undecided" is a valid outcome: without
    // PreVote, a server that never learned of its removal has a higher term, and deposes any leader that adds it.
    for _ in 1...10 {
      let answer = try self.change(change, at: leader ?? 1)
      try awaitStability()
      let isAborted = if case .notCaughtUp = simulation.world.outcomes.last { true } else { false }
      if answer == .accepted, !isAborted { return }
      try run(for: .milliseconds(100))
    }
    throw Violation(
      .changesComplete,
      "Expected the request to \(change) to succeed after all faults had healed, but it failed ten times.")
  }

  private mutating func awaitStability() throws {
    let end = now + patience
    while !isStable, now < end { try run(for: .milliseconds(50)) }
    let owing = audit?.owingOutcome ?? []
    try require(
      owing.isEmpty, .changesComplete,
      """
      Expected every accepted change or transfer to have an outcome \(patience) after all faults had healed, but \
      \(owing) reported none.
      """)
    let leading = leader.flatMap { status($0) }
    try require(
      isStable, leading == nil ? .liveness : leading?.configuration?.isJoint == true ? .changesComplete : .replication,
      """
      Expected all members to follow one leader and commit its whole log \(patience) after all faults had healed, but \
      they did not. Current state: \(summary(of: servers)).
      """)
  }

  /// Whether no request is in progress, and all members follow the leader and have committed its whole log.
  private var isStable: Bool {
    guard let leader, let status = status(leader), let configuration = status.configuration else { return false }
    return !configuration.isJoint && status.last.term == status.term && audit?.owingOutcome.isEmpty != false
      && agree(configuration.members) && configuration.members.allSatisfy { commitIndex($0) == status.last.index }
  }
}

extension CheckedCluster where Server: Service {
  /// Requires that every call completes, and that every member answers the reads that it has received. Call this after
  /// `settle`.
  ///
  /// As an operator would, this first shuts down the servers that were removed. The reference solution must do without.
  package mutating func finishCalls() throws {
    let members = leader.flatMap { status($0)?.configuration?.members } ?? []
    if !CodeOrigin.isReference { for id in servers.subtracting(members) { try crash(id) } }
    try awaitAnswers()
  }

  /// Cuts one member off from the other servers, but not from the clients, and calls `act` with that member. Requires
  /// that every call and every read still finishes.
  ///
  /// Only the reference solution is tested this way. The code that makes it pass is not part of any exercise.
  package mutating func finishCallsWithoutOneMember(_ act: (inout CheckedCluster, ServerID) throws -> Void) throws {
    guard CodeOrigin.isReference, let configuration = leader.flatMap({ status($0)?.configuration }) else { return }
    let dispensable = configuration.voters.count >= 3 ? configuration.members : configuration.learners
    guard let id = simulation.world.random.element(of: Array(dispensable)) else { return }
    isolate(id)
    try act(&self, id)
    try awaitAnswers()
  }

  private mutating func awaitAnswers() throws {
    try awaitEnd(of: calls.indices.filter { calls[$0].outcome == nil }, within: patience)
    let end = now + patience
    for id in running {
      while let read = audit?.unansweredReads(at: id).first {
        try require(
          now < end, .callsComplete,
          "Expected \(id) to answer or redirect the read \(read) within \(patience), but the read is still waiting.")
        try run(for: .milliseconds(100))
      }
    }
  }
}

/// How long a healed cluster may take to finish its work. Tiny limits can make catching up very slow.
private let patience = Duration.seconds(20)
