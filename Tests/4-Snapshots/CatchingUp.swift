import Checkers
import LabSuite
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Tests that a follower catches up while clients keep sending commands (§7). With `manualSnapshots`, a server compacts
/// its log only when the test asks, and a chunk has 16 bytes.
@Suite("Catching up")
struct CatchingUp {
  /// A link with a round trip of 10 ms. Each chunk takes one round trip.
  private let link = Link(latency: .milliseconds(5) ... .milliseconds(5))

  /// Proposes a command every 3 ms and compacts all logs every 90 ms, for at most `limit` milliseconds. Returns true as
  /// soon as `condition` is met.
  private func runWorkload(
    on cluster: inout Cluster, for limit: Int, until condition: (Cluster) -> Bool = { _ in false }
  ) throws -> Bool {
    for number in 1...limit / 3 {
      if let leader = cluster.leader { try cluster.propose(command(number), to: leader) }
      if number % 30 == 0 { try cluster.compactAll() }
      try cluster.run(for: .milliseconds(3))
      if condition(cluster) { return true }
    }
    return false
  }

  /// `chunks` is the size of the snapshot, and `absence` is how many milliseconds the follower is partitioned.
  @Test(
    "A follower that needs a snapshot catches up under load", .graded("§7; consul #6186"),
    arguments: [16, 64, 256], [100, 1000])
  func underLoad(chunks: Int, absence: Int) {
    lab.examine(servers: 3, settings: manualSnapshots, link: link, covering: .installedSnapshot) { cluster in
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      for id in cluster.servers { cluster.world { $0.setSnapshotSize(16 * chunks, of: id) } }
      cluster.isolate(follower)
      _ = try runWorkload(on: &cluster, for: absence)
      cluster.reconnect()

      // One second, plus twice the time that the transfer needs at 10 ms per chunk.
      let limit = 1000 + 2 * 10 * chunks
      let hasCaughtUp = try runWorkload(on: &cluster, for: limit) { cluster in
        guard let leader = cluster.leader, let end = cluster.status(leader)?.last.index else { return false }
        return cluster.applied(follower).distance(to: end) < 20
      }
      try require(
        hasCaughtUp, .progress(.snapshotSending),
        """
        \(follower) was partitioned for \(absence) ms and needs a snapshot of \(chunks) chunks, each with a round trip of \
        10 ms. A command arrives every 3 ms, and logs are compacted every 90 ms. Expected \(follower) to catch up within \
        \(limit) ms, but it applied only \(cluster.applied(follower)) of \(cluster.committed.count) entries.
        """)
    }
  }

  @Test("A follower that compacts while its replies are lost still stores new entries", .graded("§7"))
  func lostReplies() { scenarios.compactionWithLostReplies() }

  @Test("Commands are committed under steady load", .graded("§5.3"))
  func steadyLoad() { scenarios.steadyLoad() }

  @Test("A follower that crashes during a transfer does not block compaction", .graded("§7"))
  func goesDown() {
    lab.examine(servers: 3, seeds: 2, settings: manualSnapshots, link: link) { cluster in
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      for id in cluster.servers { cluster.world { $0.setSnapshotSize(16 * 64, of: id) } }

      cluster.isolate(follower)
      _ = try runWorkload(on: &cluster, for: 100)
      cluster.reconnect()
      _ = try runWorkload(on: &cluster, for: 300)
      try cluster.crash(follower)
      _ = try runWorkload(on: &cluster, for: 1000)

      let retainedCount = cluster.retainedTerms(leader).count
      try require(
        retainedCount <= 50, .convention(.compaction),
        """
        \(follower) crashed during a snapshot transfer one second ago. A command arrives every 3 ms, and \(leader)'s state \
        machine takes a snapshot every 90 ms. Expected at most 50 entries in \(leader)'s log, but found \(retainedCount).
        """,
        advice: "Stop postponing compaction when the follower stops replying.")
    }
  }
}
