/// Reads EDN values from UTF-8 bytes.
///
/// Exceptions and nemesis values can nest to any depth, so maps, sets and deeply nested vectors are skipped without
/// recursion and returned as `EDN.opaque`.
struct EDNReader {
  private let bytes: ArraySlice<UInt8>
  /// The index of the next byte.
  private(set) var position: Int
  private static let maxDepth = 16

  init(_ bytes: ArraySlice<UInt8>) {
    self.bytes = bytes
    position = bytes.startIndex
  }

  var unread: ArraySlice<UInt8> { bytes[position...] }

  /// The next value, or nil at the end of the input.
  mutating func next() throws(LineError) -> EDN? {
    try peek() == nil ? nil : try value(depth: 0)
  }

  /// Skips whitespace, comments and values discarded with `#_`, and returns the byte that follows.
  mutating func peek() throws(LineError) -> UInt8? { try peek(depth: 0) }

  /// Consumes the next byte if it is `character`.
  mutating func consume(_ character: Unicode.Scalar) throws(LineError) -> Bool {
    guard try peek() == UInt8(ascii: character) else { return false }
    position += 1
    return true
  }

  /// Reads a map or a tagged record, and passes each keyword key with its value to `field`.
  mutating func map(field: (String, EDN) throws(LineError) -> Void) throws(LineError) {
    if try consume("#") { _ = token() }
    guard try consume("{") else {
      throw LineError("expected an operation such as {:process 0, :type :invoke, …}, found \(try next() ?? .nil)")
    }
    while try !consume("}") {
      guard let key = try next(), let following = try peek() else { throw Self.missing(UInt8(ascii: "}")) }
      guard following != UInt8(ascii: "}") else { throw LineError("the map key \(key) has no value") }
      let value = try value(depth: 0)
      if let name = key.keyword { try field(name, value) }
    }
  }

  // MARK: Values

  private func byte(at offset: Int = 0) -> UInt8? {
    position + offset < bytes.endIndex ? bytes[position + offset] : nil
  }

  private mutating func peek(depth: Int) throws(LineError) -> UInt8? {
    while let byte = byte() {
      if byte.isSeparator {
        position += 1
      } else if byte == UInt8(ascii: ";") {
        skipComment()
      } else if byte == UInt8(ascii: "#"), self.byte(at: 1) == UInt8(ascii: "_") {
        position += 2
        _ = try operand(of: "#_", depth: depth)
      } else {
        return byte
      }
    }
    return nil
  }

  private mutating func value(depth: Int) throws(LineError) -> EDN {
    let start = position
    switch Unicode.Scalar(bytes[position]) {
    case "\"": return .string(try string())
    case "[", "(":
      if depth < Self.maxDepth { return .vector(try elements(depth: depth)) }
      try skipCollection()
    case "{": try skipCollection()
    case "]", ")", "}": throw Self.unexpected(bytes[position])
    case "#": return try dispatch(depth: depth)
    default: return EDN(token: token())
    }
    return .opaque(text(from: start))
  }

  /// Reads a value that starts with `#`.
  private mutating func dispatch(depth: Int) throws(LineError) -> EDN {
    let start = position
    position += 1
    switch byte().map({ Unicode.Scalar($0) }) {
    case "{": try skipCollection()
    case "\"": try skipString()
    case "#", "'": _ = token()
    default:
      let tag = token()
      return .tagged(tag, try operand(of: "#\(tag)", depth: depth))
    }
    return .opaque(text(from: start))
  }

  private mutating func operand(of prefix: String, depth: Int) throws(LineError) -> EDN {
    guard depth < 2 * Self.maxDepth else { throw LineError("tags are nested too deeply") }
    guard try peek(depth: depth + 1) != nil else { throw LineError("expected a value after \(EDN.opaque(prefix))") }
    return try value(depth: depth + 1)
  }

  private mutating func elements(depth: Int) throws(LineError) -> [EDN] {
    // The caller has checked that this is an opening bracket.
    let closer = bytes[position].closingBracket ?? 0
    position += 1
    var values: [EDN] = []
    while let byte = try peek(depth: depth + 1) {
      guard byte != closer else {
        position += 1
        return values
      }
      values.append(try value(depth: depth + 1))
    }
    throw Self.missing(closer)
  }

