import Console
import Foundation

/// The table in a roster file, from its header row on.
///
/// The separator, worksheet and header row are detected together. The parse with the most known headings wins.
struct RosterFile {
  let name: String
  /// The header is the first row, and all rows have its length.
  private(set) var table: ValueTable

  var headings: [String] { table.rows[0] }

  /// How many rows may be above the header.
  static let maxTitleRows = 30

  init(at file: URL, settings: GradeSettings) throws {
    guard let bytes = try? Array(Data(contentsOf: file)) else {
      throw CommandError.usage("cannot read the roster \(file.path)")
    }
    name = file.lastPathComponent
    do throws(Unreadable) {
      guard !bytes.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) else {
        throw Unreadable("it is an xls file or is password-protected; save it as CSV or xlsx, without a password")
      }
      let isWorkbook = ZipReader.recognizes(bytes)
      guard isWorkbook || settings.sheet == nil else {
        throw Unreadable("\"sheet\" is set, but this is not an xlsx file")
      }
      table = try isWorkbook ? Self.worksheet(in: bytes, settings) : Self.text(in: file, settings)
      try alignRows()
    } catch {
      throw CommandError.usage("cannot use the roster \(name): \(error.reason)")
    }
  }

  private static func text(in file: URL, _ settings: GradeSettings) throws(Unreadable) -> ValueTable {
    let tables = try ValueTable.candidateParses(of: file, encoding: settings.encoding)
    let best = tables.compactMap { CandidateParse($0, settings) }.max { $0.rank.lexicographicallyPrecedes($1.rank) }
    guard let table = try best?.checkedTable() else { throw noHeader(in: tables, settings) }
    return table
  }

  private static func worksheet(in bytes: [UInt8], _ settings: GradeSettings) throws(Unreadable) -> ValueTable {
    let all = try Workbook(bytes).sheets
    let sheets = all.filter { settings.sheet == nil || $0.name.key == settings.sheet?.key }
    if sheets.isEmpty, let wanted = settings.sheet {
      throw Unreadable("it has no sheet \(wanted.quoted), only \(listed(all.map(\.name.quoted)))")
    }
    let rosters = sheets.compactMap { sheet in CandidateParse(sheet.table, settings).map { (sheet.name.quoted, $0) } }
    guard let (_, candidate) = rosters.first else { throw noHeader(in: sheets.map(\.table), settings) }
    guard rosters.count == 1 else {
      throw Unreadable(
        "the sheets \(listed(rosters.map(\.0))) list students; choose one with \"sheet\" in the settings")
    }
    return try candidate.checkedTable()
  }

  private static func noHeader(in tables: [ValueTable], _ settings: GradeSettings) -> Unreadable {
    let rows = tables.flatMap { $0.rows.prefix(maxTitleRows) }.map { $0.filter { !$0.isEmpty } }
    guard let widest = rows.max(by: { $0.count < $1.count }) else { return Unreadable("it is empty") }
    let found = "found \(listed(widest.prefix(12).map(\.quoted)))"
    guard settings.identityHeadings.isEmpty else {
      return Unreadable("no row has the heading \(listed(settings.identityHeadings.map(\.quoted))); \(found)")
    }
    return Unreadable(
      "no row has a heading that identifies students, such as \"name\", \"id\" or \"username\"; \(found). Add a header"
        + " row, or name the column in the settings: { \"columns\": { \"id\": \"HEADING\" } }")
  }

  /// Pads short rows. A long row has an unquoted separator in it, which shifts cells into the wrong columns.
  private mutating func alignRows() throws(Unreadable) {
    let width = headings.count
    for (index, row) in table.rows.enumerated() {
      guard row.dropFirst(width).allSatisfy(\.trimmed.isEmpty) else {
        throw Unreadable(
          "line \(table.lines[index]) has \(row.count) cells, but the header has \(width); put quotes around a cell"
            + " that contains the separator, or add the missing heading")
      }
      table.rows[index] = row.prefix(width) + Array(repeating: "", count: max(0, width - row.count))
    }
  }

  /// A table, and its row that looks most like a header.
  private struct CandidateParse {
    private let fullTable: ValueTable
    private let header: Int
    /// Higher is better: the number of known headings, whether the rows fit the header, and the number of headings.
    let rank: [Int]

    init?(_ table: ValueTable, _ settings: GradeSettings) {
      let headers = table.rows.indices.prefix(maxTitleRows + 1).compactMap { index -> (index: Int, rank: [Int])? in
        let headings = table.rows[index]
        let rows = table.rows[index...]
        let known = RosterColumns.knownHeadingCount(in: rows, settings)
        guard known > 0 else { return nil }
        let fits = rows.allSatisfy { $0.count <= headings.count }
        return (index, [known, fits ? 1 : 0, headings.count { !$0.isEmpty }])
      }
      guard let header = headers.max(by: { $0.rank.lexicographicallyPrecedes($1.rank) }) else { return nil }
      fullTable = table
      self.header = header.index
      rank = header.rank
    }

    /// The table from its header on. A second, different header means that the columns change their meaning.
    func checkedTable() throws(Unreadable) -> ValueTable {
      if let defect = fullTable.syntaxError { throw Unreadable(defect) }
      func keys(_ row: [String]) -> [String] { row.map(\.key).filter { !$0.isEmpty } }
      let headings = keys(fullTable.rows[header])
      if let other = fullTable.rows.firstIndex(where: { RosterColumns.startsLikeHeader($0) && keys($0) != headings }) {
        let lines = [fullTable.lines[other], fullTable.lines[header]].sorted()
        throw Unreadable("lines \(listed(lines)) are different headers; list all students under one header")
      }
      var table = fullTable
      table.rows.removeFirst(header)
      table.lines.removeFirst(header)
      return table
    }
  }
}
