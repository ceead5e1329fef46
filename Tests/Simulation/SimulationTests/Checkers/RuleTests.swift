import Checkers
import LeaderElection
import LogReplication
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Runs servers that each have one bug, and checks that the checkers report the right rule.
@Suite("Election rules", .deadline)
struct RuleTests {
  private typealias Scenario<Behavior: StubBehavior> = (inout CheckedCluster<StubServer<Behavior>>) throws -> Void

  /// Starts only S1 of a cluster of three, runs the scenario, and returns the first violation.
  private func violation<Behavior>(by behavior: Behavior.Type, _ scenario: Scenario<Behavior>) -> Violation? {
    let settings = Settings(election: ElectionSettings(timeout: .milliseconds(100) ... .milliseconds(200)))
    var cluster = CheckedCluster<StubServer<Behavior>>(of: 3, settings: settings, seed: 1)
    do {
      try cluster.startAll(except: [2, 3])
      try scenario(&cluster)
      return nil
    } catch {
      return error as? Violation
    }
  }

  /// Expects S1 to violate `rule`, either at boot or during the scenario.
  private func expectViolation<Behavior>(
    of rule: Property, by behavior: Behavior.Type, sourceLocation: SourceLocation = #_sourceLocation,
    _ scenario: Scenario<Behavior> = { _ in }
  ) {
    #expect(violation(by: behavior, scenario)?.property == rule, sourceLocation: sourceLocation)
  }

  @Test("a leader needs a majority and may not become leader twice in one term")
  func leaders() {
    expectViolation(of: .electionSafety, by: LeadsWithoutQuorum.self) { try $0.fire(.election, of: 1) }
    expectViolation(of: .electionSafety, by: LeadsAgainAfterRestart.self) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.inject(.voteReply(granted: true, term: 1), from: 2, to: 1)
      try cluster.restart(1)
    }
  }

  @Test("a server may not vote twice, vote without a request or forget its vote")
  func votes() {
    expectViolation(of: .oneVote, by: VotesTwice.self) { cluster in
      try cluster.inject(.voteRequest(term: 1), from: 2, to: 1)
      try cluster.inject(.voteRequest(term: 1), from: 2, to: 1)
      try cluster.inject(.voteRequest(term: 1), from: 3, to: 1)
    }
    // `.voteRule` covers the conditions for granting a vote.
    expectViolation(of: .voteRule, by: VotesWithoutRequest.self) {
      try $0.inject(.emptyHeartbeat(term: 1), from: 2, to: 1)
    }
    expectViolation(of: .oneVote, by: ForgetsVote.self) { cluster in
      try cluster.inject(.voteRequest(term: 1), from: 2, to: 1)
      try cluster.inject(.voteRequest(term: 1), from: 2, to: 1)
    }
  }

  @Test("a term may not decrease, and a server must adopt a higher term")
  func terms() {
    expectViolation(of: .monotonicTerms, by: DecreasesTerm.self) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.fire(.election, of: 1)
    }
    expectViolation(of: .termRule, by: IgnoresHigherTerm.self) {
      try $0.inject(.emptyHeartbeat(term: 3), from: 2, to: 1)
    }
  }

  @Test("a server's messages must match its term, log, vote and role")
  func messages() {
    expectViolation(of: .currentTerm, by: RepliesWithStaleTerm.self) {
      try $0.inject(.voteRequest(term: 2), from: 2, to: 1)
    }
    expectViolation(of: .voteRule, by: OverstatesLog.self) { try $0.fire(.election, of: 1) }
    expectViolation(of: .oneVote, by: OmitsOwnVote.self) { try $0.fire(.election, of: 1) }
    // `.roles` allows only the messages and role changes of Figures 2 and 4.
    expectViolation(of: .roles, by: RequestsVotesAsFollower.self) { try $0.fire(.election, of: 1) }
    expectViolation(of: .roles, by: SendsHeartbeatsAsFollower.self) { try $0.fire(.election, of: 1) }
  }

  @Test("a leader may not step down without cause, and only a leader may be followed")
  func roles() {
    expectViolation(of: .roles, by: StepsDownWithoutCause.self) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.inject(.voteReply(granted: true, term: 1), from: 2, to: 1)
      try cluster.fire(.heartbeat, of: 1)
    }
    expectViolation(of: .roles, by: FollowsNonLeader.self) { try $0.inject(.emptyHeartbeat(), from: 2, to: 1) }
  }

  @Test("missing, fixed, overly short or wrongly restarted timers and unbounded message growth are detected")
  func timers() {
    expectViolation(of: .electionTimer, by: UsesFixedElectionTimeout.self)
    expectViolation(of: .liveness, by: NeverArmsElectionTimer.self)
    // `.stability` demands that a healthy leader is not replaced, and `.cost` that servers send no needless messages.
    expectViolation(of: .stability, by: UsesShortHeartbeatInterval.self) { try $0.fire(.election, of: 1) }
    expectViolation(of: .electionTimer, by: ResetsElectionTimerOnAnyMessage.self) {
      try $0.inject(.voteReply(granted: false, term: 0), from: 2, to: 1)
    }
    expectViolation(of: .cost, by: MultipliesMessages.self) { try $0.run(for: .seconds(1)) }
  }

  @Test("lesson 1's reference solution violates no rule under random faults", arguments: [1, 2, 3, 4, 5, 6, 7])
  func electionSolution(servers: Int) throws {
    for seed in 1...20 as ClosedRange<UInt64> {
      var cluster = CheckedCluster<ElectingServer>(of: servers, seed: seed)
      try cluster.startAll()
      let faults = cluster.simulation.world.drawFaults()
      try cluster.run(for: .seconds(3), under: faults)
    }
  }

  @Test("lesson 2's reference solution violates no rule under random faults", arguments: [1, 2, 3, 4, 5, 6, 7])
  func replicationSolution(servers: Int) throws {
    for seed in 1...10 as ClosedRange<UInt64> {
      var cluster = CheckedCluster<ReplicatingServer>(of: servers, seed: seed)
      try cluster.startAll()
      let faults = cluster.simulation.world.drawFaults()
      try cluster.run(for: .seconds(3), under: faults) { cluster throws(Violation) in
        for id in cluster.servers { try cluster.propose([UInt8(id.number)], to: id) }
      }
    }
  }
}

