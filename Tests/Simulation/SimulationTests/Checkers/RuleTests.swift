import Checkers
import LeaderElection
import LogReplication
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Waits for an election, as every server does, and then misbehaves in a way of its own.
private protocol Misfit: StubBehaviour {}

extension Misfit {
  static func starts(_ id: ServerID, _ status: inout Status) -> [Effect] { [.wait] }
}

extension Effect {
  fileprivate static let wait = Effect.arm(.election, .milliseconds(100) ... .milliseconds(200))
}

/// Starts elections like every other server.
private func campaign(_ id: ServerID, _ status: inout Status) -> [Effect] {
  status.term = status.term.next
  status.vote = id
  status.role = .candidate(votes: [id])
  return [.wait, .send(.request(status.term), to: 2), .send(.request(status.term), to: 3)]
}

private enum LeadsAlone: Misfit {
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    let effects = campaign(id, &status)
    status.role = .leader
    return [.arm(.heartbeat, for: .milliseconds(50))] + effects.filter { _ in false }
  }
}

private enum LeadsAgain: Misfit {
  static func starts(_ id: ServerID, _ status: inout Status) -> [Effect] {
    if status.vote == id { status.role = .leader }
    return [.wait, .arm(.heartbeat, for: .milliseconds(50))]
  }

  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] { campaign(id, &status) }

  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.role = .leader
    return [.disarm(.election)]
  }
}

private enum GrantsAll: Misfit {
  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = message.term
    status.vote = status.vote ?? sender
    return [.wait, .send(.vote(true, message.term), to: sender)]
  }
}

private enum GrantsUnasked: Misfit {
  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = message.term
    return [.send(.vote(true, message.term), to: sender)]
  }
}

private enum ForgetsVote: Misfit {
  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = message.term
    status.vote = status.vote == nil ? sender : nil
    return []
  }
}

private enum FallsBack: Misfit {
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    if status.term > 0 {
      status.term = 0
      status.role = .follower(of: nil)
      return [.wait]
    }
    return campaign(id, &status)
  }
}

private enum StaysBehind: Misfit {}

private enum SpeaksOfThePast: Misfit {
  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = message.term
    return [.send(.vote(false, 0), to: sender)]
  }
}

private enum ForgetsItself: Misfit {
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    let effects = campaign(id, &status)
    status.vote = nil
    return effects
  }
}

private enum ClaimsMore: Misfit {
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    _ = campaign(id, &status)
    return [.wait, .send(.requestVote(RequestVote(term: status.term, last: LogPosition(term: 1, index: 1))), to: 2)]
  }
}

private enum AsksAsFollower: Misfit {
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    let effects = campaign(id, &status)
    status.role = .follower(of: nil)
    return effects
  }
}

private enum BeatsAsFollower: Misfit {
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.wait, .send(.emptyHeartbeat(status.term), to: 2)]
  }
}

private enum GivesUp: Misfit {
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    guard timer == .heartbeat else { return campaign(id, &status) }
    status.role = .follower(of: nil)
    return [.wait]
  }

  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.role = .leader
    return [.disarm(.election), .arm(.heartbeat, for: .milliseconds(50))]
  }
}

private enum FollowsNobody: Misfit {
  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.role = .follower(of: 3)
    return []
  }
}

private enum WaitsForNothing: Misfit {
  static func starts(_ id: ServerID, _ status: inout Status) -> [Effect] { [] }
}

private enum WaitsAlike: Misfit {
  static func starts(_ id: ServerID, _ status: inout Status) -> [Effect] { [.arm(.election, for: .milliseconds(150))] }
}

/// Writes to itself, and answers each message with two.
private enum Spins: Misfit {
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.wait, .send(.vote(false, 0), to: id)]
  }

  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.send(message, to: id), .send(message, to: id)]
  }
}

private enum BeatsTooOften: Misfit {
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.wait, .arm(.heartbeat, for: .milliseconds(1))]
  }
}

private enum CalmsDown: Misfit {
  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    [.wait]
  }
}

/// Each rule complains about the server that breaks it, and about the right thing.
@Suite("Election rules", .deadline)
struct RuleTests {
  /// What a story with S1 alone finds it guilty of.
  private func guilt<Acts: StubBehaviour>(
    of acts: Acts.Type, _ story: (inout CheckedCluster<StubServer<Acts>>) throws -> Void
  ) -> Property? { violation(by: acts, story)?.property }

  /// Plays a story with S1 alone, and returns what is wrong with it.
  private func violation<Acts: StubBehaviour>(
    by acts: Acts.Type, _ story: (inout CheckedCluster<StubServer<Acts>>) throws -> Void
  ) -> Violation? {
    let settings = Settings(election: ElectionSettings(timeout: .milliseconds(100) ... .milliseconds(200)))
    var cluster = CheckedCluster<StubServer<Acts>>(of: 3, settings: settings, seed: 1)
    do {
      try cluster.startAll(except: [2, 3])
      try story(&cluster)
      return nil
    } catch {
      return error as? Violation
    }
  }

