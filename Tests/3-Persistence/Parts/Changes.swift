import Checkers
import LabSuite
import Persistence
import Testing
import Vocabulary

/// Component tests for `TermRuns` and `SavedState`, which compute the journal records that an event requires.
/// `TermRuns` stores the terms of the saved log as runs of equal terms, and its `agreement` is the last index at which
/// another log matches it. `at(2, 5)` is the log position with term 2 and index 5, written 2.5.
///
/// PersistenceLab.swift explains the test harness and the categories of failures.
@Suite("Changes")
struct Changes {
  private let comparisonAdvice =
    "Compare the saved state with the current state. At which index do the two logs first differ?"

  /// Categorizes a wrong matching index. If it is too high, new entries are not saved. If it is too low, acknowledged
  /// entries are truncated and rewritten, and a torn write loses them. Beyond the last index, the server traps.
  private func classify(matchingIndex: Index, expected: Index, lastIndex: Int) -> Check {
    guard matchingIndex > expected else { return .safety(.durability) }
    return matchingIndex.number > lastIndex ? .progress(.persistBeforeReply) : .safety(.persistBeforeReply)
  }

  /// The terms of a saved log and of the current log, and the last index at which they match.
  private static let logs: [(saved: [Term], current: [Term], lastMatchingIndex: Index)] = [
    ([], [], 0), ([], [1], 0), ([1], [1], 1), ([1, 1], [1, 1, 1], 2), ([1, 1, 1], [1], 1),
    ([1, 1, 1], [1, 2], 1), ([1, 1, 2, 2, 3], [1, 1, 2, 4], 3), ([1, 1, 2, 2], [3], 0),
    ([1, 2, 3, 4], [1, 2, 3, 5, 5], 3), ([2, 2, 2, 2, 2], [2, 2, 2, 3, 3], 3),
  ]

  @Test("Two logs match up to the last index at which their terms are equal", .graded("§5.3"), .ungraded)
  func agreement() {
    lab.inspect {
      for (saved, current, expected) in tracked(Self.logs) {
        let index = TermRuns(of: entries(saved)).agreement(with: entries(current))
        try require(
          index == expected, classify(matchingIndex: index, expected: expected, lastIndex: current.count),
          "Expected logs with terms \(saved) and \(current) to match through index \(expected), but got \(index).",
          advice: comparisonAdvice)
      }
    }
  }

  /// The same kind of cases for logs whose base is 2.3.
  private static let compactedLogs: [(saved: [Term], current: [Term], lastMatchingIndex: Index)] = [
    ([], [], 3), ([2], [2], 4), ([2], [2, 3], 4), ([2, 2], [2], 4), ([2, 2, 2], [2, 3], 4), ([2], [3], 3),
    ([2, 2, 3, 3], [2, 2, 4, 4, 4], 5),
  ]

  @Test(
    "The last matching index is also correct for logs that start after a snapshot", .graded("§7, Log Matching"),
    .ungraded)
  func agreementAfterSnapshot() {
    lab.inspect {
      for (saved, current, expected) in tracked(Self.compactedLogs) {
        let runs = TermRuns(of: entries(saved, after: 3), after: at(2, 3))
        let index = runs.agreement(with: entries(current, after: 3))
        try require(
          index == expected, classify(matchingIndex: index, expected: expected, lastIndex: 3 + current.count),
          """
          Expected logs with base 2.3 and terms \(saved) and \(current) to match through index \(expected), but got \
          \(index).
          """,
          advice: comparisonAdvice)
      }
    }
  }

  @Test("`TermRuns` returns the correct term for every index after appends and truncations", .graded("§5.3"), .ungraded)
  func termRuns() {
    lab.inspect {
      var runs = TermRuns(of: entries([1, 1, 3, 3, 4], after: 3), after: at(1, 3))
      /// Checks the terms from index 4 on. Nil means that the log has no entry at that index.
      func expectTerms(_ terms: [Term?]) throws {
        let log = entries(terms.compactMap { $0 }, after: 3)
        let matchingIndex = runs.agreement(with: log)
        try require(
          matchingIndex == runs.last,
          classify(matchingIndex: matchingIndex, expected: runs.last, lastIndex: 3 + log.count),
          """
          Expected a log with base 1.3 and terms \(log.map(\.term)) to match itself through index \(runs.last), but \
          got \(matchingIndex).
          """,
          advice: comparisonAdvice)
        for (index, term) in tracked(zip(Index(4)..., terms)) {
          try require(
            runs.term(at: index) == term, .safety(.persistBeforeReply),
            """
            The saved log has base 1.3 and terms \(log.map(\.term)). Expected the term at index \(index) to be \
            \(term.map { "\($0)" } ?? "nil"), but got \(runs.term(at: index).map { "\($0)" } ?? "nil").
            """,
            advice: "Check how appending and truncating update the runs, and the first index of each run.")
        }
      }

      try expectTerms([1, 1, 3, 3, 4, nil])
      runs.truncate(after: 6)
      try expectTerms([1, 1, 3, nil, nil])
      runs.append(entries([3, 5], after: 6)[...])
      try expectTerms([1, 1, 3, 3, 5, nil])
      runs.truncate(after: 3)
      try expectTerms([nil, nil])
      runs.append(entries([5], after: 3)[...])
      try expectTerms([5, nil])
      runs.truncate(after: 3)
      try require(
        runs.last == 3 && runs.base == at(1, 3), .safety(.persistBeforeReply),
        """
        Expected last index 3 and base 1.3 after truncating the saved log to its base, but got last index \(runs.last) \
        and base \(runs.base).
        """,
        advice: "Check how appending and truncating update the runs, and the first index of each run.")
    }
  }

