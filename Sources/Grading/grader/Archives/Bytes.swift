import Console

extension [UInt8] {
  /// Returns `count` bytes starting at a zero-based offset, or throws if they are out of bounds.
  func slice(at offset: Int, count: Int) throws(Unreadable) -> ArraySlice<UInt8> {
    guard offset >= 0, count >= 0, offset <= self.count - count else { throw .damaged("unexpected end of data") }
    return self[offset..<offset + count]
  }
}

extension ArraySlice<UInt8> {
  /// Reads a little-endian number of up to four bytes. The offset is relative to the start of the slice.
  func number(at offset: Int, bytes width: Int) -> Int {
    (0..<width).reduce(0) { $0 | Int(self[startIndex + offset + $1]) << (8 * $1) }
  }

  /// The bytes before the first zero, as text. Invalid UTF-8 becomes the replacement character.
  var nullTerminatedString: String { String(decoding: prefix { $0 != 0 }, as: UTF8.self) }
}
