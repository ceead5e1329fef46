import Availability
import Checkers
import LabSuite
import Testing
import Vocabulary

/// An optional exercise: the available server with the highest priority should be the leader. A lower ID means a higher
/// priority, so S1 has the highest.
@Suite("Priorities", .onlyByName)
struct Priorities {
  /// The time allowed for the preferred server to take over. It covers a CheckQuorum period, an election and a
  /// transfer.
  private let limit = Duration.seconds(3)

  /// Checks that `preferred` becomes leader in time, and then remains the leader for five seconds.
  private func expectTakeover(by preferred: ServerID, _ context: String, _ cluster: inout Cluster) throws {
    let isElected = try cluster.run(until: { $0.leader == preferred }, within: limit)
    try require(
      isElected, .convention(.leadershipTransfer),
      """
      \(context). Expected \(preferred), the available server with the highest priority, to become leader within \
      \(limit), but the state is: \(cluster.summary(of: cluster.running)).
      """)

    let term = cluster.term(preferred)
    try cluster.run(for: .seconds(5))
    try cluster.expectLeader(
      preferred, in: term, .progress(.stability),
      "\(preferred) has the highest priority and became leader five seconds ago")
  }

  @Test(
    "The server with the highest priority becomes leader, even after it restarts",
    .exercise("SOFAJRaft, NuRaft"), arguments: [3, 5])
  func highest(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .timeoutNow) { cluster in
      try cluster.awaitReadyLeader()
      try expectTakeover(by: 1, "The cluster has elected a leader", &cluster)
      try cluster.crash(1)
      try expectTakeover(by: 2, "S1 is down", &cluster)
      try cluster.restart(1)
      try expectTakeover(by: 1, "S1 has restarted", &cluster)
    }
  }

  @Test("Leadership is not transferred to an unreachable server", .exercise("Thesis §3.10"))
  func unreachable() {
    lab.examine(servers: 3, seeds: 5, covering: .timeoutNow) { cluster in
      try cluster.awaitReadyLeader()
      try expectTakeover(by: 1, "The cluster has elected a leader", &cluster)
      cluster.isolate(1)
      try expectTakeover(by: 2, "S1 is partitioned", &cluster)
      for number in 1...20 {
        _ = try cluster.accept(command(number), by: 2)
        try cluster.run(for: .milliseconds(100))
      }
      try cluster.heal()
      try expectTakeover(by: 1, "S1 has reconnected", &cluster)
    }
  }
}
