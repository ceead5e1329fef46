import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// Component tests for `Log`, without a leader or a network.
///
/// `at(2, 5)` is the log position with term 2 and index 5, written 2.5, and `entries([1, 2])` creates entries with
/// those terms. A log's base is the origin, 0.0, unless the log is compacted. LogReplicationLab.swift explains the test
/// harness and the categories of failures.
@Suite("Logs")
struct Logs {
  @Test("§5.3, Log Matching: a log contains exactly the positions of its base and entries", .graded("§5.3"))
  func contains() {
    let advice = "Compare the log's term at the position's index, if it has one, with the position's term."
    lab.inspect {
      let log = Log(entries([1, 1, 2]))
      for position in tracked([LogPosition.origin, at(1, 1), at(1, 2), at(2, 3)]) {
        try require(
          log.contains(position), .progress(.logMatching),
          "Expected contains(\(position)) to return true for a log with terms [1, 1, 2], but it returned false.",
          advice: advice)
      }

      try require(
        !Log().contains(at(1, 1)), .safety(.logMatching),
        "Expected contains(1.1) to return false for an empty log, but it returned true.", advice: advice)
      for position in tracked([at(2, 1), at(1, 3), at(2, 4), at(0, 1), at(1, 0), at(1, Index(.max))]) {
        // Only the origin has term 0 or index 0, so no leader sends a position in which just one of them is 0.
        let isWellFormed = (position.term == 0) == (position.index == 0)
        try require(
          !log.contains(position), isWellFormed ? .safety(.logMatching) : .convention(.logMatching),
          "Expected contains(\(position)) to return false for a log with terms [1, 1, 2], but it returned true.",
          advice: advice)
      }
      try require(
        Log().contains(.origin), .progress(.logMatching),
        "Expected contains(.origin) to return true for an empty log, but it returned false.", advice: advice)

      let compacted = Log(entries([2, 3], after: 4), after: at(2, 4))
      // The base is committed, so no current leader has another term at its index.
      for (position, isContained) in tracked([(at(2, 4), true), (at(3, 6), true), (at(1, 4), false)]) {
        try require(
          compacted.contains(position) == isContained,
          .convention(.logMatching),
          """
          Expected contains(\(position)) to return \(isContained) for a log with base 2.4 and terms [2, 3], but it \
          returned \(!isContained).
          """,
          advice: advice)
      }
    }
  }

