import Bytes

/// A command in the Redis protocol: its name, and its arguments.
///
/// Programs send an array of byte strings; a person at a terminal may type the words in a line.
package struct RedisRequest: Hashable, Sendable {
  let words: [[UInt8]]

  /// Why bytes are no command. The connection is closed after the reply.
  package struct ProtocolError: Error, Hashable {
    let description: String
  }

  /// The most words of a command, and the most bytes of a word.
  static let mostWords = 1 << 16, longestWord = 1 << 21
  private static let longestLine = 1 << 16

  /// The first command of these bytes, and how many of them it takes. Nil, if it has not arrived completely.
  package static func first(
    in bytes: ArraySlice<UInt8>
  ) throws(ProtocolError) -> (request: RedisRequest, count: Int)? {
    var next = bytes.startIndex
    guard let line = try takeLine(of: bytes, at: &next) else { return nil }
    guard bytes[line.lowerBound] == UInt8(ascii: "*") else {
      let words = bytes[line].split { $0 == 0x20 || $0 == 0x09 }.map { Array($0) }
      return (RedisRequest(words: words), next - bytes.startIndex)
    }
    guard let count = number(in: line, of: bytes), count <= mostWords else {
      throw ProtocolError(description: "invalid multibulk length")
    }
    var words: [[UInt8]] = []
    words.reserveCapacity(min(count, 16))
    while words.count < count {
      guard let header = try takeLine(of: bytes, at: &next) else { return nil }
      guard bytes[header.lowerBound] == UInt8(ascii: "$") else { throw ProtocolError(description: "expected '$'") }
      guard let length = number(in: header, of: bytes), length <= longestWord else {
        throw ProtocolError(description: "invalid bulk length")
      }
      guard bytes.endIndex - next >= length + 2 else { return nil }
      words.append(Array(copying: bytes[next..<next + length]))
      next += length + 2
    }
    return (RedisRequest(words: words), next - bytes.startIndex)
  }

  /// Goes past a line, and returns where it is, without its end. Nil, if its end has not arrived.
  ///
  /// A range costs less than a slice, which counts as a reference to the bytes.
  private static func takeLine(of bytes: ArraySlice<UInt8>, at next: inout Int) throws(ProtocolError) -> Range<Int>? {
    let start = next
    guard let end = (start..<min(bytes.endIndex, start + longestLine)).first(where: { bytes[$0] == 0x0A }) else {
      guard bytes.endIndex - start < longestLine else { throw ProtocolError(description: "too big inline request") }
      return nil
    }
    next = end + 1
    return start..<(end > start && bytes[end - 1] == 0x0D ? end - 1 : end)
  }

  /// The number after the first byte of a line: a length, so it has few digits, and no sign.
  private static func number(in line: Range<Int>, of bytes: ArraySlice<UInt8>) -> Int? {
    let digits = line.dropFirst()
    guard (1...9).contains(digits.count), digits.allSatisfy({ (0x30...0x39).contains(bytes[$0]) }) else { return nil }
    return digits.reduce(0) { $0 * 10 + Int(bytes[$1] - 0x30) }
  }
}
