import Console
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Gzip files", .deadline)
struct GzipTests {
  private func decompress(_ bytes: [UInt8]) throws -> [UInt8] { try Gzip.decompress(bytes, limit: 1 << 20) }

  @Test("concatenated members and trailing zeros are accepted")
  func readsConcatenatedMembers() throws {
    #expect(try decompress(gzipped([1, 2]) + gzipped([]) + gzipped([3]) + [0, 0, 0]) == [1, 2, 3])
    #expect(throws: Unreadable.damaged("invalid gzip header")) {
      try decompress(gzipped([1, 2]) + Array("trailing bytes".utf8))
    }
  }

  @Test("a header may contain a name, a comment, an extra field and a checksum")
  func readsOptionalHeaderFields() throws {
    let plainFile = gzipped([1, 2, 3])
    // The fixed header has 10 bytes. Byte 3 has a flag for each optional field, and its bits 5 to 7 are reserved.
    var fileWithAllFields =
      Array(plainFile[..<10]) + [2, 0, 9, 9] + Array("a.tar\0note\0".utf8) + [0, 0] + plainFile[10...]
    fileWithAllFields[3] = 0b11110
    #expect(try decompress(fileWithAllFields) == [1, 2, 3])
    fileWithAllFields[3] = 0b111110
    #expect(throws: Unreadable("it uses unsupported gzip flags")) { try decompress(fileWithAllFields) }
    let unterminatedName = Array(plainFile[..<3]) + [8] + Array(plainFile[4..<10]) + [65, 66]
    #expect(throws: Unreadable.damaged("unexpected end of data")) { try decompress(unterminatedName) }
  }

  @Test("a corrupted byte is detected, and the limit applies to all members together")
  func checksChecksumAndLimit() {
    var corruptedFile = gzipped([1, 2, 3])
    corruptedFile[16] ^= 1
    #expect(throws: Unreadable.damaged("checksum mismatch")) { try decompress(corruptedFile) }
    #expect(throws: Unreadable.self) { try Gzip.decompress(gzipped([1, 2]) + gzipped([3, 4]), limit: 3) }
  }
}
