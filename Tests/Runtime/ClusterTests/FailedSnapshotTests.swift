import FileDisk
import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("Snapshots that cannot be stored", .deadline, .serialized, .blocking)
struct FailedSnapshotTests {
  private let disk = SmallDisk()
  private let clock = TestClock()
  private let value = String(repeating: "x", count: 100_000)

  /// The file to which a server writes a snapshot, and which then replaces its journal.
  private func preparedJournal(of id: ServerID, in cluster: TestCluster) -> URL {
    cluster.folder(of: id).appending(path: "journal.prepared")
  }

  private func exists(_ file: URL) -> Bool { FileManager.default.fileExists(atPath: file.path) }

  @Test("a server removes the partial file, keeps serving, and retries later", arguments: SmallDisk.Fault.allCases)
  func retry(fault: SmallDisk.Fault) throws {
    let cluster = try TestCluster(of: 1, on: [disk.calls], clock: clock)
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    disk.snapshotFault = fault
    #expect(try cluster.reply(from: 1, to: "RAFT SNAPSHOT").hasPrefix("-ERR S1 keeps its log"))
    #expect(cluster.logLines.last?.hasPrefix("warning: S1 keeps its log") == true)
    #expect(cluster.logLines.last?.contains("restart") == false)
    #expect(try cluster.reply(from: 1, to: "INFO").contains("snapshot_failed:1"))
    #expect(!exists(preparedJournal(of: 1, in: cluster)))
    for number in 2...20 { #expect(try cluster.reply(from: 1, to: "INCR a") == ":\(number)") }
    #expect(disk.failedAttempts == 1, "Expected a pause before the next attempt.")

    disk.snapshotFault = nil
    clock.advance(by: .seconds(5))
    try cluster.run(until: { cluster.nodes[1]?.server.base != .origin }, "the next attempt")
    #expect(try cluster.reply(from: 1, to: "INFO").contains("snapshot_failed:0"))
    cluster.kill(1)
    try cluster.start(1)
    #expect(try cluster.reply(from: 1, to: "GET a") == "20")
  }

  @Test("a snapshot that would fill the disk is refused, and deleting keys makes it fit")
  func deletion() throws {
    let cluster = try TestCluster(of: 1, on: [disk.calls], clock: clock)
    for number in 1...10 { #expect(try cluster.reply(from: 1, to: .respArray("SET", "k\(number)", value)) == "+OK") }
    disk.freeBytes = 1_500_000
    #expect(try cluster.reply(from: 1, to: "RAFT SNAPSHOT").contains("but there are only 1500000"))
    for number in 2...10 { #expect(try cluster.reply(from: 1, to: "DEL k\(number)") == ":1") }
    #expect(try cluster.reply(from: 1, to: "RAFT SNAPSHOT") == "OK")
    #expect(try cluster.reply(from: 1, to: "STRLEN k1") == ":\(value.count)")
  }

  @Test("a log does not grow while a snapshot is using the reserved disk space", arguments: [1, 2] as [ServerID])
  func sharedReserve(id: ServerID) throws {
    let blockingDisk = BlockingDisk()
    var calls = blockingDisk.calls
    calls.space = disk.calls.space
    let cluster = try TestCluster(
      of: 3, on: id == 1 ? [calls] : [.posix, calls], clock: clock, tick: .milliseconds(10))
    defer { withExtendedLifetime(cluster) { blockingDisk.unblockSnapshotWrites() } }
    #expect(try cluster.makeLeader(1, thenSend: "SET n 0") == "+OK")
    cluster.nodes[id]?.execute(.snapshot, in: 0, from: 1)
    try cluster.run(until: { blockingDisk.isSnapshotWriteBlocked }, "the snapshot to begin")
    #expect(try cluster.reply(from: 3, to: "INCR n") == ":1")
    try cluster.awaitReplication()

    disk.freeBytes = 1 << 25
    let lastPosition = cluster.nodes[id]?.server.status.last
    let client = try cluster.connect(to: 3)
    client.send("INCR n")
    _ = client.pollReplyCount()
    try cluster.run(eventLoopTurns: 50)
    #expect(cluster.nodes[id]?.server.status.last == lastPosition)
    disk.freeBytes = SmallDisk.capacity
    blockingDisk.unblockSnapshotWrites()
    try cluster.run(until: { client.pollReplyCount() > 0 }, "the write")
    #expect(client.takeReply() == ":2")
    try cluster.awaitReplication()
  }

  @Test("a log also waits until a finished snapshot has freed its space")
  func slowDeletion() throws {
    let cluster = try TestCluster(of: 1, on: [disk.calls], clock: clock)
    let node = try #require(cluster.nodes[1])
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    node.execute(.snapshot, in: 0, from: 1)
    node.beginSnapshotWork()
    // The old journal is deleted on the same queue, after this block.
    let gate = DispatchSemaphore(value: 0)
    node.snapshotQueue.async { gate.wait() }
    defer { withExtendedLifetime(cluster) { _ = gate.signal() } }
    try cluster.run(until: { node.servers[0].snapshots.job == nil }, "the snapshot to end")

    disk.freeBytes = 1 << 25
    let client = try cluster.connect(to: 1)
    client.sendWithoutReading("DEL a", times: 1)
    try cluster.run(eventLoopTurns: 50)
    #expect(client.pollReplyCount() == 0)
    gate.signal()
    try cluster.run(until: { client.pollReplyCount() > 0 }, "the deletion")
    #expect(client.takeReply() == ":1")
  }

  @Test("a follower that cannot store a snapshot keeps running, causes no election, and installs one later")
  func installation() throws {
    let cluster = try TestCluster(of: 3, on: [.posix, .posix, disk.calls], clock: clock, tick: .milliseconds(10))
    try cluster.awaitFounding()
    cluster.kill(3)
    #expect(try cluster.makeLeader(1, thenSend: "SET a 1") == "+OK")
    #expect(try cluster.reply(from: 1, to: "RAFT SNAPSHOT") == "OK")
    let term = cluster.nodes[1]?.server.status.term
    disk.snapshotFault = .write
    try cluster.start(3)
    try cluster.awaitLogLine("warning: S3 keeps its log")
    try cluster.run(eventLoopTurns: 300)
    #expect(disk.failedAttempts == 1 && !exists(preparedJournal(of: 3, in: cluster)))
    #expect(try cluster.reply(from: 3, to: "INCR a") == ":2")

    disk.snapshotFault = nil
    try cluster.awaitReplication()
    #expect(cluster.nodes[3]?.server.status.term == term)
    #expect(try cluster.reply(from: 3, to: "INFO").contains("snapshot_failed:0"))
    #expect(try cluster.makeLeader(3, thenSend: "GET a") == "2")
  }

  @Test("a follower that could not store a snapshot still accepts a new leader's entries")
  func newLeader() throws {
    let cluster = try TestCluster(of: 3, on: [.posix, .posix, disk.calls], clock: clock, tick: .milliseconds(10))
    try cluster.awaitFounding()
    cluster.kill(3)
    #expect(try cluster.makeLeader(1, thenSend: "SET a 1") == "+OK")
    #expect(try cluster.reply(from: 1, to: "RAFT SNAPSHOT") == "OK")
    disk.snapshotFault = .write
    try cluster.start(3)
    try cluster.awaitLogLine("warning: S3 keeps its log")
    cluster.nodes[3]?.servers[0].snapshots.installationRetry = clock.now() + .seconds(1_000_000)
    cluster.kill(1)
    #expect(try cluster.reply(from: 2, to: "INCR a") == ":2")
  }

  @Test("a server removes an unfinished snapshot when it starts")
  func leftoverAtStartup() throws {
    let cluster = try TestCluster(of: 1)
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    cluster.kill(1)
    try Data(value.utf8).write(to: preparedJournal(of: 1, in: cluster))
    try cluster.start(1)
    #expect(!exists(preparedJournal(of: 1, in: cluster)))
    #expect(try cluster.reply(from: 1, to: "GET a") == "1")
  }

  @Test("a file that could not be removed leaves nothing in the next journal")
  func leftoverAtNextSnapshot() throws {
    let cluster = try TestCluster(of: 1)
    #expect(try cluster.reply(from: 1, to: "SET a 1") == "+OK")
    try Data(value.utf8).write(to: preparedJournal(of: 1, in: cluster))
    #expect(try cluster.reply(from: 1, to: "RAFT SNAPSHOT") == "OK")
    #expect(try Data(contentsOf: cluster.folder(of: 1).appending(path: "journal")).count < value.count)
  }
}
