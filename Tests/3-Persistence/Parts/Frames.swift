import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// Component tests for `Journal.append` and `Scan`, which write and read frames. A journal is an 8-byte signature
/// followed by frames. A frame is an 8-byte header (the length of its record and a checksum), the record, and a 4-byte
/// checksum.
///
/// PersistenceLab.swift explains the test harness and the categories of failures.
@Suite("Frames")
struct Frames {
  @Test("An event's records are appended to the file in a single write", .graded("Figure 2"))
  func oneWrite() {
    lab.inspect {
      var journal = Journal()
      try require(
        journal.append([]) == nil, .convention(.cost), "Expected no write for an empty list of records, but got one.")

      guard case .bytes(let batchedBytes, Journal.file, at: 0)? = journal.append(sampleRecords) else {
        throw Violation(
          .progress(.recovery),
          "Expected the first append to write bytes to \"\(Journal.file)\" at offset 0, but it did not.")
      }
      checkJournal(batchedBytes, frames: sampleRecords.count)
      let unbatchedBytes = try intactJournal(sampleRecords)
      try require(
        batchedBytes == unbatchedBytes, .convention(.recovery),
        "Expected seven records to produce the same bytes in one write as in seven writes, but they differ.")

      guard case .bytes(_, Journal.file, at: batchedBytes.count)? = journal.append([.term(9, vote: nil)]) else {
        throw Violation(
          .progress(.recovery),
          "Expected the second write to start at the end of the journal, offset \(batchedBytes.count), but it did not.")
      }
      try require(
        journal.append([]) == nil, .convention(.cost), "Expected no write for an empty list of records, but got one.")
      try require(
        journal.length > batchedBytes.count, .progress(.recovery),
        """
        Expected the journal to be longer than \(batchedBytes.count) bytes after a second write, but its length is \
        \(journal.length).
        """)
    }
  }

  @Test(
    "Every complete frame is read, and reading at the end of the file returns nil",
    .graded("Notes/reference/journal-format.md"))
  func reads() {
    lab.inspect {
      let bytes = try intactJournal(sampleRecords)
      let offsets = try sampleFrameOffsets()
      let scan = Scan(bytes)
      for (record, offset) in tracked(zip(sampleRecords, offsets)) {
        let payload = try scan.frame(at: offset)
        let decoded = try payload.map { try Record(decoding: $0) }
        try require(
          decoded == record, .safety(.recovery),
          "Expected the frame at offset \(offset) to contain \(record), but got \(decoded.map { "\($0)" } ?? "nil").")
        try require(
          payload.map { $0.startIndex == offset + 8 } == true, .convention(.recovery),
          """
          Expected the frame at offset \(offset) to be returned as a slice of the file that starts at index \
          \(offset + 8), but the slice starts elsewhere.
          """)
      }

      let frameAtEnd = try scan.frame(at: bytes.count)
      try require(frameAtEnd == nil, .convention(.recovery), "Expected nil at the end of the file, but got a frame.")
    }
  }

  @Test("A frame that is truncated or ends in zeros counts as torn", .graded("braft, etcd: torn tails"))
  func tornFrame() {
    lab.inspect {
      let intactBytes = try intactJournal([.term(1, vote: 2)])
      for length in tracked(8..<intactBytes.count) {
        for zeroCount in tracked([0, 1, 30]) {
          let bytes = Array(intactBytes.prefix(length)) + Array(repeating: 0, count: zeroCount)
          let payload: ArraySlice<UInt8>?
          do {
            payload = try Scan(bytes).frame(at: 8)
          } catch {
            throw Violation(
              .progress(.recovery),
              """
              A \(intactBytes.count)-byte journal was truncated to \(length) bytes and zero-padded to \(bytes.count). \
              Expected nil for the torn frame, but got an error: \(error)
              """
            )
          }
          try require(
            payload == nil, .safety(.recovery),
            """
            A \(intactBytes.count)-byte journal was truncated to \(length) bytes and zero-padded to \(bytes.count). \
            Expected nil for the torn frame, but got a record.
            """)
        }
      }
    }
  }

  @Test(
    "A complete frame with a flipped bit is reported as corrupt at its offset",
    .graded("braft, etcd: checksums"))
  func flippedFrame() {
    lab.inspect {
      let secondFrameOffset = try intactJournal([.term(1, vote: 2)]).count
      let intactBytes = try intactJournal([.term(1, vote: 2), .entries([1], after: 0)])
      try require(
        try Scan(intactBytes).frame(at: secondFrameOffset) != nil, .progress(.recovery),
        "Expected a frame at offset \(secondFrameOffset) of an intact journal with two records, but got nil.")
      try expectBitFlipIsNotMistakenForTornFrame()

      let intactPayload = try Scan(intactBytes).frame(at: secondFrameOffset)
      // This is thrown last, so that it cannot hide a broken rule in a later case.
      var conventionViolation: Violation?
      for bit in tracked((8 * secondFrameOffset)..<(8 * intactBytes.count)) {
        var bytes = intactBytes
        bytes[bit / 8] ^= 1 << UInt8(bit % 8)
        do {
          let payload = try Scan(bytes).frame(at: secondFrameOffset)
          let violation = Violation(
            payload == intactPayload ? .convention(.recovery) : .safety(.recovery),
            """
            Expected `CorruptJournal` after flipping bit \(bit % 8) of byte \(bit / 8), but the frame was \
            \(payload == nil ? "treated as torn" : "accepted").
            """
          )
          guard violation.category == .convention else { throw violation }
          conventionViolation = conventionViolation ?? violation
        } catch let corrupt as CorruptJournal {
          try require(
            corrupt.offset == secondFrameOffset, .convention(.recovery),
            """
            Expected the error to report the corrupt frame's offset, \(secondFrameOffset), but it reports \
            \(corrupt.offset).
            """)
        }
      }
      if let conventionViolation { throw conventionViolation }
    }
  }

  /// A frame that ends in a zero byte counts as torn, so one flipped bit must never zero a checksum's last byte. This
  /// tries the checksums of 600 different records.
  private func expectBitFlipIsNotMistakenForTornFrame() throws {
    for term in 1...600 as ClosedRange<UInt64> {
      var bytes = try journalBytes([.term(Term(term), vote: nil)])
      guard bytes[bytes.count - 1].nonzeroBitCount <= 1 else { continue }
      bytes[bytes.count - 1] = 0
      guard case .success(nil) = Result(catching: { try Scan(bytes).frame(at: 8) }) else { continue }
      throw Violation(
        .safety(.recovery),
        "Expected the frame for term \(term), with at most one flipped bit, not to count as torn, but it does."
      )
    }
  }
}
