import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// `Journal.append` and `Scan` alone: records in frames.
@Suite("Frames")
struct Frames {
  @Test("The records of an event are one write, at the end of the file", .graded("Figure 2"))
  func oneWrite() {
    lab.inspect {
      var one = Journal()
      try require(one.append([]) == nil, .cost, "There is no record, and something is written.")
      guard case .bytes(let all, Journal.file, at: 0)? = one.append(sample) else {
        throw Violation(.recovery, "The first write should be bytes of the file \"\(Journal.file)\" at 0.")
      }
      let separate = try journal(sample)
      try require(
        all == separate, .recovery, "Seven records have the same bytes in one write as in seven: they differ.")
      guard case .bytes(_, Journal.file, at: all.count)? = one.append([.term(9, vote: nil)]) else {
        throw Violation(.recovery, "The journal has \(all.count) bytes, and the next write does not begin there.")
      }
      try require(one.append([]) == nil, .cost, "There is no further record, and something is written.")
      try require(
        one.length > all.count, .recovery,
        "After a second write: expected a length of more than \(all.count), got \(one.length).")
    }
  }

  @Test("A complete frame is read; where the journal ends there is none", .graded("Notes/reference/journal-format.md"))
  func reads() {
    lab.inspect {
      let bytes = try journal(sample)
      let places = try framePlaces()
      let scan = Scan(bytes)
      for (record, place) in noted(zip(sample, places)) {
        let payload = try scan.frame(at: place)
        let read = try payload.map { try Record(decoding: $0) }
        try require(
          read == record, .recovery,
          "The frame at \(place): expected \(record), got \(read.map { "\($0)" } ?? "nothing").")
        try require(
          payload.map { $0.startIndex == place + 8 } == true, .recovery,
          "The record of the frame at \(place) should be a slice of the file from \(place + 8) on.")
      }
      let end = try scan.frame(at: bytes.count)
      try require(end == nil, .recovery, "A frame is read at the end of the file.")
    }
  }

  @Test("A frame that ends too early, or in zeros, is torn", .graded("braft, etcd: torn tails"))
  func tornFrame() {
    lab.inspect {
      let whole = try journal([.term(1, vote: 2)])
      for length in noted(8..<whole.count) {
        for zeros in noted([0, 1, 30]) {
          let bytes = Array(whole.prefix(length)) + Array(repeating: 0, count: zeros)
          let payload: ArraySlice<UInt8>?
          do {
            payload = try Scan(bytes).frame(at: 8)
          } catch {
            throw Violation(
              .recovery,
              """
              \(whole.count) bytes are cut to \(length), and zero-filled to \(bytes.count): expected a torn frame, \
              got: \(error)
              """
            )
          }
          try require(
            payload == nil, .recovery,
            """
            \(whole.count) bytes are cut to \(length), and zero-filled to \(bytes.count): expected a torn frame, got a \
            record.
            """)
        }
      }
    }
  }

  @Test(
    "A complete frame with a flipped bit is corrupt, and the frame's place is named",
    .graded("braft, etcd: checksums"))
  func flippedFrame() {
    lab.inspect {
      let first = try journal([.term(1, vote: 2)])
      let whole = try journal([.term(1, vote: 2), .entries([1], after: 0)])
      for bit in noted((8 * first.count)..<(8 * whole.count)) {
        var bytes = whole
        bytes[bit / 8] ^= 1 << UInt8(bit % 8)
        do {
          let payload = try Scan(bytes).frame(at: first.count)
          throw Violation(
            .recovery,
            """
            Bit \(bit % 8) of byte \(bit / 8) is flipped, and the frame is \
            \(payload == nil ? "taken for torn" : "read").
            """
          )
        } catch let corrupt as CorruptJournal {
          try require(
            corrupt.offset == first.count, .recovery,
            "The frame at \(first.count) is corrupt, and the error names \(corrupt.offset).")
        }
      }
    }
  }
}
