import Availability
import Checkers
import LabSuite
import LogReplication
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Component tests for `UncommittedSize`.
@Suite("Uncommitted size", .ungraded)
struct UncommittedSizes {
  /// Checks `size` against the total size of the log's uncommitted entries.
  private func expectSize(_ size: UncommittedSize, _ log: Log, _ context: String) throws {
    let uncommitted = log.entries.suffix(log.commitIndex.distance(to: log.last.index))
    let expected = uncommitted.reduce(0) { $0 + $1.size }
    try require(
      size.bytes == expected, .convention(.flowControl),
      "\(context). Expected \(expected) uncommitted bytes, but the count is \(size.bytes).")
  }

  @Test(
    "The uncommitted size stays correct as entries are appended, committed and compacted",
    .graded("etcd-io/raft, uncommittedSize")
  )
  func drift() {
    lab.inspect {
      for seed in tracked(1...20 as ClosedRange<UInt64>) {
        var random = Random(seed: seed)
        var log = Log(entries([1, 1, 2, 2]), commitIndex: 1)
        var effects = Effects()
        var size = UncommittedSize(log)
        try expectSize(size, log, "A new leader's log has 4 entries, 1 of them committed")

        for _ in 1...60 {
          switch random.number(in: 0...3) {
          case 0: log.commit(through: log.commitIndex.advanced(by: Int(random.number(in: 0...3))), into: &effects)
          case 1 where log.commitIndex == log.last.index: log.compact(through: log.commitIndex)
          default:
            let length = Int(random.number(in: 0...9))
            log.append(Entry(term: 3, .command(command(String(repeating: "x", count: length)))))
          }
          size.update(from: log)
          try expectSize(size, log, "Entries were appended, committed and compacted")
        }
      }
    }
  }

  @Test(
    "A command is admitted if it fits within the limit or all entries are committed",
    .graded("etcd-io/raft, MaxUncommittedEntriesSize"))
  func admission() {
    lab.inspect {
      var log = Log([Entry(term: 1, .noop)])
      var effects = Effects()
      for (isUncommitted, bytes, expected) in tracked([(true, 91, true), (true, 92, false), (false, 1000, true)]) {
        if !isUncommitted { log.commit(through: 1, into: &effects) }
        let size = UncommittedSize(log)
        let uncommittedBytes = isUncommitted ? 9 : 0
        checkSetup(
          size.bytes == uncommittedBytes,
          """
          The log's only entry has 9 bytes and is \(isUncommitted ? "uncommitted" : "committed"). Expected `update` to \
          count \(uncommittedBytes) bytes, but the count is \(size.bytes).
          """)
        try require(
          size.admits(bytes, limit: 100) == expected, .convention(.flowControl),
          """
          \(uncommittedBytes) bytes are uncommitted, and the limit is 100. Expected a command of \(bytes) bytes to be \
          \(expected ? "admitted" : "postponed"), but it was \(expected ? "postponed" : "admitted").
          """,
          advice: "Count the command's own size, but admit any command if all entries are committed.")
      }

      try ExhaustiveChecks.uncommittedSize()
    } whileOpen: {
      try ExhaustiveChecks.uncommittedSize()
    }
  }
}
