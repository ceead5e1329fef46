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

/// Simulates clusters whose servers run in a submission's process, as the grader does. `submission-1` hosts the
/// servers of lab 1, and `strange-submission` has the fault that its argument names.
@Suite("Servers in another process", .deadline, .serialized)
struct RemoteServerTests {
  /// The path of a program that was built together with these tests.
  private static func program(_ name: String) -> String { builtProgram(name).path }

  /// Simulates three of a submission's servers for two seconds. S2 crashes and restarts halfway through.
  private func simulate<Server: RaftServer>(
    _ kind: Server.Type, of submission: [String]
  ) -> (cluster: CheckedCluster<RemoteServer<Server>>, failure: SubmissionFailure?) {
    Submission.command = submission
    Submission.beginRun(within: ServerProcess.Limits(), isRepetition: false)
    var cluster = CheckedCluster<RemoteServer<Server>>(of: 3, seed: 1)
    // Violations of Raft's rules are ignored, because only a failure of the submission's process matters here.
    try? cluster.startAll()
    try? cluster.run(for: .seconds(1))
    try? cluster.restart(2)
    try? cluster.run(for: .seconds(1))
    return (cluster, Submission.endRun())
  }

  @Test("a run with remote servers is identical to a run with local servers")
  func matchesLocalRun() throws {
    var localCluster = CheckedCluster<ElectingServer>(of: 3, seed: 1)
    try localCluster.startAll()
    try localCluster.run(for: .seconds(1))
    try localCluster.restart(2)
    try localCluster.run(for: .seconds(1))
    let (remoteCluster, failure) = simulate(ElectingServer.self, of: [Self.program("submission-1")])
    #expect(failure == nil)
    // Both runs handle the same number of events, and send the same number of bytes.
    #expect(
      remoteCluster.coverage.events == localCluster.coverage.events
        && remoteCluster.coverage.bytes == localCluster.coverage.bytes)
    for id in localCluster.servers { #expect(remoteCluster.status(id) == localCluster.status(id)) }
  }

  @Test("a copy is equal to its original, and then evolves independently")
  func copiesAreIndependent() throws {
    var (cluster, _) = simulate(ElectingServer.self, of: [Self.program("submission-1")])
    let copy = cluster
    let leader = try cluster.awaitLeader()
    #expect(cluster.simulation.server(leader) == copy.simulation.server(leader))
    cluster.isolate(leader)
    try cluster.run(for: .seconds(1))
    #expect(copy.leader == leader && cluster.leader != leader)
    let follower = try #require(copy.servers.subtracting([leader]).first { _ in true })
    #expect(cluster.simulation.server(follower) != copy.simulation.server(follower))
  }

  @Test("a submission that keeps state outside its server is detected in lessons 1 and 3")
  func detectsGlobalState() {
    let faultyCommand = [Self.program("strange-submission"), "keeps-state-outside"]
    for failure in [
      simulate(ElectingServer.self, of: faultyCommand).failure,
      simulate(Durable<ReplicatingServer>.self, of: faultyCommand).failure,
    ] {
      let message = failure?.message ?? "none"
      #expect(message.contains("and global state"), "the failure is: \(message)")
    }
  }

  @Test(
    "a process that exits, traps, hangs or sends garbage fails without affecting other processes",
    arguments: [
      ("traps", "I give up"), ("exits", "called exit"), ("loops", "did not finish within"),
      ("sends-garbage", "malformed response"), ("prints", "malformed response"),
    ])
  func isolatesFailure(fault: String, expectedText: String) throws {
    let process = try ServerProcess([Self.program("strange-submission"), fault], hosting: "ElectingServer")
    var limits = ServerProcess.Limits()
    limits.run = .seconds(fault == "loops" ? 1 : 60)
    process.setLimits(limits)
    // Any request exposes the fault. This one asks which open holes the servers have reached.
    #expect(process.takeHoles().isEmpty)
    let message = process.failure?.message ?? ""
    #expect(message.contains(expectedText), "the failure is: \(message)")
    #expect(simulate(ElectingServer.self, of: [Self.program("submission-1")]).failure == nil)
  }

  /// Runs a shell script in place of a submission, with one second for each response and a day for the whole run.
  private func startProcess(running script: String) throws -> ServerProcess {
    let process = try ServerProcess(["/bin/sh", "-c", script], hosting: "ElectingServer")
    var limits = ServerProcess.Limits()
    limits.run = .seconds(86_400)
    limits.response = .seconds(1)
    process.setLimits(limits)
    return process
  }

  @Test(
    "an unanswered event times out before the run's time limit", arguments: ["while :; do :; done", "exec sleep 999"])
  func timesOutWithoutResponse(script: String) throws {
    let process = try startProcess(running: script)
    #expect(process.takeHoles().isEmpty && process.failure == .timedOut)
  }

  @Test("a process that is stopped for longer than the limit does not time out")
  func toleratesSuspension() throws {
    // The subshell must be killed. It would keep signaling the process's zombie, which `Process` does not reap while a
    // descendant is alive.
    let pause = "(sleep 2; while kill -CONT $$; do sleep 1; done) & kill -STOP $$; kill -KILL $!"
    let process = try startProcess(running: "\(pause); exec '\(Self.program("submission-1"))' $0")
    #expect(process.takeHoles().isEmpty && process.failure == nil)
  }
}
