import Console
import Foundation

/// A grade folder's `manual.csv`, in which the instructor enters points, extensions and teams. Once anything is
/// entered, the grader never changes it.
struct ManualFile {
  struct Row {
    let line: Int
    let student: String
    /// The attempt that the row is confirmed for, if the cell names one after the student, as in `4101 #3fa2c1d0`.
    let attempt: String?
    let points: ManualPoints
    let arrangements: Arrangements
  }

  static let name = "manual.csv"
  /// A file is in format 1 unless its first line, such as `# format 2`, names another.
  static let currentFormat = 1

  let path: String
  let bytes: [UInt8]
  private(set) var maxAnswers: Double?
  /// The rows in which something is entered.
  private(set) var rows: [Row] = []
  /// Whether the file is a `ManualTemplate` in which nothing has been entered, not even a note.
  private(set) var isTemplate = false

  init(at file: URL, encoding: String.Encoding? = nil) throws {
    path = file.relativePath
    bytes = Array(try Data(contentsOf: file))
    var line: Int?
    do throws(Unreadable) {
      guard !ZipReader.recognizes(bytes) else { throw Unreadable("it is a workbook; save it as CSV") }
      let (table, header) = try Self.table(among: ValueTable.candidateParses(of: file, encoding: encoding))
      line = table.lines[header]
      let columns = try ManualColumns(table.rows[header])
      maxAnswers = columns.maxAnswers
      isTemplate = ManualTemplate.matches(table)
      for (index, row) in table.rows.enumerated() where row != table.rows[header] {
        line = table.lines[index]
        // Titles are skipped, but sorting a sheet can also move students above the header.
        let hasNumber = zip(columns.roles, row).contains { ManualColumns.numeric.contains($0) && $1.number != nil }
        if index < header, !hasNumber, columns.cell(.team, in: row).isEmpty { continue }
        let student = ManualTemplate.unescaped(columns.cell(.student, in: row))
        guard row.count >= columns.roles.count || !student.contains(where: ";\t".contains) else {
          throw Unreadable("use the header's separator")
        }
        let points = try columns.points(in: row, separator: table.separator)
        let arrangements = try columns.arrangements(in: row)
        guard !points.isBlank || !arrangements.isBlank || row.count == 1 else { continue }
        guard !student.isEmpty else { throw Unreadable("the student is missing") }
        let confirmed = student.contains("#") ? student.wholeMatch(of: /(.*\S)\s+#([0-9a-fA-F]{8})/) : nil
        rows.append(
          Row(
            line: table.lines[index], student: confirmed.map { String($0.1) } ?? student,
            attempt: confirmed?.2.lowercased(), points: points, arrangements: arrangements))
      }
    } catch {
      throw CommandError.usage("\(path)\(line.map { ", line \($0)" } ?? ""): \(error.reason)")
    }
  }

  /// Finds the separator and the header row together, like `RosterFile`.
  private static func table(among tables: [ValueTable]) throws(Unreadable) -> (ValueTable, header: Int) {
    if let format = tables[0].rows.first?[0].prefixMatch(of: /(?i)\W*format (\d+)/)?.1, Int(format) != currentFormat {
      throw Unreadable("it is in format \(format), but this version reads format \(currentFormat); update the course")
    }
    let candidates = tables.flatMap { table in
      table.rows.prefix(RosterFile.maxTitleRows + 1).enumerated().map {
        (table: table, header: $0, roles: $1.compactMap(ManualColumns.Role.init(heading:)))
      }
    }
    guard let best = candidates.filter({ $0.roles.contains(.student) }).max(by: { $0.roles.count < $1.roles.count })
    else { throw Unreadable("it needs a header row, such as \(ManualColumns.example)") }
    if let defect = best.table.syntaxError { throw Unreadable(defect) }
    return (best.table, best.header)
  }

  /// Refuses to use this file instead of another one if that would lose anything.
  func requireContents(of other: ManualFile) throws {
    guard bytes != other.bytes else { return }
    let lost = other.rows.first { row in
      !rows.contains { $0.student == row.student && $0.points == row.points && $0.arrangements == row.arrangements }
    }
    guard lost != nil || other.maxAnswers != nil && other.maxAnswers != maxAnswers else { return }
    throw CommandError.usage(
      "\(other.path)\(lost.map { ", line \($0.line)," } ?? "") differs from \(path); combine them in one of the"
        + " files, and remove the other")
  }
}
