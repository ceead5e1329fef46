import Bytes

/// A request in the Redis protocol: a command name and its arguments.
///
/// It arrives either as an array of bulk strings or as an inline command typed on one line.
package struct RedisRequest: Hashable, Sendable {
  let arguments: [[UInt8]]

  /// A malformed request. The connection is closed after the error is sent.
  package struct ProtocolError: Error, Hashable {
    let description: String
  }

  /// Parses the first request and returns it with its size, or returns nil if it is incomplete.
  package static func first(
    in bytes: ArraySlice<UInt8>
  ) throws(ProtocolError) -> (request: RedisRequest, count: Int)? {
    var parser = RedisParser()
    var count = 0
    return try parser.next(in: bytes, consumed: &count).map { ($0, count) }
  }
}

/// An incremental request parser that never parses a complete argument twice.
struct RedisParser {
  typealias Failure = RedisRequest.ProtocolError

  static let maxArguments = 1 << 16
  static let maxArgumentLength = 1 << 21
  static let maxRequestSize = 1 << 22
  private static let maxLineLength = 1 << 16

  /// Before a client has authenticated, its requests must be small.
  var isAuthenticated = true
  /// The bytes in the arguments of the incomplete request.
  private var size = 0
  private var arguments: [[UInt8]] = []
  /// How many arguments the request has, once its header has been read.
  private var expected: Int?

  /// The approximate memory used by the incomplete request, including per-argument overhead.
  var memory: Int { size + 48 * arguments.count }

  /// Continues with the bytes that have not been consumed, and returns a request if one is complete. An empty line or
  /// array is a request without arguments.
  mutating func next(in bytes: ArraySlice<UInt8>, consumed: inout Int) throws(Failure) -> RedisRequest? {
    var offset = bytes.startIndex
    defer { consumed = offset - bytes.startIndex }
    if expected == nil {
      guard let first = bytes.first else { return nil }
      guard first == UInt8(ascii: "*") else { return try inlineRequest(in: bytes, at: &offset) }
      guard let count = try argumentCount(in: bytes, at: &offset) else { return nil }
      arguments.reserveCapacity(min(count, 16))
      expected = count
    }
    while arguments.count < expected ?? 0 {
      guard let argument = try argument(in: bytes, at: &offset) else { return nil }
      arguments.append(argument)
      size += argument.count
    }
    defer {
      arguments = []
      size = 0
      expected = nil
    }
    return RedisRequest(arguments: arguments)
  }

  // MARK: Arrays

  private func argumentCount(in bytes: ArraySlice<UInt8>, at offset: inout Int) throws(Failure) -> Int? {
    guard let end = try endOfHeader(in: bytes, from: offset, "mbulk") else { return nil }
    guard let count = Int64(redis: bytes[offset + 1..<end]), count <= Self.maxArguments else {
      throw Failure(description: "invalid multibulk length")
    }
    guard isAuthenticated || count <= 10 else { throw Failure(description: "unauthenticated multibulk length") }
    offset = end + 2
    return max(0, Int(count))
  }

  private func argument(in bytes: ArraySlice<UInt8>, at offset: inout Int) throws(Failure) -> [UInt8]? {
    guard let end = try endOfHeader(in: bytes, from: offset, "bulk") else { return nil }
    guard bytes[offset] == UInt8(ascii: "$") else {
      throw Failure(description: "expected '$', got '\(String(decoding: [bytes[offset]], as: UTF8.self))'")
    }
    guard let length = Int64(redis: bytes[offset + 1..<end]).map(Int.init), length >= 0,
      length <= Self.maxArgumentLength
    else { throw Failure(description: "invalid bulk length") }
    guard isAuthenticated || length <= 1 << 14 else { throw Failure(description: "unauthenticated bulk length") }
    guard size + length <= Self.maxRequestSize else { throw Failure(description: "too big request") }
    // Like Redis, this skips the two bytes after an argument without checking them.
    guard bytes.endIndex - end >= length + 4 else { return nil }
    offset = end + length + 4
    return Array(copying: bytes[end + 2..<end + 2 + length])
  }

  /// The position of a header's carriage return, or nil until the byte after it has also arrived.
  private func endOfHeader(in bytes: ArraySlice<UInt8>, from start: Int, _ kind: String) throws(Failure) -> Int? {
    guard let end = try find(0x0D, in: bytes, from: start, orFail: "too big \(kind) count string") else { return nil }
    return end + 1 < bytes.endIndex ? end : nil
  }

  private func find(
    _ byte: UInt8, in bytes: ArraySlice<UInt8>, from start: Int, orFail reason: @autoclosure () -> String
  ) throws(Failure) -> Int? {
    let limit = min(bytes.endIndex, start + Self.maxLineLength + 1)
    if let end = (start..<limit).first(where: { bytes[$0] == byte }) { return end }
    guard limit - start <= Self.maxLineLength else { throw Failure(description: reason()) }
    return nil
  }

  // MARK: Inline requests

  private func inlineRequest(in bytes: ArraySlice<UInt8>, at offset: inout Int) throws(Failure) -> RedisRequest? {
    guard let end = try find(0x0A, in: bytes, from: offset, orFail: "too big inline request") else { return nil }
    var line = bytes[offset..<end]
    if line.last == 0x0D { line.removeLast() }
    offset = end + 1
    var arguments: [[UInt8]] = []
    arguments.reserveCapacity(4)
    while true {
      line = line.drop(while: Self.isSpace)
      guard !line.isEmpty else { return RedisRequest(arguments: arguments) }
      arguments.append(try Self.takeArgument(from: &line))
    }
  }

  private static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || (0x09...0x0D).contains(byte) }

  /// Parses one argument. It ends at a space or after a quoted section, which may start in the middle of it.
  private static func takeArgument(from line: inout ArraySlice<UInt8>) throws(Failure) -> [UInt8] {
    func isQuote(_ byte: UInt8) -> Bool { byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") }
    let end = line.firstIndex { $0 == 0x20 || $0 == 0x09 || $0 == 0x0D || isQuote($0) } ?? line.endIndex
    let argument = Array(copying: line[..<end])
    line = line[end...]
    guard let quote = line.first, isQuote(quote) else { return argument }
    line.removeFirst()
    return try argument + takeQuoted(by: quote, from: &line)
  }

  private static func takeQuoted(by quote: UInt8, from line: inout ArraySlice<UInt8>) throws(Failure) -> [UInt8] {
    var text: [UInt8] = []
    while let byte = line.popFirst() {
      if byte == quote {
        guard line.first.map(isSpace) ?? true else { break }
        return text
      }
      text.append(byte == UInt8(ascii: "\\") ? takeEscape(in: quote, from: &line) ?? byte : byte)
    }
    throw Failure(description: "unbalanced quotes in request")
  }

  /// Decodes the escape sequence after a backslash. In single quotes, only the quote can be escaped.
  private static func takeEscape(in quote: UInt8, from line: inout ArraySlice<UInt8>) -> UInt8? {
    guard quote == UInt8(ascii: "\"") else { return line.first == quote ? line.popFirst() : nil }
    guard let letter = line.popFirst() else { return nil }
    if letter == UInt8(ascii: "x"), let byte = UInt8(hexDigits: line.prefix(2)) {
      line.removeFirst(2)
      return byte
    }
    return ["n": 0x0A, "r": 0x0D, "t": 0x09, "b": 0x08, "a": 0x07][Unicode.Scalar(letter)] ?? letter
  }
}
