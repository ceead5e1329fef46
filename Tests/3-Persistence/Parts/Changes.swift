import Checkers
import LabSuite
import Persistence
import Testing
import Vocabulary

/// `TermRuns` and `SavedState` alone: the records that an event needs.
@Suite("Changes")
struct Changes {
  private let comparison = "What was saved, what is the state now, and from which index on do the two logs differ?"

  /// The terms of a saved log and of another one, and up to which index they match.
  private static let logs: [(saved: [Term], now: [Term], same: Index)] = [
    ([], [], 0), ([], [1], 0), ([1], [1], 1), ([1, 1], [1, 1, 1], 2), ([1, 1, 1], [1], 1),
    ([1, 1, 1], [1, 2], 1), ([1, 1, 2, 2, 3], [1, 1, 2, 4], 3), ([1, 1, 2, 2], [3], 0),
    ([1, 2, 3, 4], [1, 2, 3, 5, 5], 3), ([2, 2, 2, 2, 2], [2, 2, 2, 3, 3], 3),
  ]

  @Test("§5.3, Log Matching: two logs match up to the last index at which their terms are equal", .graded("§5.3"))
  func agreement() {
    lab.inspect {
      for (saved, now, same) in noted(Self.logs) {
        let index = TermRuns(of: entries(saved)).agreement(with: entries(now))
        try require(
          index == same, index > same ? .persistBeforeReply : .cost,
          "Logs of the terms \(saved) and \(now): expected a match up to index \(same), got \(index).",
          advice: comparison)
      }
    }
  }

  /// The terms of a saved log and of another one, which begin after 2.3, and up to which index they match.
  private static let compactedLogs: [(saved: [Term], now: [Term], same: Index)] = [
    ([], [], 3), ([2], [2], 4), ([2], [2, 3], 4), ([2, 2], [2], 4), ([2, 2, 2], [2, 3], 4), ([2], [3], 3),
    ([2, 2, 3, 3], [2, 2, 4, 4, 4], 5),
  ]

  @Test("§7: so do two logs that begin after a snapshot", .graded("§7, Log Matching"))
  func agreementAfterSnapshot() {
    lab.inspect {
      for (saved, now, same) in noted(Self.compactedLogs) {
        let runs = TermRuns(of: entries(saved, after: 3), after: at(2, 3))
        let index = runs.agreement(with: entries(now, after: 3))
        try require(
          index == same, index > same ? .persistBeforeReply : .cost,
          "Logs of the terms \(saved) and \(now) after 2.3: expected a match up to index \(same), got \(index).",
          advice: comparison)
      }
    }
  }

  @Test("The term runs of a log tell the term at every index, after every change", .graded("§5.3"))
  func termRuns() {
    lab.inspect {
      var runs = TermRuns(of: entries([1, 1, 3, 3, 4], after: 3), after: at(1, 3))
      func expect(_ terms: [Term?]) throws {
        let log = entries(terms.compactMap { $0 }, after: 3)
        let agreement = runs.agreement(with: log)
        try require(
          agreement == runs.last, agreement > runs.last ? .persistBeforeReply : .cost,
          "A log of the terms \(log.map(\.term)) after 1.3 matches itself up to \(runs.last), not \(agreement).",
          advice: comparison)
        for (index, term) in noted(zip(Index(4)..., terms)) {
          try require(
            runs.term(at: index) == term, .persistBeforeReply,
            """
            The saved log has the terms \(log.map(\.term)) after 1.3. The term at index \(index): expected \
            \(term.map { "\($0)" } ?? "none"), got \(runs.term(at: index).map { "\($0)" } ?? "none").
            """,
            advice: "Which runs are there after entries are appended or truncated, and where does each begin?")
        }
      }
      try expect([1, 1, 3, 3, 4, nil])
      runs.truncate(after: 6)
      try expect([1, 1, 3, nil, nil])
      runs.append(entries([3, 5], after: 6)[...])
      try expect([1, 1, 3, 3, 5, nil])
      runs.truncate(after: 3)
      try expect([nil, nil])
      runs.append(entries([5], after: 3)[...])
      try expect([5, nil])
      runs.truncate(after: 3)
      try require(
        runs.last == 3 && runs.base == at(1, 3), .persistBeforeReply,
        "The saved log is truncated after 1.3: expected last index 3 and base 1.3, got \(runs.last) and \(runs.base).",
        advice: "Which runs are there after entries are appended or truncated, and where does each begin?")
    }
  }

