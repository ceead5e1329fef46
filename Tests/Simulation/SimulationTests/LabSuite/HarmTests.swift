import Checkers
import LogReplication
import Schedules
import Simulator
import SuiteProtocol
import TestTraits
import Testing
import Vocabulary

@testable import LabSuite

/// A voter that does not compare logs.
private struct IgnoresLogs: ServerFlaw {
  static func distort(_ message: Message, at status: Status) -> Message {
    switch message {
    case .requestVote(let request): .requestVote(RequestVote(term: request.term, last: max(request.last, status.last)))
    // The solution traps if a request would remove a committed entry, which would end this process.
    case .appendEntries(let request) where request.previous.index < status.commitIndex:
      .appendEntries(AppendEntries(term: request.term, previous: request.previous, commitIndex: .zero))
    default: message
    }
  }
}

/// A candidate that counts a vote from an earlier term.
private struct CountsOldVotes: ServerFlaw {
  static func distort(_ message: Message, at status: Status) -> Message {
    guard case .requestVoteReply(let reply) = message, reply.granted else { return message }
    return .voteReply(granted: true, term: max(reply.term, status.term))
  }
}

/// No server applies no-ops, which breaks a rule and harms nobody.
private struct SkipsNoops: ServerFlaw {
  static func distort(_ effect: Effect, at status: Status, of id: ServerID) -> Effect? {
    if case .apply(let entry, _) = effect, entry.content == .noop { nil } else { effect }
  }
}

/// No server applies the command "a".
private struct SkipsCommand: ServerFlaw {
  static func distort(_ effect: Effect, at status: Status, of id: ServerID) -> Effect? {
    if case .apply(let entry, _) = effect, entry.content == .command(command("a")) { nil } else { effect }
  }
}

/// S2 alters the commands that it applies.
private struct AltersCommands: ServerFlaw {
  static func distort(_ effect: Effect, at status: Status, of id: ServerID) -> Effect? {
    guard id == 2, case .apply(let entry, let index) = effect, entry.content != .noop else { return effect }
    return .apply(Entry(term: entry.term, .command([0])), at: index)
  }
}

@Suite("The search for harm", .deadline)
struct HarmTests {
  private let run = Run(servers: 3, seed: 1)

  /// Runs a script that breaks a rule, and follows up that lead.
  private func inquiry<Server: ReplicatedLog>(
    on _: Server.Type, budget: Int = 5_000, _ script: @escaping (inout CheckedCluster<Server>) throws -> Void
  ) throws -> Inquiry<Server> {
    let scenario = Scenario<Server>(
      test: "A/a", absent: [], makeCluster: { CheckedCluster(of: $0.servers, seed: $0.seed, trace: $1) },
      script: script, support: ScheduleSupport(requests: .replicating)
    ).enforcing(.ignored)
    let lead = try #require(scenario.execute(run, trace: nil).result.violation)
    try #require(lead.isLead)
    return scenario.inquire(into: lead, in: run, budget: budget) { _ in nil }
  }

  private func harm<Server>(in inquiry: Inquiry<Server>) -> (scenario: Scenario<Server>, violation: Violation)? {
    if case .harm(let scenario, let violation) = inquiry { (scenario, violation) } else { nil }
  }

  /// S3 misses a committed entry, and asks S2 for its vote. The scenario ends there.
  private static func requestVoteWithOldLog<Server: ReplicatedLog>(_ cluster: inout CheckedCluster<Server>) throws {
    try cluster.startTerm(of: 1, with: [2])
    try cluster.commitLog(of: 1, with: [2])
    cluster.dropAll()
    for _ in 1...2 { try cluster.campaign(3) }
    try cluster.deliverAll(.requestVote)
  }

  @Test("an adversary continues from the lead to a lost entry, which can be repeated and shrunk")
  func lostEntry() throws {
    typealias Server = FlawedServer<IgnoresLogs>
    #expect(harm(in: try inquiry(on: Server.self, budget: 0, Self.requestVoteWithOldLog)) == nil)
    let (scenario, violation) = try #require(harm(in: try inquiry(on: Server.self, Self.requestVoteWithOldLog)))
    #expect(violation.category == .safety && violation.explanation.contains("committed and applied"))
    #expect(scenario.execute(run, trace: nil).result.violation == violation)
    let (shrunk, shrunkViolation) = try #require(scenario.shrunk(run, violation))
    #expect(shrunkViolation.category == .safety && shrunk.shrinking?.to ?? .max < 30)
    #expect(shrunk.firstBrokenRule(in: run)?.violation.property == .voteRule)
  }

  @Test("an adversary turns an election without a quorum into two leaders")
  func twoLeaders() throws {
    let inquiry = try inquiry(on: FlawedServer<CountsOldVotes>.self, budget: 1_000) { cluster in
      try cluster.campaign(1)
      try cluster.deliver(.requestVote, from: 1, to: 2)
      try cluster.campaign(1)
      try cluster.deliver(.requestVoteReply, from: 2, to: 1)
    }
    #expect(harm(in: inquiry)?.violation.explanation.contains("were both elected in term") == true)
  }

  @Test("the rest of a scenario shows a skipped or an altered command without an adversary")
  func restOfScenario() throws {
    func commitTwo<Server: ReplicatedLog>(_ cluster: inout CheckedCluster<Server>) throws {
      try cluster.startTerm(of: 1, with: [2])
      for letter in ["a", "b"] { try cluster.accept(command(letter), by: 1) }
      try cluster.run(for: .seconds(1))
    }
    let skipped = harm(in: try inquiry(on: FlawedServer<SkipsCommand>.self, budget: 0, commitTwo))
    #expect(skipped?.violation.explanation == #"S1 applied index 3, but skipped "a"."#)
    let altered = harm(in: try inquiry(on: FlawedServer<AltersCommands>.self, budget: 0, commitTwo))
    #expect(altered?.violation.explanation.contains("in its place") == true)
  }

  @Test("a broken rule that harms nobody gets no counterexample, and hides no stall", arguments: [false, true])
  func harmless(stalls: Bool) throws {
    let inquiry = try inquiry(on: FlawedServer<SkipsNoops>.self) { cluster in
      try cluster.commit(command("a"))
      if stalls { for id: ServerID in [1, 2] { try cluster.crash(id) } }
      try cluster.commit(command("b"))
    }
    guard case .none(let stall) = inquiry else { throw Violation(.safety(.coverage), "\(inquiry)") }
    #expect((stall != nil) == stalls)
  }

  @Test("a wrong check cannot make correct servers do harm")
  func wrongCheck() throws {
    let inquiry = try inquiry(on: ReplicatingServer.self, budget: 30_000) { cluster in
      try Self.requestVoteWithOldLog(&cluster)
      throw Violation(.safety(.electionSafety), "This check is wrong.")
    }
    #expect(harm(in: inquiry) == nil)
  }

  @Test("harm after a message that the test wrote does not count")
  func forgedHarm() throws {
    let inquiry = try inquiry(on: FlawedServer<SkipsNoops>.self, budget: 0) { cluster in
      try cluster.commit(command("a"))
      let followers = cluster.servers.filter { !cluster.leads($0) }
      for id in followers { try cluster.campaign(id) }
      for id in followers { try cluster.inject(.voteReply(granted: true, term: cluster.term(id)), from: 1, to: id) }
      for id in followers { try cluster.inject(.voteReply(granted: true, term: cluster.term(id)), from: 2, to: id) }
    }
    #expect(harm(in: inquiry) == nil)
  }
}
