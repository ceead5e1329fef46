import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// Checks the journal format byte by byte, so that files stay compatible between versions of the server. A journal is
/// an 8-byte signature followed by one frame per record. A frame adds a length and checksums to its record.
///
/// The expected bytes were computed by an independent program from `Notes/reference/journal-format.md`.
@Suite("Formats")
struct Formats {
  /// A list of records, the state that they produce, and the bytes of their journal.
  private struct Sample {
    let name: String
    let records: [Record]
    let state: PersistentState
    let bytes: [UInt8]

    init(_ name: String, _ records: [Record], _ state: PersistentState, _ hex: String) {
      self.name = name
      self.records = records
      self.state = state
      bytes = hex.split { $0.isWhitespace }.compactMap { UInt8($0, radix: 16) }
    }
  }

  private static let configuration = Configuration(groups: [[1, 2, 3], [3, 64]], learners: [7])
  private static let snapshot = Snapshot(
    SnapshotMetadata(last: at(2, 9), configuration: Configuration(voters: [1, 2, 3])), data: Array("abc".utf8))

  private static let samples: [Sample] = [
    Sample(
      "a term with a vote", [.term(Term(0x0102_0304_0506_0708), vote: 3)],
      PersistentState(term: Term(0x0102_0304_0506_0708), vote: 3),
      """
      52 61 66 74 4c 61 62 32 0a 00 00 00 59 4b d6 db 01 08 07 06 05 04 03 02
      01 03 62 9e c8 de
      """),
    Sample(
      "a term without a vote", [.term(3, vote: nil)], PersistentState(term: 3),
      """
      52 61 66 74 4c 61 62 32 0a 00 00 00 59 4b d6 db 01 03 00 00 00 00 00 00
      00 00 f0 ab 94 e0
      """),
    Sample(
      "a term, a no-op and a command, and a truncation",
      [
        .term(3, vote: 2), .append([Entry(term: 3, .noop), Entry(term: 3, .command(command("x=1")))], after: 0),
        .truncate(after: 1),
      ], PersistentState(term: 3, vote: 2, entries: [Entry(term: 3, .noop)]),
      """
      52 61 66 74 4c 61 62 32 0a 00 00 00 59 4b d6 db 01 03 00 00 00 00 00 00
      00 02 07 db af c1 22 00 00 00 43 c3 3b e5 02 00 00 00 00 00 00 00 00 03
      00 00 00 00 00 00 00 00 03 00 00 00 00 00 00 00 01 03 00 00 00 78 3d 31
      63 26 40 c2 09 00 00 00 27 c2 0e de 03 01 00 00 00 00 00 00 00 77 e2 8a
      fa
      """),
    Sample(
      "a term and a configuration",
      [.term(2, vote: nil), .append([Entry(term: 2, .configuration(configuration))], after: 0)],
      PersistentState(term: 2, entries: [Entry(term: 2, .configuration(configuration))]),
      """
      52 61 66 74 4c 61 62 32 0a 00 00 00 59 4b d6 db 01 02 00 00 00 00 00 00
      00 00 b8 7d aa d4 2b 00 00 00 be ba 3c ee 02 00 00 00 00 00 00 00 00 02
      00 00 00 00 00 00 00 02 02 07 00 00 00 00 00 00 00 04 00 00 00 00 00 00
      80 40 00 00 00 00 00 00 00 31 f8 c5 dc
      """),
    Sample(
      "a term, a snapshot, and an empty command",
      [.term(2, vote: nil), .snapshot(snapshot), .append([Entry(term: 2, .command([]))], after: 9)],
      PersistentState(term: 2, snapshot: snapshot, entries: [Entry(term: 2, .command([]))]),
      """
      52 61 66 74 4c 61 62 32 0a 00 00 00 59 4b d6 db 01 02 00 00 00 00 00 00
      00 00 b8 7d aa d4 25 00 00 00 47 c6 62 df 04 02 00 00 00 00 00 00 00 09
      00 00 00 00 00 00 00 01 07 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00
      61 62 63 01 40 05 d7 16 00 00 00 be aa e2 f1 02 09 00 00 00 00 00 00 00
      02 00 00 00 00 00 00 00 01 00 00 00 00 74 cc bc d5
      """),
  ]