  /// Each case lists a log's terms, a position in another log, and the highest index at which the two logs could match.
  /// `highestShared` returns that position, as a conflict hint.
  private static let hintCases: [(log: [Term], other: LogPosition, shared: Index)] = [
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

  private let hintAdvice = "The result must be the last entry whose index and term do not exceed the position's."

  @Test("§5.3, end: highestShared excludes entries with a higher term or index", .graded("§5.3, end"))
  func hints() {
    lab.inspect {
      for (terms, otherPosition, sharedIndex) in tracked(Self.hintCases) {
        let hint = Log(entries(terms)).highestShared(withLogThatHolds: otherPosition)
        let expected = at(sharedIndex == 0 ? 0 : terms[Int(sharedIndex.number) - 1], sharedIndex)
        try require(
          hint == expected, .convention(.followerProgress),
          """
          Expected highestShared(withLogThatHolds: \(otherPosition)) to return \(expected) for a log with terms \
          \(terms), but it returned \(hint).
          """, advice: hintAdvice)
      }

      let compacted = Log(entries([4, 5], after: 4), after: at(2, 4))
      let compactedCases = [(at(3, 6), at(2, 4)), (at(4, 6), at(4, 5)), (at(1, 2), at(2, 4)), (at(9, 4), at(2, 4))]
      for (otherPosition, expected) in tracked(compactedCases) {
        let hint = compacted.highestShared(withLogThatHolds: otherPosition)
        try require(
          hint == expected, .convention(.followerProgress),
          """
          Expected highestShared(withLogThatHolds: \(otherPosition)) to return \(expected) for a log with base 2.4 and \
          terms [4, 5], but it returned \(hint).
          """, advice: hintAdvice)
      }
    }
  }

  /// Each case lists a log's terms, the terms of the new entries, the index that they follow, and the resulting log.
  private static let storeCases: [(log: [Term], new: [Term], after: Index, result: [Term], summary: String)] = [
    ([], [1, 1], 0, [1, 1], "The log is empty"),
    ([1, 1], [2], 2, [1, 1, 2], "The new entry follows the last entry"),
    ([1, 1, 1], [1, 1], 0, [1, 1, 1], "A request arrives late"),
    ([1, 1, 1], [], 1, [1, 1, 1], "A heartbeat arrives late"),
    ([1, 1, 1], [1, 1, 1], 1, [1, 1, 1, 1], "The log already has some of the entries"),
    ([1, 1, 1], [2], 1, [1, 2], "The new entry conflicts"),
    ([1, 1, 1, 1], [1, 2], 1, [1, 1, 2], "The conflict is in the middle of the request"),
    ([1, 2, 2], [3], 0, [3], "The first entry of the log conflicts"),
    ([1, 1, 2], [1, 2, 2], 0, [1, 2, 2], "The log has an entry from the new term, but at a later index"),
  ]

  @Test(
    "Figure 2, AppendEntries 3, 4: store keeps matching entries, replaces conflicts, and appends the rest",
    .graded("Figure 2, AppendEntries 3, 4"))
  func stores() {
    lab.inspect {
      // This is thrown last, so that it cannot hide a broken rule in a later case.
      var conventionViolation: Violation?
      for (terms, newTerms, index, expectedTerms, summary) in tracked(Self.storeCases) {
        var log = Log(entries(terms))
        let previous = at(log.term(at: index) ?? 0, index)
        log.store(entries(newTerms, after: index), after: previous)

        let entriesToKeep = zip(entries(terms), entries(expectedTerms)).prefix { $0 == $1 }.map(\.0)
        let hasLostEntries = !log.entries.starts(with: entriesToKeep)
        let actualTerms: [Term] = log.entries.map(\.term)
        let explanation = """
          \(summary). A log with terms \(terms) stored entries with terms \(newTerms) \
          after index \(index). Expected terms \(expectedTerms), but got \
          \(actualTerms == expectedTerms ? "those terms with an entry at the wrong index" : "\(actualTerms)").
          """
        // By Log Matching, a log that has the request's last entry may assume that it has the others.
        if terms != expectedTerms, log.entries == entries(terms), log.entries.last == entries(expectedTerms).last {
          conventionViolation = Violation(.convention(.logMatching), explanation)
          continue
        }
        try require(
          log.entries == entries(expectedTerms), hasLostEntries ? .safety(.durability) : .safety(.logMatching),
          explanation)
      }

      var log = Log([Entry(term: 1, .command(command("x")))])
      log.store([Entry(term: 2, .command(command("x")))], after: .origin)
      try require(
        log.entries.map(\.term) == [2], .safety(.logMatching),
        """
        Expected an entry from term 2 to replace an entry from term 1 with the same command, but the log has terms \
        \(log.entries.map(\.term)).
        """,
        advice: "Two leaders can append identical commands, so compare terms instead of contents.")
      if let conventionViolation { throw conventionViolation }
    }
  }

  @Test("Thesis §10.2.2: a batch is as large as its limits allow, with at least one entry", .graded("§5.3"))
  func batches() {
    lab.inspect {
      let sizes = [100, 10, 10, 500, 10]
      let log = Log(sizes.map { Entry(term: 1, .command(Array(repeating: 1, count: $0))) })
      let smallEntrySize = log.entries[1].size
      let cases: [(after: Index, limit: ReplicationSettings.Batch, count: Int)] = [
        (0, ReplicationSettings.Batch(entries: 3, bytes: 10_000), 3),
        (0, ReplicationSettings.Batch(entries: 9, bytes: 10_000), 5),
        (4, ReplicationSettings.Batch(entries: 3, bytes: 10_000), 1),
        (5, ReplicationSettings.Batch(entries: 3, bytes: 10_000), 0),
        (1, ReplicationSettings.Batch(entries: 9, bytes: 2 * smallEntrySize), 2),
        (1, ReplicationSettings.Batch(entries: 9, bytes: 2 * smallEntrySize - 1), 1),
        (0, ReplicationSettings.Batch(entries: 9, bytes: 1), 1),
        (3, ReplicationSettings.Batch(entries: 9, bytes: 1), 1),
        (2, ReplicationSettings.Batch(entries: 1, bytes: 10_000), 1),
      ]
      for (index, limit, count) in tracked(cases) {
        let batch = log.entries(after: index, limit: limit)
        let remaining = log.entries[Int(index.number)...]
        let expected = Array(remaining.prefix(count))
        let check: Check =
          if !remaining.starts(with: batch) {
            .safety(.replication)
          } else if batch.isEmpty {
            .progress(.replication)
          } else {
            .convention(batch.count > count ? .cost : .replication)
          }
        try require(
          batch == expected, check,
          """
          The log's entries have sizes \(log.entries.map(\.size)), the entry limit is \(limit.entries), and the byte \
          limit is \(limit.bytes). Expected a batch of length \(count) starting after index \(index), but got \
          \(batch.count == count ? "different entries" : "length \(batch.count)").
          """,
          advice: "Always include the first entry, then add entries as long as the batch stays within both limits.")
      }
    }
  }

  @Test("Figure 2, All Servers: committed entries are applied once, in order", .graded("§5.3"))
  func commits() {
    lab.inspect {
      var log = Log(entries([1, 1, 2, 2]))
      let steps: [(through: Index, applied: [Index], commitIndex: Index)] = [
        (0, [], 0), (2, [1, 2], 2), (1, [], 2), (2, [], 2), (3, [3], 3), (9, [4], 4), (9, [], 4),
      ]
      for (index, indexes, commitIndex) in tracked(steps) {
        var effects = Effects()
        let oldCommitIndex = log.commitIndex
        log.commit(through: index, into: &effects)
        let check: Check =
          if log.commitIndex < oldCommitIndex {
            .safety(.commitIndex)
          } else if log.commitIndex > 4 {
            .convention(.commitIndex)
          } else if log.commitIndex > commitIndex {
            .safety(.stateMachineSafety)
          } else {
            .progress(.replication)
          }
        try require(
          log.commitIndex == commitIndex, check,
          """
          Expected commit index \(commitIndex) after commit(through: \(index)) on a log with four entries, but got \
          \(log.commitIndex).
          """)
        try require(
          effects.list == indexes.map { Effect.apply(log[$0], at: $0) },
          effects.list.isEmpty ? .progress(.stateMachineSafety) : .safety(.stateMachineSafety),
          """
          Expected commit(through: \(index)) on a log with four entries to apply indexes \(indexes), but it applied \
          \(effects.applied)\(effects.applied == indexes ? " with the wrong entries or extra effects" : "").
          """)
      }
    }
  }

  @Test("§7: entries up to a log's base count as committed and are not applied again", .graded("§7"))
  func base() {
    lab.inspect {
      let cases: [(initialCommitIndex: Index, commitIndex: Index, applied: [Index])] = [
        (0, 4, [5, 6]), (4, 4, [5, 6]), (5, 5, [6]),
      ]
      for (initialCommitIndex, commitIndex, applied) in tracked(cases) {
        var log = Log(entries([2, 3], after: 4), after: at(2, 4), commitIndex: initialCommitIndex)
        let context = "A log was created with base 2.4, terms [2, 3] and commitIndex \(initialCommitIndex)"
        try require(
          log.commitIndex == commitIndex,
          log.commitIndex > commitIndex ? .safety(.commitIndex) : .progress(.commitIndex),
          "\(context). Expected commit index \(commitIndex), but got \(log.commitIndex).",
          advice: "Check the initial commit index: everything up to the base is committed.")
        try require(
          log.last == at(3, 6), .safety(.logMatching),
          "\(context). Expected its last position to be 3.6, but got \(log.last).",
          advice: "Check the index arithmetic: the first entry comes right after the base.")
        try require(
          log.term(at: 5) == 2 && log.term(at: 3) == nil,
          log.term(at: 5) == 2 ? .convention(.logMatching) : .safety(.logMatching),
          """
          \(context). Expected term 2 at index 5 and nil at index 3, but got \
          \(log.term(at: 5).map { "\($0)" } ?? "nil") and \(log.term(at: 3).map { "\($0)" } ?? "nil").
          """,
          advice: "Check the index arithmetic: the first entry comes right after the base.")

        var effects = Effects()
        log.commit(through: 6, into: &effects)
        try require(
          effects.applied == applied,
          effects.applied.isEmpty ? .progress(.stateMachineSafety) : .safety(.stateMachineSafety),
          "\(context). Expected commit(through: 6) to apply indexes \(applied), but it applied \(effects.applied).")
      }
    }
  }

  /// Each case lists a request and the expected outcome, log terms and commit index. The receiver always starts with
  /// log terms [1, 1, 2, 2] and commit index 1.
  private static let receiveCases:
    [(
      previous: LogPosition, new: [Term], leaderCommit: Index, outcome: AppendEntries.Reply.Outcome, terms: [Term],
      commitIndex: Index, summary: String
    )] = [
      (at(2, 4), [3], 0, .matched(through: 5), [1, 1, 2, 2, 3], 1, "The entry follows the last entry"),
      (at(1, 2), [], 9, .matched(through: 2), [1, 1, 2, 2], 2, "A heartbeat checks an earlier position"),
      (at(1, 2), [2], 9, .matched(through: 3), [1, 1, 2, 2], 3, "The log already has the entry"),
      (at(1, 2), [3], 9, .matched(through: 3), [1, 1, 3], 3, "The entry conflicts"),
      (at(1, 2), [2], 2, .matched(through: 3), [1, 1, 2, 2], 2, "The leader sends an uncommitted entry"),
      (.origin, [], 9, .matched(through: 0), [1, 1, 2, 2], 1, "A heartbeat checks the origin"),
      (at(2, 6), [3], 9, .conflict(at: at(2, 6), hint: at(2, 4)), [1, 1, 2, 2], 1, "The request leaves a gap"),
      (at(1, 4), [3], 9, .conflict(at: at(1, 4), hint: at(1, 2)), [1, 1, 2, 2], 1, "The previous term is too low"),
      (at(3, 3), [3], 9, .conflict(at: at(3, 3), hint: at(2, 3)), [1, 1, 2, 2], 1, "The previous term is too high"),
    ]

  @Test(
    "Figure 2, AppendEntries 2 to 5: a log checks, stores and commits a request's entries",
    .graded("Figure 2, AppendEntries 2 to 5"))
  func receives() {
    lab.inspect {
      for (previous, newTerms, leaderCommit, outcome, terms, commitIndex, summary) in tracked(Self.receiveCases) {
        var log = Log(entries([1, 1, 2, 2]))
        log.setUpCommitIndex(1)
        var effects = Effects()
        let request = AppendEntries(
          term: 3, previous: previous, entries: entries(newTerms, after: previous.index), commitIndex: leaderCommit)
        let actualOutcome = log.receive(request, into: &effects)

        let original = Log(entries([1, 1, 2, 2]))
        let isIgnored = actualOutcome.matchIndex <= previous.index && log.entries == original.entries
        // An entry that conflicts with the leader's log is uncommitted, so removing it early loses nothing.
        let isHarmless =
          !original.contains(previous) && log.entries == Array(original.entries.prefix(Int(previous.index.number) - 1))
        let context = "\(summary). A log with terms [1, 1, 2, 2] received \"\(request)\""
        let logCheck: Check =
          if isHarmless {
            .convention(.logMatching)
          } else if isIgnored {
            .progress(.logMatching)
          } else {
            .safety(.logMatching)
          }
        try require(
          log.entries.map(\.term) == terms, logCheck,
          "\(context). Expected log terms \(terms), but got \(log.entries.map(\.term)).")
        try require(
          log.commitIndex == commitIndex,
          log.commitIndex > commitIndex ? .safety(.stateMachineSafety) : .progress(.replication),
          "\(context). Expected commit index \(commitIndex), but got \(log.commitIndex).")

        // Committed entries always match the leader's, so acknowledging them is safe.
        let outcomeCheck: Check =
          if actualOutcome.matchIndex > max(outcome.matchIndex, commitIndex) {
            .safety(.followerProgress)
          } else if actualOutcome.matchIndex < outcome.matchIndex {
            .progress(.followerProgress)
          } else {
            .convention(.followerProgress)
          }
        try require(
          actualOutcome == outcome, outcomeCheck,
          "\(context). Expected the outcome \"\(outcome)\", but got \"\(actualOutcome)\".",
          advice: """
            A match reports the request's last index. A conflict reports the request's previous position and a hint.
            """)

        let applied = commitIndex > 1 ? Array(Index(2)...commitIndex) : []
        try require(
          effects.applied == applied,
          effects.applied.isEmpty ? .progress(.stateMachineSafety) : .safety(.stateMachineSafety),
          "\(context). Expected it to apply indexes \(applied), but it applied \(effects.applied).")
      }
      try ExhaustiveChecks.log()
    } whileOpen: {
      // These checks run instead if the ones above reach a hole that the student has not filled yet.
      try ExhaustiveChecks.log()
    }
  }
}

extension AppendEntries.Reply.Outcome {
  /// The index that this outcome acknowledges, or zero if it is not a match.
  fileprivate var matchIndex: Index { if case .matched(let index) = self { index } else { .zero } }
}

extension Log {
  /// Commits the entries through `index` as part of a test's setup.
  mutating func setUpCommitIndex(_ index: Index) {
    var effects = Effects()
    commit(through: index, into: &effects)
    checkSetup(
      commitIndex == index,
      """
      Expected commit index \(index) after commit(through: \(index)) on a log with terms \(entries.map(\.term)), but \
      got \(commitIndex).
      """)
  }
}

extension Effects {
  /// The indexes of the applied entries, in order.
  var applied: [Index] {
    list.compactMap { if case .apply(_, let index) = $0 { index } else { nil } }
  }
}