  /// Returns advice for a missing or extra record. If there is neither, a record was repeated.
  private func advice(for record: Record?) -> String {
    switch record {
    case .term: "Compare both the term and the vote with the saved ones. Either can change without the other."
    case .append, .truncate: comparisonAdvice
    case .snapshot: "A snapshot record belongs only in a rewritten journal."
    case nil: "Return at most one record of each kind."
    }
  }

  /// Reports missing records, extra records and a wrong order as violations of different rules.
  private func expect(_ records: [Record], toBe expected: [Record], _ context: String) throws {
    let explanation = "\(context): expected the records \(expected), got \(records)."
    // Other records may save the same state. The crash tests detect whether anything is lost.
    try require(
      expected.allSatisfy { records.contains($0) }, .progress(.persistBeforeReply), explanation,
      advice: advice(for: expected.first { !records.contains($0) }))
    try require(
      records.count == expected.count, .convention(.cost), explanation,
      advice: advice(for: records.first { !expected.contains($0) }))
    try require(records == expected, .progress(.recovery), explanation)
  }

  /// Returns a state whose log has entries from the given terms.
  private static func state(term: Term, vote: ServerID?, log terms: [Term]) -> PersistentState {
    PersistentState(term: term, vote: vote, entries: entries(terms))
  }

  /// A server's state before and after an event, and the records that the event requires. `.entries` is a record that
  /// appends entries with the given terms.
  private static let changes: [(context: String, old: PersistentState, new: PersistentState, records: [Record])] = [
    ("Nothing changes", state(term: 1, vote: 2, log: [1]), state(term: 1, vote: 2, log: [1]), []),
    (
      "The term increases", state(term: 1, vote: 2, log: [1]), state(term: 3, vote: nil, log: [1]),
      [.term(3, vote: nil)]
    ),
    ("The server votes", state(term: 1, vote: nil, log: [1]), state(term: 1, vote: 3, log: [1]), [.term(1, vote: 3)]),
    (
      "An entry is appended", state(term: 1, vote: nil, log: [1]), state(term: 1, vote: nil, log: [1, 1]),
      [.entries([1], after: 1)]
    ),
    (
      "Entries arrive from a new leader", state(term: 1, vote: 2, log: []), state(term: 2, vote: nil, log: [1, 2]),
      [.term(2, vote: nil), .entries([1, 2], after: 0)]
    ),
    (
      "Conflicting entries are replaced", state(term: 2, vote: 2, log: [1, 1, 1]),
      state(term: 2, vote: 2, log: [1, 2]),
      [.truncate(after: 1), .entries([2], after: 1)]
    ),
    (
      "Entries are removed", state(term: 2, vote: 2, log: [1, 1, 1]), state(term: 2, vote: 2, log: [1]),
      [.truncate(after: 1)]
    ),
    (
      "The term increases and conflicting entries are replaced", state(term: 2, vote: 2, log: [1, 2]),
      state(term: 3, vote: nil, log: [1, 3, 3]),
      [.term(3, vote: nil), .truncate(after: 1), .entries([3, 3], after: 1)]
    ),
  ]

  @Test("An event produces one record per change, in a crash-safe order", .graded("Figure 2"))
  func records() {
    lab.inspect {
      for (context, oldState, newState, expected) in tracked(Self.changes) {
        var saved = SavedState(oldState)
        let records = saved.records(for: newState)
        try expect(records, toBe: expected, context)

        let secondRecords = saved.records(for: newState)
        try require(
          secondRecords.isEmpty, .convention(.cost),
          "\(context). Expected no records from a second call with the same state, but got \(secondRecords).",
          advice: "A change counts as saved once its records are returned. Does `records(for:)` update the saved state?"
        )
      }
    }
  }

  @Test("Each event's records build on the state saved by the previous event", .graded("Figure 2"))
  func successive() {
    lab.inspect {
      var saved = SavedState(Self.state(term: 1, vote: nil, log: []))
      let steps: [(state: PersistentState, records: [Record])] = [
        (Self.state(term: 1, vote: nil, log: [1, 1]), [.entries([1, 1], after: 0)]),
        (Self.state(term: 2, vote: 3, log: [1, 1]), [.term(2, vote: 3)]),
        (Self.state(term: 2, vote: 3, log: [1, 2, 2]), [.truncate(after: 1), .entries([2, 2], after: 1)]),
        (Self.state(term: 2, vote: 3, log: [1, 2, 2, 2]), [.entries([2], after: 3)]),
        (Self.state(term: 3, vote: nil, log: [1, 2]), [.term(3, vote: nil), .truncate(after: 2)]),
      ]
      for (state, expected) in tracked(steps) {
        let records = saved.records(for: state)
        try expect(records, toBe: expected, "The state changes to \(state)")
      }
    }
  }
}
