import Checkers
import JournalProtocol
import LabSuite
import QuorumJournal
import Testing
import Vocabulary

/// Component tests for choosing among copies of a segment, and for assembling a reader's journal from them. `segment(1,
/// "a b", .open, in: 2)` is a copy from epoch 2 that starts at index 1 and has the edits a and b.
@Suite("Choices")
struct Choices {
  private func expect(_ better: Segment, beats worse: Segment) throws {
    try require(
      better.isBetter(than: worse), .safety(.segmentRecovery),
      "Expected \(better), to be better than \(worse), but it is not.")
    try require(
      !worse.isBetter(than: better), .safety(.segmentRecovery),
      "Expected \(worse), not to be better than \(better), but it is.")
  }

  private func expectTie(_ first: Segment, _ second: Segment) throws {
    try require(
      !first.isBetter(than: second) && !second.isBetter(than: first), .convention(.segmentRecovery),
      """
      Expected a tie between \(first), and \(second), but the \(first.isBetter(than: second) ? "first" : "second") is \
      better. Their epochs are \(first.epoch) and \(second.epoch).
      """)
  }

  private func expect(_ copies: [Segment], assembles expected: [Segment]) throws {
    let actual = copies.assembled()
    let hasSameEdits = actual.flatMap(\.edits) == expected.flatMap(\.edits)
    try require(
      actual == expected, hasSameEdits ? .convention(.journalReads) : .safety(.journalReads),
      """
      The copies are \(copies.inWords). Expected `assembled()` to return \(expected.inWords), but it returned \
      \(actual.inWords).
      """)
  }

  @Test("A finalized copy beats any unfinalized copy, and ties with another finalized one", .graded("HDFS-3077"))
  func finalizedFirst() {
    lab.inspect {
      let finalized = segment(1, "a", .finalized, in: 1)
      try expect(finalized, beats: segment(1, "a b", .open, in: 2))
      try expect(finalized, beats: segment(1, "a", .accepted, in: 3))
      try expectTie(finalized, segment(1, "a", .finalized, in: 2))
    }
  }

  @Test("Of two unfinalized copies the later epoch wins, whatever their lengths and states", .graded("HDFS-3077"))
  func laterEpoch() {
    lab.inspect {
      try expect(segment(1, "a", .accepted, in: 2), beats: segment(1, "a b", .open, in: 1))
      try expect(segment(1, "x", .open, in: 3), beats: segment(1, "a b", .accepted, in: 2))
      try expect(segment(1, "x", .open, in: 3), beats: segment(1, "a b", .open, in: 1))
      try expect(segment(1, "a", .accepted, in: 3), beats: segment(1, "a b", .accepted, in: 2))
    }
  }

  @Test("Within an epoch, the longer copy wins", .graded("HDFS-3077"))
  func longer() {
    lab.inspect {
      try expect(segment(3, "c d", .open, in: 1), beats: segment(3, "c", .open, in: 1))
      try expectTie(segment(3, "c", .open, in: 1), segment(3, "c", .open, in: 1))
    }
  }

  @Test("A reader takes the best copy of each segment, up to a gap or an unfinalized segment", .graded("HDFS-3077"))
  func assembled() {
    lab.inspect {
      let first = segment(1, "a b", .finalized, in: 2)
      let second = segment(3, "c", .finalized, in: 2)
      let stale = segment(1, "a b x", .open, in: 1)
      let last = segment(4, "d e", .open, in: 2)

      try expect([], assembles: [])
      try expect([last, stale, segment(4, "d", .open, in: 2), second, first, first], assembles: [first, second, last])
      try expect([first, last], assembles: [first])
      for unfinalized in [stale, segment(1, "a b x", .accepted, in: 1)] {
        try expect([unfinalized, last], assembles: [unfinalized])
      }
      try expect([first, segment(3, "", .open, in: 2)], assembles: [first])
    }
  }
}
