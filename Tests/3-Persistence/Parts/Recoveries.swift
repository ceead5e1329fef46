import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// Component tests for `Recovery` on intact, torn and corrupt journals.
@Suite("Recoveries")
struct Recoveries {
  @Test("Recovery returns the state that was written", .graded("Figure 2, Persistent state"))
  func roundTrip() {
    lab.inspect {
      for count in noted(0...sample.count) {
        let bytes = try intactJournal(Array(sample.prefix(count)))
        let recovery = try Recovery(of: bytes)
        try expectState(recovery.state, toBe: state(after: count), "After reading a journal with \(count) record(s)")
        try require(
          recovery.journal.length == bytes.count, .progress(.recovery),
          "Expected length \(bytes.count) for an intact journal, but got \(recovery.journal.length).")
        try require(
          recovery.repair.isEmpty, .convention(.recovery),
          "Expected no repair for an intact journal, but got \(recovery.repair).")
      }
      let none = try Recovery(of: nil)
      try expectState(none.state, toBe: PersistentState(), "After recovery without a journal")
      try require(
        none.repair.isEmpty, .convention(.recovery),
        "Expected no repair when there is no journal, but got \(none.repair).")
      try require(
        none.journal.length == 0, .progress(.recovery),
        "Expected length 0 when there is no journal, but got \(none.journal.length).")
    }
  }

  @Test(
    "A torn tail is truncated wherever it ends, and earlier records are recovered", .graded("braft, etcd: torn tails"))
  func torn() {
    lab.inspect {
      let whole = try intactJournal(sample)
      let places = try framePlaces()
      for length in noted(0...whole.count) {
        let count = places.lastIndex { $0 <= length } ?? 0
        for zeros in noted([0, 1, 9, 100]) {
          let bytes = Array(whole.prefix(length)) + Array(repeating: 0, count: zeros)
          let story = "A \(whole.count)-byte journal was truncated to \(length) bytes and zero-padded to \(bytes.count)"
          let recovery: Recovery
          do {
            recovery = try Recovery(of: bytes)
          } catch {
            throw Violation(
              .progress(.recovery), "\(story). Expected recovery to drop the torn tail, but got an error: \(error)")
          }
          try expectState(recovery.state, toBe: state(after: count), "\(story) (complete records: \(count))")
          try expectContinues(after: recovery, with: bytes)
        }
      }
    }
  }

  /// Requires that the repaired journal can be appended to and read again.
  private func expectContinues(after recovery: Recovery, with bytes: [UInt8]) throws {
    var journal = recovery.journal
    var disk = MemoryDisk(DiskImage(files: [Journal.file: bytes]))
    for write in recovery.repair { try disk.perform(write) }
    if let write = journal.append([.term(99, vote: 7)]) { try disk.perform(write) }
    let second = try Recovery(of: disk.files()[Journal.file])
    let story = "After repairing a torn journal, appending term 99 and reading it again"
    try require(second.state.term == 99, .safety(.recovery), "\(story): expected term 99, got \(second.state.term).")
    try require(
      second.state.entries == recovery.state.entries, .safety(.recovery),
      "\(story): \(difference(of: second.state.entries, from: recovery.state.entries)).")
    try require(
      second.repair.isEmpty, .convention(.recovery), "\(story): expected no further repair, got \(second.repair).")
  }

  @Test(
    "A flipped bit anywhere in a journal is detected, and its frame is reported",
    .graded("braft, etcd: checksums"))
  func flipped() {
    lab.inspect {
      let whole = try intactJournal(sample)
      let places = try framePlaces()
      var tolerated: Violation?
      for bit in noted(0..<(8 * whole.count)) {
        var bytes = whole
        bytes[bit / 8] ^= 1 << UInt8(bit % 8)
        do {
          let recovery = try Recovery(of: bytes)
          let violation = Violation(
            recovery == (try? Recovery(of: whole)) ? .convention(.recovery) : .safety(.recovery),
            """
            Expected `CorruptJournal` after flipping bit \(bit % 8) of byte \(bit / 8), but the journal was read as \
            \(recovery.state).
            """)
          guard violation.category == .convention else { throw violation }
          tolerated = tolerated ?? violation
        } catch let corrupt as CorruptJournal {
          let expected = places.last { $0 <= bit / 8 } ?? 0
          try require(
            corrupt.offset == expected && corrupt.description.contains("\"\(Journal.file)\""), .convention(.recovery),
            """
            Byte \(bit / 8) is damaged. Expected an error that names the file and offset \(expected), but got: \
            \(corrupt)
            """)
        }
      }
      if let tolerated { throw tolerated }
    }
  }

