import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// Component tests for `Journal.append` and `Scan`, which write and read frames.
@Suite("Frames")
struct Frames {
  @Test("An event's records are appended to the file in a single write", .graded("Figure 2"))
  func oneWrite() {
    lab.inspect {
      var one = Journal()
      try require(
        one.append([]) == nil, .convention(.cost), "Expected no write for an empty list of records, but got one.")
      guard case .bytes(let all, Journal.file, at: 0)? = one.append(sample) else {
        throw Violation(
          .progress(.recovery),
          "Expected the first append to write bytes to \"\(Journal.file)\" at offset 0, but it did not.")
      }
      checkJournal(all, frames: sample.count)
      let separate = try intactJournal(sample)
      try require(
        all == separate, .convention(.recovery),
        "Expected seven records to produce the same bytes in one write as in seven writes, but they differ.")
      guard case .bytes(_, Journal.file, at: all.count)? = one.append([.term(9, vote: nil)]) else {
        throw Violation(
          .progress(.recovery),
          "Expected the second write to start at the end of the journal, offset \(all.count), but it did not.")
      }
      try require(
        one.append([]) == nil, .convention(.cost), "Expected no write for an empty list of records, but got one.")
      try require(
        one.length > all.count, .progress(.recovery),
        """
        Expected the journal to be longer than \(all.count) bytes after a second write, but its length is \
        \(one.length).
        """)
    }
  }

  @Test(
    "Every complete frame is read, and reading at the end of the file returns nil",
    .graded("Notes/reference/journal-format.md"))
  func reads() {
    lab.inspect {
      let bytes = try intactJournal(sample)
      let places = try framePlaces()
      let scan = Scan(bytes)
      for (record, place) in noted(zip(sample, places)) {
        let payload = try scan.frame(at: place)
        let read = try payload.map { try Record(decoding: $0) }
        try require(
          read == record, .safety(.recovery),
          "Expected the frame at offset \(place) to contain \(record), but got \(read.map { "\($0)" } ?? "nil").")
        try require(
          payload.map { $0.startIndex == place + 8 } == true, .convention(.recovery),
          """
          Expected the frame at offset \(place) to be returned as a slice of the file that starts at index \
          \(place + 8), but the slice starts elsewhere.
          """)
      }
      let end = try scan.frame(at: bytes.count)
      try require(end == nil, .convention(.recovery), "Expected nil at the end of the file, but got a frame.")
    }
  }

  @Test("A frame that is truncated or ends in zeros counts as torn", .graded("braft, etcd: torn tails"))
  func tornFrame() {
    lab.inspect {
      let whole = try intactJournal([.term(1, vote: 2)])
      for length in noted(8..<whole.count) {
        for zeros in noted([0, 1, 30]) {
          let bytes = Array(whole.prefix(length)) + Array(repeating: 0, count: zeros)
          let payload: ArraySlice<UInt8>?
          do {
            payload = try Scan(bytes).frame(at: 8)
          } catch {
            throw Violation(
              .progress(.recovery),
              """
              A \(whole.count)-byte journal was truncated to \(length) bytes and zero-padded to \(bytes.count). \
              Expected nil for the torn frame, but got an error: \(error)
              """
            )
          }
          try require(
            payload == nil, .safety(.recovery),
            """
            A \(whole.count)-byte journal was truncated to \(length) bytes and zero-padded to \(bytes.count). Expected \
            nil for the torn frame, but got a record.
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
      let first = try intactJournal([.term(1, vote: 2)])
      let whole = try intactJournal([.term(1, vote: 2), .entries([1], after: 0)])
      try require(
        try Scan(whole).frame(at: first.count) != nil, .progress(.recovery),
        "Expected a frame at offset \(first.count) of an intact journal with two records, but got nil.")
      try expectNoFrameLooksTorn()
      let intact = try Scan(whole).frame(at: first.count)
      var tolerated: Violation?
      for bit in noted((8 * first.count)..<(8 * whole.count)) {
        var bytes = whole
        bytes[bit / 8] ^= 1 << UInt8(bit % 8)
        do {
          let payload = try Scan(bytes).frame(at: first.count)
          let violation = Violation(
            payload == intact ? .convention(.recovery) : .safety(.recovery),
            """
            Expected `CorruptJournal` after flipping bit \(bit % 8) of byte \(bit / 8), but the frame was \
            \(payload == nil ? "treated as torn" : "accepted").
            """
          )
          guard violation.category == .convention else { throw violation }
          tolerated = tolerated ?? violation
        } catch let corrupt as CorruptJournal {
          try require(
            corrupt.offset == first.count, .convention(.recovery),
            """
            Expected the error to report the corrupt frame's offset, \(first.count), but it reports \(corrupt.offset).
            """)
        }
      }
      if let tolerated { throw tolerated }
    }
  }

  /// Tries many checksums, because a frame is mistaken for a torn one if its last byte is zero or one bit away from it.
  private func expectNoFrameLooksTorn() throws {
    for term in 1...600 as ClosedRange<UInt64> {
      var bytes = try journal([.term(Term(term), vote: nil)])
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
