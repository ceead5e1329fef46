import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Tests how a leader repairs a follower's log that is behind or has diverged.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Log repair")
struct Repair {
  @Test(
    "Repairing a log takes one conflict per divergent term, not per entry", .graded("§5.3, end"),
    arguments: [1, 4, 10])
  func perTerm(terms: Int) {
    lab.examine(servers: 3, absent: [1, 2, 3], link: .fifo) { cluster in
      // The leader has 50 entries from each even term, and the follower has 50 from each odd term.
      let commonPrefix = Array(repeating: Term(1), count: 20)
      let lastTerm = UInt64(2 * terms)
      func logTerms(_ divergentTerms: some Sequence<UInt64>) -> [Term] {
        commonPrefix + divergentTerms.flatMap { Array(repeating: Term($0), count: 50) }
      }
      // `holding` lists the terms of the entries that a server starts with.
      try cluster.start(1, holding: logTerms(stride(from: 2, through: lastTerm, by: 2)), term: Term(lastTerm + 2))
      try cluster.start(2, holding: logTerms(stride(from: 3, through: lastTerm + 1, by: 2)), term: Term(lastTerm + 2))
      try cluster.start(3, holding: commonPrefix, term: Term(lastTerm + 2))

      // S1's log ends in an older term than S2's, so S1 needs S3's vote.
      try cluster.startTerm(of: 1, with: [3])
      cluster.drop(.requestVote)
      let conflictCount = try cluster.replicate(from: 1, to: [2])
      try require(
        cluster.log(2) == cluster.log(1), .progress(.replication),
        """
        Expected S2's log to match S1's, which ends at \(cluster.status(1)?.last ?? .origin), after all messages were \
        delivered, but it differs and ends at \(cluster.status(2)?.last ?? .origin).
        """)
      try require(
        conflictCount <= 2 * terms + 1, .convention(.cost),
        """
        Each log has \(terms) divergent term(s). Expected at most \(2 * terms + 1) conflicts, but got \(conflictCount).
        """,
        advice: "Check that a conflict hint skips a whole term, and that the leader uses the hint to lower nextIndex.")
    }
  }

  @Test("A follower that is a thousand entries behind catches up in a few requests", .graded("§5.3"))
  func farBehind() {
    lab.examine(servers: 3, absent: [1, 2, 3], link: .fifo) { cluster in
      try cluster.start(1, holding: Array(repeating: 1, count: 1000))
      try cluster.start(2, holding: [1, 1, 1])
      try cluster.start(3, holding: [])
      try cluster.startTerm(of: 1, with: [2])

      let conflictCount = try cluster.replicate(from: 1, to: [2])
      try require(
        cluster.log(2) == cluster.log(1), .progress(.replication),
        """
        Expected S2's log to match S1's, which ends at \(cluster.status(1)?.last ?? .origin), after all messages were \
        delivered, but it differs and ends at \(cluster.status(2)?.last ?? .origin).
        """)
      try require(
        conflictCount <= 2, .convention(.cost),
        "Expected at most two conflicts, since S2's log is a prefix of S1's, but got \(conflictCount).",
        advice: "Check that a conflict hint skips a whole term, and that the leader uses the hint to lower nextIndex.")
      let messageCount = cluster.simulation.world.traffic(from: 1, to: 2).messages
      try require(
        messageCount <= 10, .convention(.cost),
        "Expected S1 to send 998 entries in at most 10 messages, but it used \(messageCount).")
    }
  }

  @Test("Heartbeats trigger the retransmission of dropped entries", .graded("§5.3"), arguments: [2, 3, 5])
  func idleRepair(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader, .lostMessage) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.commit(command("first"))
      for number in 1...3 { try cluster.accept(command(number), by: leader) }
      if cluster.inFlight(.appendEntries).isEmpty { try cluster.fire(.heartbeat, of: leader) }
      cluster.drop(.appendEntries)

      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }

  @Test("Dropped replies do not stall replication", .graded("§5.3"))
  func lostReplies() {
    lab.examine(servers: 2, seeds: 5, link: .fifo, covering: .electedLeader, .lostMessage) { cluster in
      let leader = try cluster.awaitLeader()
      let other: ServerID = leader == 1 ? 2 : 1
      try cluster.run(for: .milliseconds(100))
      cluster.world { $0.cut(from: [other], to: [leader]) }
      for number in 1...20 { try cluster.accept(command(number), by: leader) }
      try cluster.run(for: .milliseconds(60))
      cluster.world { $0.reconnect(from: [other], to: [leader]) }
      try cluster.run(for: .milliseconds(200))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }

  @Test("Long divergent logs are repaired quickly after a partition heals", .graded("§5.3, end"))
  func longConflicts() {
    lab.examine(servers: 5, seeds: 5, covering: .partition, .electedLeader) { cluster in
      for round in 1...3 {
        // A leader and one follower append entries that are never committed.
        let leader = try cluster.awaitLeader()
        try cluster.commit(command("round \(round)"))
        let follower = cluster.servers.first { $0 != leader } ?? leader
        let minority: ServerSet = [leader, follower]
        let majority = cluster.servers.subtracting(minority)
        cluster.partition(minority, from: majority)
        for number in 1...50 { try cluster.accept(command("lost \(number)"), by: leader) }

        let successor = try cluster.awaitLeader(of: majority)
        for number in 1...50 { try cluster.accept(command("kept \(number)"), by: successor) }
        try cluster.run(for: .milliseconds(300))
        try cluster.heal()
        try cluster.run(for: .milliseconds(700))
      }
      try cluster.commit(command("end"))
      try cluster.run(for: .milliseconds(300))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }
}
