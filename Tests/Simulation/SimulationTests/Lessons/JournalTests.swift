import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import Persistence

/// Checks the journal's bytes against `Notes/reference/journal-format.md`, because a change of format would make
/// existing journals unreadable.
@Suite("Journal encoding", .deadline)
struct JournalTests {
  @Test("checksums match CRC-32C for inputs of any length")
  func checksums() {
    func checksum(_ bytes: [UInt8]) -> UInt32 {
      var checksum = Checksum()
      checksum.add(bytes[...])
      return checksum.value
    }
    #expect(checksum(Array("123456789".utf8)) == 0xE306_9283)
    #expect(checksum(Array(repeating: 0, count: 32)) == 0x8A91_36AA)
    #expect(checksum(Array(repeating: 0xFF, count: 32)) == 0x62A8_AB43)
    #expect(checksum(Array(0..<32)) == 0x46DD_794E)
    #expect(checksum([]) == 0)
    for length in 0...40 {
      let bytes = (0..<length).map { UInt8(truncatingIfNeeded: $0 * 7) }
      for splitPoint in 0...length {
        var incremental = Checksum()
        incremental.add(bytes[..<splitPoint])
        incremental.add(bytes[splitPoint...])
        #expect(incremental.value == checksum(bytes))
      }
    }
  }

  @Test("a journal's bytes match the documented example")
  func documentedBytes() throws {
    var journal = Journal()
    let records: [Record] = [
      .term(3, vote: 2),
      .append([Entry(term: 3, .noop), Entry(term: 3, .command(Array("x=1".utf8)))], after: 0),
      .truncate(after: 1),
    ]
    guard case .bytes(let bytes, "journal", at: 0)? = journal.append(records) else {
      throw DiskFailure("expected a write to the start of the journal")
    }
    let lines = stride(from: 0, to: bytes.count, by: 16).map { start in
      bytes[start..<min(start + 16, bytes.count)].map { byte in
        let digits = String(byte, radix: 16)
        return digits.count == 1 ? "0" + digits : digits
      }.joined(separator: " ")
    }
    #expect(
      lines.joined(separator: "\n") == """
        52 61 66 74 4c 61 62 32 0a 00 00 00 59 4b d6 db
        01 03 00 00 00 00 00 00 00 02 07 db af c1 22 00
        00 00 43 c3 3b e5 02 00 00 00 00 00 00 00 00 03
        00 00 00 00 00 00 00 00 03 00 00 00 00 00 00 00
        01 03 00 00 00 78 3d 31 63 26 40 c2 09 00 00 00
        27 c2 0e de 03 01 00 00 00 00 00 00 00 77 e2 8a
        fa
        """)
    let recovery = try Recovery(of: bytes)
    #expect(recovery.state == PersistentState(term: 3, vote: 2, entries: [Entry(term: 3, .noop)]))
  }

  /// `TermRuns` is a run-length encoding of a log's terms.
  @Test("TermRuns gives the same results as a scan of all entries", arguments: 1...50 as ClosedRange<UInt64>)
  func termRuns(seed: UInt64) {
    var random = Random(seed: seed)
    func appendRandomTerms(_ random: inout Random, after terms: [Term]) -> [Term] {
      (0..<random.below(12)).reduce(into: terms) { terms, _ in
        let increase = random.chance(0.3) ? 1 + random.below(2) : 0
        terms.append(Term((terms.last ?? 1).number + increase))
      }
    }
    func entries(_ terms: [Term]) -> [Entry] { terms.map { Entry(term: $0, .noop) } }
    for _ in 1...40 {
      let shared = appendRandomTerms(&random, after: [])
      // After the shared prefix, one log has only even terms and the other only odd ones.
      let left = shared + appendRandomTerms(&random, after: [Term(100)]).dropFirst().map { Term($0.number * 2) }
      let right = shared + appendRandomTerms(&random, after: [Term(100)]).dropFirst().map { Term($0.number * 2 + 1) }
      let encoded = TermRuns(of: entries(left))
      // `agreement` is the last index at which the two logs match.
      #expect(encoded.agreement(with: entries(right)) == Index(UInt64(shared.count)))
      var truncated = encoded
      truncated.truncate(after: Index(UInt64(shared.count)))
      #expect(truncated == TermRuns(of: entries(shared)))
      for offset in left.indices { #expect(encoded.term(at: Index(UInt64(offset + 1))) == left[offset]) }
    }
  }
}
