import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// `Recovery` alone: a whole journal, a torn one, and a corrupt one.
@Suite("Recoveries")
struct Recoveries {
  @Test("The state that was written is recovered", .graded("Figure 2, Persistent state"))
  func roundTrip() {
    lab.inspect {
      for count in noted(0...sample.count) {
        let bytes = try journal(Array(sample.prefix(count)))
        let recovery = try Recovery(of: bytes)
        try expectState(recovery.state, toBe: state(after: count), "A journal is read after record \(count)")
        try require(
          recovery.journal.length == bytes.count, .recovery,
          "A journal is complete: expected the length \(bytes.count), got \(recovery.journal.length).")
        try require(
          recovery.repair.isEmpty, .recovery,
          "A journal is complete: expected no repair, got \(recovery.repair).")
      }
      let none = try Recovery(of: nil)
      try expectState(none.state, toBe: PersistentState(), "There is no journal")
      try require(none.repair.isEmpty, .recovery, "There is no journal: expected no repair, got \(none.repair).")
      try require(
        none.journal.length == 0, .recovery, "There is no journal: expected the length 0, got \(none.journal.length).")
    }
  }

  @Test(
    "A torn tail is cut off at any byte, and everything before it is recovered", .graded("braft, etcd: torn tails"))
  func torn() {
    lab.inspect {
      let whole = try journal(sample)
      let places = try framePlaces()
      for length in noted(0...whole.count) {
        let count = places.lastIndex { $0 <= length } ?? 0
        for zeros in noted([0, 1, 9, 100]) {
          let bytes = Array(whole.prefix(length)) + Array(repeating: 0, count: zeros)
          let story = "\(whole.count) bytes are cut to \(length), and zero-filled to \(bytes.count)"
          let recovery: Recovery
          do {
            recovery = try Recovery(of: bytes)
          } catch {
            throw Violation(.recovery, "\(story): expected a torn tail, got: \(error)")
          }
          try expectState(recovery.state, toBe: state(after: count), "\(story) (complete records: \(count))")
          try expectContinues(after: recovery, with: bytes)
        }
      }
    }
  }

  /// After the repair the journal can be appended to, and be read again.
  private func expectContinues(after recovery: Recovery, with bytes: [UInt8]) throws {
    var journal = recovery.journal
    var disk = MemoryDisk(DiskImage(files: [Journal.file: bytes]))
    for write in recovery.repair { try disk.perform(write) }
    if let write = journal.append([.term(99, vote: 7)]) { try disk.perform(write) }
    let second = try Recovery(of: disk.files()[Journal.file])
    let story = "A torn journal is repaired, term 99 is appended, and the journal is read again"
    try require(second.state.term == 99, .recovery, "\(story): expected term 99, got \(second.state.term).")
    try require(
      second.state.entries == recovery.state.entries, .recovery,
      "\(story): \(difference(of: second.state.entries, from: recovery.state.entries)).")
    try require(second.repair.isEmpty, .recovery, "\(story): expected no further repair, got \(second.repair).")
  }

  @Test(
    "A flipped bit anywhere in a complete journal is refused, and its place is named",
    .graded("braft, etcd: checksums"))
  func flipped() {
    lab.inspect {
      let whole = try journal(sample)
      let places = try framePlaces()
      for bit in noted(0..<(8 * whole.count)) {
        var bytes = whole
        bytes[bit / 8] ^= 1 << UInt8(bit % 8)
        do {
          let recovery = try Recovery(of: bytes)
          throw Violation(
            .recovery, "Bit \(bit % 8) of byte \(bit / 8) is flipped, and the journal is read as \(recovery.state).")
        } catch let corrupt as CorruptJournal {
          let expected = places.last { $0 <= bit / 8 } ?? 0
          try require(
            corrupt.offset == expected && corrupt.description.contains("\"\(Journal.file)\""), .recovery,
            "Byte \(bit / 8) is damaged: expected an error that names the file and place \(expected), got: \(corrupt)")
        }
      }
    }
  }

  @Test("Zeros with other bytes after them are no torn tail", .graded("braft, etcd: checksums"))
  func zeroed() {
    lab.inspect {
      let whole = try journal(sample)
      let places = try framePlaces()
      for (place, next) in noted(zip(places, places.dropFirst())) {
        // The checksum of the length, that of the record, and all of the frame; the last frame ends the file.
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
          try require(
            offset == place, .recovery,
            """
            The bytes \(zeros) of \(whole.count) are zeros: expected an error at place \(place), got \
            \(offset.map { "one at \($0)" } ?? "none").
            """)
        }
      }
    }
  }

  @Test("A record that cannot be replayed is corrupt, at its frame's place", .graded("Figure 2, Persistent state"))
  func impossible() {
    lab.inspect {
      let end = try journal(sample).count
      let records: [Record] = [
        .term(2, vote: nil), .term(3, vote: 5), .entries([3], after: 5), .entries([4], after: 4), .truncate(after: 5),
      ]
      for record in noted(records) {
        let bytes = try journal(sample + [record, .term(9, vote: nil)])
        do {
          _ = try Recovery(of: bytes)
          throw Violation(.recovery, "A journal is read although no server can have written \"\(record)\" there.")
        } catch let corrupt as CorruptJournal {
          try require(
            corrupt.offset == end && !corrupt.reason.isEmpty, .recovery,
            "The record at \(end) is impossible: expected an error with this place and a reason, got: \(corrupt)")
        }
      }
    }
  }

  @Test("A frame at another place than it was written at is corrupt", .graded("braft, etcd: checksums"))
  func elsewhere() {
    lab.inspect {
      let whole = try journal(sample)
      let second = try journal(Array(sample.prefix(1))).count
      let terms = try journal([.term(1, vote: nil), .term(2, vote: nil), .term(3, vote: nil)])
      let frame = (terms.count - 8) / 3
      let withoutSecond = Array(terms[..<(8 + frame)] + terms[(8 + 2 * frame)...])
      for bytes in noted([withoutSecond, whole + whole[8...], Array(whole[..<8]) + whole[second...]]) {
        try require(
          (try? Recovery(of: bytes)) == nil, .recovery, "A frame is read at a place at which it was not written.")
      }
    }
  }

  @Test("A file with another beginning is no journal", .graded("Notes/reference/journal-format.md"))
  func otherFile() {
    lab.inspect {
      for text in noted(["RaftLab1", "RaftLab3 and more", "#!/bin/sh", "Hello", "Raft"]) {
        guard text != "Raft" else {
          let torn = try Recovery(of: Array(text.utf8))
          try require(
            torn.journal.length == 0, .recovery,
            "The signature is torn: expected the length 0, got \(torn.journal.length).")
          try require(
            torn.repair == [.cut(Journal.file, to: 0)], .recovery,
            "The signature is torn: expected a repair that cuts the file to 0 bytes, got \(torn.repair).")
          continue
        }
        do {
          _ = try Recovery(of: Array(text.utf8))
          throw Violation(.recovery, "A file that begins with \"\(text)\" is read as a journal.")
        } catch let corrupt as CorruptJournal {
          try require(
            corrupt.offset == 0, .recovery,
            "The file begins with \"\(text)\": expected an error at place 0, got: \(corrupt)")
        }
      }
    }
  }
}
