import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// `Log` alone, without a leader or a network.
@Suite("Logs")
struct Logs {
  @Test("§5.3, Log Matching: a log contains the positions of its entries, and no others", .graded("§5.3"))
  func contains() {
    let advice = "Which term does the log have at this index, if it has one, and is that the position's term?"
    lab.inspect {
      let log = Log(entries([1, 1, 2]))
      for position in noted([LogPosition.origin, at(1, 1), at(1, 2), at(2, 3)]) {
        try require(
          log.contains(position), .logMatching, "A log of the terms 1, 1, 2 contains \(position): got false.",
          advice: advice)
      }
      for position in noted([at(2, 1), at(1, 3), at(2, 4), at(0, 1), at(1, 0), at(1, Index(.max))]) {
        try require(
          !log.contains(position), .logMatching, "A log of the terms 1, 1, 2 does not contain \(position): got true.",
          advice: advice)
      }
      try require(Log().contains(.origin), .logMatching, "An empty log contains the origin: got false.", advice: advice)
      let compacted = Log(entries([2, 3], after: 4), after: at(2, 4))
      for (position, isHeld) in noted([(at(2, 4), true), (at(3, 6), true), (at(1, 4), false)]) {
        try require(
          compacted.contains(position) == isHeld, .logMatching,
          "Does a log of the terms 2, 3 after 2.4 contain \(position)? Expected \(isHeld), got \(!isHeld).",
          advice: advice)
      }
    }
  }

  /// A log, a position that another log holds, and up to which index this log may be the same.
  private static let hints: [(log: [Term], other: LogPosition, shared: Index)] = [
    ([], at(3, 7), 0),
    ([1, 1, 1], at(1, 7), 3),
    ([1, 1, 1], at(4, 7), 3),
    ([1, 1, 1], at(1, 2), 2),
    ([2, 2, 2], at(1, 2), 0),
    ([1, 1, 2, 2, 3, 3], at(2, 6), 4),
    ([1, 1, 2, 2, 3, 3], at(1, 6), 2),
    ([1, 1, 3, 3, 3, 3], at(2, 6), 2),
    ([1, 1, 3, 3], at(3, 3), 3),
    ([1, 2, 3], .origin, 0),
    ([1, 2, 3], at(9, Index(.max)), 3),
  ]

  private let sharing = "Which terms can the other log hold up to its position, and where does this log have them?"

  @Test("§5.3, end: what is of a newer term, or beyond, is not shared with another log", .graded("§5.3, end"))
  func hints() {
    lab.inspect {
      for (terms, other, shared) in noted(Self.hints) {
        let hint = Log(entries(terms)).highestShared(withLogThatHolds: other)
        let expected = at(shared == 0 ? 0 : terms[Int(shared.number) - 1], shared)
        try require(
          hint == expected, .progress,
          """
          A log of the terms \(terms), and another one that holds \(other): the highest shared position should be \
          \(expected), and is \(hint).
          """, advice: sharing)
      }
      let compacted = Log(entries([4, 5], after: 4), after: at(2, 4))
      let others = [(at(3, 6), at(2, 4)), (at(4, 6), at(4, 5)), (at(1, 2), at(2, 4)), (at(9, 4), at(2, 4))]
      for (other, expected) in noted(others) {
        let hint = compacted.highestShared(withLogThatHolds: other)
        try require(
          hint == expected, .progress,
          """
          A log with entries of the terms 4, 5 after 2.4, and another one that holds \(other): the highest shared \
          position should be \(expected), and is \(hint).
          """, advice: sharing)
      }
    }
  }

  /// What is stored after which entry of a log, and the log afterwards.
  private static let storing: [(log: [Term], new: [Term], after: Index, result: [Term], why: String)] = [
    ([], [1, 1], 0, [1, 1], "the first entries"),
    ([1, 1], [2], 2, [1, 1, 2], "an entry after the last"),
    ([1, 1, 1], [1, 1], 0, [1, 1, 1], "an old request that arrives late"),
    ([1, 1, 1], [], 1, [1, 1, 1], "an old heartbeat that arrives late"),
    ([1, 1, 1], [1, 1, 1], 1, [1, 1, 1, 1], "a request of which the log holds a part"),
    ([1, 1, 1], [2], 1, [1, 2], "an entry that conflicts"),
    ([1, 1, 1, 1], [1, 2], 1, [1, 1, 2], "a conflict in the middle of a request"),
    ([1, 2, 2], [3], 0, [3], "a conflict at the first entry"),
    ([1, 1, 2], [1, 2, 2], 0, [1, 2, 2], "a conflict before an entry of the same term at another index"),
  ]

