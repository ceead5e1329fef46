import Checkers
import LabSuite
import LogReplication
import Snapshots
import Testing
import Vocabulary

/// Component tests for `Log.compact` and for `AppendEntries.trimmed`, which removes a request's entries up to a log's
/// base (§7, Figure 12). `at(2, 5)` is the log position with term 2 and index 5, written 2.5.
@Suite("Log compaction")
struct LogCompaction {
  /// Returns a log with terms 1, 1, 2, 2, 3 and the given commit index.
  private func log(committed: Index = 4) -> Log { Log(entries([1, 1, 2, 2, 3]), commitIndex: committed) }

  @Test("Compaction keeps later entries at their original indexes", .graded("§7, Figure 12"))
  func keepsTheRest() {
    lab.inspect {
      for (index, keptCount) in tracked(zip(Index(1)...4, [4, 3, 2, 1])) {
        var log = log()
        let terms = (1...5).map { log.term(at: Index($0)) }
        log.compact(through: index)
        let base = at(terms[index.intValue - 1] ?? 0, index)
        try require(
          log.base == base && log.entries.count == keptCount,
          log.last == at(3, 5) ? .convention(.compaction) : .safety(.compaction),
          """
          After compacting a log of 5 entries through index \(index), expected base \(base) and \
          \(count(keptCount, "entry", "entries")), but got base \(log.base) and \
          \(count(log.entries.count, "entry", "entries")).
          """)
        for laterIndex in tracked(index.intValue...5) {
          let term = log.term(at: Index(UInt64(laterIndex)))
          try require(
            term == terms[laterIndex - 1], term == nil ? .progress(.compaction) : .safety(.compaction),
            """
            After compaction through index \(index), expected the term at index \(laterIndex) to remain \
            \(terms[laterIndex - 1] ?? 0), but it is \(term.map { "\($0)" } ?? "nil").
            """)
        }
      }
    }
  }

  @Test("Compaction changes neither the last position nor the commit index", .graded("§7, Figure 2"))
  func keepsTheEnd() {
    lab.inspect {
      for index in tracked(Index(1)...4) {
        var log = log()
        log.compact(through: index)
        try require(
          log.last == at(3, 5) && log.commitIndex == 4, .safety(.compaction),
          """
          After compaction through index \(index), expected the log to keep its last position 3.5 and commit index 4, \
          but they are \(log.last) and \(log.commitIndex).
          """)
      }
    }
  }

  @Test("A second compaction accounts for the base left by the first", .graded("§7, Figure 12"))
  func twice() {
    lab.inspect {
      var log = log()
      log.compact(through: 2)
      checkSetup(
        log.base == at(1, 2) && log.entries.map(\.term) == [2, 2, 3],
        """
        Expected `compact(through: 2)` on a log with terms [1, 1, 2, 2, 3] to leave base 1.2 and terms [2, 2, 3], but \
        got base \(log.base) and terms \(log.entries.map(\.term)).
        """)

      let original = log
      log.compact(through: 2)
      try require(
        log == original, log.last == original.last ? .convention(.compaction) : .safety(.compaction),
        """
        Expected compaction through index 2 to leave a log with base 1.2 unchanged, but it now has base \(log.base) \
        and terms \(log.entries.map(\.term)).
        """)

      log.compact(through: 4)
      try require(
        log.base == at(2, 4) && log.entries.map(\.term) == [3],
        log.last == at(3, 5) ? .convention(.compaction) : .safety(.compaction),
        """
        A log with base 1.2 and terms [2, 2, 3] was compacted through index 4. Expected base 2.4 and terms [3], but \
        got base \(log.base) and terms \(log.entries.map(\.term)).
        """)
    }
  }

  @Test("A fully compacted log ends at its base", .graded("§7, §5.4.1"))
  func everything() {
    lab.inspect {
      var log = log(committed: 5)
      log.compact(through: 5)

      let context = "A log was compacted through its last entry, 3.5"
      try require(
        log.last == at(3, 5), .safety(.compaction),
        "\(context). Expected it to still end at 3.5, but it ends at \(log.last).")
      try require(
        log.contains(at(3, 5)), .progress(.compaction),
        "\(context). Expected `contains` to be true for 3.5, but it is false.")
      try require(
        log.entries.isEmpty, .convention(.compaction),
        "\(context). Expected no entries, but found \(log.entries.count).")

      log.append(Entry(term: 4, .noop))
      try require(
        log.last == at(4, 6), .safety(.compaction),
        "\(context). Expected the next entry to be appended at 4.6, but it is at \(log.last).")
    }
  }

  /// A request's previous position and entry terms, the base of a log, and the expected request after trimming.
  private typealias TrimCase = (
    previous: LogPosition, terms: [Term], base: LogPosition, expected: (previous: LogPosition, terms: [Term])
  )

  private static let requests: [TrimCase] = [
    (at(1, 2), [1, 2, 2], at(1, 3), (at(1, 3), [2, 2])),
    (at(1, 2), [1, 2, 2], at(2, 5), (at(2, 5), [])),
    (at(1, 2), [1, 2], at(2, 9), (at(2, 9), [])),
    (at(1, 2), [], at(2, 9), (at(2, 9), [])),
    (at(1, 2), [1, 2], at(1, 2), (at(1, 2), [1, 2])),
    (at(1, 2), [1, 2], at(1, 1), (at(1, 2), [1, 2])),
    (.origin, [1, 1, 2], .origin, (.origin, [1, 1, 2])),
    (.origin, [1, 1, 2], at(1, 2), (at(1, 2), [2])),
  ]

  @Test("A request that starts before the base is trimmed to the entries after it", .graded("§7; Figure 2"))
  func trims() {
    lab.inspect {
      for (previous, terms, base, expected) in tracked(Self.requests) {
        let sent = entries(terms, after: previous.index)
        let request = AppendEntries(term: 4, number: 7, previous: previous, entries: sent, commitIndex: 3)
        let trimmed = request.trimmed(to: base)

        let isMisplaced = trimmed.entries != entries(trimmed.entries.map(\.term), after: trimmed.previous.index)
        try require(
          trimmed.previous == expected.previous && trimmed.entries == sent.suffix(expected.terms.count),
          isMisplaced ? .safety(.compaction) : .progress(.compaction),
          """
          A request with terms \(terms) after \(previous) was trimmed to base \(base). Expected terms \
          \(expected.terms) after \(expected.previous), but got \(trimmed.entries.map(\.term)) after \
          \(trimmed.previous).
          """,
          advice: "Which of the request's entries come after the base, and which position precedes them?")
        try require(
          trimmed.term == 4 && trimmed.number == 7 && trimmed.commitIndex == 3,
          trimmed.commitIndex > max(3, base.index) ? .safety(.compaction) : .convention(.compaction),
          """
          Expected the trimmed request to keep term 4, number 7 and commit index 3, but they are \(trimmed.term), \
          \(trimmed.number) and \(trimmed.commitIndex).
          """,
          advice: "Trimming changes only `previous` and `entries`.")
      }
    }
  }
}
