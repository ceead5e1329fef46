import Console

/// Decompresses DEFLATE data (RFC 1951). For any input, it either throws or produces output within the limit, in time
/// proportional to the size of the input and the output.
struct Inflate {
  /// The decompressed data.
  private(set) var output: [UInt8] = []
  /// The index of the first input byte after the compressed data.
  var end: Int { input.offset }

  private var input: BitReader
  private let limit: Int

  /// Decompresses the data at the start of a slice, and throws if the output would exceed the limit.
  init(_ compressed: ArraySlice<UInt8>, limit: Int) throws(Unreadable) {
    input = BitReader(compressed)
    self.limit = limit
    // The first bit of each block marks the final block (section 3.2.3).
    while try input.bits(1) == 0 { try decodeBlock() }
    try decodeBlock()
  }

  private mutating func decodeBlock() throws(Unreadable) {
    switch try input.bits(2) {
    case 0: try decodeStoredBlock()
    case 1: try decodeSymbols(literals: .fixedLiterals, distances: .fixedDistances)
    case 2: try decodeDynamicBlock()
    default: throw .damaged("unknown block type")
    }
  }

  /// Reads a stored block: its length, the one's complement of the length, and the data (section 3.2.4).
  private mutating func decodeStoredBlock() throws(Unreadable) {
    let header = try input.alignedBytes(4)
    let length = header.number(at: 0, bytes: 2)
    guard length ^ 0xFFFF == header.number(at: 2, bytes: 2) else { throw .damaged("invalid block length") }
    let bytes = try input.alignedBytes(length)
    try checkLimit(for: length)
    output += bytes
  }

  /// Decodes symbols until the end of the block (section 3.2.3). Symbols up to 255 are literal bytes, and higher ones
  /// are the lengths of back-references.
  private mutating func decodeSymbols(literals: HuffmanCode, distances: HuffmanCode) throws(Unreadable) {
    while true {
      let symbol = try literals.next(from: &input)
      if symbol == Self.endOfBlock { return }
      if symbol < Self.endOfBlock {
        try checkLimit(for: 1)
        output.append(UInt8(symbol))
      } else {
        let length = try value(of: symbol - 257, in: Self.lengths)
        let distance = try value(of: try distances.next(from: &input), in: Self.distances)
        try copy(length, from: distance)
      }
    }
  }

  /// Expands a back-reference. The source may overlap the bytes that are being written, which repeats them.
  private mutating func copy(_ length: Int, from distance: Int) throws(Unreadable) {
    guard distance <= output.count else { throw .damaged("back-reference before the start of the data") }
    try checkLimit(for: length)
    let start = output.count - distance
    for index in start..<start + length { output.append(output[index]) }
  }

  private func checkLimit(for count: Int) throws(Unreadable) {
    guard count <= limit - output.count else { throw .tooLarge(limit: limit) }
  }
}

extension Inflate {
  private static let endOfBlock = 256

  /// The range of values that a symbol encodes: a base value, and the number of extra bits that give the offset.
  private struct Range {
    let base: Int
    let bits: Int
  }

  /// Builds consecutive ranges with these numbers of extra bits.
  private static func ranges(from base: Int, bits: [Int]) -> [Range] {
    var next = base
    return bits.map { bits in
      defer { next += 1 << bits }
      return Range(base: next, bits: bits)
    }
  }

  /// The tables of section 3.2.5. The longest length, 258, has a symbol of its own.
  private static let lengths =
    ranges(from: 3, bits: (0..<28).map { max(0, $0 / 4 - 1) }) + [Range(base: 258, bits: 0)]
  private static let distances = ranges(from: 1, bits: (0..<30).map { max(0, $0 / 2 - 1) })

  private mutating func value(of symbol: Int, in table: [Range]) throws(Unreadable) -> Int {
    guard symbol < table.count else { throw .damaged("invalid code") }
    return table[symbol].base + (try input.bits(table[symbol].bits))
  }
}

extension Inflate {
  /// The order in which the lengths of the code length alphabet are stored, most common first (section 3.2.7).
  private static let codeLengthOrder = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15]

  /// Reads a block with dynamic Huffman codes (section 3.2.7). The codes are stored as code lengths, which are
  /// themselves Huffman-coded.
  private mutating func decodeDynamicBlock() throws(Unreadable) {
    let literalCount = try input.bits(5) + 257
    let distanceCount = try input.bits(5) + 1
    let lengthCount = try input.bits(4) + 4
    var lengths = [Int](repeating: 0, count: Self.codeLengthOrder.count)
    for symbol in Self.codeLengthOrder.prefix(lengthCount) { lengths[symbol] = try input.bits(3) }
    let all = try codeLengths(literalCount + distanceCount, in: try validatedCode(lengths[...]))
    guard all[Self.endOfBlock] > 0 else { throw .damaged("missing end-of-block code") }
    try decodeSymbols(
      literals: try validatedCode(all[..<literalCount]), distances: try validatedCode(all[literalCount...]))
  }

  private func validatedCode(_ lengths: ArraySlice<Int>) throws(Unreadable) -> HuffmanCode {
    let code = HuffmanCode(lengths: lengths)
    guard code.isValid else { throw .damaged("invalid Huffman code") }
    return code
  }

  /// Reads code lengths. A symbol up to 15 is a length, and the others repeat the previous length or zero.
  private mutating func codeLengths(_ count: Int, in code: HuffmanCode) throws(Unreadable) -> [Int] {
    var lengths: [Int] = []
    while lengths.count < count {
      switch try code.next(from: &input) {
      case 16:
        guard let last = lengths.last else { throw .damaged("back-reference before the start of the data") }
        lengths += [Int](repeating: last, count: try input.bits(2) + 3)
      case 17: lengths += [Int](repeating: 0, count: try input.bits(3) + 3)
      case 18: lengths += [Int](repeating: 0, count: try input.bits(7) + 11)
      case let length: lengths.append(length)
      }
    }
    guard lengths.count == count else { throw .damaged("invalid Huffman code") }
    return lengths
  }
}
