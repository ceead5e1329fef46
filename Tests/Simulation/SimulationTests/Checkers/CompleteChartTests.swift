import Checkers
import LeaderElection
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Compares the sequence charts of whole runs with the expected text. After an intended change, review the chart that
/// the failing test prints, and paste it here. In a chart, `t1` is term 1, `^` a start, `*` a change of state, `@` a
/// timer, and `x` a lost message.
@Suite("Charts of complete runs", .deadline)
struct CompleteChartTests {
  @Test("the chart shows an election from the first timeout to the first heartbeat")
  func election() throws {
    let settings = Settings(election: ElectionSettings(timeout: .milliseconds(100) ... .milliseconds(100)))
    var cluster = CheckedCluster<ElectingServer>(
      of: 3, settings: settings, link: Link(latency: .milliseconds(2) ... .milliseconds(2)), seed: 1,
      trace: Trace(servers: 3))
    for id in cluster.servers {
      try cluster.start(id)
      try cluster.run(for: .milliseconds(10))
    }
    cluster.world { $0.cut(from: [1], to: [3]) }
    try cluster.run(for: .milliseconds(80))
    #expect(
      cluster.trace?.chart(last: 100) == """
                ms  S1    S2    S3
             0.000  ^     │     │      S1 starts
             0.000  *     │     │      S1 is a follower in term 0
            10.000  │     ^     │      S2 starts
            10.000  │     *     │      S2 is a follower in term 0
            20.000  │     │     ^      S3 starts
            20.000  │     │     *      S3 is a follower in term 0
            30.000  │     │     │      — messages from {S1} to {S3} are blocked
           100.000  @     │     │      S1's election timer expires
           100.000  *     │     │      S1 is a candidate with votes from {S1} in term 1
           100.000  o─────┼─────x      t1 RequestVote, log ends at 0.0 S1→S3 is lost: the link is cut
           102.000  o─────>     │      t1 RequestVote, log ends at 0.0 S1→S2
           102.000  │     *     │      S2 is a follower in term 1
           104.000  <─────o     │      t1 vote granted S2→S1
           104.000  *     │     │      S1 is the leader in term 1
           104.000  o─────┼─────x      t1 heartbeat S1→S3 is lost: the link is cut
           106.000  o─────>     │      t1 heartbeat S1→S2
           106.000  │     *     │      S2 is a follower of S1 in term 1
           108.000  <─────o     │      t1 AppendEntries matched through 0 S2→S1
        """)
  }

  @Test("the chart distinguishes a timer that the test fired from one that expired naturally")
  func forcedTimer() throws {
    var cluster = CheckedCluster<ElectingServer>(of: 3, seed: 1, trace: Trace(servers: 3))
    try cluster.startAll(except: [2, 3])
    try cluster.fire(.election, of: 1)
    cluster.dropAll()
    #expect(
      cluster.trace?.chart(last: 100) == """
                ms  S1    S2    S3
             0.000  ^     │     │      S1 starts
             0.000  *     │     │      S1 is a follower in term 0
             0.000  @     │     │      S1's election timer expires (forced by the test)
             0.000  *     │     │      S1 is a candidate with votes from {S1} in term 1
             0.000  o─────x     │      t1 RequestVote, log ends at 0.0 S1→S2 is dropped
             0.000  o─────┼─────x      t1 RequestVote, log ends at 0.0 S1→S3 is dropped
        """)
  }
}
