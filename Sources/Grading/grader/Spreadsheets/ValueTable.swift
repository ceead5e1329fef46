import Console
import Foundation

/// A table of text cells, read from and written as comma-separated values (RFC 4180).
struct ValueTable: Equatable {
  var rows: [[String]]
  /// The line of the file on which each row starts. Blank lines have no row.
  var lines: [Int] = []
  var separator: Unicode.Scalar = ","
  /// Why the text is not a well-formed table with this separator, if it is not.
  private(set) var syntaxError: String?

  init(rows: [[String]]) { self.rows = rows }

  /// Reads a file once with each separator that it might use. Excel's `sep=` line leaves only one.
  static func candidateParses(of file: URL, encoding: String.Encoding?) throws(Unreadable) -> [ValueTable] {
    let remedy = "save it as \"CSV UTF-8\", or name its \"encoding\" in the settings"
    let text = try String(reading: file, legacy: encoding, remedy: remedy)
    let declared = text.prefixMatch(of: /"?sep=(.)/)?.1.unicodeScalars.first
    let common: [Unicode.Scalar] = [",", ";", "\t", "|"]
    return (declared.map { [$0] } ?? common).map { ValueTable(reading: text, separator: $0) }
  }

  /// Reads a text with any line ending. A quoted cell may contain separators, line breaks and doubled quotes.
  init(reading text: String, separator: Unicode.Scalar = ",") {
    rows = []
    self.separator = separator
    var rest = text.unicodeScalars[...]
    var line = 1
    while !rest.isEmpty {
      let start = line
      var row = [readCell(&rest, line: &line)]
      while rest.first == separator {
        rest.removeFirst()
        row.append(readCell(&rest, line: &line))
      }
      if rest.popFirst() == "\r", rest.first == "\n" { rest.removeFirst() }
      line += 1
      guard row.contains(where: { !$0.trimmed.isEmpty }) else { continue }
      rows.append(row)
      lines.append(start)
    }
  }

  private mutating func readCell(_ rest: inout Substring.UnicodeScalarView, line: inout Int) -> String {
    var cell = String.UnicodeScalarView()
    let start = line
    let unindented = rest.drop { $0 == " " }
    var isInQuotes = unindented.first == "\""
    let isQuoted = isInQuotes
    if isQuoted { rest = unindented.dropFirst() }
    while isInQuotes, let scalar = rest.popFirst() {
      if scalar == "\n" || scalar == "\r" && rest.first != "\n" { line += 1 }
      if scalar != "\"" {
        cell.append(scalar)
      } else if rest.first == "\"" {
        cell.append(rest.removeFirst())
      } else {
        isInQuotes = false
      }
    }
    let tail = rest.prefix { $0 != separator && $0 != "\n" && $0 != "\r" }
    rest = rest[tail.endIndex...]
    let isBlank = tail.allSatisfy { $0 == " " }
    // A stray quote swallows rows up to the next quote, which is then in the middle of a cell.
    if isInQuotes || line > start && !isBlank, syntaxError == nil {
      syntaxError = "the quote on line \(start) is never closed"
    }
    if !isQuoted || !isBlank { cell += tail }
    return String(cell)
  }

  /// The table as text, with quotes where they are needed.
  var text: String {
    rows.map { $0.map(quoted).joined(separator: String(separator)) + "\r\n" }.joined()
  }

  private func quoted(_ value: String) -> String {
    // A quote and a combining mark after it form one character, so this works on scalars.
    let special = "\"\r\n".unicodeScalars + [separator]
    guard value.unicodeScalars.contains(where: special.contains) else { return value }
    let doubled = value.unicodeScalars.reduce(into: "") {
      $0.unicodeScalars.append(contentsOf: $1 == "\"" ? [$1, $1] : [$1])
    }
    return "\"\(doubled)\""
  }
}
