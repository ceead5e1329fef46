import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

@Suite("Reelection")
struct Reelection {
  @Test("A crashed leader is replaced, and rejoins as a follower", .graded("§5.2"), arguments: [3, 4, 5, 7])
  func crash(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .crash, .restart) { cluster in
      let first = try cluster.awaitLeader()
      try cluster.crash(first)
      let second = try cluster.awaitLeader()
      try cluster.start(first)
      try cluster.run(for: .seconds(1))
      try require(
        cluster.follows(first, second), .progress(.stability),
        """
        Expected \(first) to follow the new leader \(second) after restarting, but \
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
      let old = try cluster.awaitLeader()
      cluster.isolate(old)
      let new = try cluster.awaitLeader(of: cluster.servers.subtracting([old]))
      try cluster.heal()
      try cluster.run(for: .milliseconds(500))
      try require(
        cluster.follows(old, new), .progress(.stability),
        """
        Expected \(old) to follow \(new) 500 ms after the partition healed, but \
        \(cluster.summary(of: cluster.servers)).
        """)
    }
  }

  @Test("A leader is elected only when a quorum is running", .graded("§5.2"), arguments: [2, 3, 4, 5, 7])
  func quorum(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .crash) { cluster in
      let leader = try cluster.awaitLeader()
      let lost = Array(cluster.servers.subtracting([leader]).prefix((servers - 1) / 2)) + [leader]
      for id in lost { try cluster.crash(id) }
      try cluster.expectNoLeader(among: cluster.running, for: .seconds(3))
      try cluster.start(lost[0])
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
        cluster.partition(minority, from: cluster.servers.subtracting(minority))
        try cluster.awaitLeader(of: cluster.servers.subtracting(minority))
        try cluster.heal()
        try cluster.awaitLeader()
      }
    }
  }
}
