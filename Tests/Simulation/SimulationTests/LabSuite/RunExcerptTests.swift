import Checkers
import LeaderElection
import Schedules
import Simulator
import SuiteProtocol
import TestTraits
import Testing
import Vocabulary

@testable import LabSuite

extension Scenario {
  /// Repeats a failed run, and returns what its report tells.
  func excerpt(of run: Run, _ violation: Violation, after lead: RunExcerpt.Lead? = nil) -> RunExcerpt {
    replay(run, violation, after: lead) { $0.newTrace(of: run) }.1.excerpt
  }
}

@Suite("What a report tells of a run", .deadline)
struct RunExcerptTests {
  private typealias Cluster = CheckedCluster<ForgetfulServer>

  private let run = Run(servers: 3, seed: 1)

  private func scenario(_ script: @escaping (inout Cluster) throws -> Void) -> Scenario<ForgetfulServer> {
    Scenario(
      test: "A/a", absent: [], makeCluster: { CheckedCluster(of: $0.servers, seed: $0.seed, trace: $1) },
      script: script, support: ScheduleSupport(requests: .replicating)
    ).enforcing(.ignored)
  }

  /// S2 votes for one candidate, forgets that in a crash, and votes for the other.
  private func twoLeaders(_ first: ServerID, _ second: ServerID) -> Scenario<ForgetfulServer> {
    scenario { cluster in
      for id in [first, second] { try cluster.fire(.election, of: id) }
      try cluster.exchange(.requestVote, from: first, to: 2)
      try cluster.crash(2)
      try cluster.start(2)
      try cluster.exchange(.requestVote, from: second, to: 2)
    }.enforcing(.onlyHarm)
  }

  /// The lines of a run after the servers' starts.
  private func lines(_ script: @escaping (inout Cluster) throws -> Void) -> [String] {
    let log = RunLog()
    _ = scenario(script).execute(run, trace: log.newTrace(of: run))
    return log.contents.events.dropFirst(3).map(\.text)
  }

  @Test("a harmful run has two moments, and the events between them come before all others")
  func twoMoments() throws {
    let scenario = twoLeaders(1, 3)
    let harm = try #require(scenario.execute(run, trace: nil).result.violation)
    let excerpt = scenario.excerpt(of: run, harm, after: scenario.firstBrokenRule(in: run))
    #expect(
      excerpt.events.mostImportant(1).map(\.text) == [
        "t1 vote granted S2→S1; S1 is the leader in term 1", "S2 starts; S2 is a follower in term 1",
        "t1 vote granted S2→S3; S3 is the leader in term 1",
      ])
    #expect(excerpt.events.mostImportant(0).map(\.number) == [9, 11])
    #expect(excerpt.lead?.text.hasPrefix("First broken rule: One vote per term. S2 voted for S1") == true)
  }

  @Test("a rule that another run broke is not told as a moment of this one")
  func leadOfAnotherRun() throws {
    let scenario = twoLeaders(1, 3)
    let harm = try #require(scenario.execute(run, trace: nil).result.violation)
    let lead = try #require(twoLeaders(3, 1).firstBrokenRule(in: run))
    #expect(scenario.excerpt(of: run, harm, after: lead).lead == nil)
  }

  @Test("whatever the test does is labeled, and what the servers do is not")
  func labels() {
    let lines = lines { cluster in
      try cluster.fire(.election, of: 1)
      let request = try cluster.intercept(.requestVote, from: 1, to: 2)
      cluster.drop(.requestVote)
      try cluster.deliver(request)
      try cluster.deliver(request)
      try cluster.inject(.voteReply(granted: false, term: 1), from: 3, to: 1)
      try cluster.crash(3)
      cluster.world { $0.setDisk(DiskImage(), of: 3) }
    }
    #expect(
      lines == [
        "the test fires S1's election timer; S1 is a candidate in term 1",
        "t1 RequestVote, log ends at 0.0 S1→S3 is dropped by the test",
        "t1 RequestVote, log ends at 0.0 S1→S2; S2 votes for S1 in term 1",
        "t1 RequestVote, log ends at 0.0 S1→S2 (a copy)", "t1 vote refused S3→S1 (written by the test)", "S3 crashes",
        "— the test writes the contents of S3's disk",
      ])
    #expect(self.lines { try $0.awaitLeader() }.allSatisfy { !$0.contains("test") })
  }

  @Test("a branch that the test has abandoned is not part of the run")
  func branches() {
    let lines = lines { cluster in
      var copy = cluster
      try copy.crash(1)
      try copy.crash(2)
      try cluster.crash(3)
    }
    #expect(lines == ["S3 crashes"])
  }

  @Test("a transcript shows a hidden heartbeat that has an effect, and a chart does too")
  func hiddenHeartbeats() throws {
    var cluster = CheckedCluster<ElectingServer>(of: 3, seed: 1, trace: Trace(servers: 3))
    try cluster.startAll()
    try cluster.elect(1, with: [2])
    cluster.drop(.requestVote)
    let count = try #require(cluster.trace).records.count
    try cluster.run(for: .milliseconds(200))
    let transcript = try #require(cluster.trace).transcript(after: count, with: [])
    #expect(
      transcript.count == 2 && transcript.allSatisfy { $0.contains(/^t1 heartbeat.* S1→(S\d); \1 is a follower of S1/) }
    )
    #expect(try #require(cluster.trace).chart(last: 100).contains(/heartbeat.*S1→S3\n.*S3 is a follower of S1/))
  }
}
