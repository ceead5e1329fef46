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
    let places = try ([leader] + others).map { try #require(cluster.plan($0).redis).description }
    cluster.kill(leader)
    func run(_ words: String...) throws -> CommandEnd {
      let command = Command(words + ["--at", places.joined(separator: ",")])
      try cluster.run(until: { command.end != nil }, "\(words) to finish")
      return try #require(command.end)
    }
    #expect(try run("remove", "\(leader.number)") == .done("done, the voters are \(ServerSet(others))\n"))
    #expect(try run("remove", "9") == .problem(.failed("S9 is not a voter")))
    // What is about one server is not for the next one.
    #expect(try run("snapshot") == .problem(.environment("no response from \(places[0])")))
  }

  @Test("a change without an active quorum is refused, and is worth retrying only if a follower has never replied")
  func activeQuorum() throws {
    let cluster = try TestCluster(of: 3)
    #expect(try cluster.ask(1, "SET a 1") == "+OK")
    let first = try #require(cluster.leader)
    cluster.kill(first)
    let survivor = try #require(cluster.servers.first { $0 != first })
    #expect(try cluster.ask(survivor, "SET a 2") == "+OK")
    let reason = "no voter or no active quorum would be left"
    #expect(try cluster.ask(survivor, "RAFT REMOVE \(survivor.number)") == "-TRYAGAIN \(reason)")
    #expect(try cluster.order(survivor, "REMOVE \(first.number)").contains("done"))
    #expect(try cluster.ask(survivor, "SET a 3") == "+OK")

    let follower = Status.Follower(id: 2, matchIndex: 1, nextIndex: 2)
    let known = Status(term: 1, vote: 1, role: .leader, last: .origin, commitIndex: 1, followers: [follower])
    #expect(!ChangeAnswer.Refusal.noVoterLeft.isTemporary(at: known))
  }

  @Test("each kind of outcome has its own exit code")
  func outcomes() throws {
    let terminal = Terminal { _, _ in }
    for (outcome, code) in [
      (.done(), nil), (.failed("x"), 1), (.tooEarly("x"), 70), (.unknown("x"), 75),
    ] as [(AdminResult, Int32?)] {
      var problem: CommandError?
      do { try Administration.report(outcome, on: terminal) } catch { problem = error as? CommandError }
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
      let terminal = Terminal { [self] text, _ in output.withLock { $0 += text } }
      let end: CommandEnd
      do {
        try Administration(words).run(on: terminal)
        end = .done(output.withLock { $0 })
      } catch {
        end = .problem(error as? CommandError ?? .environment("\(error)"))
      }
      result.withLock { $0 = end }
    }
  }

  var end: CommandEnd? { result.withLock { $0 } }
}
