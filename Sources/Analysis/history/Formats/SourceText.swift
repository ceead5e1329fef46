/// The contents of a history file as valid UTF-8, without a byte-order mark.
struct SourceText {
  struct Line {
    let number: Int
    /// The number of blanks before `bytes`.
    let indentation: Int
    let bytes: ArraySlice<UInt8>
  }

  let bytes: [UInt8]

  /// Decodes UTF-8 or UTF-16. Lines may end in LF, CRLF or CR.
  init(_ data: [UInt8]) throws(HistoryParseError) {
    var bytes = try Self.utf8(fromUTF16: data) ?? data
    if bytes.starts(with: "\u{FEFF}".utf8) { bytes.removeFirst(3) }
    if !bytes.contains(0x0A) { bytes = bytes.map { $0 == 0x0D ? 0x0A : $0 } }
    self.bytes = bytes
    guard String(validating: bytes, as: UTF8.self) == nil else { return }
    let line = lines.first { String(validating: $0.bytes, as: UTF8.self) == nil }
    throw HistoryParseError(line: line?.number ?? 1, message: "this is not UTF-8 text; pass a text file saved as UTF-8")
  }

  /// The lines that are neither blank nor comments.
  var lines: [Line] {
    zip(1..., bytes.split(separator: 0x0A, omittingEmptySubsequences: false)).compactMap { number, line in
      let content = line.drop(while: \.isBlank)
      if content.isEmpty || content.first == UInt8(ascii: ";") { return nil }
      return Line(number: number, indentation: line.count - content.count, bytes: content)
    }
  }

  /// Returns nil unless the data starts with a UTF-16 byte-order mark or an ASCII character in UTF-16.
  private static func utf8(fromUTF16 data: [UInt8]) throws(HistoryParseError) -> [UInt8]? {
    guard data.count >= 2 else { return nil }
    let highByte: Int
    switch (data[0], data[1]) {
    case (0xFF, 0xFE), (1..., 0): highByte = 1
    case (0xFE, 0xFF), (0, 1...): highByte = 0
    default: return nil
    }
    let units = stride(from: 0, to: data.count - 1, by: 2).map {
      UInt16(data[$0 + highByte]) << 8 | UInt16(data[$0 + 1 - highByte])
    }
    guard data.count.isMultiple(of: 2), let text = String(validating: units, as: UTF16.self) else {
      throw HistoryParseError(line: 1, message: "this is not valid UTF-16 text; pass a text file saved as UTF-8")
    }
    return Array(text.utf8)
  }
}
