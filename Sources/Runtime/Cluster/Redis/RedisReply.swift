/// A reply in the Redis protocol.
enum RedisReply: Hashable, Sendable {
  /// A simple string, such as OK.
  case simple(String)
  /// An error: an uppercase prefix followed by a message.
  case error(String)
  case integer(Int)
  /// A binary string, or null.
  case bulk([UInt8]?)
  /// Text that a client displays unmodified.
  case verbatim(String)
  case array([RedisReply])
  case nullArray
  case set([RedisReply])
  /// Alternating keys and values.
  case map([RedisReply])
  /// A reply that has been encoded already.
  case encoded([UInt8])

  static let ok = RedisReply.simple("OK")
  /// The encoding of the most frequent reply, which every server produces for every write.
  private static let encodedOK = Array("+OK\r\n".utf8)
  static let syntaxError = RedisReply.error("ERR syntax error")
  static let notAnInteger = RedisReply.error("ERR value is not an integer or out of range")

  /// A bulk string with the UTF-8 bytes of `text`.
  static func text(_ text: String) -> RedisReply { .bulk(Array(text.utf8)) }

  var isError: Bool { if case .error = self { true } else { false } }

  /// Appends the encoded reply. RESP2 has no dedicated types for null, verbatim strings, sets and maps.
  func encode(version: Int, into bytes: inout [UInt8]) {
    func line(_ type: Unicode.Scalar, _ text: some Sequence<UInt8>) {
      bytes.append(UInt8(ascii: type))
      bytes += text
      bytes += "\r\n".utf8
    }
    switch self {
    case .simple("OK"): bytes += Self.encodedOK
    case .simple(let text): line("+", text.utf8)
    // An error can quote client input, in which a line break would start another reply.
    case .error(let text): line("-", text.utf8.map { $0 == 0x0D || $0 == 0x0A ? 0x20 : $0 })
    case .integer(let number): line(":", String(number).utf8)
    case .bulk(nil): bytes += (version == 3 ? "_\r\n" : "$-1\r\n").utf8
    case .nullArray: bytes += (version == 3 ? "_\r\n" : "*-1\r\n").utf8
    case .bulk(let data?):
      line("$", String(data.count).utf8)
      bytes += data
      bytes += "\r\n".utf8
    case .verbatim(let text):
      guard version == 3 else { return RedisReply.text(text).encode(version: version, into: &bytes) }
      bytes += "=\(text.utf8.count + 4)\r\ntxt:\(text)\r\n".utf8
    case .array(let replies):
      line("*", String(replies.count).utf8)
      for reply in replies { reply.encode(version: version, into: &bytes) }
    case .set(let replies):
      line(version == 3 ? "~" : "*", String(replies.count).utf8)
      for reply in replies { reply.encode(version: version, into: &bytes) }
    case .map(let replies):
      line(version == 3 ? "%" : "*", String(version == 3 ? replies.count / 2 : replies.count).utf8)
      for reply in replies { reply.encode(version: version, into: &bytes) }
    case .encoded(let encoded): bytes += encoded
    }
  }
}

extension Int64 {
  /// Reads an integer as Redis does: without spaces, a plus sign, leading zeros or `-0`.
  init?(redis text: some Collection<UInt8>) {
    let isNegative = text.first == UInt8(ascii: "-")
    let digits = text.dropFirst(isNegative ? 1 : 0)
    guard let first = digits.first, first != 0x30 || text.count == 1 else { return nil }
    var value: Int64 = 0
    for digit in digits {
      guard (0x30...0x39).contains(digit) else { return nil }
      let (shifted, overflows) = value.multipliedReportingOverflow(by: 10)
      let (sum, sumOverflows) = shifted.addingReportingOverflow(Int64(digit - 0x30) * (isNegative ? -1 : 1))
      guard !overflows, !sumOverflows else { return nil }
      value = sum
    }
    self = value
  }
}
