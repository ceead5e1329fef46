import Availability
import Checkers
import LabSuite
import LogReplication
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Tests of a part: how much of the log is not committed.
@Suite("How much is not committed")
struct UncommittedSizes {
  private func expect(_ size: UncommittedSize, _ log: Log, _ story: String) throws {
    let open = log.entries.suffix(log.commitIndex.distance(to: log.last.index))
    let expected = open.reduce(0) { $0 + $1.size }
    try require(
      size.bytes == expected, .flowControl,
      "\(story). Expected: \(expected) bytes are not committed. Counted are \(size.bytes).")
  }

  @Test("The count follows the log, whatever happens to it", .graded("etcd-io/raft, uncommittedSize"))
  func drift() {
    lab.inspect {
      for seed in noted(1...20 as ClosedRange<UInt64>) {
        var random = Random(seed: seed)
        var (log, effects) = (Log(entries([1, 1, 2, 2]), commitIndex: 1), Effects())
        var size = UncommittedSize(log)
        try expect(size, log, "A log has 4 entries, of which 1 is committed, and its server is elected")
        for _ in 1...60 {
          switch random.number(in: 0...3) {
          case 0: log.commit(through: log.commitIndex.advanced(by: Int(random.number(in: 0...3))), into: &effects)
          case 1 where log.commitIndex == log.last.index: log.compact(through: log.commitIndex)
          default:
            log.append(Entry(term: 3, .command(command(String(repeating: "x", count: Int(random.number(in: 0...9)))))))
          }
          size.update(from: log)
          try expect(size, log, "Entries were appended, committed and compacted")
        }
      }
    }
  }

  @Test(
    "A command is admitted up to the limit, and always if nothing is open",
    .graded("etcd-io/raft, MaxUncommittedEntriesSize"))
  func admission() {
    lab.inspect {
      var (log, effects) = (Log([Entry(term: 1, .noop)]), Effects())
      for (isOpen, bytes, expected) in noted([(true, 91, true), (true, 92, false), (false, 1000, true)]) {
        if !isOpen { log.commit(through: 1, into: &effects) }
        try require(
          UncommittedSize(log).admits(bytes, limit: 100) == expected, .flowControl,
          """
          \(isOpen ? 9 : 0) bytes are not committed, the limit is 100, and a command has \(bytes). Expected: \
          \(expected ? "admitted" : "postponed"). It is \(expected ? "postponed" : "admitted").
          """,
          advice: "Does the command itself count, and what if everything is committed?")
      }
    }
  }
}
