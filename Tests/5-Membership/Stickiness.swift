import Checkers
import LabSuite
import LogReplication
import Membership
import Simulator
import Testing
import Vocabulary

/// Leader stickiness (§6, last paragraphs). S2 follows, and the test plays S1 and S3.
@Suite("Leader stickiness")
struct Stickiness {
  @Test(
    "A server that belongs to no cluster and holds no entry ignores RequestVote", .graded("Thesis §11.7.2"))
  func blank() {
    lab.examine(servers: 3, voters: [1, 3], absent: [1, 3], link: inOrder, covering: .ignoredCandidate) { cluster in
      let step = try cluster.hand(cluster.request(of: 4, last: at(3, 9)), from: 3, to: 2)
      try require(
        step.effects.isEmpty && cluster.term(2) == 0, .stickiness,
        """
        S2 belongs to no cluster and holds no entry, and receives a RequestVote of term 4. Expected: it stays in term \
        0, without effects. It is in term \(cluster.term(2)), with the effects \(step.effects).
        """,
        advice: "A server without a configuration and without an entry may have lost its disk. May it vote?")
      let heartbeat = try cluster.hand(cluster.append([], after: .origin, of: 4), from: 3, to: 2)
      try require(
        !heartbeat.sent.isEmpty && cluster.term(2) == 4, .roles,
        """
        Then S2 receives a heartbeat of term 4. Expected: it adopts term 4, and replies. It is in term \
        \(cluster.term(2)), and \(heartbeat.sent.isEmpty ? "does not reply" : "replies").
        """,
        advice: "Which messages does a server without a configuration ignore? It needs those of a leader.")
    }
  }

  @Test("A voter that has received no message of a leader votes", .graded("§5.2"))
  func votes() {
    lab.examine(servers: 3, absent: [1, 3], link: inOrder) { cluster in
      let step = try cluster.hand(cluster.request(of: 4, last: at(3, 9)), from: 3, to: 2)
      try require(
        step.vote?.granted == true, .voteRule,
        "S2 has received no message of a leader, and S3 requests its vote. Expected: it is granted. It is not.",
        advice: "Which servers ignore RequestVote? S2 has an empty log, but it has a configuration and no leader.")
    }
  }

  @Test(
    "A server ignores RequestVote for the minimum election timeout after its leader's message", .graded("§6"),
    arguments: ["AppendEntries", "InstallSnapshot"])
  func sticky(message: String) {
    lab.examine(servers: 3, absent: [1, 3], link: inOrder, covering: .ignoredCandidate) { cluster in
      let metadata = SnapshotMetadata(last: at(1, 9), configuration: voters([1, 2, 3]))
      let chunk = InstallSnapshot(term: 1, snapshot: metadata, offset: 8, data: [], isLast: false)
      let isSnapshot = message == "InstallSnapshot"
      try cluster.hand(
        isSnapshot ? .installSnapshot(chunk) : cluster.append(entries([1]), after: .origin, of: 1), from: 1, to: 2)
      let before = cluster.status(2)
      for term: Term in [1, 2, 9] { try cluster.hand(cluster.request(of: term, last: at(9, 9)), from: 3, to: 2) }
      try require(
        cluster.status(2) == before, .stickiness,
        "S2 has just received its leader's \(message). Expected: it ignores RequestVote. It does not.")
      try cluster.run(for: .milliseconds(149))
      try cluster.hand(cluster.request(of: 9, last: at(9, 9)), from: 3, to: 2)
      try require(
        cluster.term(2) == 1, .stickiness,
        """
        S2 received its leader's \(message) 149 ms ago, and the minimum election timeout is 150. Expected: it ignores \
        RequestVote, and is in term 1. It is in term \(cluster.term(2)).
        """)
      try cluster.run(for: .milliseconds(1))
      let term = max(cluster.term(2).next, 9)
      let step = try cluster.hand(cluster.request(of: term, last: at(9, 9)), from: 3, to: 2)
      try require(
        step.vote?.granted == true, .stickiness,
        """
        S2 received its leader's \(message) 150 ms ago, which is the minimum election timeout. Expected: it votes. \
        It does not.
        """)
    }
  }

  @Test("A former leader's message does not make a server sticky", .graded("§6: a current leader"))
  func formerLeader() {
    lab.examine(servers: 3, absent: [1, 3], link: inOrder) { cluster in
      try cluster.hand(cluster.request(of: 4, last: at(3, 9)), from: 3, to: 2)
      try cluster.hand(cluster.append(entries([1]), after: .origin, of: 1), from: 1, to: 2)
      let step = try cluster.hand(cluster.request(of: 5, last: at(3, 9)), from: 3, to: 2)
      try require(
        step.vote?.granted == true, .stickiness,
        """
        S2 is in term 4 and has received an AppendEntries of term 1. S3 requests its vote in term 5. Expected: it is \
        granted. It is not.
        """)
    }
  }

  @Test("A leader ignores RequestVote, and steps down for a newer leader", .graded("§6, §5.1"))
  func leader() {
    lab.examine(servers: 3, absent: [3], link: inOrder, covering: .ignoredCandidate) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.hand(cluster.request(of: 7, last: at(6, 6)), from: 3, to: 1)
      try require(
        cluster.leads(1) && cluster.term(1) == 1, .stickiness,
        """
        S1 leads term 1 and receives a RequestVote of term 7. Expected: it leads term 1. Now \
        \(cluster.summary(of: [1])).
        """)
      try cluster.hand(cluster.append([], after: .origin, of: 7), from: 3, to: 1)
      try require(
        cluster.role(1) == .follower(of: 3) && cluster.term(1) == 7, .termRule,
        """
        S1 leads term 1 and receives a heartbeat of S3, the leader of term 7. Expected: it follows S3 in term 7. It is \
        \(cluster.role(1)?.description ?? "down") in term \(cluster.term(1)).
        """)
    }
  }
}
