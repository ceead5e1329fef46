import Console

/// A canonical Huffman code, which is fully determined by its code lengths (RFC 1951, section 3.2.2). Codes of equal
/// length are consecutive numbers in symbol order, and follow the shorter codes.
struct HuffmanCode {
  private static let maxCodeLength = 15

  /// The number of symbols for each code length.
  private let counts: [Int]
  /// The symbols that have a code, in the order of their codes.
  private let symbols: [Int]

  /// Builds the code from each symbol's code length. A length of 0 means that the symbol is unused.
  init(lengths: ArraySlice<Int>) {
    var counts = [Int](repeating: 0, count: Self.maxCodeLength + 1)
    for length in lengths where length > 0 { counts[length] += 1 }
    var next = counts.indices.map { counts[..<$0].reduce(0, +) }
    var symbols = [Int](repeating: 0, count: counts.reduce(0, +))
    for (symbol, length) in zip(0..., lengths) where length > 0 {
      symbols[next[length]] = symbol
      next[length] += 1
    }
    self.counts = counts
    self.symbols = symbols
  }

  /// Whether the code is valid. An oversubscribed code would be ambiguous, and an incomplete one is allowed only if it
  /// has at most one symbol (section 3.2.7).
  var isValid: Bool {
    let unusedCodes = counts.dropFirst().reduce(1) { $0 < 0 ? $0 : 2 * $0 - $1 }
    return unusedCodes == 0 || unusedCodes > 0 && symbols.count <= 1
  }

  /// Decodes the next symbol. Codes are stored most significant bit first.
  func next(from input: inout BitReader) throws(Unreadable) -> Int {
    var code = 0
    var first = 0
    var symbolOffset = 0
    for length in 1...Self.maxCodeLength {
      code |= try input.bits(1)
      let count = counts[length]
      if code - first < count { return symbols[symbolOffset + code - first] }
      symbolOffset += count
      first = (first + count) << 1
      code <<= 1
    }
    throw .damaged("invalid code")
  }
}

extension HuffmanCode {
  /// The fixed Huffman codes (section 3.2.6).
  static let fixedLiterals = HuffmanCode(lengths: (0..<288).map(fixedCodeLength)[...])
  static let fixedDistances = HuffmanCode(lengths: [Int](repeating: 5, count: 32)[...])

  private static func fixedCodeLength(of symbol: Int) -> Int {
    switch symbol {
    case ..<144: 8
    case ..<256: 9
    case ..<280: 7
    default: 8
    }
  }
}
