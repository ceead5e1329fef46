import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// Component tests for `Recovery` on intact, torn and corrupt journals. A recovery's `repair` is the list of writes
/// that remove a torn tail. A journal is an 8-byte signature followed by frames. A frame is an 8-byte header (the
/// length of its record and a checksum), the record, and a 4-byte checksum.
///
/// PersistenceLab.swift explains the test harness and the categories of failures.
@Suite("Recoveries")
struct Recoveries {
  @Test("Recovery returns the state that was written", .graded("Figure 2, Persistent state"))
  func roundTrip() {
    lab.inspect {
      for recordCount in tracked(0...sampleRecords.count) {
        let bytes = try intactJournal(Array(sampleRecords.prefix(recordCount)))
        let recovery = try Recovery(of: bytes)
        try expectState(
          recovery.state, toBe: sampleState(after: recordCount), "After reading a journal with \(recordCount) record(s)"
        )
        try require(
          recovery.journal.length == bytes.count, .progress(.recovery),
          "Expected length \(bytes.count) for an intact journal, but got \(recovery.journal.length).")
        try require(
          recovery.repair.isEmpty, .convention(.recovery),
          "Expected no repair for an intact journal, but got \(recovery.repair).")
      }

      let emptyRecovery = try Recovery(of: nil)
      try expectState(emptyRecovery.state, toBe: PersistentState(), "After recovery without a journal")
      try require(
        emptyRecovery.repair.isEmpty, .convention(.recovery),
        "Expected no repair when there is no journal, but got \(emptyRecovery.repair).")
      try require(
        emptyRecovery.journal.length == 0, .progress(.recovery),
        "Expected length 0 when there is no journal, but got \(emptyRecovery.journal.length).")
    }
  }

  @Test(
    "A torn tail is truncated wherever it ends, and earlier records are recovered", .graded("braft, etcd: torn tails"))
  func torn() {
    lab.inspect {
      let intactBytes = try intactJournal(sampleRecords)
      let frameOffsets = try sampleFrameOffsets()
      for length in tracked(0...intactBytes.count) {
        let completeRecords = frameOffsets.lastIndex { $0 <= length } ?? 0
        for zeroCount in tracked([0, 1, 9, 100]) {
          let bytes = Array(intactBytes.prefix(length)) + Array(repeating: 0, count: zeroCount)
          let context =
            "A \(intactBytes.count)-byte journal was truncated to \(length) bytes and zero-padded to \(bytes.count)"
          let recovery: Recovery
          do {
            recovery = try Recovery(of: bytes)
          } catch {
            throw Violation(
              .progress(.recovery), "\(context). Expected recovery to drop the torn tail, but got an error: \(error)")
          }
          try expectState(
            recovery.state, toBe: sampleState(after: completeRecords),
            "\(context) (complete records: \(completeRecords))")
          try expectAppendable(after: recovery, with: bytes)
        }
      }
    }
  }

  /// Requires that the repaired journal can be appended to and read again.
  private func expectAppendable(after recovery: Recovery, with bytes: [UInt8]) throws {
    var journal = recovery.journal
    var disk = MemoryDisk(DiskImage(files: [Journal.file: bytes]))
    for write in recovery.repair { try disk.perform(write) }
    if let write = journal.append([.term(99, vote: 7)]) { try disk.perform(write) }

    let secondRecovery = try Recovery(of: disk.files()[Journal.file])
    let context = "After repairing a torn journal, appending term 99 and reading it again"
    try require(
      secondRecovery.state.term == 99, .safety(.recovery),
      "\(context): expected term 99, got \(secondRecovery.state.term).")
    try require(
      secondRecovery.state.entries == recovery.state.entries, .safety(.recovery),
      "\(context): \(difference(of: secondRecovery.state.entries, from: recovery.state.entries)).")
    try require(
      secondRecovery.repair.isEmpty, .convention(.recovery),
      "\(context): expected no further repair, got \(secondRecovery.repair).")
  }

  @Test(
    "A flipped bit anywhere in a journal is detected, and its frame is reported",
    .graded("braft, etcd: checksums"))
  func flipped() {
    lab.inspect {
      let intactBytes = try intactJournal(sampleRecords)
      let frameOffsets = try sampleFrameOffsets()
      // This is thrown last, so that it cannot hide a broken rule in a later case.
      var conventionViolation: Violation?
      for bit in tracked(0..<(8 * intactBytes.count)) {
        var bytes = intactBytes
        bytes[bit / 8] ^= 1 << UInt8(bit % 8)
        do {
          let recovery = try Recovery(of: bytes)
          let violation = Violation(
            recovery == (try? Recovery(of: intactBytes)) ? .convention(.recovery) : .safety(.recovery),
            """
            Expected `CorruptJournal` after flipping bit \(bit % 8) of byte \(bit / 8), but the journal was read as \
            \(recovery.state).
            """)
          guard violation.category == .convention else { throw violation }
          conventionViolation = conventionViolation ?? violation
        } catch let corrupt as CorruptJournal {
          let expectedOffset = frameOffsets.last { $0 <= bit / 8 } ?? 0
          try require(
            corrupt.offset == expectedOffset && corrupt.description.contains("\"\(Journal.file)\""),
            .convention(.recovery),
            """
            Byte \(bit / 8) is damaged. Expected an error that names the file and offset \(expectedOffset), but got: \
            \(corrupt)
            """)
        }
      }
      if let conventionViolation { throw conventionViolation }
    }
  }

