import Console

/// Reads bits in DEFLATE order, from the least significant bit of each byte to the most significant (RFC 1951, section
/// 3.1.1).
struct BitReader {
  private let bytes: ArraySlice<UInt8>
  /// The index of the first unread byte.
  private(set) var place: Int
  /// The unread bits of the previous byte, with the next one in the lowest position.
  private var rest = 0
  private var restCount = 0

  init(_ bytes: ArraySlice<UInt8>) {
    self.bytes = bytes
    place = bytes.startIndex
  }

  /// Reads up to 16 bits as a number, least significant bit first.
  mutating func bits(_ count: Int) throws(Unreadable) -> Int {
    while restCount < count {
      rest |= Int(try byte()) << restCount
      restCount += 8
    }
    defer {
      rest >>= count
      restCount -= count
    }
    return rest & (1 << count - 1)
  }

  /// Skips to the next byte boundary, and reads whole bytes.
  mutating func wholeBytes(_ count: Int) throws(Unreadable) -> ArraySlice<UInt8> {
    (rest, restCount) = (0, 0)
    guard count <= bytes.endIndex - place else { throw .damaged("unexpected end of data") }
    defer { place += count }
    return bytes[place..<place + count]
  }

  private mutating func byte() throws(Unreadable) -> UInt8 {
    guard place < bytes.endIndex else { throw .damaged("unexpected end of data") }
    defer { place += 1 }
    return bytes[place]
  }
}
