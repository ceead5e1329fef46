import Availability
import Checkers
import KeyValue
import Linearizability
import Playground
import ServerTable
import Simulator
import StoreHistory
import TestTraits
import Testing
import Vocabulary

@Suite("Several Raft groups in one cluster", .deadline)
struct RaftGroupTests {
  private let left: ServerSet = [1, 2, 3]
  private let right: ServerSet = [4, 5, 6]

  /// Two running groups, of which the right one has a higher term and the server S7, which is not yet a member.
  private func cluster(seed: UInt64 = 1) throws -> CheckedCluster<AvailableServer> {
    let groups = [RaftGroup(left, name: "Left"), RaftGroup([4, 5, 6, 7], configuration: Configuration(voters: right))]
    var cluster = CheckedCluster<AvailableServer>(groups: groups, seed: seed)
    try cluster.startAll(except: [7])
    try cluster.awaitLeader()
    try cluster.restart(try cluster.awaitLeader(of: right))
    try cluster.awaitLeader()
    return cluster
  }

  @Test("each group has its own leader and its own log", arguments: 1...10 as ClosedRange<UInt64>)
  func independentGroups(seed: UInt64) throws {
    var cluster = try cluster(seed: seed)
    #expect(cluster.leaders == [try cluster.awaitLeader(of: left), try cluster.awaitLeader(of: right)])
    let position = try cluster.commit([1], by: left)
    try cluster.commit([2], by: right)
    try cluster.awaitApplied(position, by: left)
    #expect(cluster.committed(in: [2]).last?.content == .command([1]))
    #expect(cluster.committed(in: right).last?.content == .command([2]))
    try cluster.compact(1)
    #expect(cluster.log(1) == cluster.committed(in: left))
    try cluster.expectNoElection(for: .seconds(1))
  }

  @Test("a liveness violation names the group without a quorum, and not the healthy one")
  func lostQuorum() throws {
    var cluster = try cluster()
    let survivor = try #require(right.first { $0 != cluster.leader(in: right) })
    for id in right.subtracting([survivor]) { try cluster.crash(id) }

    try cluster.commit([1], by: left)
    let violation = try #require(throws: Violation.self) { try cluster.awaitLeader() }
    #expect(violation.property == .liveness && !violation.explanation.contains("S1"))
  }

  @Test("an overwritten entry is detected in its own group")
  func overwritten() throws {
    var cluster = try cluster()
    let leader = try cluster.awaitLeader(of: right)
    cluster.isolate(leader)
    // The isolated leader appends a command that it cannot commit.
    let position = try cluster.accept([1], by: leader)
    let others = right.subtracting([leader])
    try cluster.commit([2], by: others)
    let violation = try #require(throws: Violation.self) { try cluster.awaitApplied(position, by: others) }
    #expect(violation.explanation.contains("but the entry committed at that index is"))
  }

  @Test("a method that concerns one log fails unless the caller names the group")
  func ambiguous() throws {
    var cluster = try cluster()
    #expect(throws: Violation.self) { try cluster.awaitApplied(.origin) }
    let violation = try #require(throws: Violation.self) { try cluster.commit([1]) }
    #expect(violation.explanation.contains("belong to several"))
  }

  @Test("erasing a server's disk and changing the members affect only that group")
  func membership() throws {
    var cluster = try cluster()
    try cluster.commit([1], by: right)
    let follower = try #require(right.first { $0 != cluster.leader(in: right) })
    try cluster.wipe(follower)
    try cluster.start(follower)

    var playground = Playground(from: cluster, abilities: [.add, .remove])
    // `execute` returns the number of commands that it could perform.
    for command in ["start S7", "remove \(follower)", "run 1000", "add S7", "run 1000"] {
      #expect(playground.execute(command) == 1 && playground.violation == nil, "\(command)")
    }
    let voters = playground.cluster.leaders.map { playground.cluster.status($0)?.configuration?.voters }
    #expect(voters == [left, right.subtracting([follower]).union([7])])
  }

  @Test("the terminal shows a block for each group, and each server's details")
  func table() throws {
    var cluster = try cluster()
    cluster.simulation.details = { $0.status.isLeader ? [Presentation.Field("duty", "leads")] : [] }
    let lines = ServerTable(of: cluster, columns: 80).lines.map(\.text)
    #expect(lines.filter { !$0.hasPrefix("  ") && !$0.hasPrefix(" S") } == [" Left", " Group {S4, S5, S6, S7}"])
    #expect(lines.count { $0.contains("duty: leads") } == 2 && lines.count { $0.contains("follower S") } == 4)
  }

  @Test("a history can leave out the calls that its model does not cover")
  func partialHistory() throws {
    var cluster = CheckedCluster<KeyValueServer>(groups: [RaftGroup(left), RaftGroup(right)], seed: 1)
    try cluster.startAll()
    cluster.add([Client(of: left), Client(of: right)])
    let calls: [(StoreCommand, ClientID)] = [(.put("a", [1]), 1), (.get("b"), 2), (.get("a"), 2)]
    for (command, client) in calls {
      cluster.call(command.bytes, by: client)
      try cluster.awaitEnd()
    }

    func check(without key: String) throws {
      let isIncluded = { (command: [UInt8]) in (try? StoreCommand(command))?.key != key }
      let history: History<KeyValueModel> = cluster.history(
        including: isIncluded, input: { .init($0) }, output: { .init($0) })
      try cluster.expectLinearizable(history, KeyValueModel(), including: isIncluded)
    }
    try check(without: "a")
    // The two groups are separate stores, so the second misses the write to "a".
    let violation = try #require(throws: Violation.self) { try check(without: "b") }
    // The violation is dated to the end of the read of "a".
    #expect(violation.moment == cluster.calls[2].end)
  }
}