  @Test(
    "Figure 2, AppendEntries 3, 4: matching entries stay, conflicting ones are removed, missing ones are appended",
    .graded("Figure 2, AppendEntries 3, 4"))
  func stores() {
    lab.inspect {
      for (terms, new, index, result, why) in noted(Self.storing) {
        var log = Log(entries(terms))
        let previous = at(log.term(at: index) ?? 0, index)
        log.store(entries(new, after: index), after: previous)
        let matching = zip(entries(terms), entries(result)).prefix { $0 == $1 }.map(\.0)
        let isLoss = !log.entries.starts(with: matching)
        try require(
          log.entries == entries(result), isLoss ? .durability : .logMatching,
          """
          \(why.prefix(1).uppercased() + why.dropFirst()): a log of the terms \(terms) stores \(new) after index \
          \(index): expected \(result), got \(log.entries.map(\.term)).
          """)
      }
      var log = Log([Entry(term: 1, .command(command("x")))])
      log.store([Entry(term: 2, .command(command("x")))], after: .origin)
      try require(
        log.entries.map(\.term) == [2], .logMatching,
        "A log holds a command in term 1, and stores the same in term 2: expected [2], got \(log.entries.map(\.term)).",
        advice: "Two leaders can append equal commands. What tells their entries apart?")
    }
  }

  @Test("Thesis §10.2.2: a request carries as many entries as its limits allow, and at least one", .graded("§5.3"))
  func batches() {
    lab.inspect {
      let sizes = [100, 10, 10, 500, 10]
      let log = Log(sizes.map { Entry(term: 1, .command(Array(repeating: 1, count: $0))) })
      let ten = log.entries[1].size
      let cases: [(after: Index, limit: ReplicationSettings.Batch, count: Int)] = [
        (0, ReplicationSettings.Batch(entries: 3, bytes: 10_000), 3),
        (0, ReplicationSettings.Batch(entries: 9, bytes: 10_000), 5),
        (4, ReplicationSettings.Batch(entries: 3, bytes: 10_000), 1),
        (5, ReplicationSettings.Batch(entries: 3, bytes: 10_000), 0),
        (1, ReplicationSettings.Batch(entries: 9, bytes: 2 * ten), 2),
        (1, ReplicationSettings.Batch(entries: 9, bytes: 2 * ten - 1), 1),
        (0, ReplicationSettings.Batch(entries: 9, bytes: 1), 1),
        (3, ReplicationSettings.Batch(entries: 9, bytes: 1), 1),
        (2, ReplicationSettings.Batch(entries: 1, bytes: 10_000), 1),
      ]
      for (index, limit, count) in noted(cases) {
        let batch = log.entries(after: index, limit: limit)
        let expected = Array(log.entries[Int(index.number)...].prefix(count))
        try require(
          batch == expected, batch.count > count ? .cost : .replication,
          """
          A log has entries of \(log.entries.map(\.size)) bytes, and the limits are entries: \(limit.entries), bytes: \
          \(limit.bytes). After index \(index) expected a batch of \(count), got \
          \(batch.count == count ? "other entries" : "one of \(batch.count)").
          """,
          advice: "Add up the sizes: which is the last entry within both limits? The first one is always taken.")
      }
    }
  }

  @Test("Figure 2, All Servers: a committed entry is applied once, in order, and stays committed", .graded("§5.3"))
  func commits() {
    lab.inspect {
      var log = Log(entries([1, 1, 2, 2]))
      let stages: [(through: Index, applied: [Index], commitIndex: Index)] = [
        (0, [], 0), (2, [1, 2], 2), (1, [], 2), (2, [], 2), (3, [3], 3), (9, [4], 4), (9, [], 4),
      ]
      for (index, indexes, commitIndex) in noted(stages) {
        var effects = Effects()
        let before = log.commitIndex
        log.commit(through: index, into: &effects)
        let fault: Property = log.commitIndex > commitIndex ? .stateMachineSafety : .replication
        try require(
          log.commitIndex == commitIndex, log.commitIndex < before || log.commitIndex > 4 ? .commitIndex : fault,
          """
          A log of four entries commits through \(index): the commit index should be \(commitIndex), and is \
          \(log.commitIndex).
          """,
          advice: Property.commitIndex.advice)
        try require(
          effects.list == indexes.map { Effect.apply(log[$0], at: $0) }, .stateMachineSafety,
          """
          A log of four entries commits through \(index): expected to apply \(indexes), got \
          \(effects.applied)\(effects.applied == indexes ? " with other entries or further effects" : "").
          """)
      }
    }
  }

