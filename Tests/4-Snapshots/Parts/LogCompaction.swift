import Checkers
import LabSuite
import LogReplication
import Snapshots
import Testing
import Vocabulary

/// Tests of parts: a log without its beginning (§7, Figure 12).
@Suite("A log without its beginning")
struct LogCompaction {
  /// A log of the terms 1, 1, 2, 2, 3, of which this many entries are committed.
  private func log(committed: Index = 4) -> Log { Log(entries([1, 1, 2, 2, 3]), commitIndex: committed) }

  @Test("Compaction keeps the entries after the index, at their places", .graded("§7, Figure 12"))
  func keepsTheRest() {
    lab.inspect {
      for (index, kept) in noted(zip(Index(1)...4, [4, 3, 2, 1])) {
        var log = log()
        let terms = (1...5).map { log.term(at: Index($0)) }
        log.compact(through: index)
        let base = at(terms[index.place - 1] ?? 0, index)
        try require(
          log.base == base && log.entries.count == kept, .compaction,
          """
          A log of 5 entries is compacted through \(index). Expected: it begins after \(base) and holds \
          \(count(kept, "entry", "entries")). It begins after \(log.base) and holds \(log.entries.count).
          """)
        for place in noted(index.place...5) {
          let term = log.term(at: Index(UInt64(place)))
          try require(
            term == terms[place - 1], .compaction,
            """
            A log is compacted through \(index). Expected: the term at index \(place) is \(terms[place - 1] ?? 0) as \
            before. It is \(term.map { "\($0)" } ?? "unknown").
            """)
        }
      }
    }
  }

  @Test("Compaction changes neither the last position nor the commit index", .graded("§7, Figure 2"))
  func keepsTheEnd() {
    lab.inspect {
      for index in noted(Index(1)...4) {
        var log = log()
        log.compact(through: index)
        try require(
          log.last == at(3, 5) && log.commitIndex == 4, .compaction,
          """
          A log ends at 3.5, is committed up to 4, and is compacted through \(index). Expected: that stays so. It ends \
          at \(log.last) and is committed up to \(log.commitIndex).
          """)
      }
    }
  }

  @Test("A second compaction counts from the base of the first", .graded("§7, Figure 12"))
  func twice() {
    lab.inspect {
      var log = log()
      log.compact(through: 2)
      let before = log
      log.compact(through: 2)
      try require(
        log == before, .compaction,
        """
        A log begins after 1.2 and is compacted through 2. Expected: nothing changes. It begins after \(log.base) and \
        holds \(log.entries.map(\.term)).
        """)
      log.compact(through: 4)
      try require(
        log.base == at(2, 4) && log.entries.map(\.term) == [3], .compaction,
        """
        A log of the terms 2, 2, 3 after 1.2 is compacted through 4. Expected: it begins after 2.4 and holds [3]. It \
        begins after \(log.base) and holds \(log.entries.map(\.term)).
        """)
    }
  }

  @Test("A log without an entry ends at its base", .graded("§7, §5.4.1"))
  func everything() {
    lab.inspect {
      var log = log(committed: 5)
      log.compact(through: 5)
      let story = "A log is compacted through its end, 3.5"
      try require(log.last == at(3, 5), .compaction, "\(story). Expected: it ends there. It ends at \(log.last).")
      try require(log.contains(at(3, 5)), .compaction, "\(story). Expected: it contains that position. It does not.")
      try require(log.entries.isEmpty, .compaction, "\(story). Expected: no entry. It holds \(log.entries.count).")
      log.append(Entry(term: 4, .noop))
      try require(
        log.last == at(4, 6), .compaction, "Expected: the next entry is at 4.6. It is at \(log.last).")
    }
  }

  /// A request by its `previous` and the terms of its entries, a log's base, and what is left of the request.
  private static let requests:
    [(previous: LogPosition, terms: [Term], base: LogPosition, left: (LogPosition, [Term]))] =
      [
        (at(1, 2), [1, 2, 2], at(1, 3), (at(1, 3), [2, 2])),
        (at(1, 2), [1, 2, 2], at(2, 5), (at(2, 5), [])),
        (at(1, 2), [1, 2], at(2, 9), (at(2, 9), [])),
        (at(1, 2), [], at(2, 9), (at(2, 9), [])),
        (at(1, 2), [1, 2], at(1, 2), (at(1, 2), [1, 2])),
        (at(1, 2), [1, 2], at(1, 1), (at(1, 2), [1, 2])),
        (.origin, [1, 1, 2], .origin, (.origin, [1, 1, 2])),
        (.origin, [1, 1, 2], at(1, 2), (at(1, 2), [2])),
      ]

  @Test("A request that begins before the base is reduced to the entries after it", .graded("§7; Figure 2"))
  func trims() {
    lab.inspect {
      for (previous, terms, base, left) in noted(Self.requests) {
        let sent = entries(terms, after: previous.index)
        let request = AppendEntries(term: 4, number: 7, previous: previous, entries: sent, commitIndex: 3)
        let trimmed = request.trimmed(to: base)
        try require(
          trimmed.previous == left.0 && trimmed.entries == sent.suffix(left.1.count), .compaction,
          """
          A request has entries of the terms \(terms) after \(previous), and the log begins after \(base). Expected: \
          \(left.1) after \(left.0). Left are \(trimmed.entries.map(\.term)) after \(trimmed.previous).
          """,
          advice: "Which entries of the request lie after the base, and which position precedes them?")
        try require(
          trimmed.term == 4 && trimmed.number == 7 && trimmed.commitIndex == 3, .compaction,
          """
          A request of term 4 has the number 7 and the commit index 3. Expected: they stay. They are \(trimmed.term), \
          \(trimmed.number) and \(trimmed.commitIndex).
          """,
          advice: "Which fields of a request does trimming change?")
      }
    }
  }
}
