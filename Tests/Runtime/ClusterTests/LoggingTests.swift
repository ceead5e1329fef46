import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("A server's diagnostic log", .deadline, .serialized, .blocking)
struct LoggingTests {
  @Test("each event of an incident is logged, and a healthy cluster logs nothing")
  func incident() throws {
    let cluster = try TestCluster(of: 3, clock: TestClock(), tick: .milliseconds(10)) { $0.hasTestHooks = true }
    _ = try cluster.makeLeader(1, thenSend: "INCR n")
    try cluster.awaitReplication()
    let firstNewLine = cluster.logLines.count
    try cluster.run(eventLoopTurns: 200)
    #expect(cluster.logLines[firstNewLine...].filter { !$0.hasSuffix("its disk") } == [])

    cluster.kill(3)
    for command in ["RAFT SET sync_delay 250", "INCR n", "RAFT SET sync_delay 0", "RAFT SNAPSHOT"] {
      _ = try cluster.reply(from: 1, to: command)
    }
    try cluster.start(3)
    try cluster.awaitReplication()
    _ = try cluster.makeLeader(2, thenSend: "INCR n")
    try cluster.awaitReplication()
    for id in [1, 2] as [ServerID] { cluster.kill(id) }
    try cluster.run(until: { cluster.nodes[3]?.server.status.role.followed == nil }, "S3 to time out")
    #expect(cluster.logLines.contains { $0.hasPrefix("S1 took") && $0.hasSuffix("ms to write and sync its disk") })

    var remainingLines = cluster.logLines[firstNewLine...]
    for event in [
      "S1 lost its connection to S3", "S1 took a snapshot", "S1 connected to S3",
      "S1 is sending S3 its snapshot", "S3 installed a snapshot", "S1 is transferring leadership to S2",
      "S3 follows S2", "S3 lost its leader S2",
    ] {
      remainingLines = remainingLines.drop { !$0.contains(event) }
      try #require(!remainingLines.isEmpty, "Expected \(event) in \(cluster.logLines)")
    }
  }

  @Test("a snapshot that hangs is reported at growing intervals")
  func hungSnapshot() throws {
    let disk = BlockingDisk()
    let clock = TestClock()
    let cluster = try TestCluster(of: 1, on: [disk.calls], clock: clock)
    defer { withExtendedLifetime(cluster) { disk.unblockSnapshotWrites() } }
    cluster.nodes[1]?.execute(.snapshot, in: 0, from: 1)
    try cluster.run(until: { disk.isSnapshotWriteBlocked }, "the snapshot to begin")
    for _ in 1...50 {
      clock.advance(by: .seconds(1))
      try cluster.run(eventLoopTurns: 1)
    }
    let expected = [10, 20, 40].map { "warning: S1 has been saving a snapshot for \($0) s" }
    #expect(cluster.logLines.filter { $0.hasPrefix("warning") } == expected)
  }

  @Test("a repeated event is summarized, and hides none with another topic")
  func repeatedEvents() {
    let clock = TestClock()
    var lines: [String] = []
    let log = EventLog(now: clock.now) { lines.append($0) }
    for number in 1...100 { log("\(number)", topic: .connection(2)) }
    log.flush()
    log("other", topic: .connection(3))
    clock.advance(by: .seconds(60))
    log.flush()
    log("next", topic: .connection(2))
    #expect(lines.dropFirst(9) == ["10", "other", "100 (60 s ago; the last of 90 omitted)", "next"])
  }

  @Test("a line ends with its time, and a full pipe does not block")
  func output() throws {
    let pipe = Pipe()
    for _ in 1...30_000 { LogOutput.print("S1 is the leader in term 2", to: pipe.fileHandleForWriting.fileDescriptor) }
    let text = String(decoding: pipe.fileHandleForReading.availableData, as: UTF8.self)
    let time = try #require(text.prefixMatch(of: /S1 is the leader in term 2 \[(.{24})\]\n/)).1
    let date = try Date(String(time), strategy: Date.ISO8601FormatStyle(includingFractionalSeconds: true))
    #expect(abs(date.timeIntervalSinceNow) < 1800)
  }

  @Test("a process that runs a server survives a closed pipe", .exitTest)
  func closedPipe() async {
    await #expect(processExitsWith: .success) {
      signal(SIGPIPE, SIG_DFL)
      _ = try TestCluster(of: 1)
      let pipe = Pipe()
      try pipe.fileHandleForReading.close()
      LogOutput.print("lost", to: pipe.fileHandleForWriting.fileDescriptor)
    }
  }
}
