import Checkers
import CourseTestSupport
import Foundation
import LeaderElection
import LogReplication
import Persistence
import ServerHost
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import RemoteServer

/// Servers in another process, played as the grader plays them.
@Suite("Servers in another process", .deadline, .serialized)
struct RemoteServerTests {
  /// A program beside the one that runs these tests.
  private static func program(_ name: String) -> String { builtProgram(name).path }

  /// Plays two seconds with three servers of a submission, in which one of them crashes and restarts.
  private func play<Server: RaftServer>(
    _ kind: Server.Type, of submission: [String]
  ) -> (cluster: CheckedCluster<RemoteServer<Server>>, failure: SubmissionFailure?) {
    Submission.command = submission
    Submission.beginRun(within: ServerProcess.Limits(), isRepetition: false)
    var cluster = CheckedCluster<RemoteServer<Server>>(of: 3, seed: 1)
    // What the rules say about such a run is of no interest here.
    try? cluster.startAll()
    try? cluster.run(for: .seconds(1))
    try? cluster.restart(2)
    try? cluster.run(for: .seconds(1))
    return (cluster, Submission.endRun())
  }

  @Test("a run with remote servers is identical to a run with local servers")
  func isTheSame() throws {
    var here = CheckedCluster<ElectingServer>(of: 3, seed: 1)
    try here.startAll()
    try here.run(for: .seconds(1))
    try here.restart(2)
    try here.run(for: .seconds(1))
    let (there, failure) = play(ElectingServer.self, of: [Self.program("submission-1")])
    #expect(failure == nil)
    #expect(there.coverage.events == here.coverage.events && there.coverage.bytes == here.coverage.bytes)
    for id in here.servers { #expect(there.status(id) == here.status(id)) }
  }

  @Test("a copy is equal to its original, and then evolves independently")
  func copies() throws {
    var (cluster, _) = play(ElectingServer.self, of: [Self.program("submission-1")])
    let copy = cluster
    let leader = try cluster.awaitLeader()
    #expect(cluster.simulation.server(leader) == copy.simulation.server(leader))
    cluster.isolate(leader)
    try cluster.run(for: .seconds(1))
    #expect(copy.leader == leader && cluster.leader != leader)
    let other = try #require(copy.servers.subtracting([leader]).first { _ in true })
    #expect(cluster.simulation.server(other) != copy.simulation.server(other))
  }

  @Test("a submission that keeps state outside its server is detected in lessons 1 and 3")
  func stateOutside() {
    let strange = [Self.program("strange-submission"), "keeps-state-outside"]
    for failure in [
      play(ElectingServer.self, of: strange).failure, play(Durable<ReplicatingServer>.self, of: strange).failure,
    ] {
      let words = failure?.message ?? "nothing"
      #expect(words.contains("and global state"), "it says: \(words)")
    }
  }

  @Test(
    "a process that exits, traps, hangs or sends garbage fails without affecting other processes",
    arguments: [
      ("traps", "I give up"), ("exits", "called exit"), ("loops", "did not finish within"),
      ("babbles", "malformed response"), ("prints", "malformed response"),
    ])
  func failures(manner: String, words: String) throws {
    let process = try ServerProcess([Self.program("strange-submission"), manner], hosting: "ElectingServer")
    var limits = ServerProcess.Limits()
    limits.run = .seconds(manner == "loops" ? 1 : 60)
    process.setLimits(limits)
    #expect(process.takeHoles().isEmpty)
    let said = process.failure?.message ?? ""
    #expect(said.contains(words), "it says: \(said)")
    #expect(play(ElectingServer.self, of: [Self.program("submission-1")]).failure == nil)
  }

  private func process(running script: String) throws -> ServerProcess {
    let process = try ServerProcess(["/bin/sh", "-c", script], hosting: "ElectingServer")
    var limits = ServerProcess.Limits()
    (limits.run, limits.response) = (.seconds(86_400), .seconds(1))
    process.setLimits(limits)
    return process
  }

  @Test(
    "an unanswered event times out before the run's time limit", arguments: ["while :; do :; done", "exec sleep 999"])
  func noAnswer(script: String) throws {
    let process = try process(running: script)
    #expect(process.takeHoles().isEmpty && process.failure == .timedOut)
  }

  @Test("a process that is stopped for longer than the limit does not time out")
  func stalled() throws {
    // The subshell must be killed. It would keep signaling the process's zombie, which `Process` does not reap while a
    // descendant is alive.
    let pause = "(sleep 2; while kill -CONT $$; do sleep 1; done) & kill -STOP $$; kill -KILL $!"
    let process = try process(running: "\(pause); exec '\(Self.program("submission-1"))' $0")
    #expect(process.takeHoles().isEmpty && process.failure == nil)
  }
}
