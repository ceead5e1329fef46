import Console

/// A `manual.csv` with an empty row for each student. It has no effect until the instructor enters something.
struct ManualTemplate {
  private static let headings = [
    "student", "name (ignored)", ManualColumns.unsetAnswers, ManualColumns.adjustment, "comment", "days late",
    "extension (days)",
    "team",
  ]

  let gradebook: Gradebook

  /// The file starts with a byte order mark, without which Excel misreads names that are not ASCII.
  var text: String {
    let empty = Array(repeating: "", count: Self.headings.count - 2)
    let rows = gradebook.students.map {
      [$0.identifier.escapingFormulas, $0.row.student.singleLine.escapingFormulas] + empty
    }
    return "\u{FEFF}" + ValueTable(rows: [Self.headings] + rows).text
  }

  /// Whether a table is a template in which nothing has been entered.
  static func matches(_ table: ValueTable) -> Bool {
    // Version 6 did not state the unit of the adjustment.
    table.rows.first?.map { $0 == "adjustment" ? ManualColumns.adjustment : $0 } == headings
      && table.rows.dropFirst().allSatisfy { $0.count == headings.count && $0.dropFirst(2).allSatisfy(\.isEmpty) }
  }

  /// Removes the apostrophes that keep a spreadsheet from evaluating a student's name.
  static func unescaped(_ cell: String) -> String {
    guard cell.contains("'") else { return cell }
    return cell.replacing(/(^|;)'(?="*[-=+@])/.matchingSemantics(.unicodeScalar)) { $0.1 }
  }
}

extension Gradebook {
  /// One row for each student who can be given points, with the text that identifies them in `manual.csv`.
  var students: [(identifier: String, row: Row)] {
    let excluded = Set(entries.filter { $0.match == .ignored }.map(\.name))
    var seen: Set<ManualAssignment.Owner> = []
    // Of several attempts, the last row has the latest.
    return rows.reversed().compactMap { row -> (identifier: String, row: Row)? in
      let isListed = row.studentIndex != nil || row.grade.map { !excluded.contains($0.submission) } == true
      guard isListed, let owner = row.owner, seen.insert(owner).inserted else { return nil }
      let author = row.studentIndex == nil ? row.grade?.author : nil
      let identifiers = row.studentIndex.flatMap { roster?.identifiers(of: $0) } ?? []
      let names = identifiers + [author?.account, row.student, row.grade?.submission].compactMap(\.self)
      let unambiguousName = names.first { (try? owners.owners(named: $0)) == [owner] }
      return (unambiguousName ?? row.student, row)
    }.reversed()
  }
}
