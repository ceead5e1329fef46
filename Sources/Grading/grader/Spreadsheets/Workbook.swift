import Console
import Foundation

/// The visible worksheets of an xlsx file (ECMA-376, part 1, chapter 18).
struct Workbook {
  private(set) var sheets: [(name: String, table: ValueTable)] = []

  init(_ bytes: [UInt8]) throws(Unreadable) {
    let entries = try ZipReader(bytes: bytes, limits: ArchiveLimits(mebibytes: 4096)).entries()
    func part(_ path: String) throws(Unreadable) -> XMLTree? {
      guard let entry = entries.first(where: { $0.path.lowercased() == path.lowercased() }) else { return nil }
      guard let tree = XMLTree(parsing: try entry.contents()) else { throw .damaged("\(path) is not valid XML") }
      return tree
    }
    guard let workbook = try part("xl/workbook.xml"), let links = try part("xl/_rels/workbook.xml.rels") else {
      throw Unreadable("it is a zip, ods or Numbers file, not an xlsx file; save it as CSV or xlsx")
    }
    let strings = try part("xl/sharedStrings.xml")?["si"].map(Self.text) ?? []
    let formats = try part("xl/styles.xml").map { NumberFormat.all(in: $0, of: workbook) } ?? []
    for sheet in workbook["sheets", "sheet"] where (sheet.attributes["state"] ?? "visible") == "visible" {
      let name = sheet.attributes["name"] ?? ""
      let target = links["Relationship"].first { $0.attributes["Id"] == sheet.attributes["id"] }?.attributes["Target"]
      guard let target, let tree = try part(target.hasPrefix("/") ? String(target.dropFirst()) : "xl/\(target)") else {
        throw .damaged("the sheet \"\(name)\" is missing")
      }
      sheets.append((name, try Self.table(of: tree, strings: strings, formats: formats)))
    }
  }

  private static func table(of sheet: XMLTree, strings: [String], formats: [NumberFormat]) throws(Unreadable)
    -> ValueTable
  {
    var cells: [Int: [Int: String]] = [:]
    var line = 0
    for row in sheet["sheetData", "row"] {
      line = row.attributes["r"].flatMap { Int($0) } ?? line + 1
      var column = -1
      for cell in row["c"] {
        column = cell.attributes["r"].flatMap { position(of: $0[...]) }?.column ?? column + 1
        let text = try value(of: cell, strings: strings, formats: formats)
        if !text.trimmed.isEmpty { cells[line, default: [:]][column] = text }
      }
    }
    // Cells that are merged vertically, such as a team's name beside its members, store their value only at the top.
    for range in sheet["mergeCells", "mergeCell"] {
      let ends = (range.attributes["ref"] ?? "").split(separator: ":").compactMap(position)
      guard ends.count == 2, let value = cells[ends[0].line]?[ends[0].column] else { continue }
      for line in cells.keys where line > ends[0].line && line <= ends[1].line { cells[line]?[ends[0].column] = value }
    }
    let width = (cells.values.flatMap(\.keys).max() ?? 0) + 1
    let lines = cells.keys.sorted()
    var table = ValueTable(rows: lines.map { line in (0..<width).map { cells[line]?[$0] ?? "" } })
    table.lines = lines
    return table
  }

  private static func value(of cell: XMLTree, strings: [String], formats: [NumberFormat]) throws(Unreadable) -> String {
    let stored = cell["v"].first?.text ?? ""
    let name = cell.attributes["r"] ?? "?"
    switch cell.attributes["t"] {
    case "inlineStr": return cell["is"].map(text).joined()
    case "b": return stored == "1" ? "TRUE" : "FALSE"
    case "s":
      guard let index = Int(stored), strings.indices.contains(index) else { throw .damaged("cell \(name) has no text") }
      return strings[index]
    case "n", nil:
      guard !stored.isEmpty || cell["f"].isEmpty else {
        throw Unreadable("the formula in cell \(name) was never calculated; open the file in a spreadsheet and save it")
      }
      let style = cell.attributes["s"].flatMap { Int($0) } ?? 0
      let format = formats.indices.contains(style) ? formats[style] : .plain
      return Double(stored).map(format.text) ?? stored
    default: return stored
    }
  }

  /// The text of a string item, which is either plain or a sequence of formatted runs.
  private static func text(of item: XMLTree) -> String {
    (item["t"] + item["r", "t"]).map(\.text).joined().replacing("_x000D_", with: "\r")
  }

  /// The position of a cell such as `AB12`. Columns count from 0.
  private static func position(of reference: Substring) -> (column: Int, line: Int)? {
    let alphabet = UInt8(ascii: "A")...UInt8(ascii: "Z")
    let letters = reference.utf8.prefix(while: alphabet.contains)
    guard (1...3).contains(letters.count), let line = Int(reference.dropFirst(letters.count)) else { return nil }
    let columnNumber = letters.reduce(0) { number, letter in number * 26 + Int(letter - alphabet.lowerBound) + 1 }
    return (columnNumber - 1, line)
  }
}