  /// Compares a journal with the sample's, and reports the first field that differs.
  private func expectBytes(_ bytes: [UInt8], toMatch sample: Sample, _ context: String) throws {
    let fields = JournalField.all(in: sample.bytes, frames: sample.records.count)
    // `Encoding` holds the expected bytes as named fields.
    var encoding = Encoding()
    for field in fields { encoding.add(field.name, Array(sample.bytes[field.range])) }
    guard let difference = encoding.difference(from: bytes) else { return }
    throw Violation(
      .convention(.recovery), "\(context). \(difference.text)",
      advice: fields.first { $0.name == difference.field }?.advice ?? JournalField.adviceOnExtraBytes)
  }

  @Test(
    "Every kind of record is written as the format specifies",
    .graded("Notes/reference/journal-format.md"))
  func written() {
    lab.inspect {
      for sample in tracked(Self.samples) {
        try expectBytes(
          try journalBytes(sample.records), toMatch: sample, "`append` received \(sample.name), one record per call")

        var journal = Journal()
        guard case .bytes(let bytes, _, _)? = journal.append(sample.records) else {
          throw Violation(
            .progress(.recovery), "Expected a write when appending \(sample.name) to a journal, but got none.")
        }
        try expectBytes(bytes, toMatch: sample, "`append` received \(sample.name), in a single call")
      }
    }
  }

  @Test(
    "The decoder rejects trailing bytes, truncated records and invalid fields",
    .graded("Notes/reference/journal-format.md"))
  func decodes() {
    // A record's first byte is its kind. These two kinds extend to the end of the record, so a truncated one can be
    // valid. So can a snapshot with an extra byte.
    let appendKind: UInt8 = 2
    let snapshotKind: UInt8 = 4
    lab.inspect {
      for sample in tracked(Self.samples) {
        // `Scan` reads a journal's frames.
        let scan = Scan(sample.bytes)
        // The first frame follows the 8-byte signature.
        var offset = 8
        while let payload = try scan.frame(at: offset) {
          let withTrailingByte = Array(payload) + [0]
          try require(
            (try? Record(decoding: withTrailingByte[...])) == nil || payload.first == snapshotKind,
            .convention(.recovery),
            "Expected an error for a record of kind \(payload.first ?? 0) with a trailing byte, but it was decoded.")
          for length in tracked(0..<payload.count) where payload.first != snapshotKind && payload.first != appendKind {
            try require(
              (try? Record(decoding: payload.prefix(length))) == nil, .convention(.recovery),
              "Expected an error for a \(payload.count)-byte record truncated to \(length) bytes, but it was decoded.")
          }
          // Skip the record's 4-byte checksum.
          offset = payload.endIndex + 4
        }
      }

      // Invalid records: a command that claims to be 4 GiB long, an out-of-range server number, an unknown record kind,
      // and an unknown entry kind.
      let oversizedCommand: [UInt8] = [2] + Array(repeating: 0, count: 16) + [1, 255, 255, 255, 255, 7]
      let invalidVote: [UInt8] = [1] + Array(repeating: 0, count: 8) + [65]
      let unknownRecordKind: [UInt8] = [5] + Array(repeating: 0, count: 8)
      let unknownEntryKind: [UInt8] = [2] + Array(repeating: 0, count: 16) + [3]
      for bytes in tracked([oversizedCommand, invalidVote, unknownRecordKind, unknownEntryKind, []]) {
        try require(
          (try? Record(decoding: bytes[...])) == nil, .convention(.recovery),
          "Expected an error for the invalid record \(bytes), but it was decoded.")
      }
    }
  }

  @Test(
    "A journal that follows the format specification can be read",
    .graded("Notes/reference/journal-format.md"))
  func read() {
    lab.inspect {
      for sample in tracked(Self.samples) {
        let state = try Recovery(of: sample.bytes).state
        try expectState(
          state, toBe: sample.state, "After reading a journal with \(sample.name)", else: .convention(.recovery))
      }
    }
  }
}
