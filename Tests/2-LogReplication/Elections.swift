import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Only a server whose log is at least as up-to-date as a majority's is elected (§5.4.1).
@Suite("Elections")
struct Elections {
  /// The logs of a voter and of a candidate, and whether the voter grants its vote.
  private static let cases: [(voter: [Term], candidate: [Term], grants: Bool, why: String)] = [
    ([], [], true, "two empty logs"), ([1], [], false, "an empty log and one that is not"),
    ([1, 1], [1, 1], true, "equal logs"), ([1, 1], [1, 1, 1], true, "a longer log of the same term"),
    ([1, 1, 1], [1, 1], false, "a shorter log of the same term"),
    ([1, 1, 1], [2], true, "a shorter log of a newer term"),
    ([2], [1, 1, 1], false, "a longer log of an older term"), ([1, 2], [1, 1, 3], true, "a newer and longer log"),
  ]

  @Test(
    "A vote is granted to a candidate whose log is at least as up-to-date, and the voter's log becomes the same",
    .graded("§5.4.1"), arguments: 0..<8)
  func upToDate(row: Int) {
    let (voter, candidate, grants, why) = Self.cases[row]
    lab.examine(servers: 3, absent: [1, 2, 3], link: inOrder) { cluster in
      try cluster.start(1, holding: candidate, term: 5)
      try cluster.start(2, holding: voter, term: 5)
      try cluster.campaign(1)
      let step = try cluster.deliver(.requestVote, from: 1, to: 2)
      try require(
        step.vote?.granted == grants, .voteRule,
        """
        \(why.prefix(1).uppercased() + why.dropFirst()). The voter's log has the terms \(voter), and the candidate's \
        \(candidate). Expected: it \(grants ? "grants" : "refuses") its vote. It \(step.verdict).
        """
      )
      guard grants else { return }
      try cluster.deliver(.requestVoteReply, from: 2, to: 1)
      _ = try cluster.converse(1, with: 2)
      try require(
        cluster.terms(2) == candidate + [6], .replication,
        """
        S1 was elected with a log of the terms \(candidate), and leads term 6: expected a log of the terms \
        \(candidate + [6]) at S2 too, got \(cluster.terms(2)).
        """)
    }
  }

  @Test("A vote depends on the ends of the logs, not on the commit index", .graded("§5.4.1"))
  func notCommitIndex() {
    lab.examine(servers: 3, link: inOrder, covering: .crash) { cluster in
      try cluster.elect(1, with: [2])
      _ = try cluster.converse(1, with: 2)
      _ = try cluster.converse(1, with: 3)
      try cluster.accept(command("kept"), by: 1)
      try cluster.exchange(.appendEntries, from: 1, to: 2)
      try require(
        cluster.commitIndex(1) == 2, .replication,
        "S1 and S2 hold two entries: expected commit index 2, got \(cluster.commitIndex(1)).")
      // S2 does not know yet that the command is committed. S3 does not hold it, and must not be elected.
      cluster.dropAll()
      try cluster.crash(1)
      try cluster.campaign(3)
      let step = try cluster.deliver(.requestVote, from: 3, to: 2)
      try require(
        step.vote?.granted == false, .leaderCompleteness,
        "S3 lacks a committed entry, and requests S2's vote. Expected: S2 refuses. It \(step.verdict).")
      try cluster.elect(2, with: [3])
      try cluster.run(for: .milliseconds(200))
      try require(
        cluster.log(3) == cluster.log(2), .replication,
        "S2 leads, and S3's log differs from S2's: expected the terms \(cluster.terms(2)), got \(cluster.terms(3)).")
    }
  }

  @Test(
    "Entries that a partitioned leader could not commit are not committed later", .graded("§5.3, §5.4.1"),
    arguments: [3, 5])
  func rejoin(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .partition, .electedLeader) { cluster in
      let old = try cluster.awaitLeader()
      try cluster.commit(command("both"))
      cluster.isolate(old)
      for number in 1...3 { try cluster.accept(command("lost \(number)"), by: old) }
      let others = cluster.servers.subtracting([old])
      try cluster.commit(command("kept"), by: others)
      let new = try cluster.awaitLeader(of: others)
      cluster.isolate(new)
      cluster.world { $0.mend(from: [old], to: others.subtracting([new])) }
      cluster.world { $0.mend(from: others.subtracting([new]), to: [old]) }
      let rest = cluster.servers.subtracting([new])
      if rest.count > servers / 2 { try cluster.commit(command("later"), by: rest) }
      try cluster.recover()
      let lost = cluster.committed.filter { $0.content == .command(command("lost 1")) }
      try require(
        lost.isEmpty, .leaderCompleteness,
        """
        \(old) appended a command while it was partitioned, and another leader was elected. Later the command is \
        committed.
        """
      )
    }
  }

  @Test(
    "Leaders crash one after another, and no committed entry is lost", .graded("§5.4"), arguments: [3, 4, 5])
  func successors(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .crash, .restart) { cluster in
      for round in 1...5 {
        let position = try cluster.commit(command(round), by: nil)
        let leader = try cluster.awaitLeader()
        try cluster.accept(command("uncommitted \(round)"), by: leader)
        try cluster.crash(leader)
        try cluster.awaitLeader()
        try require(
          cluster.committed[Int(position.index.number) - 1].content == .command(command(round)), .leaderCompleteness,
          "Command \(round) was committed at \(position), and another entry is committed there now.")
        try cluster.start(leader)
        try cluster.run(for: .milliseconds(300))
      }
      try cluster.commit(command("end"))
      try cluster.run(for: .milliseconds(300))
      try cluster.expectSameLogs(of: cluster.servers)
    }
  }
}
