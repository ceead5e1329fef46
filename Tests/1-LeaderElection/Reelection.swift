import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

/// Tests that a cluster replaces a leader that has crashed or is partitioned, provided that a quorum remains.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Reelection")
struct Reelection {
  @Test("A crashed leader is replaced, and rejoins as a follower", .graded("§5.2"), arguments: [3, 4, 5, 7])
  func crash(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .crash, .restart) { cluster in
      let oldLeader = try cluster.awaitLeader()
      try cluster.crash(oldLeader)
      let newLeader = try cluster.awaitLeader()

      try cluster.start(oldLeader)
      try cluster.run(for: .seconds(1))
      try require(
        cluster.follows(oldLeader, newLeader), .progress(.stability),
        """
        Expected \(oldLeader) to follow the new leader \(newLeader) after restarting, but \
        \(cluster.summary(of: cluster.servers)).
        """)
    }
  }

  @Test("The cluster replaces ten crashed leaders in a row", .graded("§5.2"))
  func again() {
    lab.examine(servers: 5, seeds: 5, covering: .crash) { cluster in
      for _ in 1...10 {
        let leader = try cluster.awaitLeader()
        try cluster.crash(leader)
        try cluster.awaitLeader()
        try cluster.start(leader)
      }
    }
  }

  @Test(
    "A partitioned leader is replaced, and steps down when the partition heals", .graded("§5.1"), arguments: [3, 5])
  func partitionedLeader(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .partition) { cluster in
      let oldLeader = try cluster.awaitLeader()
      cluster.isolate(oldLeader)
      let newLeader = try cluster.awaitLeader(of: cluster.servers.subtracting([oldLeader]))

      try cluster.heal()
      try cluster.run(for: .milliseconds(500))
      try require(
        cluster.follows(oldLeader, newLeader), .progress(.stability),
        """
        Expected \(oldLeader) to follow \(newLeader) 500 ms after the partition healed, but \
        \(cluster.summary(of: cluster.servers)).
        """)
    }
  }

  @Test("A leader is elected only when a quorum is running", .graded("§5.2"), arguments: [2, 3, 4, 5, 7])
  func quorum(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .crash) { cluster in
      let leader = try cluster.awaitLeader()
      let followers = cluster.servers.subtracting([leader])
      // The remaining servers are one short of a quorum.
      let crashed = Array(followers.prefix((servers - 1) / 2)) + [leader]
      for id in crashed { try cluster.crash(id) }
      try cluster.expectNoLeader(among: cluster.running, for: .seconds(3))

      try cluster.start(crashed[0])
      try cluster.awaitLeader()
    }
  }

  @Test("Exactly half of a cluster cannot elect a leader", .graded("§5.2"), arguments: [2, 4, 6])
  func half(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .partition) { cluster in
      let half = ServerSet(first: servers / 2)
      cluster.partition(half, from: cluster.servers.subtracting(half))
      try cluster.expectNoLeader(among: cluster.servers, for: .seconds(3))
      try cluster.heal()
      try cluster.awaitLeader()
    }
  }

  @Test("The majority side of a partition has a leader", .graded("§5.2, §5.6"))
  func partition() {
    lab.examine(servers: 5, seeds: 10, covering: .partition) { cluster in
      try cluster.awaitLeader()
      for minority: ServerSet in [[1, 2], [4, 5], [2, 3]] {
        let majority = cluster.servers.subtracting(minority)
        cluster.partition(minority, from: majority)
        try cluster.awaitLeader(of: majority)
        try cluster.heal()
        try cluster.awaitLeader()
      }
    }
  }
}
