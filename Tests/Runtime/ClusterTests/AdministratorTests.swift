import Console
import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

@Suite("Admin commands on the command line", .deadline, .serialized, .blocking)
struct AdministratorTests {
  @Test("an admin command reaches the leader even if the first server is down and an election is pending")
  func route() throws {
    let cluster = try TestCluster(of: 3)
    #expect(try cluster.reply(to: "SET a 1", of: cluster.connect(to: 1)) == "+OK")
    let leader = try #require(cluster.leader)
    let others = cluster.servers.filter { $0 != leader }
    let addresses = try ([leader] + others).map { try #require(cluster.configuration($0).redis).description }
    cluster.kill(leader)

    func runCommand(_ arguments: String...) throws -> CommandResult {
      let command = BackgroundCommand(arguments + ["--at", addresses.joined(separator: ",")])
      try cluster.run(until: { command.outcome != nil }, "\(arguments) to finish")
      return try #require(command.outcome)
    }
    #expect(try runCommand("remove", "\(leader.number)") == .done("done, the voters are \(ServerSet(others))\n"))
    #expect(try runCommand("remove", "9") == .error(.failed("S9 is not a voter")))
    // A command that concerns one server does not fall back to the next address.
    let failure = "no response from \(addresses[0]) (at \(addresses[0]): Connection refused)"
    #expect(try runCommand("snapshot") == .error(.environment(failure)))
  }

  @Test("a change that would leave no reachable quorum is refused temporarily")
  func activeQuorum() throws {
    let cluster = try TestCluster(of: 3)
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    let oldLeader = try #require(cluster.leader)
    cluster.kill(oldLeader)
    let survivor = try #require(cluster.servers.first { $0 != oldLeader })
    #expect(try cluster.reply(from: survivor, to: "SET a 2") == "+OK")

    let reason = "no voter or no active quorum would be left: the leader cannot reach {\(oldLeader)}"
    #expect(try cluster.reply(from: survivor, to: "RAFT REMOVE \(survivor.number)") == "-TRYAGAIN \(reason)")
    #expect(try cluster.adminCommand(survivor, "REMOVE \(oldLeader.number)").contains("done"))
    #expect(try cluster.reply(from: survivor, to: "SET a 3") == "+OK")
  }

  @Test("a command that can never succeed is refused")
  func permanentRefusals() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    for command in ["ADD 1", "ADD 9", "REMOVE 1", "REMOVE 9", "LEARNERS 1", "TRANSFER", "TRANSFER 1", "TRANSFER 9"] {
      #expect(try cluster.reply(from: 1, to: "RAFT \(command)").hasPrefix("-ERR"), "\(command)")
    }
  }

  @Test("`raft add` retries until the new server catches up, and can be resumed")
  func slowNewServer() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    try cluster.startJoining(2)
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "S2 to connect")
    cluster.kill(2)
    let address = try #require(cluster.configuration(1).redis)
    let command = BackgroundCommand(["add", "2", "--at", "\(address)"])
    try cluster.awaitLogLine("did not catch up")
    try cluster.startJoining(2)
    try cluster.run(until: { command.outcome != nil }, "the command to finish")
    #expect(command.outcome == .done("done, the voters are {S1, S2}\n"))

    // A new call resumes one that may have taken effect. It finds S2 among the voters, so a refusal means success.
    var resumedCall = AdminCall(.change(.add(2)), mayHaveEffect: true)
    #expect(resumedCall.receive(status: .done(try cluster.reply(from: 1, to: "RAFT STATUS"))) == .send)
    #expect(resumedCall.receive(result: .failed("no")) == .end(.done("done, the voters are {S1, S2}")))
  }

  @Test("a transfer to a paused server is unknown, whether it times out or the quorum is lost", arguments: [2, 3])
  func pausedTarget(count: Int) throws {
    let cluster = try TestCluster.onTestClock(of: count)
    #expect(try cluster.makeLeader(1, thenSend: "SET a 1") == "+OK")
    try cluster.awaitReplication()
    for node in cluster.nodes.values { #expect(ClusterView(status: node.status.text)?.allowsTransfer(to: 2) == true) }
    // Pause S2: a retained node keeps its connections open, but its event loop does not run.
    try withExtendedLifetime(cluster.nodes[2]) {
      cluster.kill(2)
      var replies = [try cluster.reply(from: 1, to: "RAFT TRANSFER 2")]
      while count == 2, cluster.leader == 1 { replies.append(try cluster.reply(from: 1, to: "RAFT TRANSFER 2")) }
      // The quorum can also be lost between two transfers.
      #expect(replies[0].hasPrefix("-UNKNOWN"))
      #expect(replies.allSatisfy { $0.hasPrefix("-UNKNOWN") || $0.hasPrefix("-TRYAGAIN") })
    }
  }

  @Test("a transfer to a stopped server does not start, and one to a running server ends when it leads")
  func transferTargets() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    #expect(try cluster.makeLeader(1, thenSend: "SET a 1") == "+OK")
    cluster.kill(2)
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [3] }, "S2 to disconnect")
    #expect(try cluster.reply(from: 1, to: "RAFT TRANSFER 2") == "-TRYAGAIN S2 is not connected to the leader")
    let command = BackgroundCommand(["transfer", "3", "--at", "\(try #require(cluster.configuration(1).redis))"])
    try cluster.run(until: { command.outcome != nil }, "the transfer")
    #expect(command.outcome == .done("the leader has stepped down for S3\n") && cluster.leader == 3)
  }

  @Test("each kind of outcome has its own exit code")
  func outcomes() throws {
    let terminal = Terminal { _, _ in }
    // `tooEarly` is a temporary refusal.
    for (outcome, code) in [
      (.done(), nil), (.failed("x"), 1), (.tooEarly("x"), 70), (.unknown("x"), 75),
    ] as [(AdminResult, Int32?)] {
      var commandError: CommandError?
      do { try AdminSubcommand.report(outcome, on: terminal) } catch { commandError = error as? CommandError }
      #expect(commandError?.kind.rawValue == code)
    }
  }
}
