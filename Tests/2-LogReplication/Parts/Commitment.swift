import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// Component tests for `Replication.commitIndex`, which decides how much of its log a leader may commit.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Commitment")
struct Commitment {
  /// Returns the commit index that leader S1 computes from the terms in its log and each follower's `matchIndex`.
  /// By default, all servers are voters.
  private func commitIndex(
    logTerms: [Term], leaderTerm: Term, matchIndexes: [Index], alreadyCommitted: Index = 0,
    in configuration: Configuration? = nil
  ) -> Index {
    var log = Log(entries(logTerms))
    log.setUpCommitIndex(alreadyCommitted)
    var effects = Effects()
    let servers = ServerSet(first: matchIndexes.count + 1)
    let followers = servers.subtracting([1])
    let configuration = configuration ?? Configuration(voters: servers)
    // S1 leads `leaderTerm`, and each nextIndex starts just after the end of its log.
    var replication = Replication(
      by: 1, in: leaderTerm, to: followers, after: log.last, settings: ReplicationSettings())
    replication.sendHeartbeats(from: log, into: &effects)

    for (number, (id, index)) in tracked(zip(followers, matchIndexes).enumerated()) {
      // Handle the reply with a copy of the log, so that only the `commitIndex` call below determines the result.
      var logCopy = Log(entries(logTerms))
      replication.receive(
        AppendEntries.Reply(
          term: leaderTerm, number: RequestNumber(UInt64(number)), outcome: .matched(through: index)),
        from: id, &logCopy, in: configuration, into: &effects)
    }

    let recorded = replication.followers.map(\.matchIndex)
    checkSetup(
      recorded == matchIndexes || matchIndexes.contains { $0 > log.last.index },
      """
      Expected the followers to have matchIndex \(matchIndexes) after `Replication.receive` handled replies with those \
      matches, but got \(recorded).
      """)
    return replication.commitIndex(of: log, in: configuration)
  }

  /// Each case lists the terms in the leader's log, its term, each follower's `matchIndex`, and the expected result.
  private static let cases: [(terms: [Term], term: Term, matchIndexes: [Index], expected: Index, summary: String)] = [
    ([1, 1, 1], 1, [], 3, "The leader is the only server"),
    ([1, 1, 1], 1, [0], 0, "One of two servers has the entries"),
    ([1, 1, 1], 1, [2], 2, "Both servers have index 2"),
    ([1, 1, 1], 1, [0, 0], 0, "One of three servers has the entries"),
    ([1, 1, 1], 1, [2, 0], 2, "Two of three servers, including the leader, have index 2"),
    ([1, 1, 1], 1, [3, 1], 3, "Two of three servers have index 3"),
    ([1, 1, 1], 1, [3, 0, 0], 0, "Two of four servers are not a majority"),
    ([1, 1, 1], 1, [3, 2, 0], 2, "Three of four servers have index 2"),
    ([1, 1, 1], 1, [3, 2, 1, 0], 2, "Three of five servers have index 2"),
    ([1, 1, 1], 1, [0, 0, 2, 3], 2, "The leader and the last two of its four followers have index 2"),
    ([1, 1, 1], 1, [3, 3, 0, 0, 0], 0, "Three of six servers are not a majority"),
    ([1, 1, 1], 1, [1, 2, 3, 0, 0, 0], 1, "Four of seven servers have index 1"),
    ([1, 1, 2], 2, [3, 0], 3, "An entry from the current term commits all earlier entries"),
    ([1, 1, 2], 2, [2, 0], 0, "Only entries from an earlier term are replicated"),
    ([1, 1, 2], 3, [3, 0], 0, "The log has no entry from the current term"),
    ([1, 2, 2, 4], 4, [3, 3, 4, 0], 0, "Only two of five servers have the entry from the current term"),
  ]

