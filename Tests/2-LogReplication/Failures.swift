import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

@Suite("Failures")
struct Failures {
  @Test(
    "The leader keeps committing as followers are partitioned, until it loses its majority", .graded("§5.3"),
    arguments: [3, 5])
  func followers(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .partition) { cluster in
      let leader = try cluster.awaitLeader()
      var gone: ServerSet = []
      for id in cluster.servers.subtracting([leader]).prefix(servers / 2) {
        try cluster.commit(command("before \(id)"), by: cluster.servers.subtracting(gone))
        cluster.isolate(id)
        gone.insert(id)
        try cluster.commit(command("without \(id)"), by: cluster.servers.subtracting(gone))
      }
      // Isolating one more follower leaves the leader without a majority.
      let last = cluster.servers.subtracting(gone).subtracting([leader]).first { _ in true } ?? leader
      cluster.isolate(last)
      let committed = cluster.commitIndex(leader)
      if cluster.leads(leader) { try cluster.accept(command("never"), by: leader) }
      try cluster.run(for: .seconds(1))
      try require(
        cluster.commitIndex(leader) == committed, .safety(.leaderCompleteness),
        """
        \(leader) cannot reach a majority. Expected its commit index to stay at \(committed), but it is \
        \(cluster.commitIndex(leader)).
        """)
    }
  }

  @Test("A follower catches up on the entries it missed during a partition", .graded("§5.3"), arguments: [3, 5])
  func returning(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .partition) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.commit(command("all"))
      let away: ServerID = leader == 1 ? 2 : 1
      cluster.isolate(away)
      for number in 1...20 { try cluster.commit(command(number), by: cluster.servers.subtracting([away])) }
      try cluster.run(for: .seconds(1))
      try cluster.recover()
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
    lab.excusingSoleVoter.examine(servers: servers, seeds: 5, covering: .crash, .restart) { cluster in
      for round in 1...3 {
        for number in 1...3 { try cluster.commit(command("\(round).\(number)")) }
        for id in cluster.servers { try cluster.crash(id) }
        try cluster.startAll()
      }
      // The next leader's first entry commits the old entries.
      let leader = try cluster.awaitLeader()
      try cluster.ensureEntryInTerm()
      let last = cluster.status(leader)?.last ?? .origin
      try cluster.awaitApplied(last, within: .seconds(1))
      let proposed = (1...3).flatMap { round in (1...3).map { Entry.Content.command(command("\(round).\($0)")) } }
      let commands = cluster.log(leader).count { proposed.contains($0.content) }
      try require(
        commands >= 9, .safety(.durability),
        "Expected 9 committed commands after all servers crashed and restarted, but got \(commands).")
    }
  }

  @Test("Logs converge after crashes in the middle of an event", .graded("§5.3"), arguments: [3])
  func anyEffect(servers: Int) {
    lab.examine(servers: servers, seeds: 20, covering: .crash, .restart) { cluster in
      try cluster.commit(command("first"))
      for effects in 0...12 {
        let victim = ServerID(1 + effects % servers)
        cluster.world { $0.crash(victim, afterEffects: effects) }
        if let leader = cluster.leader { _ = try cluster.propose(command(effects), to: leader) }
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
    lab.excusingSoleVoter.examine(servers: servers, seeds: 3, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      for id in cluster.servers { cluster.world { $0.setApplyTime(.milliseconds(20) ... .milliseconds(40), of: id) } }
      let positions = try (1...50).map { try cluster.accept(command($0), by: leader) }
      try cluster.run(for: .milliseconds(300))
      let last = positions.last ?? .origin
      for id in cluster.servers {
        try require(
          cluster.commitIndex(id) == last.index, .convention(.replication),
          """
          Expected \(id)'s commit index to reach \(last.index) within 300 ms of 50 proposals, but it is \
          \(cluster.commitIndex(id)).
          """
        )
      }
      try cluster.awaitApplied(last, within: .seconds(3))
    }
  }
}
