import Checkers
import LeaderElection
import Membership
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Tests the sequence chart with which a failure report shows the last events of a run.
@Suite("Charts", .deadline)
struct ChartTests {
  private func cluster(_ servers: Int) -> CheckedCluster<ElectingServer> {
    CheckedCluster(
      of: servers, link: Link(latency: .milliseconds(2) ... .milliseconds(2)), seed: 1, trace: Trace(servers: servers))
  }

  @Test("consecutive heartbeats are folded into one line, except for the last")
  func foldsHeartbeats() throws {
    var cluster = cluster(3)
    try cluster.startAll()
    _ = try cluster.awaitLeader()
    try cluster.run(for: .seconds(2))
    let lines = try #require(cluster.trace?.chart(last: 4)).split(separator: "\n")
    #expect(lines.count == 5)
    #expect(lines[3].contains("heartbeats and replies"), "\(lines)")
    #expect(!lines[4].contains("heartbeats and replies"))
  }

  @Test("the first lost heartbeat keeps its own line")
  func showsLosses() throws {
    var cluster = cluster(3)
    try cluster.startAll()
    let leader = try cluster.awaitLeader()
    try cluster.run(for: .seconds(1))
    try cluster.crash(leader == 1 ? 2 : 1)
    try cluster.run(for: .seconds(2))
    let lines = try #require(cluster.trace?.chart(last: 12)).split(separator: "\n")
    #expect(lines.dropLast().count { $0.contains("is lost") } == 1, "\(lines)")
  }

  @Test("a chart of seven servers fits in 80 columns without truncating text")
  func fitsWidth() throws {
    var cluster = cluster(7)
    try cluster.startAll()
    _ = try cluster.awaitLeader()
    let chart = try #require(cluster.trace?.chart(last: 1000, columns: 80))
    #expect(chart.split(separator: "\n").allSatisfy { $0.count <= 80 })
    let words = chart.split { " \n│".contains($0) }.joined(separator: " ")
    #expect(words.contains("is a candidate with votes from {S"), "\(chart)")
  }

  @Test("a chart is never empty, and can end at an earlier time than the run")
  func endsEarly() throws {
    var cluster = cluster(3)
    #expect(cluster.trace?.chart(last: 9).contains("nothing has happened yet") == true)
    try cluster.startAll()
    _ = try cluster.awaitLeader()
    let beginning = try #require(cluster.trace?.chart(last: 9, until: .start))
    #expect(beginning.hasSuffix("S3 is a follower in term 0"), "\(beginning)")
  }

  @Test("a chart shows the configurations that a message carries")
  func showsConfigurations() throws {
    var cluster = CheckedCluster<ReconfigurableServer>(of: 3, seed: 1, trace: Trace(servers: 3))
    try cluster.startAll()
    _ = try cluster.awaitLeader()
    try cluster.run(for: .seconds(1))
    let chart = try #require(cluster.trace?.chart(last: 1000))
    #expect(chart.contains("configuration {S1, S2, S3}"), "\(chart)")
  }
}