  @Test("Zeros in the middle of a journal are corruption, not a torn tail", .graded("braft, etcd: checksums"))
  func zeroed() {
    lab.inspect {
      let whole = try intactJournal(sample)
      let places = try framePlaces()
      var tolerated: Violation?
      for (place, next) in noted(zip(places, places.dropFirst())) {
        // Zero the length checksum, the record checksum or the whole frame, except at the end of the file.
        for zeros in noted([place + 4..<place + 8, next - 4..<next, place..<next]) where zeros.upperBound < whole.count
        {
          var bytes = whole
          for byte in zeros { bytes[byte] = 0 }
          let offset: Int?
          do throws(CorruptJournal) {
            _ = try Recovery(of: bytes)
            offset = nil
          } catch {
            offset = error.offset
          }
          let explanation = """
            Bytes \(zeros) of a \(whole.count)-byte journal were zeroed. Expected an error at offset \(place), but got \
            \(offset.map { "one at offset \($0)" } ?? "no error").
            """
          if offset == nil, (try? Recovery(of: bytes)) == (try? Recovery(of: whole)) {
            tolerated = tolerated ?? Violation(.convention(.recovery), explanation)
            continue
          }
          try require(offset == place, offset == nil ? .safety(.recovery) : .convention(.recovery), explanation)
        }
      }
      if let tolerated { throw tolerated }
    }
  }

  @Test("A record that cannot be replayed is reported at its frame's offset", .graded("Figure 2, Persistent state"))
  func impossible() {
    lab.inspect {
      let end = try intactJournal(sample).count
      let records: [Record] = [
        .term(2, vote: nil), .term(3, vote: 5), .entries([3], after: 5), .entries([4], after: 4), .truncate(after: 5),
      ]
      for record in noted(records) {
        let bytes = try intactJournal(sample + [record, .term(9, vote: nil)])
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
            corrupt.offset == end && !corrupt.reason.isEmpty, .convention(.recovery),
            "Expected an error with offset \(end) and a reason for the invalid record, but got: \(corrupt)")
        }
      }
    }
  }

  @Test("A frame that was moved to another offset is corrupt", .graded("braft, etcd: checksums"))
  func elsewhere() {
    lab.inspect {
      let whole = try intactJournal(sample)
      let second = try intactJournal(Array(sample.prefix(1))).count
      let terms = try intactJournal([.term(1, vote: nil), .term(2, vote: nil), .term(3, vote: nil)])
      let frame = (terms.count - 8) / 3
      let withoutSecond = Array(terms[..<(8 + frame)] + terms[(8 + 2 * frame)...])
      for bytes in noted([withoutSecond, whole + whole[8...], Array(whole[..<8]) + whole[second...]]) {
        try require(
          (try? Recovery(of: bytes)) == nil, .convention(.recovery),
          "Expected an error for a frame that was moved to another offset, but the journal was accepted.")
      }
    }
  }

  @Test("A file without the current signature is rejected", .graded("Notes/reference/journal-format.md"))
  func otherFile() {
    lab.inspect {
      for text in noted(["RaftLab1", "RaftLab3 and more", "#!/bin/sh", "Hello", "Raft"]) {
        guard text != "Raft" else {
          let torn = try Recovery(of: Array(text.utf8))
          try require(
            torn.journal.length == 0, .progress(.recovery),
            "Expected length 0 for a journal with a torn signature, but got \(torn.journal.length).")
          try require(
            torn.repair == [.cut(Journal.file, to: 0)], .convention(.recovery),
            "Expected the repair of a torn signature to truncate the file to 0 bytes, but got \(torn.repair).")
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
