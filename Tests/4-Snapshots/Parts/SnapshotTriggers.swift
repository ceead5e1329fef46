import Checkers
import LabSuite
import LogReplication
import Snapshots
import Testing
import Vocabulary

/// Component tests for `SnapshotTrigger`, which decides when a snapshot is due (§7). Its `interval` is a number of
/// bytes of committed entries, and `latestSize` is the size of the latest snapshot. `at(2, 5)` is the log position with
/// term 2 and index 5, written 2.5.
@Suite("Snapshot trigger")
struct SnapshotTriggers {
  private let advice = "Check which entries are counted, the threshold in bytes, and when the byte count is reset."

  /// Commits entries of `size` bytes one at a time, and returns the numbers of those that made a snapshot due.
  private func commitEntries(
    _ trigger: inout SnapshotTrigger, _ log: inout Log, count: Int, ofSize size: Int = 25, latestSize: Int = 0
  ) -> [Int] {
    var effects = Effects()
    return (1...count).filter { _ in
      // An entry is 17 bytes larger than its command.
      log.append(Entry(term: 1, .command([UInt8](repeating: 7, count: size - 17))))
      log.commit(through: log.last.index, into: &effects)
      return trigger.becomesDue(with: log, latestSize: latestSize)
    }
  }

  private func expect(_ found: [Int], dueAfter expected: [Int], _ context: String) throws {
    try require(
      found == expected, .convention(.compaction),
      "\(context). Expected a snapshot to be due after entries \(expected), but got \(found).",
      advice: advice)
  }

  @Test("A snapshot is due whenever the committed bytes reach the interval, if one is set", .graded("§7"))
  func interval() {
    lab.inspect {
      var disabledTrigger = SnapshotTrigger(interval: nil, after: .zero)
      var otherLog = Log()
      try expect(commitEntries(&disabledTrigger, &otherLog, count: 12), dueAfter: [], "The interval is nil")

      var trigger = SnapshotTrigger(interval: 100, after: .zero)
      var log = Log()
      try expect(
        commitEntries(&trigger, &log, count: 12), dueAfter: [4, 8, 12],
        "The interval is 100 bytes, and each entry has 25 bytes"
      )
    }
  }

  @Test("Bytes in excess of the interval do not count toward the next snapshot", .graded("§7"))
  func excess() {
    lab.inspect {
      var trigger = SnapshotTrigger(interval: 100, after: .zero)
      var log = Log()
      try expect(
        commitEntries(&trigger, &log, count: 12, ofSize: 33), dueAfter: [4, 8, 12],
        """
        The interval is 100 bytes, each entry has 33 bytes, and the byte count must reset to zero when a snapshot is due
        """)
    }
  }

  @Test("The interval grows to the size of the latest snapshot", .graded("§7: a fixed share of the bandwidth"))
  func latestSize() {
    lab.inspect {
      var trigger = SnapshotTrigger(interval: 100, after: .zero)
      var log = Log()
      try expect(
        commitEntries(&trigger, &log, count: 12, latestSize: 150), dueAfter: [6, 12],
        "The interval is 100 bytes, the latest snapshot has 150 bytes, and each entry has 25 bytes")
      try expect(
        commitEntries(&trigger, &log, count: 8, latestSize: 50), dueAfter: [4, 8],
        "The interval is 100 bytes, the latest snapshot has 50 bytes, and each entry has 25 bytes")
    }
  }

  @Test("Only committed entries after the base are counted, each exactly once", .graded("§7"))
  func counted() {
    lab.inspect {
      // This entry has 25 bytes.
      let entry = Entry(term: 1, .command(command("12345678")))
      var effects = Effects()
      var log = Log([Entry](repeating: entry, count: 8))
      var trigger = SnapshotTrigger(interval: 100, after: .zero)
      try require(
        !trigger.becomesDue(with: log, latestSize: 0), .convention(.compaction),
        "Expected no snapshot to be due for 200 bytes of uncommitted entries, but `becomesDue` returned true.",
        advice: advice)

      log.commit(through: 3, into: &effects)
      let results = (1...5).map { _ in trigger.becomesDue(with: log, latestSize: 0) }
      try require(
        !results.contains(true), .convention(.compaction),
        """
        The interval is 100 bytes, and 75 bytes are committed. Expected five more calls to `becomesDue` to return \
        false, but one returned true.
        """,
        advice: advice)

      var triggerCopy = trigger
      var logCopy = log
      logCopy.commit(through: 4, into: &effects)
      try require(
        triggerCopy.becomesDue(with: logCopy, latestSize: 0), .convention(.compaction),
        """
        The interval is 100 bytes. Expected a snapshot to be due when the committed bytes grew from 75 to 100, but \
        `becomesDue` returned false.
        """,
        advice: advice)

      log = Log([Entry](repeating: entry, count: 4), after: at(1, 100))
      log.commit(through: 103, into: &effects)
      try require(
        trigger.becomesDue(with: log, latestSize: 0), .convention(.compaction),
        """
        The interval is 100 bytes. `SnapshotTrigger` counted 75 bytes, a snapshot replaced the log, and 75 more bytes \
        were committed. Expected a snapshot to be due, but `becomesDue` returned false.
        """,
        advice: advice)

      log = Log([entry], after: at(1, 1000))
      try require(
        !trigger.becomesDue(with: log, latestSize: 0), .convention(.compaction),
        """
        A snapshot replaced the log through 1.1000. Expected the replaced entries not to be counted, but `becomesDue` \
        returned true.
        """,
        advice: advice)

      try ExhaustiveChecks.trigger()
    }
  }
}