  /// Lessons 5 and 7 replicate to servers that do not vote, and use joint configurations. In each case the leader's log
  /// ends at index 3.
  private static let configurations: [(Configuration, matchIndexes: [Index], expected: Index)] = [
    (Configuration(voters: [1, 2, 3], learners: [4, 5]), [0, 0, 3, 3], 0),
    (Configuration(voters: [1, 2, 3], learners: [4, 5]), [2, 0, 0, 0], 2),
    (Configuration(voters: [1]), [0, 0], 3),
    (Configuration(voters: [2, 3, 4]), [3, 1, 0], 1),
    (Configuration(groups: [[1, 2, 3], [3, 4, 5]]), [3, 0, 3, 0], 0),
    (Configuration(groups: [[1, 2, 3], [3, 4, 5]]), [0, 0, 3, 3], 0),
    (Configuration(groups: [[1, 2, 3], [3, 4, 5]]), [3, 0, 3, 2], 2),
  ]

  @Test(
    "§5.4.2: a leader commits an entry from its own term once a majority stores it", .graded("§5.3, §5.4.2"))
  func majority() {
    lab.inspect {
      for (terms, term, matchIndexes, expected, summary) in tracked(Self.cases) {
        let index = commitIndex(logTerms: terms, leaderTerm: term, matchIndexes: matchIndexes)
        try require(
          index == expected, index > expected ? .safety(.leaderCompleteness) : .progress(.replication),
          """
          \(summary). The leader of term \(term) has log terms \(terms), and its \
          followers have matchIndex \(matchIndexes). Expected commit index \(expected), but got \(index).
          """)
      }

      for (configuration, matchIndexes, expected) in tracked(Self.configurations) {
        let index = commitIndex(logTerms: [1, 1, 1], leaderTerm: 1, matchIndexes: matchIndexes, in: configuration)
        try require(
          index == expected, index > expected ? .safety(.leaderCompleteness) : .progress(.replication),
          """
          The configuration is \(configuration). The log of the leader, S1, ends at index 3, and its followers have \
          matchIndex \(matchIndexes), starting with S2. Expected commit index \(expected), but got \(index).
          """,
          advice: "Ask the configuration whether a set of servers is a quorum. Not every follower is a voter.")
      }

      // Committing an entry that every server stores is safe (§5.4.2), so these cases come last.
      for (term, matchIndex) in tracked([(2, 2), (3, 3)] as [(Term, Index)]) {
        let index = commitIndex(logTerms: [1, 1, 2], leaderTerm: term, matchIndexes: [matchIndex, matchIndex])
        try require(
          index == 0, index > matchIndex ? .safety(.leaderCompleteness) : .convention(.leaderCompleteness),
          """
          The leader of term \(term) has log terms [1, 1, 2]. Both followers have matchIndex \(matchIndex), which \
          covers no entry from that term. Expected commit index 0, but got \(index).
          """)
      }
    } whileOpen: {
      // This runs instead if the checks above reach a hole that the student has not filled yet. Without replies,
      // only the leader's own log can test the rule of §5.4.2.
      let index = commitIndex(logTerms: [1, 1, 2], leaderTerm: 3, matchIndexes: [])
      try require(
        index == 0, .convention(.leaderCompleteness),
        """
        The leader of term 3 is the only server, and has log terms [1, 1, 2]. Expected commit index 0, but got \(index).
        """, advice: "Which entries may a leader commit by counting replicas? See Figure 8.")
    }
  }

  @Test("Figure 2, State: the commit index never decreases", .graded("§5.4"))
  func neverDecreases() {
    lab.inspect {
      let index = commitIndex(logTerms: [1, 1, 2], leaderTerm: 2, matchIndexes: [0, 0], alreadyCommitted: 2)
      try require(
        index == 2, index > 2 ? .safety(.leaderCompleteness) : .convention(.commitIndex),
        """
        Index 2 was committed before the election, and no follower has acknowledged anything since. Expected commit \
        index 2, but got \(index).
        """)
    }
  }

  @Test("A matchIndex past the end of the leader's log commits nothing", .graded("§5.3"))
  func impossible() {
    lab.inspect {
      let index = commitIndex(logTerms: [1, 1], leaderTerm: 1, matchIndexes: [7, 9])
      try require(
        index == 0, .convention(.followerProgress),
        """
        The leader's log ends at index 2, but two followers reported matches through 7 and 9. Expected commit index 0, \
        but got \(index).
        """)
    }
  }
}