  @Test("Zeros in the middle of a journal are corruption, not a torn tail", .graded("braft, etcd: checksums"))
  func zeroed() {
    lab.inspect {
      let intactBytes = try intactJournal(sampleRecords)
      let frameOffsets = try sampleFrameOffsets()
      var conventionViolation: Violation?
      for (frameStart, frameEnd) in tracked(zip(frameOffsets, frameOffsets.dropFirst())) {
        // Zero the length checksum, the record checksum or the whole frame, except at the end of the file.
        let ranges = [frameStart + 4..<frameStart + 8, frameEnd - 4..<frameEnd, frameStart..<frameEnd]
        for zeroedRange in tracked(ranges) where zeroedRange.upperBound < intactBytes.count {
          var bytes = intactBytes
          for byte in zeroedRange { bytes[byte] = 0 }
          let errorOffset: Int?
          do throws(CorruptJournal) {
            _ = try Recovery(of: bytes)
            errorOffset = nil
          } catch {
            errorOffset = error.offset
          }
          let explanation = """
            Bytes \(zeroedRange) of a \(intactBytes.count)-byte journal were zeroed. Expected an error at offset \
            \(frameStart), but got \(errorOffset.map { "one at offset \($0)" } ?? "no error").
            """
          if errorOffset == nil, (try? Recovery(of: bytes)) == (try? Recovery(of: intactBytes)) {
            conventionViolation = conventionViolation ?? Violation(.convention(.recovery), explanation)
            continue
          }
          try require(
            errorOffset == frameStart, errorOffset == nil ? .safety(.recovery) : .convention(.recovery), explanation)
        }
      }
      if let conventionViolation { throw conventionViolation }
    }
  }

  @Test("A record that cannot be replayed is reported at its frame's offset", .graded("Figure 2, Persistent state"))
  func impossible() {
    lab.inspect {
      let invalidFrameOffset = try intactJournal(sampleRecords).count
      // The sample journal ends in term 3, with a vote for S64 and four entries.
      let invalidRecords: [Record] = [
        .term(2, vote: nil), .term(3, vote: 5), .entries([3], after: 5), .entries([4], after: 4), .truncate(after: 5),
      ]
      for record in tracked(invalidRecords) {
        let bytes = try intactJournal(sampleRecords + [record, .term(9, vote: nil)])
        do {
          _ = try Recovery(of: bytes)
          throw Violation(
            .convention(.recovery),
            """
            Expected `CorruptJournal` because no server could have appended \"\(record)\" to this journal, but the \
            journal was accepted.
            """)
        } catch let corrupt as CorruptJournal {
          try require(
            corrupt.offset == invalidFrameOffset && !corrupt.reason.isEmpty, .convention(.recovery),
            """
            Expected an error with offset \(invalidFrameOffset) and a reason for the invalid record, but got: \(corrupt)
            """
          )
        }
      }
    }
  }

  @Test("A frame that was moved to another offset is corrupt", .graded("braft, etcd: checksums"))
  func elsewhere() {
    lab.inspect {
      let intactBytes = try intactJournal(sampleRecords)
      let secondFrameOffset = try intactJournal(Array(sampleRecords.prefix(1))).count
      let threeFrames = try intactJournal([.term(1, vote: nil), .term(2, vote: nil), .term(3, vote: nil)])
      let frameSize = (threeFrames.count - 8) / 3
      let withoutSecondFrame = Array(threeFrames[..<(8 + frameSize)] + threeFrames[(8 + 2 * frameSize)...])
      let withFramesRepeated = intactBytes + intactBytes[8...]
      let withoutFirstFrame = Array(intactBytes[..<8]) + intactBytes[secondFrameOffset...]
      for bytes in tracked([withoutSecondFrame, withFramesRepeated, withoutFirstFrame]) {
        try require(
          (try? Recovery(of: bytes)) == nil, .convention(.recovery),
          "Expected an error for a frame that was moved to another offset, but the journal was accepted.")
      }
    }
  }

  @Test("A file without the current signature is rejected", .graded("Notes/reference/journal-format.md"))
  func otherFile() {
    lab.inspect {
      for text in tracked(["RaftLab3 and more", "#!/bin/sh", "Hello", "Raft"]) {
        // "Raft" is a prefix of the signature, "RaftLab2", so that file is a torn journal.
        guard text != "Raft" else {
          let recovery = try Recovery(of: Array(text.utf8))
          try require(
            recovery.journal.length == 0, .progress(.recovery),
            "Expected length 0 for a journal with a torn signature, but got \(recovery.journal.length).")
          try require(
            recovery.repair == [.cut(Journal.file, to: 0)], .convention(.recovery),
            "Expected the repair of a torn signature to truncate the file to 0 bytes, but got \(recovery.repair).")
          continue
        }
        do {
          _ = try Recovery(of: Array(text.utf8))
          throw Violation(
            .safety(.recovery),
            "Expected an error for a file that begins with \"\(text)\", but it was accepted as a journal.")
        } catch let corrupt as CorruptJournal {
          try require(
            corrupt.offset == 0, .convention(.recovery),
            "Expected an error at offset 0 for a file that begins with \"\(text)\", but got: \(corrupt)")
        }
      }
    }
  }
}
