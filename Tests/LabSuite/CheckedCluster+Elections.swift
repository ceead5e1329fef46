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

  /// Has a candidate start elections that only `voters` hear of, until it wins one or has lost four.
  ///
  /// - Returns: whether it has won.
  package mutating func attemptElections(of candidate: ServerID, with voters: ServerSet) throws -> Bool {
    let group = voters.union([candidate])
    for _ in 1...4 where !leads(candidate) {
      dropAll()
      try endStickiness()
      try fire(.election, of: candidate)
      for kind in [Message.Kind.preVote, .preVoteReply, .requestVote, .requestVoteReply] {
        for envelope in inFlight(kind) where group.isSuperset(of: [envelope.sender, envelope.receiver]) {
          try deliver(kind, from: envelope.sender, to: envelope.receiver)
        }
      }
    }
    return leads(candidate)
  }

  /// Fires the candidate's election timer and checks that it moves to the next term.
  @discardableResult
  public mutating func campaign(_ candidate: ServerID) throws -> Step {
    let term = status(candidate)?.term ?? .zero
    try endStickiness()
    var step = try fire(.election, of: candidate)
    if step.sent.contains(where: { $0.message.kind == .preVote }) { step = try grantPreVotes(sentIn: step) }
    try require(
      status(candidate)?.term == term.next, .progress(.roles),
      """
      \(candidate)'s election timer expired in term \(term). Expected it to move to term \(term.next), but it is in \
      term \(status(candidate)?.term ?? .zero).
      """)
    return step
  }

  /// Gets a candidate past PreVote, and returns its last step. If the other servers refuse, the test writes their
  /// grants.
  private mutating func grantPreVotes(sentIn first: Step) throws -> Step {
    let candidate = first.server
    let term = term(candidate)
    var step = first
    for request in inFlight(.preVote) where request.sender == candidate && self.term(candidate) == term {
      guard self.term(request.receiver) <= term, isResponsive(request.receiver) else { continue }
      try deliver(.preVote, from: candidate, to: request.receiver)
      guard inFlight(.preVoteReply).contains(where: { $0.sender == request.receiver && $0.receiver == candidate })
      else {
        continue
      }
      step = try deliver(.preVoteReply, from: request.receiver, to: candidate)
    }
    drop(.preVote)
    for case (.preVote(let request), let voter) in first.sent where self.term(candidate) == term {
      let grant = PreVote.Reply(term: term, number: request.number, granted: true)
      step = try inject(.preVoteReply(grant), from: voter, to: candidate)
    }
    return step
  }

  /// Makes a leader step down, by having the server with the best log start an election that nobody else hears of.
  package mutating func depose(_ id: ServerID) throws {
    let others = running.subtracting([id]).filter { status($0)?.configuration?.voters.contains($0) != false }
    guard let rival = others.max(by: { status($0)?.last ?? .origin <= status($1)?.last ?? .origin }) else { return }
    let oldTerm = term(id)
    // A leader that checks for a quorum steps down by itself, and otherwise refuses the rival's PreVote.
    for _ in 1...2 where simulation.world.deadline(of: Timer("quorum check"), at: id) != nil && leads(id) {
      try fire(Timer("quorum check"), of: id)
    }
    guard leads(id) else { return }
    while term(rival) <= oldTerm { try campaign(rival) }
    try deliver(.requestVote, from: rival, to: id)
    // A sticky leader ignores the candidate, but learns of the term from its refusal.
    if leads(id) {
      try fire(.heartbeat, of: id)
      try exchange(.appendEntries, from: id, to: rival)
    }
    for kind in [Message.Kind.requestVote, .requestVoteReply] { drop(kind, of: [rival]) }
  }

  /// Ends leader stickiness (§6) on all servers by firing its timer, in case a design implements it. Leases depend
  /// on those timers.
  public mutating func endStickiness() throws {
    guard simulation.settings.reads.mode != .lease else { return }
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
