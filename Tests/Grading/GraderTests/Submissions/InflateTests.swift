import Console
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("DEFLATE decompression", .deadline)
struct InflateTests {
  private func inflate(_ bytes: [UInt8], limit: Int = 1 << 20) throws -> [UInt8] {
    try Inflate(bytes[...], limit: limit).output
  }

  @Test("all three block types are decompressed correctly")
  func readsAllBlockTypes() throws {
    #expect(try inflate(CompressedSample.deflatedSquares) == CompressedSample.squares)
    #expect(try inflate(CompressedSample.deflatedRose) == Array("a rose is a rose is a rose".utf8))
    let longData = (0..<100_000).map { UInt8(truncatingIfNeeded: $0 * $0) }
    #expect(try inflate(storedBlocks(longData)) == longData)
    // An empty block with fixed Huffman codes.
    #expect(try inflate([3, 0]) == [])
  }

  @Test("the end of the compressed data is reported")
  func reportsEnd() throws {
    let compressed = CompressedSample.deflatedSquares
    #expect(try Inflate((compressed + [1, 2, 3])[...], limit: 1 << 20).end == compressed.count)
    #expect(try Inflate(([9, 9] + compressed)[2...], limit: 1 << 20).end == compressed.count + 2)
  }

  @Test("the output may reach the limit but not exceed it")
  func enforcesLimit() throws {
    let count = CompressedSample.squares.count
    #expect(try inflate(CompressedSample.deflatedSquares, limit: count) == CompressedSample.squares)
    for compressed in [CompressedSample.deflatedSquares, storedBlocks(CompressedSample.squares)] {
      #expect(throws: Unreadable("it is too large (the limit is \(count - 1) bytes)")) {
        try inflate(compressed, limit: count - 1)
      }
    }
  }

  @Test("truncated data is rejected")
  func refusesTruncatedData() {
    for compressed in [CompressedSample.deflatedSquares, CompressedSample.deflatedRose, storedBlocks([1, 2, 3])] {
      for count in 0..<compressed.count {
        #expect(throws: Unreadable.self) { try inflate(Array(compressed[..<count])) }
      }
    }
  }

  @Test(
    "malformed data is rejected",
    arguments: [
      ("a block of type 3", [7], "unknown block type"),
      ("a length that does not match its complement", [1, 1, 0, 1, 0, 65], "invalid block length"),
      // A fixed block: length 3 (0000001), distance 1 (00000), with nothing before it.
      ("a back-reference into empty output", [3, 2, 0], "back-reference before the start of the data"),
      // Length symbol 286 (11000110), which has a code but is reserved.
      ("a length that does not exist", [0b0001_1011, 0b0000_0011, 0, 0], "invalid code"),
      // A dynamic block whose first code has more short codes than there are bits for.
      ("too many codes of one length", [5, 0xC0, 0x24, 0x49, 0x92, 0x24, 0x49], "invalid Huffman code"),
    ] as [(String, [UInt8], String)])
  func refusesMalformedData(description: String, compressed: [UInt8], reason: String) {
    #expect(throws: Unreadable.damaged(reason)) { try inflate(compressed) }
  }
}
