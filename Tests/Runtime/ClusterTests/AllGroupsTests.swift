import Console
import Foundation
import Synchronization
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

@Suite("Admin commands for all groups", .deadline, .serialized, .blocking)
struct AllGroupsTests {
  private let cluster: TestCluster

  init() throws {
    cluster = try TestCluster.onTestClock(of: 3, groups: 3)
    try cluster.startJoining(4)
    try cluster.run(
      until: { [cluster] in cluster.nodes.values.allSatisfy { $0.network.connected.count == 3 } }, "connections")
    // Each group elects its first leader at another time, and the founders have no log in it until then.
    let founders = [1, 2, 3].compactMap { cluster.nodes[$0] }
    try cluster.run(
      until: { founders.flatMap(\.servers).allSatisfy { $0.server.status.commitIndex > .zero } }, "a log in each group")
  }

  private func raft(_ command: String, at id: ServerID = 1) throws -> String {
    let address = try #require(cluster.configuration(id).redis)
    let command = BackgroundCommand(command.split(separator: " ").map(String.init) + ["--at", "\(address)"])
    try cluster.run(until: { command.outcome != nil }, "the command to finish")
    return switch try #require(command.outcome) {
    case .done(let output): output
    case .error(let error): "exit \(error.kind.rawValue): \(error.message)"
    }
  }

  private func awaitVoters(_ voters: ServerSet) throws {
    try cluster.run(
      until: { cluster.nodes[1]?.servers.allSatisfy { $0.currentConfiguration.voters == voters } == true },
      "the voters \(voters)")
  }

  @Test("a change covers every group, and continues where an earlier one ended")
  func change() throws {
    #expect(try raft("add 4 --group 1").hasPrefix("done"))
    try cluster.awaitLogLine("S4 of group 1 follows")
    try cluster.run(eventLoopTurns: 100)
    #expect(
      try raft("status").contains("warning: group 1 has the configuration {S1, S2, S3, S4}"))
    #expect(try raft("add 4") == "done, the voters are {S1, S2, S3, S4} (in all 3 groups)\n")
    try awaitVoters([1, 2, 3, 4])
    try cluster.run(until: { try !raft("status").contains("warning") }, "equal groups")
    #expect(try raft("add 4") == "exit 1: S4 is already a voter")
    #expect(try raft("remove 2").hasPrefix("done"))
    try awaitVoters([1, 3, 4])
    _ = try raft("transfer 1")
    #expect(cluster.nodes[1]?.servers.allSatisfy { $0.server.status.isLeader } == true)
  }

  @Test("a Redis client must name the group whose members it changes")
  func redis() throws {
    let client = try cluster.connect(to: 1)
    #expect(try cluster.reply(to: "RAFT REMOVE 3", of: client).hasPrefix("-ERR the server has 3 groups"))
    #expect(try cluster.reply(to: "SELECT 0", of: client) == "+OK")
    #expect(try !cluster.reply(to: "RAFT REMOVE 3", of: client).hasPrefix("-ERR"))
  }

  @Test("a reset covers every group, and reports one that it cannot reset")
  func reset() throws {
    for command in ["add 4 --group 0", "add 4 --group 2"] { #expect(try raft(command).hasPrefix("done")) }
    for id in [2, 3] as ServerSet { cluster.kill(id) }
    try cluster.awaitNoLeader()
    // S4 has never received group 1, and so cannot vote there.
    let partial = try raft("reset 1 4 --force")
    #expect(partial.hasPrefix("exit 75: group 1: ") && partial.contains("complete in 2 of 3 groups"))
    #expect(try raft("reset 1 --force --group 1") == "OK\n")
    #expect(try raft("add 4").hasPrefix("done"))
    try awaitVoters([1, 4])
  }

  @Test("status reports a peer with another number of groups")
  func missingGroup() throws {
    for id in [2, 4] as ServerSet { cluster.kill(id) }
    try cluster.start(2) { $0.groups = 4 }
    try cluster.run(until: { try raft("status").contains("S2 hosts 4 groups, not 3") }, "the warning")
  }

  @Test("members do not change until every server hosts a new group")
  func newGroup() throws {
    func addGroup(at id: ServerID) throws {
      cluster.kill(id)
      try cluster.start(id) { $0.groups = 4 }
      try cluster.run(
        until: { cluster.nodes.values.allSatisfy { $0.network.connected.count == 2 } && cluster.leader != nil },
        "connections")
    }
    cluster.kill(4)
    for id in [2, 3] as ServerSet { try addGroup(at: id) }
    #expect(try raft("remove 3").hasPrefix("exit 70: S2 hosts 4 groups, not 3"))
    #expect(try raft("remove 3", at: 2).hasPrefix("exit 70: S1 hosts 3 groups, not 4"))
    #expect(try raft("snapshot") == "OK (in all 3 groups)\n")
    try addGroup(at: 1)
    #expect(try raft("remove 3") == "done, the voters are {S1, S2} (in all 4 groups)\n")
  }

  @Test("a backup that lacks a group is rejected, and one whose groups differ says so")
  func backups() throws {
    #expect(try raft("add 4 --group 0").hasPrefix("done"))
    try cluster.run(eventLoopTurns: 100)
    for id in cluster.servers { cluster.kill(id) }
    let output = Mutex("")
    let terminal = Terminal { text, _ in output.withLock { $0 += text } }
    let restore = [cluster.folder(of: 4).path, "--data", cluster.backup(of: 4).path]
    let errors = [
      #expect(throws: CommandError.self) { try BackupCommands.verify([restore[0]], on: terminal) },
      #expect(throws: CommandError.self) { try BackupCommands.restore(restore, on: terminal) },
    ]
    #expect(errors.allSatisfy { $0?.message.contains("S4 is not a member of group 1") == true })
    try BackupCommands.verify([cluster.folder(of: 1).path], on: terminal)
    #expect(output.withLock { $0.contains("{S1, S2, S3} differ from those of group 0") && !$0.contains("missing") })
    try BackupCommands.restore(restore + ["--trust-folder"], on: terminal)
    #expect(output.withLock { $0.contains("its data is missing") })
  }
}
