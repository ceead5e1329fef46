import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A leader whose clients write as fast as it allows, up to 64 MiB/s, and a follower of limited speed. Amounts are in
/// units of 64 KiB.
private struct Model {
  var monitor = CatchUpMonitor(NodeConfiguration.settings.snapshots)
  var log = PersistentState(term: 1)
  var (replies, isConnected, leads) = (true, true, true)
  /// What the follower has received of the snapshot and the log, and what the clients have written.
  var (received, written) = (0.0, 0)
  private let snapshot: Int
  private var now = MonotonicInstant.now

  private static let entry = Entry(term: 1, .command([UInt8](repeating: 0, count: 1 << 16 - 17)))

  init(snapshot: Int, entries: Int) {
    self.snapshot = snapshot
    let metadata = SnapshotMetadata(last: LogPosition(term: 1, index: 9), configuration: Configuration(voters: [1, 2]))
    log.snapshot = Snapshot(metadata, data: [UInt8](repeating: 0, count: snapshot << 16))
    log.entries = Array(repeating: Self.entry, count: entries)
  }

  var lag: Int { snapshot + log.entries.count - Int(received) }

  /// Runs for a number of 50 ms steps, with a follower that receives `speed` units per second.
  mutating func run(steps: Int = 1, speed: Double) {
    for _ in 0..<steps {
      now = now + .milliseconds(50)
      received = min(received + speed / 20, Double(snapshot + log.entries.count))
      let match = Int(received) < snapshot ? .zero : log.base.index.advanced(by: Int(received) - snapshot)
      let reply = InstallSnapshot.Reply(term: 1, outcome: .received(last: log.base, bytes: Int(received) << 16))
      if replies { monitor.observe(.installSnapshotReply(reply), from: 2) }
      let status = Status(
        term: 1, vote: 1, role: leads ? .leader : .follower(of: nil), last: log.last, commitIndex: log.last.index,
        followers: [Status.Follower(id: 2, matchIndex: match, nextIndex: match.next)])
      monitor.update(status, log: log, connected: isConnected ? [2] : [], at: now)
      for _ in 0..<50 where !monitor.isThrottling || monitor.allowance > 0 {
        log.entries.append(Self.entry)
        monitor.allowance -= monitor.isThrottling ? 1 << 16 : 0
        written += 1
      }
    }
  }
}

@Suite("Backpressure for a lagging follower", .deadline)
struct CatchUpMonitorTests {
  @Test(
    "a follower catches up before the clients have written as much as it lacked", arguments: [8.0, 100, 900], [0, 400])
  func converges(speed: Double, snapshot: Int) throws {
    var model = Model(snapshot: snapshot, entries: 600 - snapshot)
    repeat {
      model.run(speed: speed)
      try #require(model.written < 600)
    } while model.monitor.postponesCompaction
    #expect(model.lag <= 70 && !model.monitor.isThrottling)
    #expect(model.written > 60, "Expected the clients to make progress too.")
  }

  @Test("a follower that keeps up slows down no client, but keeps the entries that it is about to receive")
  func healthy() {
    var model = Model(snapshot: 0, entries: 200)
    model.run(steps: 100, speed: 1000)
    #expect(model.written == 5000 && !model.monitor.postponesCompaction)
    #expect(model.monitor.awaitsEntries(through: model.log.last.index) && !model.monitor.awaitsEntries(through: 20))
  }

  @Test("a follower that falls silent while it is up to date slows down no client")
  func paused() {
    var model = Model(snapshot: 0, entries: 0)
    model.run(speed: 1000)
    model.replies = false
    model.run(steps: 99, speed: 0)
    #expect(model.written == 5000 && !model.monitor.awaitsEntries(through: model.log.last.index))
  }

  enum Trouble: CaseIterable { case disconnected, silent, stuck, crawling, startsOver, deposed }

  @Test("the leader stops waiting for a follower that cannot catch up", arguments: Trouble.allCases)
  func givesUp(trouble: Trouble) {
    var model = Model(snapshot: 400, entries: 0)
    model.run(speed: 100)
    #expect(model.monitor.isThrottling)
    (model.isConnected, model.replies, model.leads) = (
      trouble != .disconnected, trouble != .silent, trouble != .deposed
    )
    switch trouble {
    case .disconnected, .deposed: model.run(speed: 0)
    case .silent: model.run(steps: 61, speed: 0)
    case .stuck, .crawling: model.run(steps: 640, speed: trouble == .stuck ? 0 : 1)
    case .startsOver:
      for _ in 1...80 {
        model.received = 0
        model.run(steps: 10, speed: 600)
      }
    }
    #expect(!model.monitor.isThrottling && !model.monitor.postponesCompaction)
  }

  @Test("a retried write keeps its place in the queue, and an older one does not replace it")
  func retries() {
    var held = HeldWrites()
    for (client, number) in [(1, 5), (2, 1), (1, 5), (1, 4), (2, 2)] as [(ClientID, UInt64)] {
      held.add(Request(number: number, .open), from: client)
    }
    #expect(held.removeAll().map(\.0.number) == [5, 2])
  }
}