  @Test("the advice first points to the handler of the event that violated the rule")
  func advice() {
    let unasked = violation(by: GrantsUnasked.self) { try $0.inject(.emptyHeartbeat(1), from: 2, to: 1) }
    #expect(unasked?.advice.hasPrefix("how S1 handles S2's AppendEntries. ") == true)
  }

  @Test("rules 1 and 2: a leader needs a majority and may not become leader twice in one term")
  func leaders() {
    #expect(guilt(of: LeadsAlone.self) { try $0.fire(.election, of: 1) } == .electionSafety)
    let again = guilt(of: LeadsAgain.self) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.inject(.vote(true, 1), from: 2, to: 1)
      try cluster.restart(1)
    }
    #expect(again == .electionSafety)
  }

  @Test("rule 3: a server may not vote twice, vote without a request or forget its vote")
  func votes() {
    let twice = guilt(of: GrantsAll.self) { cluster in
      try cluster.inject(.request(1), from: 2, to: 1)
      try cluster.inject(.request(1), from: 2, to: 1)
      try cluster.inject(.request(1), from: 3, to: 1)
    }
    #expect(twice == .oneVote)
    #expect(guilt(of: GrantsUnasked.self) { try $0.inject(.emptyHeartbeat(1), from: 2, to: 1) } == .voteRule)
    let forgotten = guilt(of: ForgetsVote.self) { cluster in
      try cluster.inject(.request(1), from: 2, to: 1)
      try cluster.inject(.request(1), from: 2, to: 1)
    }
    #expect(forgotten == .oneVote)
  }

  @Test("rule 4: a term may not decrease, and a server must adopt a higher term")
  func terms() {
    let fallen = guilt(of: FallsBack.self) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.fire(.election, of: 1)
    }
    #expect(fallen == .monotonicTerms)
    #expect(guilt(of: StaysBehind.self) { try $0.inject(.emptyHeartbeat(3), from: 2, to: 1) } == .termRule)
  }

  @Test("rules 5 to 7: a server's messages must match its term, log, vote and role")
  func speech() {
    #expect(guilt(of: SpeaksOfThePast.self) { try $0.inject(.request(2), from: 2, to: 1) } == .currentTerm)
    #expect(guilt(of: ClaimsMore.self) { try $0.fire(.election, of: 1) } == .voteRule)
    #expect(guilt(of: ForgetsItself.self) { try $0.fire(.election, of: 1) } == .oneVote)
    #expect(guilt(of: AsksAsFollower.self) { try $0.fire(.election, of: 1) } == .roles)
    #expect(guilt(of: BeatsAsFollower.self) { try $0.fire(.election, of: 1) } == .roles)
  }

  @Test("rules 8 and 9: a leader may not step down without cause, and only a leader may be followed")
  func following() {
    let gaveUp = guilt(of: GivesUp.self) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.inject(.vote(true, 1), from: 2, to: 1)
      try cluster.fire(.heartbeat, of: 1)
    }
    #expect(gaveUp == .roles)
    #expect(guilt(of: FollowsNobody.self) { try $0.inject(.emptyHeartbeat(), from: 2, to: 1) } == .roles)
  }

  @Test("missing, fixed, overly short or wrongly restarted timers and message storms are detected")
  func waiting() {
    #expect(guilt(of: WaitsAlike.self) { _ in } == .electionTimer)
    #expect(guilt(of: WaitsForNothing.self) { _ in } == .liveness)
    #expect(guilt(of: BeatsTooOften.self) { try $0.fire(.election, of: 1) } == .stability)
    #expect(guilt(of: CalmsDown.self) { try $0.inject(.vote(false, 0), from: 2, to: 1) } == .electionTimer)
    #expect(guilt(of: Spins.self) { try $0.run(for: .seconds(1)) } == .cost)
  }

  @Test("lesson 1's reference solution violates no rule under random faults", arguments: [1, 2, 3, 4, 5, 6, 7])
  func reference(servers: Int) throws {
    for seed in 1...20 as ClosedRange<UInt64> {
      var cluster = CheckedCluster<ElectingServer>(of: servers, seed: seed)
      try cluster.startAll()
      let faults = cluster.simulation.world.drawFaults()
      try cluster.run(for: .seconds(3), under: faults)
    }
  }

  @Test("lesson 2's reference solution violates no rule under random faults", arguments: [1, 2, 3, 4, 5, 6, 7])
  func replication(servers: Int) throws {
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
