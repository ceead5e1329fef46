import Checkers
import LabSuite
import LogReplication
import Membership
import Simulator
import Testing
import Vocabulary

/// Tests leader stickiness (end of §6): a server that has recently heard from its leader is *sticky*, and ignores
/// RequestVote. In most tests S2 is the follower, and the test acts as S1 and S3.
@Suite("Leader stickiness")
struct Stickiness {
  @Test(
    "A server with no configuration and an empty log ignores RequestVote", .graded("Thesis §3.8"))
  func blank() {
    lab.enforcing(.stickiness).examine(
      servers: 3, voters: [1, 3], absent: [1, 3], link: .fifo, covering: .ignoredCandidate
    ) { cluster in
      // `at(3, 9)` is the log position with term 3 and index 9.
      let step = try cluster.inject(cluster.voteRequest(term: 4, last: at(3, 9)), from: 3, to: 2)
      try require(
        step.effects.isEmpty && cluster.term(2) == 0, .convention(.stickiness),
        """
        S2 has no configuration and an empty log. Expected it to ignore a RequestVote for term 4 and stay in term 0, \
        but it is in term \(cluster.term(2)) and returned the effects \(step.effects).
        """,
        advice: "A server with no configuration and an empty log may have lost its disk, so it must not vote.")

      let heartbeatStep = try cluster.inject(cluster.appendRequest([], after: .origin, term: 4), from: 3, to: 2)
      try require(
        !heartbeatStep.sent.isEmpty && cluster.term(2) == 4, .progress(.roles),
        """
        Expected S2, which has no configuration, to adopt term 4 from a heartbeat and reply, but it is in term \
        \(cluster.term(2)) and \(heartbeatStep.sent.isEmpty ? "did not reply" : "replied").
        """,
        advice: "A server with no configuration ignores only RequestVote. It must handle messages from a leader.")

      // S2 has a term and a leader, but its log is still empty. The checkers verify that it still ignores candidates.
      try cluster.run(for: .milliseconds(200))
      try cluster.inject(cluster.voteRequest(term: 5, last: at(3, 9)), from: 1, to: 2)
    }
  }

  @Test("A voter that has not heard from a leader grants its vote", .graded("§5.2"))
  func votes() {
    lab.examine(servers: 3, absent: [1, 3], link: .fifo) { cluster in
      let step = try cluster.inject(cluster.voteRequest(term: 4, last: at(3, 9)), from: 3, to: 2)
      try cluster.expectVote(
        true, in: step,
        "Expected S2, which has not heard from a leader, to grant its vote to S3, but it did not.",
        advice: "S2 has an empty log, but it has a configuration and no leader, so it must handle RequestVote.")
    }
  }

  @Test(
    "A server ignores RequestVote for the minimum election timeout after hearing from its leader", .graded("§6"),
    arguments: ["AppendEntries", "InstallSnapshot"])
  func sticky(message: String) {
    lab.enforcing(.stickiness).examine(servers: 3, absent: [1, 3], link: .fifo, covering: .ignoredCandidate) {
      cluster in
      let metadata = SnapshotMetadata(last: at(1, 9), configuration: voters([1, 2, 3]))
      let chunk = InstallSnapshot(term: 1, snapshot: metadata, offset: 8, data: [], isLast: false)
      let isSnapshot = message == "InstallSnapshot"
      try cluster.inject(
        isSnapshot ? .installSnapshot(chunk) : cluster.appendRequest(entries([1]), after: .origin, term: 1), from: 1,
        to: 2)

      let initialStatus = cluster.status(2)
      for term: Term in [1, 2, 9] {
        try cluster.inject(cluster.voteRequest(term: term, last: at(9, 9)), from: 3, to: 2)
      }
      try require(
        cluster.status(2) == initialStatus, .convention(.stickiness),
        "Expected S2 to ignore RequestVote right after receiving \(message) from its leader, but its state changed.")

      try cluster.run(for: .milliseconds(149))
      try cluster.inject(cluster.voteRequest(term: 9, last: at(9, 9)), from: 3, to: 2)
      try require(
        cluster.term(2) == 1, .convention(.stickiness),
        """
        S2 received \(message) from its leader 149 ms ago, and the minimum election timeout is 150 ms. Expected it to \
        ignore RequestVote and stay in term 1, but it is in term \(cluster.term(2)).
        """)

      try cluster.run(for: .milliseconds(1))
      let term = max(cluster.term(2).next, 9)
      let step = try cluster.inject(cluster.voteRequest(term: term, last: at(9, 9)), from: 3, to: 2)
      try require(
        step.vote?.granted == true, .convention(.stickiness),
        """
        S2 received \(message) from its leader 150 ms ago, so the minimum election timeout has elapsed. Expected it to \
        grant its vote, but it did not.
        """)
    }
  }

  @Test("A message from a deposed leader does not make a server sticky", .graded("§6: a current leader"))
  func formerLeader() {
    lab.examine(servers: 3, absent: [1, 3], link: .fifo) { cluster in
      try cluster.inject(cluster.voteRequest(term: 4, last: at(3, 9)), from: 3, to: 2)
      try cluster.inject(cluster.appendRequest(entries([1]), after: .origin, term: 1), from: 1, to: 2)
      let step = try cluster.inject(cluster.voteRequest(term: 5, last: at(3, 9)), from: 3, to: 2)
      try require(
        step.vote?.granted == true, .convention(.stickiness),
        """
        S2 is in term 4 and received a stale AppendEntries from term 1. Expected it to grant its vote to S3 in term 5, \
        but it did not.
        """)
    }
  }

  @Test("A leader ignores RequestVote but steps down for a newer leader", .graded("§6, §5.1"))
  func leader() {
    // Stickiness and the conventions of earlier labs must also hold with snapshots and membership changes.
    scenarios.earlierConventions(
      [.stickiness, .followerProgress, .requestNumbers] + Property.electionRules + Property.replicationRules,
      settings: compacting
    ) { replay, cluster in
      // `replay` records the messages of these steps, and later delivers them again.
      try replay.sendSnapshot(in: &cluster)
      try replay.removeAndAdd(in: &cluster)
    }
    scenarios.candidateReceivesSnapshot()

    lab.examine(servers: 3, absent: [3], link: .fifo, covering: .ignoredCandidate) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.inject(cluster.voteRequest(term: 7, last: at(6, 6)), from: 3, to: 1)
      try require(
        cluster.leads(1) && cluster.term(1) == 1, .convention(.stickiness),
        """
        Expected S1 to ignore a RequestVote for term 7 and remain the leader of term 1, but the state is: \
        \(cluster.summary(of: [1])).
        """)

      try cluster.inject(cluster.appendRequest([], after: .origin, term: 7), from: 3, to: 1)
      try require(
        cluster.term(1) == 7, .progress(.termRule),
        """
        S1, the leader of term 1, received a heartbeat from S3 in term 7. Expected it to follow S3 in term 7, but it \
        is \(cluster.role(1)?.description ?? "down") in term \(cluster.term(1)).
        """)
      try require(
        cluster.role(1) == .follower(of: 3), .progress(.termRule),
        "S1 adopted term 7 from S3's heartbeat. Expected it to follow S3, but \(cluster.summary(of: [1])).",
        advice: "After a leader adopts a heartbeat's term, it must handle that heartbeat as a follower.")
    }
  }
}
