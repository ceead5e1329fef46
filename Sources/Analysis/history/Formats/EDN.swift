import Console

/// A value in EDN, Clojure's data notation. Only values that can be keys or register contents are interpreted.
indirect enum EDN: Hashable {
  case `nil`
  case integer(Int)
  /// A Boolean, a floating-point number or an integer beyond 64 bits, in a canonical spelling.
  case literal(String)
  case keyword(String)
  /// UTF-8 bytes, because `String` equates different encodings of the same character and Clojure doesn't.
  case string([UInt8])
  /// A vector or a list, which Clojure considers equal.
  case vector([EDN])
  case tagged(String, EDN)
  /// The source text of anything else, such as a map, a set or a symbol.
  case opaque(String)

  /// Interprets a token that contains no brackets or quotes.
  init(token: String) {
    if token.utf8.first == UInt8(ascii: ":"), token.utf8.count > 1 {
      self = .keyword(String(decoding: token.utf8.dropFirst(), as: UTF8.self))
    } else if token == "nil" {
      self = .nil
    } else if token == "true" || token == "false" {
      self = .literal(token)
    } else {
      self = Int(token).map(EDN.integer) ?? Self.number(token) ?? .opaque(token)
    }
  }

  private static func number(_ token: String) -> EDN? {
    let sign = token.hasPrefix("-") ? "-" : ""
    let magnitude = token.dropFirst(token.hasPrefix("-") || token.hasPrefix("+") ? 1 : 0)
    guard magnitude.utf8.first?.isDigit == true else { return nil }
    if token.hasSuffix("M") { return decimal(magnitude.dropLast(), sign: sign) }
    let digits = magnitude.dropLast(token.hasSuffix("N") ? 1 : 0)
    if digits.utf8.allSatisfy(\.isDigit) {
      return Int(sign + digits).map(EDN.integer) ?? .literal(sign + digits.drop { $0 == "0" })
    }
    return token.contains("x") ? nil : Double(token).map { .literal("\($0)") }
  }

  /// An exact decimal, such as `1.50M`. It equals only other exact decimals, however many trailing zeros they have.
  private static func decimal(_ magnitude: Substring, sign: String) -> EDN? {
    guard
      let (_, whole, fraction, power) = magnitude.wholeMatch(of: /([0-9]+)\.?([0-9]*)(?:[eE]([+-]?[0-9]+))?/)?.output,
      var exponent = Int32(power ?? "0").map({ Int($0) - fraction.count })
    else { return nil }
    var digits = (whole + fraction).drop { $0 == "0" }
    while digits.last == "0" {
      digits = digits.dropLast()
      exponent += 1
    }
    guard !digits.isEmpty else { return .literal("0M") }
    guard abs(exponent) <= 20 else { return .literal("\(sign)\(digits)E\(exponent)M") }
    guard exponent < 0 else { return .literal("\(sign)\(digits)\(String(repeating: "0", count: exponent))M") }
    let padded = String(repeating: "0", count: max(0, 1 - exponent - digits.count)) + digits
    return .literal("\(sign)\(padded.dropLast(-exponent)).\(padded.suffix(-exponent))M")
  }

  /// Whether this is a single value that can be compared with others.
  var isScalar: Bool {
    switch self {
    case .nil, .integer, .literal, .keyword, .string: true
    case .tagged(_, let value): value.isScalar
    case .vector, .opaque: false
    }
  }

  /// The elements of a two-element vector.
  var pair: (first: EDN, second: EDN)? {
    if case .vector(let values) = self, values.count == 2 { (values[0], values[1]) } else { nil }
  }

  var keyword: String? {
    if case .keyword(let name) = self { name } else { nil }
  }
}

extension EDN: CustomStringConvertible {
  /// The value on one line, shortened for messages.
  var description: String {
    let text =
      switch self {
      case .nil: "nil"
      case .integer(let number): "\(number)"
      case .keyword(let name): ":\(name)"
      case .string(let bytes): String(decoding: bytes, as: UTF8.self).debugDescription
      case .literal(let text), .opaque(let text): text
      case .vector(let values): "[\(values.map(\.description).joined(separator: " "))]"
      case .tagged(let tag, let value): "#\(tag) \(value)"
      }
    let isPrintable = text.utf8.allSatisfy { (0x20..<0x7F).contains($0) }
    return (isPrintable ? text : text.singleLine).shortened(to: 80)
  }
}

extension UInt8 {
  var isDigit: Bool { self >= UInt8(ascii: "0") && self <= UInt8(ascii: "9") }

  /// Whether this is whitespace within a line.
  var isBlank: Bool { self == UInt8(ascii: " ") || self == UInt8(ascii: "\t") || self == UInt8(ascii: "\r") }
}
