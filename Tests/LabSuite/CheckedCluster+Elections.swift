import Checkers
import Simulator
import Vocabulary

/// Scenario helpers for all lessons.
extension CheckedCluster {
  /// Elects a candidate: fires its election timer, exchanges votes with `voters`, and checks that it becomes the
  /// leader.
  public mutating func elect(_ candidate: ServerID, with voters: ServerSet) throws {
    try campaign(candidate)
    for voter in voters { try exchange(.requestVote, from: candidate, to: voter) }
    try require(
      leads(candidate), .progress(.liveness),
      """
      Expected \(candidate) to become the leader with its own vote and votes from \(voters), but it did not.
      """)
  }

  /// Fires the candidate's election timer and checks that it moves to the next term.
  @discardableResult
  public mutating func campaign(_ candidate: ServerID) throws -> Step {
    let term = status(candidate)?.term ?? .zero
    try endStickiness()
    var step = try fire(.election, of: candidate)
    // A server that implements PreVote sends those requests first. The test grants them in place of the others.
    for case (.preVote(let request), let voter) in step.sent where self.term(candidate) == term {
      drop(.preVote)
      let grant = PreVote.Reply(term: term, number: request.number, granted: true)
      step = try deliver(copyOf: .preVoteReply(grant), from: voter, to: candidate)
    }
    try require(
      status(candidate)?.term == term.next, .progress(.roles),
      """
      \(candidate)'s election timer expired in term \(term). Expected it to move to term \(term.next), but it is in \
      term \(status(candidate)?.term ?? .zero).
      """)
    return step
  }

  /// Ends leader stickiness (§6) on all servers by firing its timer, in case a design implements it. Leases depend
  /// on those timers, and the reference solution never needs this.
  public mutating func endStickiness() throws {
    // Only the reference solution is held to all conventions.
    guard conventions != .all, simulation.settings.reads.mode != .lease else { return }
    let timer = Timer("stickiness")
    for id in running where isResponsive(id) && simulation.world.deadline(of: timer, at: id) != nil {
      try fire(timer, of: id)
    }
  }

  /// Checks the reply to a RequestVote. Not replying counts as a refusal.
  ///
  /// The checkers have already rejected an unsafe vote. After any other unexpected reply, the scenario cannot proceed.
  ///
  /// - Parameter rule: the rule that forbids the vote.
  public func expectVote(
    _ isGranted: Bool, in step: Step, by rule: Property = .voteRule, _ explanation: @autoclosure () -> String,
    advice: String? = nil
  ) throws {
    let isSilentRefusal = !isGranted && step.vote == nil
    let check: Check = isSilentRefusal ? .convention(rule) : .progress(rule)
    let defaultAdvice = isSilentRefusal ? "Check that a server also replies when it refuses its vote." : nil
    try conventions.require(step.vote?.granted == isGranted, check, explanation(), advice: advice ?? defaultAdvice)
  }

  /// Restores all cut links between servers.
  public mutating func reconnect() {
    world { $0.reconnect(from: $0.servers, to: $0.servers) }
  }

  /// Returns whether the server is the leader.
  public func leads(_ id: ServerID) -> Bool { status(id)?.isLeader == true }

  /// Returns the server's role, or nil if it is down.
  public func role(_ id: ServerID) -> Role? { status(id)?.role }

  /// Returns the server's term, or zero if it is down.
  public func term(_ id: ServerID) -> Term { status(id)?.term ?? .zero }
}
