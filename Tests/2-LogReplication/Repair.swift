import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

@Suite("Repair")
struct Repair {
  @Test(
    "A log is repaired with one conflict per term that differs, not per entry", .graded("§5.3, end"),
    arguments: [1, 4, 10])
  func perTerm(terms: Int) {
    lab.examine(servers: 3, absent: [1, 2, 3], link: inOrder) { cluster in
      // The leader has 50 entries of each even term, the follower of each odd one.
      let common = Array(repeating: Term(1), count: 20)
      let last = UInt64(2 * terms)
      func log(_ numbers: some Sequence<UInt64>) -> [Term] {
        common + numbers.flatMap { Array(repeating: Term($0), count: 50) }
      }
      try cluster.start(1, holding: log(stride(from: 2, through: last, by: 2)), term: Term(last + 2))
      try cluster.start(2, holding: log(stride(from: 3, through: last + 1, by: 2)), term: Term(last + 2))
      try cluster.start(3, holding: common, term: Term(last + 2))
      // S1's log ends in an older term than S2's, and S3 votes for it.
      try cluster.elect(1, with: [3])
      cluster.drop(.requestVote)
      let conflicts = try cluster.converse(1, with: 2)
      try require(
        cluster.log(2) == cluster.log(1), .replication,
        """
        No message is in flight any more. Expected: S2's log equals S1's, which ends at \
        \(cluster.status(1)?.last ?? .origin). It differs, and ends at \(cluster.status(2)?.last ?? .origin).
        """)
      try require(
        conflicts <= 2 * terms + 1, .cost,
        """
        Of the terms in each log, the other log lacks \(terms): expected at most \(2 * terms + 1) conflicts, got \
        \(conflicts).
        """,
        advice: "How far back does the hint of a conflict point, and how far does nextIndex move with it?")
    }
  }

  @Test("A follower that lacks a thousand entries receives them in few requests", .graded("§5.3"))
  func farBehind() {
    lab.examine(servers: 3, absent: [1, 2, 3], link: inOrder) { cluster in
      try cluster.start(1, holding: Array(repeating: 1, count: 1000))
      try cluster.start(2, holding: [1, 1, 1])
      try cluster.start(3, holding: [])
      try cluster.elect(1, with: [2])
      let conflicts = try cluster.converse(1, with: 2)
      try require(
        cluster.log(2) == cluster.log(1), .replication,
        """
        No message is in flight any more. Expected: S2's log equals S1's, which ends at \
        \(cluster.status(1)?.last ?? .origin). It differs, and ends at \(cluster.status(2)?.last ?? .origin).
        """)
      try require(
        conflicts <= 1, .cost,
        "S2 lacks the end of S1's log, and its hint says so: expected one conflict, got \(conflicts).",
        advice: "How far back does the hint of a conflict point, and how far does nextIndex move with it?")
      let messages = cluster.simulation.world.traffic(from: 1, to: 2).messages
      try require(messages <= 10, .cost, "998 entries should take at most 10 messages, and took \(messages).")
    }
  }

  @Test("Heartbeats repair lost requests, also when no command follows", .graded("§5.3"), arguments: [2, 3, 5])
  func idleRepair(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .electedLeader, .lostMessage) { cluster in
      let leader = try cluster.awaitLeader()
      let others = cluster.servers.subtracting([leader])
      try cluster.commit(command("first"))
      for number in 1...3 { try cluster.accept(command(number), by: leader) }
      cluster.drop(.appendEntries)
      try cluster.run(for: .milliseconds(200))
      for id in others {
        try require(
          cluster.log(id) == cluster.log(leader), .replication,
          """
          200 ms ago requests with entries to \(id) were lost. Its log should end at \
          \(cluster.status(leader)?.last ?? .origin), and ends at \(cluster.status(id)?.last ?? .origin).
          """
        )
      }
      try cluster.expectSameLogs(of: cluster.servers)
    }
  }

  @Test("Lost replies do not stop the replication", .graded("§5.3"))
  func lostReplies() {
    lab.examine(servers: 2, seeds: 5, link: inOrder, covering: .electedLeader, .lostMessage) { cluster in
      let leader = try cluster.awaitLeader()
      let other: ServerID = leader == 1 ? 2 : 1
      try cluster.run(for: .milliseconds(100))
      cluster.world { $0.cut(from: [other], to: [leader]) }
      for number in 1...20 { try cluster.accept(command(number), by: leader) }
      try cluster.run(for: .milliseconds(20))
      cluster.world { $0.mend(from: [other], to: [leader]) }
      try cluster.run(for: .milliseconds(200))
      try cluster.expectSameLogs(of: cluster.servers)
    }
  }

  @Test("Long conflicting logs are repaired fast, on a network", .graded("§5.3, end"))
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
      try cluster.expectSameLogs(of: cluster.servers)
    }
  }
}
