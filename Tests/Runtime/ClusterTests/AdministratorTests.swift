import Console
import Foundation
import Synchronization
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
    func run(_ words: String...) throws -> CommandEnd {
      let command = Command(words + ["--at", addresses.joined(separator: ",")])
      try cluster.run(until: { command.end != nil }, "\(words) to finish")
      return try #require(command.end)
    }
    #expect(try run("remove", "\(leader.number)") == .done("done, the voters are \(ServerSet(others))\n"))
    #expect(try run("remove", "9") == .problem(.failed("S9 is not a voter")))
    // What is about one server is not for the next one.
    let failure = "no response from \(addresses[0]) (at \(addresses[0]): Connection refused)"
    #expect(try run("snapshot") == .problem(.environment(failure)))
  }

  @Test("a change without an active quorum is worth retrying")
  func activeQuorum() throws {
    let cluster = try TestCluster(of: 3)
    #expect(try cluster.ask(1, "SET a 1") == "+OK")
    let first = try #require(cluster.leader)
    cluster.kill(first)
    let survivor = try #require(cluster.servers.first { $0 != first })
    #expect(try cluster.ask(survivor, "SET a 2") == "+OK")
    let reason = "no voter or no active quorum would be left: the leader cannot reach {\(first)}"
    #expect(try cluster.ask(survivor, "RAFT REMOVE \(survivor.number)") == "-TRYAGAIN \(reason)")
    #expect(try cluster.adminCommand(survivor, "REMOVE \(first.number)").contains("done"))
    #expect(try cluster.ask(survivor, "SET a 3") == "+OK")
  }

  @Test("a command that can never succeed is refused")
  func permanentRefusals() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    #expect(try cluster.ask(1, "SET a 1") == "+OK")
    for command in ["ADD 1", "ADD 9", "REMOVE 1", "REMOVE 9", "LEARNERS 1", "TRANSFER", "TRANSFER 1", "TRANSFER 9"] {
      #expect(try cluster.ask(1, "RAFT \(command)").hasPrefix("-ERR"), "\(command)")
    }
  }

  @Test("`raft add` retries until the new server catches up, and can be resumed")
  func slowNewcomer() throws {
    let cluster = try TestCluster.onTestClock(of: 1)
    try cluster.join(2)
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "S2 to connect")
    cluster.kill(2)
    let address = try #require(cluster.configuration(1).redis)
    let command = Command(["add", "2", "--at", "\(address)"])
    try cluster.awaitLogLine("did not catch up")
    try cluster.join(2)
    try cluster.run(until: { command.end != nil }, "the command to finish")
    #expect(command.end == .done("done, the voters are {S1, S2}\n"))

    var resumed = AdminCall(.change(.add(2)), mayHaveEffect: true)
    #expect(resumed.receive(status: .done(try cluster.ask(1, "RAFT STATUS"))) == .send)
    #expect(resumed.receive(result: .failed("no")) == .end(.done("done, the voters are {S1, S2}")))
  }

  @Test("a transfer to a paused server is unknown, whether it times out or the quorum is lost", arguments: [2, 3])
  func pausedTarget(count: Int) throws {
    let cluster = try TestCluster.onTestClock(of: count)
    #expect(try cluster.ask(leader: 1, "SET a 1") == "+OK")
    try cluster.awaitReplication()
    for node in cluster.nodes.values { #expect(ClusterView(status: node.status.text)?.allowsTransfer(to: 2) == true) }
    // A node that is retained keeps its connections open, but gets no turns.
    try withExtendedLifetime(cluster.nodes[2]) {
      cluster.kill(2)
      var replies = [try cluster.ask(1, "RAFT TRANSFER 2")]
      while count == 2, cluster.leader == 1 { replies.append(try cluster.ask(1, "RAFT TRANSFER 2")) }
      // The quorum can also be lost between two transfers.
      #expect(replies[0].hasPrefix("-UNKNOWN"))
      #expect(replies.allSatisfy { $0.hasPrefix("-UNKNOWN") || $0.hasPrefix("-TRYAGAIN") })
    }
  }

  @Test("a transfer to a stopped server does not start, and one to a running server ends when it leads")
  func transferTargets() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    #expect(try cluster.ask(leader: 1, "SET a 1") == "+OK")
    cluster.kill(2)
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [3] }, "S2 to disconnect")
    #expect(try cluster.ask(1, "RAFT TRANSFER 2") == "-TRYAGAIN S2 is not connected to the leader")
    let command = Command(["transfer", "3", "--at", "\(try #require(cluster.configuration(1).redis))"])
    try cluster.run(until: { command.end != nil }, "the transfer")
    #expect(command.end == .done("the leader has stepped down for S3\n") && cluster.leader == 3)
  }

  @Test("each kind of outcome has its own exit code")
  func outcomes() throws {
    let terminal = Terminal { _, _ in }
    for (outcome, code) in [
      (.done(), nil), (.failed("x"), 1), (.tooEarly("x"), 70), (.unknown("x"), 75),
    ] as [(AdminResult, Int32?)] {
      var problem: CommandError?
      do { try AdminSubcommand.report(outcome, on: terminal) } catch { problem = error as? CommandError }
      #expect(problem?.kind.rawValue == code)
    }
  }
}

/// How a command has ended.
private enum CommandEnd: Equatable {
  case done(String)
  case problem(CommandError)
}

/// A command of an administrator, in a thread of its own.
private final class Command: Sendable {
  private let result = Mutex<CommandEnd?>(nil)
  private let output = Mutex("")

  init(_ words: [String]) {
    Thread.detachNewThread { [self] in
      let terminal = Terminal { [self] text, _ in if !text.contains("Retrying: ") { output.withLock { $0 += text } } }
      let end: CommandEnd
      do {
        try AdminSubcommand(words).run(on: terminal)
        end = .done(output.withLock { $0 })
      } catch {
        end = .problem(error as? CommandError ?? .environment("\(error)"))
      }
      result.withLock { $0 = end }
    }
  }

  var end: CommandEnd? { result.withLock { $0 } }
}
