import Checkers
import LabSuite
import LogReplication
import Snapshots
import Testing
import Vocabulary

/// Tests of a part: when a snapshot is due (§7).
@Suite("When a snapshot is due")
struct SnapshotTriggers {
  private let counting = "Which entries are counted, up to how many bytes, and when does a new count begin?"

  /// Commits entries of `size` bytes one after another, and returns after which of them a snapshot was due.
  private func due(
    _ trigger: inout SnapshotTrigger, _ log: inout Log, entries: Int, ofSize size: Int = 25, latest: Int = 0
  ) -> [Int] {
    var effects = Effects()
    return (1...entries).filter { _ in
      log.append(Entry(term: 1, .command([UInt8](repeating: 7, count: size - 17))))
      log.commit(through: log.last.index, into: &effects)
      return trigger.becomesDue(with: log, latestSize: latest)
    }
  }

  private func expect(_ found: [Int], _ expected: [Int], _ story: String) throws {
    try require(
      found == expected, .compaction,
      "\(story). Expected: a snapshot is due after the entries \(expected). It is after \(found).",
      advice: counting)
  }

  @Test("A snapshot is due each time the committed entries reach the interval, and never without one", .graded("§7"))
  func interval() {
    lab.inspect {
      var (never, other) = (SnapshotTrigger(interval: nil, after: .zero), Log())
      try expect(due(&never, &other, entries: 12), [], "Entries are committed, and there is no interval")
      var (trigger, log) = (SnapshotTrigger(interval: 100, after: .zero), Log())
      try expect(
        due(&trigger, &log, entries: 12), [4, 8, 12], "Entries of 25 bytes are committed, and the interval is 100 bytes"
      )
    }
  }

  @Test("What exceeds the interval is not carried over to the next count", .graded("§7"))
  func excess() {
    lab.inspect {
      var (trigger, log) = (SnapshotTrigger(interval: 100, after: .zero), Log())
      try expect(
        due(&trigger, &log, entries: 12, ofSize: 33), [4, 8, 12],
        "Entries of 33 bytes are committed, and the interval is 100 bytes: each count begins at zero")
    }
  }

  @Test("The interval grows to the size of the latest snapshot", .graded("§7: a fixed share of the bandwidth"))
  func latestSize() {
    lab.inspect {
      var (trigger, log) = (SnapshotTrigger(interval: 100, after: .zero), Log())
      try expect(
        due(&trigger, &log, entries: 12, latest: 150), [6, 12],
        "Entries of 25 bytes are committed, the interval is 100 bytes, and the latest snapshot has 150")
      try expect(
        due(&trigger, &log, entries: 8, latest: 50), [4, 8],
        "Entries of 25 bytes are committed, the interval is 100 bytes, and the latest snapshot has 50")
    }
  }

  @Test("Only committed entries are counted, each once, and none that a snapshot replaces", .graded("§7"))
  func counted() {
    lab.inspect {
      let entry = Entry(term: 1, .command(command("12345678")))
      var effects = Effects()
      var log = Log([Entry](repeating: entry, count: 8))
      var trigger = SnapshotTrigger(interval: 100, after: .zero)
      try require(
        !trigger.becomesDue(with: log, latestSize: 0), .compaction,
        "A log has 200 bytes of entries, none committed. Expected: no snapshot is due. One is.",
        advice: counting)
      log.commit(through: 3, into: &effects)
      let answers = (1...5).map { _ in trigger.becomesDue(with: log, latestSize: 0) }
      try require(
        !answers.contains(true), .compaction,
        "75 bytes are committed, and the trigger is asked five times. Expected: no snapshot is due. One is.",
        advice: counting)
      var (other, longer) = (trigger, log)
      longer.commit(through: 4, into: &effects)
      try require(
        other.becomesDue(with: longer, latestSize: 0), .compaction,
        "Then 25 more bytes are committed, which were in the log before. Expected: a snapshot is due. None is.",
        advice: counting)
      log = Log([Entry](repeating: entry, count: 4), after: at(1, 100))
      log.commit(through: 103, into: &effects)
      try require(
        trigger.becomesDue(with: log, latestSize: 0), .compaction,
        """
        75 bytes were counted. Then a snapshot replaced the log, and 75 bytes after its end were committed; the \
        interval is 100. Expected: a snapshot is due. None is.
        """,
        advice: counting)
      log = Log([entry], after: at(1, 1000))
      try require(
        !trigger.becomesDue(with: log, latestSize: 0), .compaction,
        "A snapshot replaced the log up to 1.1000. Expected: these entries are not counted. A snapshot is due.",
        advice: counting)
    }
  }
}
