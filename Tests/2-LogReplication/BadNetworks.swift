import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Tests replication with partitions and lossy links.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Unreliable networks")
struct BadNetworks {
  @Test("Logs converge despite dropped, delayed and duplicated messages", .graded("§5.3"), arguments: [3, 5])
  func lossy(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .lostMessage, .duplicateMessage, .reorderedMessage) { cluster in
      cluster.world { world in
        world.network.changeAll { link in
          // These are probabilities per message.
          link.loss = 0.33
          link.duplication = 0.3
          link.delay = 0.2
        }
      }
      for number in 1...60 {
        if let leader = cluster.leader { _ = try cluster.propose(command(number), to: leader) }
        try cluster.run(for: .milliseconds(50))
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test(
    "A follower catches up after a period of receiving no messages", .graded("§5.3"),
    arguments: [3, 5])
  func followerReceivesNothing(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .partition) { cluster in
      let leader = try cluster.awaitLeader()
      let follower: ServerID = leader == 1 ? 2 : 1
      // `cut` drops messages in one direction only.
      cluster.world { $0.cut(from: $0.servers, to: [follower]) }
      for number in 1...10 {
        if let leader = cluster.leader { _ = try cluster.propose(command(number), to: leader) }
        try cluster.run(for: .milliseconds(100))
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test(
    "A leader that receives no replies commits nothing", .graded("§5.3"),
    arguments: [3, 5])
  func leaderReceivesNothing(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .partition) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.run(for: .milliseconds(200))
      let oldCommitIndex = cluster.commitIndex(leader)

      cluster.world { $0.cut(from: $0.servers, to: [leader]) }
      for number in 1...10 { try cluster.accept(command(number), by: leader) }
      try cluster.run(for: .seconds(1))

      try require(
        cluster.commitIndex(leader) == oldCommitIndex || !cluster.leads(leader), .safety(.leaderCompleteness),
        """
        \(leader) cannot receive replies. Expected its commit index to stay at \(oldCommitIndex), but it is \
        \(cluster.commitIndex(leader)).
        """)
      try cluster.healAndExpectConvergence()
    }
  }

  @Test(
    "The majority commits during a partition, and logs converge when it heals", .graded("§5.3"), arguments: [3, 4, 5])
  func partition(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .partition) { cluster in
      try cluster.commit(command("before"))
      let minority = ServerSet(first: (servers - 1) / 2)
      let majority = cluster.servers.subtracting(minority)
      for round in 1...3 {
        cluster.partition(minority, from: majority)
        for id in minority { _ = try cluster.propose(command("minor \(round)"), to: id) }
        try cluster.commit(command("major \(round)"), by: majority)
        try cluster.heal()
        try cluster.run(for: .seconds(1))
        try cluster.commit(command("both \(round)"))
      }
      try cluster.run(for: .milliseconds(300))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }
}
