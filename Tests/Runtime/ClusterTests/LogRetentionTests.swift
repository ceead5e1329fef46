import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A leader whose clients write 200 units per second, and a follower of limited speed. A unit is 64 KiB.
private struct LeaderAndFollower {
  var retention = LogRetention(NodeConfiguration.settings.snapshots)
  /// Why the leader has stopped keeping its log for the follower, each time that it has.
  var endReasons: [LogRetention.EndReason] = []
  var log = PersistentState(term: 1)
  var isConnected = true
  /// The number of units of the snapshot and the log that the follower has received.
  var received = 0.0
  private let snapshotUnits: Int
  private var now = MonotonicInstant.now

  /// An entry of one unit, including its 17 bytes of overhead.
  private static let entry = Entry(term: 1, .command([UInt8](repeating: 0, count: 1 << 16 - 17)))

  init(snapshotUnits: Int, entries: Int) {
    self.snapshotUnits = snapshotUnits
    let metadata = SnapshotMetadata(last: LogPosition(term: 1, index: 9), configuration: Configuration(voters: [1, 2]))
    log.snapshot = Snapshot(metadata, data: [UInt8](repeating: 0, count: snapshotUnits << 16))
    log.entries = Array(repeating: Self.entry, count: entries)
  }

  var status: Status {
    let matchIndex = Int(received) < snapshotUnits ? .zero : log.base.index.advanced(by: Int(received) - snapshotUnits)
    return Status(
      term: 1, vote: 1, role: .leader, last: log.last, commitIndex: log.last.index,
      followers: [Status.Follower(id: 2, matchIndex: matchIndex, nextIndex: matchIndex.next)])
  }

  /// Whether the follower is about to receive entries that a compaction of the whole log would discard.
  var awaitsEntries: Bool { retention.awaitsEntries(through: log.last.index, in: status) }

  /// Runs with a follower that receives `speed` units per second.
  mutating func run(seconds: Int = 1, speed: Double, writes: Bool = true) {
    for _ in 0..<seconds * 10 {
      now = now + .milliseconds(100)
      received = min(received + speed / 10, Double(snapshotUnits + log.entries.count))
      let reply = InstallSnapshot.Reply(term: 1, outcome: .received(last: log.base, bytes: Int(received) << 16))
      if Int(received) < snapshotUnits { retention.observe(.installSnapshotReply(reply), from: 2) }
      if writes { log.entries += repeatElement(Self.entry, count: 20) }
      endReasons += retention.update(status, log: log, connected: isConnected ? [2] : [], at: now).map(\.1)
    }
  }
}

/// `LogRetention` postpones a leader's compaction while a follower is catching up, so that the follower does not need
/// another snapshot.
@Suite("Keeping the log for a lagging follower", .deadline)
struct LogRetentionTests {
  @Test("the log is kept until a follower that is faster than the clients has caught up", arguments: [200, 400])
  func converges(snapshotUnits: Int) {
    var model = LeaderAndFollower(snapshotUnits: snapshotUnits, entries: 600 - snapshotUnits)
    model.run(seconds: 10, speed: 250)
    #expect(model.retention.postponesCompaction && model.endReasons == [])
    model.run(seconds: 3, speed: 250)
    #expect(!model.retention.postponesCompaction && model.endReasons == [.caughtUp])
  }

  @Test("a long log is not kept in place of a small snapshot")
  func smallState() {
    var model = LeaderAndFollower(snapshotUnits: 1, entries: 599)
    model.run(seconds: 3, speed: 250)
    #expect(!model.retention.postponesCompaction && model.endReasons == [.logTooLong])
  }

  @Test("receiving the same part of a snapshot again does not count as progress")
  func repeatedTransfer() {
    var model = LeaderAndFollower(snapshotUnits: 400, entries: 0)
    for _ in 1...32 {
      model.received = 0
      model.run(speed: 100, writes: false)
    }
    #expect(model.endReasons == [.stalled])
  }

  @Test("for a follower that keeps up, only the entries that it is about to receive are kept")
  func healthy() {
    var model = LeaderAndFollower(snapshotUnits: 0, entries: 200)
    model.run(seconds: 5, speed: 200)
    #expect(!model.retention.postponesCompaction && model.awaitsEntries)
    #expect(!model.retention.awaitsEntries(through: 20, in: model.status))
  }

  @Test("any progress suffices while the log is short")
  func slowProgress() {
    var model = LeaderAndFollower(snapshotUnits: 400, entries: 0)
    model.run(seconds: 100, speed: 0.1, writes: false)
    #expect(model.retention.postponesCompaction && model.endReasons == [])
  }

  @Test(
    "the leader stops retaining the log once, and reports the reason",
    arguments: [LogRetention.EndReason.disconnected, .stalled, .logTooLong])
  func stopsRetaining(endReason: LogRetention.EndReason) {
    var model = LeaderAndFollower(snapshotUnits: 400, entries: 0)
    model.run(speed: 100)
    model.isConnected = endReason != .disconnected
    model.run(seconds: 31, speed: endReason == .stalled ? 0 : 100, writes: endReason == .logTooLong)
    #expect(!model.retention.postponesCompaction && !model.awaitsEntries && model.endReasons == [endReason])
  }
}
