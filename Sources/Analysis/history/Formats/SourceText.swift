/// The contents of a history file, as UTF-8.
struct SourceText {
  struct Line {
    let number: Int
    /// The number of blanks before `bytes`.
    let indentation: Int
    let bytes: ArraySlice<UInt8>
  }

  let bytes: [UInt8]

  /// Lines may end in LF, CRLF or CR.
  init(_ text: String) {
    let bytes = Array(text.utf8)
    self.bytes = bytes.contains(0x0A) ? bytes : bytes.map { $0 == 0x0D ? 0x0A : $0 }
  }

  /// The lines that are neither blank nor comments.
  var lines: [Line] {
    zip(1..., bytes.split(separator: 0x0A, omittingEmptySubsequences: false)).compactMap { number, line in
      let content = line.drop(while: \.isBlank)
      if content.isEmpty || content.first == UInt8(ascii: ";") { return nil }
      return Line(number: number, indentation: line.count - content.count, bytes: content)
    }
  }
}