  private mutating func token() -> String {
    let start = position
    // A character literal, such as \{, may be a delimiter.
    if byte() == UInt8(ascii: "\\") { position = min(position + 2, bytes.endIndex) }
    while byte()?.endsToken == false { position += 1 }
    return text(from: start)
  }

  private func text(from start: Int) -> String { String(decoding: bytes[start..<position], as: UTF8.self) }

  // MARK: Skipping

  private mutating func skipComment() {
    position = unread.firstIndex(of: UInt8(ascii: "\n")) ?? bytes.endIndex
  }

  private mutating func skipCollection() throws(LineError) {
    var closers: [UInt8] = []
    repeat {
      guard let byte = byte() else { throw Self.missing(closers.last ?? 0) }
      switch Unicode.Scalar(byte) {
      case "\"": try skipString()
      case ";": skipComment()
      case "\\": _ = token()
      case "]", ")", "}":
        guard closers.popLast() == byte else { throw Self.unexpected(byte) }
        position += 1
      default:
        if let closer = byte.closingBracket { closers.append(closer) }
        position += 1
      }
    } while !closers.isEmpty
  }

  private mutating func skipString() throws(LineError) {
    position += 1
    while let byte = byte() {
      position = min(position + (byte == UInt8(ascii: "\\") ? 2 : 1), bytes.endIndex)
      if byte == UInt8(ascii: "\"") { return }
    }
    throw LineError("a string has no closing quote; is the operation truncated?")
  }

  // MARK: Strings

  private mutating func string() throws(LineError) -> [UInt8] {
    let start = position
    try skipString()
    var rest = bytes[start + 1..<position - 1]
    guard rest.contains(UInt8(ascii: "\\")) else { return Array(rest) }
    // A \u escape is a UTF-16 code unit, so two of them can form one character.
    var units: [UInt16] = []
    while !rest.isEmpty {
      let plain = rest.prefix { $0 != UInt8(ascii: "\\") }
      units += String(decoding: plain, as: UTF8.self).utf16
      rest = rest[plain.endIndex...]
      if rest.popFirst() != nil { units.append(try Self.unescape(&rest)) }
    }
    guard let text = String(validating: units, as: UTF16.self) else {
      throw LineError("a string has an unpaired surrogate in a \\u escape")
    }
    return Array(text.utf8)
  }

  private static func unescape(_ rest: inout ArraySlice<UInt8>) throws(LineError) -> UInt16 {
    switch rest.popFirst().map({ Unicode.Scalar($0) }) {
    case "n": return 0x0A
    case "t": return 0x09
    case "r": return 0x0D
    case "b": return 0x08
    case "f": return 0x0C
    case "\"": return 0x22
    case "\\": return 0x5C
    case "u":
      let digits = String(decoding: rest.prefix(4), as: UTF8.self)
      guard digits.count == 4, digits.allSatisfy(\.isHexDigit), let unit = UInt16(digits, radix: 16) else {
        throw LineError("expected four hexadecimal digits after \\u")
      }
      rest = rest.dropFirst(4)
      return unit
    default: throw LineError("a string has an unknown escape; write \\\\ for a backslash")
    }
  }

  private static func missing(_ closer: UInt8) -> LineError {
    LineError("the closing \(Unicode.Scalar(closer)) is missing; is the operation truncated?")
  }

  private static func unexpected(_ closer: UInt8) -> LineError {
    LineError("this \(Unicode.Scalar(closer)) has no matching opening bracket; is the operation truncated?")
  }
}

extension UInt8 {
  /// EDN treats commas as whitespace.
  fileprivate var isSeparator: Bool { isBlank || self == UInt8(ascii: "\n") || self == UInt8(ascii: ",") }

  fileprivate var endsToken: Bool {
    switch Unicode.Scalar(self) {
    case "\"", "[", "]", "{", "}", "(", ")", ";": true
    default: isSeparator
    }
  }

  fileprivate var closingBracket: UInt8? {
    switch Unicode.Scalar(self) {
    case "[": UInt8(ascii: "]")
    case "(": UInt8(ascii: ")")
    case "{": UInt8(ascii: "}")
    default: nil
    }
  }
}
