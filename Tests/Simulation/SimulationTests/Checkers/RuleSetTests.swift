import Checkers
import LogReplication
import Simulator
import TestTraits
import Testing
import Vocabulary

/// A rule set checks each event that a group of servers handles. A `RuleGroup` pairs it with those servers, and a
/// cluster can have several.
@Suite("Rule sets", .deadline)
struct RuleSetTests {
  private static let groups: [ServerSet] = [[1, 2, 3], [4, 5, 6]]

  /// Lesson 2's server as a member of one of two independent groups.
  private struct GroupMember: ReplicatedLog {
    var server: ReplicatingServer

    static func boot(
      _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
    ) -> (GroupMember, [Effect]) {
      let groupConfiguration = Configuration(voters: groups[groups[0].contains(id) ? 0 : 1])
      let (server, effects) = ReplicatingServer.boot(id, in: groupConfiguration, settings: settings, from: disk)
      return (GroupMember(server: server), effects)
    }

    var persistent: PersistentState { server.persistent }
    var status: Status { server.status }
    mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
      server.receive(message, from: sender)
    }
    mutating func timerFired(_ timer: Timer) -> [Effect] { server.timerFired(timer) }
    mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { server.propose(command) }
  }

  /// Fails when its servers have started more often than allowed.
  private struct StartLimit: RuleSet {
    var remainingStarts: Int

    mutating func check<Server>(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {
      if step.event == .boot { remainingStarts -= 1 }
      try require(remainingStarts >= 0, .cost, "\(step.server) started once too often.")
    }
  }

  private func twoGroupCluster() -> CheckedCluster<GroupMember> {
    let rules = Self.groups.map {
      RuleGroup<GroupMember>(RaftRules(Configuration(voters: $0), servers: 6, compactsLog: false), for: $0)
    }
    return CheckedCluster(of: 6, rules: rules, seed: 1)
  }

  @Test("two Raft groups commit different entries at the same index, which a single set of rules rejects")
  func separateGroups() throws {
    func commitInEachGroup(_ cluster: inout CheckedCluster<GroupMember>) throws {
      try cluster.startAll()
      try cluster.run(for: .seconds(1))
      for id in cluster.servers where cluster.status(id)?.isLeader == true {
        // Each leader appends a different command.
        try cluster.accept([UInt8(id.number)], by: id)
      }
      try cluster.run(for: .seconds(1))
    }

    var cluster = twoGroupCluster()
    try commitInEachGroup(&cluster)
    #expect(cluster.servers.allSatisfy { cluster.status($0)?.commitIndex == 2 })
    #expect(cluster.log(1) == cluster.log(3) && cluster.log(4) == cluster.log(6) && cluster.log(1) != cluster.log(4))

    var ungroupedCluster = CheckedCluster<GroupMember>(of: 6, seed: 1)
    #expect(throws: Violation.self) { try commitInEachGroup(&ungroupedCluster) }
  }

  @Test("the helpers treat each group with Raft's rules separately")
  func helpers() throws {
    var cluster = twoGroupCluster()
    try cluster.startAll()
    for group in Self.groups {
      let position = try cluster.accept([1], by: try cluster.awaitLeader(of: group))
      try cluster.awaitApplied(position, by: group)
      #expect(cluster.committed(in: group).last?.content == .command([1]))
    }
  }

  @Test("servers that two sets of Raft's rules cover are still one group")
  func overlapping() throws {
    let all = ServerSet(first: 3)
    let rules = RuleGroup<ReplicatingServer>(
      RaftRules(Configuration(voters: all), servers: 3, compactsLog: false), for: all)
    var cluster = CheckedCluster(of: 3, rules: [rules, rules], seed: 1)
    try cluster.startAll()
    try cluster.commit([1])
    #expect(cluster.committed(in: all).last?.content == .command([1]) && cluster.leaders.count == 1)
  }

  @Test("each group's rules still detect a violation within that group")
  func violationInGroup() throws {
    var cluster = twoGroupCluster()
    try cluster.startAll()
    try cluster.run(for: .seconds(1))
    try cluster.crash(5)
    cluster.world { $0.setDisk(DiskImage(), of: 5) }
    let violation = try #require(throws: Violation.self) { try cluster.start(5) }
    #expect(violation.explanation.contains("S5"))
  }

  @Test("a rule set sees only its own servers, and a copy of the cluster has its own rule state")
  func copies() throws {
    var cluster = CheckedCluster<ReplicatingServer>(
      of: 2,
      rules: [
        RuleGroup(StartLimit(remainingStarts: 2), for: [1]), RuleGroup(StartLimit(remainingStarts: 1), for: [2]),
      ], seed: 1)
    try cluster.startAll()
    var copy = cluster
    try copy.restart(1)
    try cluster.restart(1)
    #expect(throws: Violation.self) { try cluster.restart(1) }
    #expect(throws: Violation.self) { try copy.restart(2) }
  }
}