// MARK: Faulty servers

/// A server that arms its election timer at boot, like a correct one, and has a bug in its handlers.
private protocol FaultyBehavior: StubBehavior {}

extension FaultyBehavior {
  static func boot(_ id: ServerID, _ status: inout Status) -> [Effect] { [.armElectionTimer] }
}

extension Effect {
  fileprivate static let armElectionTimer = Effect.arm(.election, .milliseconds(100) ... .milliseconds(200))
}

/// Starts an election correctly.
private func startElection(_ id: ServerID, _ status: inout Status) -> [Effect] {
  status.term = status.term.next
  status.vote = id
  status.role = .candidate(votes: [id])
  return [
    .armElectionTimer, .send(.voteRequest(term: status.term), to: 2), .send(.voteRequest(term: status.term), to: 3),
  ]
}

private enum LeadsWithoutQuorum: FaultyBehavior {
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    _ = startElection(id, &status)
    status.role = .leader
    return [.arm(.heartbeat, for: .milliseconds(50))]
  }
}

private enum LeadsAgainAfterRestart: FaultyBehavior {
  static func boot(_ id: ServerID, _ status: inout Status) -> [Effect] {
    if status.vote == id { status.role = .leader }
    return [.armElectionTimer, .arm(.heartbeat, for: .milliseconds(50))]
  }

  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    startElection(id, &status)
  }

  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.role = .leader
    return [.disarm(.election)]
  }
}

private enum VotesTwice: FaultyBehavior {
  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = message.term
    status.vote = status.vote ?? sender
    return [.armElectionTimer, .send(.voteReply(granted: true, term: message.term), to: sender)]
  }
}

private enum VotesWithoutRequest: FaultyBehavior {
  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = message.term
    return [.send(.voteReply(granted: true, term: message.term), to: sender)]
  }
}

private enum ForgetsVote: FaultyBehavior {
  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = message.term
    status.vote = status.vote == nil ? sender : nil
    return []
  }
}

private enum DecreasesTerm: FaultyBehavior {
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    if status.term > 0 {
      status.term = 0
      status.role = .follower(of: nil)
      return [.armElectionTimer]
    }
    return startElection(id, &status)
  }
}

private enum IgnoresHigherTerm: FaultyBehavior {}

private enum RepliesWithStaleTerm: FaultyBehavior {
  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = message.term
    return [.send(.voteReply(granted: false, term: 0), to: sender)]
  }
}

private enum OmitsOwnVote: FaultyBehavior {
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    let effects = startElection(id, &status)
    status.vote = nil
    return effects
  }
}

private enum OverstatesLog: FaultyBehavior {
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    _ = startElection(id, &status)
    return [
      .armElectionTimer,
      .send(.requestVote(RequestVote(term: status.term, last: LogPosition(term: 1, index: 1))), to: 2),
    ]
  }
}

private enum RequestsVotesAsFollower: FaultyBehavior {
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    let effects = startElection(id, &status)
    status.role = .follower(of: nil)
    return effects
  }
}

private enum SendsHeartbeatsAsFollower: FaultyBehavior {
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.armElectionTimer, .send(.emptyHeartbeat(term: status.term), to: 2)]
  }
}

private enum StepsDownWithoutCause: FaultyBehavior {
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    guard timer == .heartbeat else { return startElection(id, &status) }
    status.role = .follower(of: nil)
    return [.armElectionTimer]
  }

  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.role = .leader
    return [.disarm(.election), .arm(.heartbeat, for: .milliseconds(50))]
  }
}

private enum FollowsNonLeader: FaultyBehavior {
  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.role = .follower(of: 3)
    return []
  }
}

private enum NeverArmsElectionTimer: FaultyBehavior {
  static func boot(_ id: ServerID, _ status: inout Status) -> [Effect] { [] }
}

private enum UsesFixedElectionTimeout: FaultyBehavior {
  static func boot(_ id: ServerID, _ status: inout Status) -> [Effect] { [.arm(.election, for: .milliseconds(150))] }
}

/// Sends a message to itself, and then two more for each one that it receives.
private enum MultipliesMessages: FaultyBehavior {
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.armElectionTimer, .send(.voteReply(granted: false, term: 0), to: id)]
  }

  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.send(message, to: id), .send(message, to: id)]
  }
}

private enum UsesShortHeartbeatInterval: FaultyBehavior {
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.armElectionTimer, .arm(.heartbeat, for: .milliseconds(1))]
  }
}

private enum ResetsElectionTimerOnAnyMessage: FaultyBehavior {
  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.armElectionTimer]
  }
}
