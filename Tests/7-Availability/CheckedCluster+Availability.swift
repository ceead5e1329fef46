import Availability
import Checkers
import LabSuite
import SafetyScenarios
import Simulator
import Vocabulary

/// Scenario steps for servers that use PreVote.
extension CheckedCluster where Server: LeadershipTransferring {
  /// Fires the candidate's election timer and runs a PreVote round with `voters`, so that the election starts.
  mutating func campaign(_ candidate: ServerID, with voters: ServerSet) throws {
    let term = self.term(candidate)
    try fire(.election, of: candidate)
    for voter in voters where self.term(candidate) == term { try exchangePreVote(from: candidate, to: voter) }
    try require(
      self.term(candidate) == term.next, .progress(.preVote),
      """
      Expected \(candidate) to start an election in term \(term.next) after \(voters) answered its PreVote in term \
      \(term), but it is in term \(self.term(candidate)).
      """)
  }

  /// Delivers a PreVote request and its reply.
  mutating func exchangePreVote(from candidate: ServerID, to voter: ServerID) throws {
    try deliver(.preVote, from: candidate, to: voter)
    try deliver(.preVoteReply, from: voter, to: candidate)
  }

  /// Makes `candidate` the leader, with a PreVote round and an election in which `voters` support it.
  mutating func elect(_ candidate: ServerID, with voters: ServerSet) throws {
    try campaign(candidate, with: voters)
    for voter in voters { try exchange(.requestVote, from: candidate, to: voter) }
    try require(
      leads(candidate), .progress(.liveness),
      "Expected \(candidate) to become leader with its own vote and those of \(voters), but it did not.")
    try ensureEntryInTerm()
  }

  /// Fires a timer that the reference solution has armed. Another design may measure that time differently.
  mutating func fireIfArmed(_ timer: Timer, of id: ServerID) throws {
    let isArmed = simulation.world.deadline(of: timer, at: id) != nil
    if try reached(isArmed, "\(id) to arm its \(timer) timer") { try fire(timer, of: id) }
  }
}

/// Scenario steps and checks for an elected leader.
extension CheckedCluster where Server: Reconfigurable {
  /// Waits for a leader that has committed its whole log, including an entry from its own term, and returns it.
  @discardableResult
  mutating func awaitReadyLeader(within limit: Duration = .seconds(5)) throws -> ServerID {
    let end = now + limit
    while now < end {
      try ensureEntryInTerm()
      let isReady = try run(
        until: { cluster in
          guard let leader = cluster.leader, let status = cluster.status(leader) else { return false }
          return status.last.term == status.term && status.commitIndex == status.last.index
        }, within: .milliseconds(100))
      if isReady, let leader { return leader }
    }
    throw Violation(
      .progress(.liveness),
      """
      Expected a leader to commit its whole log within \(limit), but none did. Current state: \(summary(of: running)).
      """)
  }

  /// Requests a change, checks that the leader accepts it, and waits until `expected` is committed.
  mutating func commitChange(
    _ change: MembershipChange, at leader: ServerID, expecting expected: Configuration,
    within limit: Duration = .seconds(3)
  ) throws {
    let answer = try self.change(change, at: leader)
    try require(
      answer == .accepted, .progress(.changesComplete),
      """
      Expected the leader, \(leader), to accept the request to \(change), but got the answer \
      "\(answer?.description ?? "nothing")".
      """,
      advice: "Check which reasons for refusing a change apply in this state.")

    let isCommitted = try run(until: { $0.committedConfiguration == expected }, within: limit)
    try require(
      isCommitted, .progress(.changesComplete),
      """
      \(leader) was asked to \(change). Expected \(expected) to be committed within \(limit), but the committed \
      configuration is \(committedConfiguration).
      """)
  }

  /// Checks that `leader` is the leader of `term`. `check` is the failure's category and rule, and `context` begins its
  /// message.
  func expectLeader(_ leader: ServerID, in term: Term, _ check: Check, _ context: String) throws {
    try require(
      self.leader == leader && self.term(leader) == term, check,
      "\(context). Expected \(leader) to be the leader of term \(term), but the state is: \(summary(of: running)).")
  }
}
