import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Tests replication while servers crash, restart or are partitioned.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Failures")
struct Failures {
  @Test(
    "The leader keeps committing as followers are partitioned, until it loses its majority", .graded("§5.3"),
    arguments: [3, 5])
  func followers(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .partition) { cluster in
      let leader = try cluster.awaitLeader()
      var isolated: ServerSet = []
      for id in cluster.servers.subtracting([leader]).prefix(servers / 2) {
        try cluster.commit(command("before \(id)"), by: cluster.servers.subtracting(isolated))
        cluster.isolate(id)
        isolated.insert(id)
        try cluster.commit(command("without \(id)"), by: cluster.servers.subtracting(isolated))
      }

      // Isolating one more follower leaves the leader without a majority.
      let nextFollower = cluster.servers.subtracting(isolated).first { $0 != leader } ?? leader
      cluster.isolate(nextFollower)
      let oldCommitIndex = cluster.commitIndex(leader)
      if cluster.leads(leader) { try cluster.accept(command("never"), by: leader) }
      try cluster.run(for: .seconds(1))
      try require(
        cluster.commitIndex(leader) == oldCommitIndex, .safety(.leaderCompleteness),
        """
        \(leader) cannot reach a majority. Expected its commit index to stay at \(oldCommitIndex), but it is \
        \(cluster.commitIndex(leader)).
        """)
    }
  }

  @Test("A follower catches up on the entries it missed during a partition", .graded("§5.3"), arguments: [3, 5])
  func returning(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .partition) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.commit(command("all"))
      let follower: ServerID = leader == 1 ? 2 : 1
      cluster.isolate(follower)
      for number in 1...20 { try cluster.commit(command(number), by: cluster.servers.subtracting([follower])) }
      try cluster.run(for: .seconds(1))
      try cluster.healAndExpectConvergence()
    }
  }

  @Test(
    "A restarted follower keeps its log and catches up", .graded("§5.3"),
    arguments: [2, 3, 5])
  func restarts(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .crash, .restart) { cluster in
      for number in 1...5 { try cluster.commit(command(number)) }
      let leader = try cluster.awaitLeader()
      for id in cluster.servers.subtracting([leader]) {
        try cluster.crash(id)
        if servers > 2 { try cluster.commit(command("without \(id)")) }
        try cluster.start(id)
        try cluster.commit(command("with \(id)"))
      }
      try cluster.run(for: .milliseconds(200))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }

  @Test(
    "After all servers crash, every committed entry is applied again", .graded("§5.3, §8"),
    arguments: [1, 2, 3, 5])
  func all(servers: Int) {
    // A design that does not support a single voter is excused here, because another test covers that case.
    lab.allowingSingleVoterStall.examine(servers: servers, seeds: 5, covering: .crash, .restart) { cluster in
      for round in 1...3 {
        for number in 1...3 { try cluster.commit(command("\(round).\(number)")) }
        for id in cluster.servers { try cluster.crash(id) }
        try cluster.startAll()
      }

      // The next leader's first entry commits the old entries.
      let leader = try cluster.awaitLeader()
      try cluster.ensureEntryInTerm()
      let lastPosition = cluster.status(leader)?.last ?? .origin
      try cluster.awaitApplied(lastPosition, within: .seconds(1))

      let proposed = (1...3).flatMap { round in
        (1...3).map { number in Entry.Content.command(command("\(round).\(number)")) }
      }
      let commandCount = cluster.log(leader).count { proposed.contains($0.content) }
      try require(
        commandCount >= 9, .safety(.durability),
        "Expected 9 committed commands after all servers crashed and restarted, but got \(commandCount).")
    }
  }

  @Test("Logs converge after crashes in the middle of an event", .graded("§5.3"), arguments: [3])
  func anyEffect(servers: Int) {
    lab.examine(servers: servers, seeds: 20, covering: .crash, .restart) { cluster in
      try cluster.commit(command("first"))
      for effectCount in 0...12 {
        let victim = ServerID(1 + effectCount % servers)
        // The server performs this many more effects, such as sending a message, and then crashes.
        cluster.world { $0.crash(victim, afterEffects: effectCount) }
        if let leader = cluster.leader { _ = try cluster.propose(command(effectCount), to: leader) }
        try cluster.run(for: .milliseconds(400))
        try cluster.startAll()
      }

      try cluster.heal()
      try cluster.commit(command("end"))
      try cluster.run(for: .milliseconds(300))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }

  @Test("All servers commit a burst of 50 commands within 300 ms", .graded("§5.3"), arguments: [1, 3])
  func slowApplier(servers: Int) {
    lab.allowingSingleVoterStall.examine(servers: servers, seeds: 3, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      // Applying all 50 commands takes at least a second, which must not delay committing them.
      for id in cluster.servers { cluster.world { $0.setApplyTime(.milliseconds(20) ... .milliseconds(40), of: id) } }
      let positions = try (1...50).map { try cluster.accept(command($0), by: leader) }
      try cluster.run(for: .milliseconds(300))

      let lastPosition = positions.last ?? .origin
      for id in cluster.servers {
        try require(
          cluster.commitIndex(id) == lastPosition.index, .convention(.replication),
          """
          Expected \(id)'s commit index to reach \(lastPosition.index) within 300 ms of 50 proposals, but it is \
          \(cluster.commitIndex(id)).
          """
        )
      }
      try cluster.awaitApplied(lastPosition, within: .seconds(3))
    }
  }
}