  @Test("§7: everything up to the base of a log is committed, and is not applied again", .graded("§7"))
  func base() {
    lab.inspect {
      let cases: [(known: Index, commitIndex: Index, applied: [Index])] = [
        (0, 4, [5, 6]), (4, 4, [5, 6]), (5, 5, [6]),
      ]
      for (known, commitIndex, applied) in noted(cases) {
        var log = Log(entries([2, 3], after: 4), after: at(2, 4), commitIndex: known)
        let story = "A log with entries of the terms 2, 3 after 2.4, of which index \(known) is known to be committed"
        try require(
          log.commitIndex == commitIndex, .commitIndex,
          "\(story): expected commit index \(commitIndex), got \(log.commitIndex).",
          advice: "What is known to be committed when a log is created?")
        try require(
          log.last == at(3, 6), .logMatching,
          "\(story): expected the end 3.6, got \(log.last).",
          advice: "At which index is the first entry of a log that begins after a base?")
        try require(
          log.term(at: 5) == 2 && log.term(at: 3) == nil, .logMatching,
          """
          \(story): expected term 2 at index 5 and none at 3, got \(log.term(at: 5).map { "\($0)" } ?? "none") and \
          \(log.term(at: 3).map { "\($0)" } ?? "none").
          """,
          advice: "At which index is the first entry of a log that begins after a base?")
        var effects = Effects()
        log.commit(through: 6, into: &effects)
        try require(
          effects.applied == applied, .stateMachineSafety,
          "\(story), commits through 6: expected to apply \(applied), got \(effects.applied).")
      }
    }
  }

  /// A request, and what the receiver's log, its commit index and the outcome should be afterwards. Each request meets
  /// a log of the terms 1, 1, 2, 2 of which one entry is committed.
  private static let requests:
    [(
      previous: LogPosition, new: [Term], committed: Index, outcome: AppendEntries.Reply.Outcome, terms: [Term],
      commitIndex: Index, why: String
    )] = [
      (at(2, 4), [3], 0, .matched(through: 5), [1, 1, 2, 2, 3], 1, "an entry after the last"),
      (at(1, 2), [], 9, .matched(through: 2), [1, 1, 2, 2], 2, "a heartbeat for a position in the middle"),
      (at(1, 2), [2], 9, .matched(through: 3), [1, 1, 2, 2], 3, "an entry that the log holds"),
      (at(1, 2), [3], 9, .matched(through: 3), [1, 1, 3], 3, "an entry that conflicts"),
      (at(1, 2), [2], 2, .matched(through: 3), [1, 1, 2, 2], 2, "a leader that committed less than it sends"),
      (.origin, [], 9, .matched(through: 0), [1, 1, 2, 2], 1, "a heartbeat for the origin"),
      (at(2, 6), [3], 9, .conflict(at: at(2, 6), hint: at(2, 4)), [1, 1, 2, 2], 1, "a gap"),
      (at(1, 4), [3], 9, .conflict(at: at(1, 4), hint: at(1, 2)), [1, 1, 2, 2], 1, "another term at the position"),
      (at(3, 3), [3], 9, .conflict(at: at(3, 3), hint: at(2, 3)), [1, 1, 2, 2], 1, "a newer term at the position"),
    ]

  @Test("Figure 2, AppendEntries 2 to 5: the receiver's rule", .graded("Figure 2, AppendEntries 2 to 5"))
  func receives() {
    lab.inspect {
      for (previous, new, committed, outcome, terms, commitIndex, why) in noted(Self.requests) {
        var log = Log(entries([1, 1, 2, 2]))
        var effects = Effects()
        log.commit(through: 1, into: &effects)
        effects = Effects()
        let request = AppendEntries(
          term: 3, previous: previous, entries: entries(new, after: previous.index), commitIndex: committed)
        let received = log.receive(request, into: &effects)
        let story = "\(why.prefix(1).uppercased() + why.dropFirst()): a log of the terms 1, 1, 2, 2 receives \(request)"
        try require(
          log.entries.map(\.term) == terms, .logMatching,
          "\(story): the log's terms should be \(terms), and are \(log.entries.map(\.term)).")
        try require(
          log.commitIndex == commitIndex, log.commitIndex > commitIndex ? .stateMachineSafety : .replication,
          "\(story): the commit index should be \(commitIndex), and is \(log.commitIndex).")
        try require(
          received == outcome, .progress,
          "\(story): expected \"\(outcome)\", got \"\(received)\".",
          advice: "Up to which index does the request prove a match? Which position and hint does a conflict name?")
        let applied = commitIndex > 1 ? Array(Index(2)...commitIndex) : []
        try require(
          effects.applied == applied, .stateMachineSafety,
          "\(story): expected to apply \(applied), got \(effects.applied).")
      }
    }
  }
}

extension Effects {
  /// The indexes that are applied, in order.
  var applied: [Index] {
    list.compactMap { if case .apply(_, let index) = $0 { index } else { nil } }
  }
}