  /// The right records in another order cannot be replayed, and further ones are not needed.
  private func expect(_ records: [Record], toBe expected: [Record], _ story: String) throws {
    let explanation = "\(story): expected \(expected), got \(records)."
    try require(expected.allSatisfy { records.contains($0) }, .persistBeforeReply, explanation, advice: comparison)
    try require(records.count == expected.count, .cost, explanation, advice: comparison)
    try require(records == expected, .recovery, explanation)
  }

  private static func state(_ term: Term, _ vote: ServerID?, _ terms: [Term]) -> PersistentState {
    PersistentState(term: term, vote: vote, entries: entries(terms))
  }

  /// The state of a server before and after an event, and the records of the event.
  private static let changes: [(why: String, before: PersistentState, after: PersistentState, records: [Record])] = [
    ("nothing has changed", state(1, 2, [1]), state(1, 2, [1]), []),
    ("a newer term", state(1, 2, [1]), state(3, nil, [1]), [.term(3, vote: nil)]),
    ("a vote", state(1, nil, [1]), state(1, 3, [1]), [.term(1, vote: 3)]),
    ("a new entry", state(1, nil, [1]), state(1, nil, [1, 1]), [.entries([1], after: 1)]),
    (
      "entries of a new leader", state(1, 2, []), state(2, nil, [1, 2]),
      [.term(2, vote: nil), .entries([1, 2], after: 0)]
    ),
    (
      "entries that replace others", state(2, 2, [1, 1, 1]), state(2, 2, [1, 2]),
      [.truncate(after: 1), .entries([2], after: 1)]
    ),
    ("entries that are removed", state(2, 2, [1, 1, 1]), state(2, 2, [1]), [.truncate(after: 1)]),
    (
      "a newer term, and entries that replace others", state(2, 2, [1, 2]), state(3, nil, [1, 3, 3]),
      [.term(3, vote: nil), .truncate(after: 1), .entries([3, 3], after: 1)]
    ),
  ]

  @Test("Figure 2, Persistent state: the records of an event are its changes, in order", .graded("Figure 2"))
  func records() {
    lab.inspect {
      for (why, before, after, expected) in noted(Self.changes) {
        var saved = SavedState(before)
        let records = saved.records(for: after)
        let story = why.prefix(1).uppercased() + why.dropFirst()
        try expect(records, toBe: expected, story)
        let again = saved.records(for: after)
        try require(
          again.isEmpty, .cost,
          "\(story), and then no further change: expected no record, got \(again).",
          advice: "Once its records are made, a change counts as saved. Where is that noted?")
      }
    }
  }

  @Test("One change follows another", .graded("Figure 2"))
  func successive() {
    lab.inspect {
      var saved = SavedState(Self.state(1, nil, []))
      let stages: [(state: PersistentState, records: [Record])] = [
        (Self.state(1, nil, [1, 1]), [.entries([1, 1], after: 0)]),
        (Self.state(2, 3, [1, 1]), [.term(2, vote: 3)]),
        (Self.state(2, 3, [1, 2, 2]), [.truncate(after: 1), .entries([2, 2], after: 1)]),
        (Self.state(2, 3, [1, 2, 2, 2]), [.entries([2], after: 3)]),
        (Self.state(3, nil, [1, 2]), [.term(3, vote: nil), .truncate(after: 2)]),
      ]
      for (state, expected) in noted(stages) {
        let records = saved.records(for: state)
        try expect(records, toBe: expected, "The state changes to \(state)")
      }
    }
  }
}
