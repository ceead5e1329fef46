import Console

/// Reads bits in DEFLATE order, from the least significant bit of each byte to the most significant (RFC 1951, section
/// 3.1.1).
struct BitReader {
  private let bytes: ArraySlice<UInt8>
  /// The index of the first unread byte.
  private(set) var offset: Int
  /// The unread bits of the previous byte, with the next one in the lowest position.
  private var bitBuffer = 0
  private var bitCount = 0

  init(_ bytes: ArraySlice<UInt8>) {
    self.bytes = bytes
    offset = bytes.startIndex
  }

  /// Reads up to 16 bits as a number, least significant bit first.
  mutating func bits(_ count: Int) throws(Unreadable) -> Int {
    while bitCount < count {
      bitBuffer |= Int(try byte()) << bitCount
      bitCount += 8
    }
    defer {
      bitBuffer >>= count
      bitCount -= count
    }
    return bitBuffer & (1 << count - 1)
  }

  /// Skips to the next byte boundary, and reads whole bytes.
  mutating func alignedBytes(_ count: Int) throws(Unreadable) -> ArraySlice<UInt8> {
    bitBuffer = 0
    bitCount = 0
    guard count <= bytes.endIndex - offset else { throw .damaged("unexpected end of data") }
    defer { offset += count }
    return bytes[offset..<offset + count]
  }

  private mutating func byte() throws(Unreadable) -> UInt8 {
    guard offset < bytes.endIndex else { throw .damaged("unexpected end of data") }
    defer { offset += 1 }
    return bytes[offset]
  }
}
