import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// `Replication.commitIndex` alone.
@Suite("Commitment")
struct Commitment {
  /// The commit index of a leader S1 whose log has these terms, when it knows this of the other servers' logs.
  private func commitIndex(_ terms: [Term], of term: Term, matching: [Index], committed: Index = 0) -> Index {
    var log = Log(entries(terms))
    var effects = Effects()
    log.commit(through: committed, into: &effects)
    let voters = ServerSet(first: matching.count + 1)
    let configuration = Configuration(voters: voters)
    var replication = Replication(
      by: 1, in: term, to: voters.subtracting([1]), after: log.last, settings: ReplicationSettings())
    replication.sendHeartbeats(from: log, into: &effects)
    for (number, (id, index)) in noted(zip(voters.subtracting([1]), matching).enumerated()) {
      // The log is a copy, so that only `commitIndex` below decides.
      var copy = Log(entries(terms))
      replication.receive(
        AppendEntries.Reply(
          term: term, number: RequestNumber(UInt64(number)), outcome: .matched(through: index)),
        from: id, &copy, in: configuration, into: &effects)
    }
    return replication.commitIndex(of: log, in: configuration)
  }

  /// The terms of a leader's log, its term, how far the others' logs match, and what is committed.
  private static let cases: [(terms: [Term], term: Term, matching: [Index], committed: Index, why: String)] = [
    ([1, 1, 1], 1, [], 3, "a server that is alone"),
    ([1, 1, 1], 1, [0], 0, "one of two"),
    ([1, 1, 1], 1, [2], 2, "two of two"),
    ([1, 1, 1], 1, [0, 0], 0, "one of three"),
    ([1, 1, 1], 1, [2, 0], 2, "two of three, the leader included"),
    ([1, 1, 1], 1, [3, 1], 3, "two of three, the third behind"),
    ([1, 1, 1], 1, [3, 0, 0], 0, "two of four, which is no majority"),
    ([1, 1, 1], 1, [3, 2, 0], 2, "three of four"),
    ([1, 1, 1], 1, [3, 2, 1, 0], 2, "three of five"),
    ([1, 1, 1], 1, [0, 0, 2, 3], 2, "three of five, the last ones"),
    ([1, 1, 1], 1, [3, 3, 0, 0, 0], 0, "three of six, which is no majority"),
    ([1, 1, 1], 1, [1, 2, 3, 0, 0, 0], 1, "four of seven"),
    ([1, 1, 2], 2, [3, 0], 3, "an entry of the leader's own term, with all before it"),
    ([1, 1, 2], 2, [2, 2], 0, "entries of an earlier term, held by all"),
    ([1, 1, 2], 3, [3, 3], 0, "a log without an entry of the leader's own term"),
    ([1, 2, 2, 4], 4, [3, 3, 4, 0], 0, "an entry of the leader's own term that only two of five hold"),
  ]

  @Test(
    "§5.4.2: committed is what a majority holds and what is of the leader's own term", .graded("§5.3, §5.4.2"))
  func majority() {
    lab.inspect {
      for (terms, term, matching, committed, why) in noted(Self.cases) {
        let index = commitIndex(terms, of: term, matching: matching)
        try require(
          index == committed, index > committed ? .leaderCompleteness : .replication,
          """
          \(why.prefix(1).uppercased() + why.dropFirst()): the leader of term \(term) has entries of the terms \
          \(terms), and the other logs match up to \(matching). Expected commit index \(committed), got \(index).
          """)
      }
    }
  }

  @Test("Figure 2, State: the commit index never decreases", .graded("§5.4"))
  func neverDecreases() {
    lab.inspect {
      let index = commitIndex([1, 1, 2], of: 2, matching: [0, 0], committed: 2)
      try require(
        index == 2, index > 2 ? .leaderCompleteness : .commitIndex,
        "Index 2 was committed before the election, and no follower matches yet: expected 2, got \(index).")
    }
  }

  @Test("A reply beyond the end of the leader's log commits nothing", .graded("§5.3"))
  func impossible() {
    lab.inspect {
      let beyond = commitIndex([1, 1], of: 1, matching: [7, 9])
      try require(
        beyond == 0, .progress,
        "Two followers claim to match indexes 7 and 9, and the leader's log ends at 2: \(beyond) is committed.")
    }
  }
}
