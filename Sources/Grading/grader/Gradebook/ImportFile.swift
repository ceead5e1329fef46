import Console

/// What to write for a student who submitted nothing.
enum MissingWork: String, CaseIterable, Codable {
  /// Leave the cell as it is.
  case keep
  /// Write 0 into the cell if it is empty.
  case zero
}

/// The roster with the marks filled in, for the learning system to import.
struct ImportFile {
  private(set) var table: ValueTable
  private(set) var markCount = 0
  /// The students who were given a zero for missing work.
  private(set) var zeros: [String] = []
  /// The students without a submission whose cells were not changed.
  private(set) var missing: [String] = []
  /// The students who may have submitted, but got no mark, each with the reason.
  private(set) var toReview: [String] = []
  /// The cells that already contained a different mark.
  private(set) var replaced: [String] = []

  private let roster: Roster

  init(_ roster: Roster, outcomes: [Gradebook.Outcome], missing policy: MissingWork) {
    self.roster = roster
    table = roster.file.table
    let result = roster.result
    if result.isNew { table.rows = table.rows.map { $0 + [$0 == roster.file.headings ? result.heading : ""] } }
    if let row = roster.columns.pointsRow, (table.rows[row][result.index].number ?? 0) <= 0 {
      table.rows[row][result.index] = result.maxPoints.compact
    }
    for (student, outcome) in zip(roster.students, outcomes) { fill(student, outcome, policy) }
    escapeFormulas()
    if roster.columns.layout == .canvas { adaptToCanvas() }
  }

  private mutating func fill(_ student: Roster.Student, _ outcome: Gradebook.Outcome, _ policy: MissingWork) {
    let name = student.displayName
    let existing = student.rows.map { roster.cell($0, roster.result.index) }.first { !$0.isEmpty && $0 != "-" }
    switch outcome {
    case .review(let reason): toReview.append("\(name): \(reason)\(existing.map { "; kept \($0.quoted)" } ?? "")")
    case .mark(let percent):
      let mark = (percent * roster.result.maxPoints / 100).twoDecimals
      if let existing, ["ex", "excused", "exempt"].contains(existing.key) {
        return toReview.append("\(name): kept \(existing.quoted), although the submission earned \(mark)")
      }
      let cells = Set(student.rows.map { roster.cell($0, roster.result.index) }.map(\.number))
      guard cells.count == 1 || cells == [nil, mark.number] else {
        return toReview.append(
          "\(name): earned \(mark), but \(roster.lines(student.rows)) have different marks, and may be for different"
            + " assignments; keep one row")
      }
      if let existing, existing.number != mark.number { replaced.append("\(name): \(existing.quoted) is now \(mark)") }
      write(mark, for: student)
      markCount += 1
    case .missing:
      if let reason = existing.map({ "kept \($0.quoted)" }) ?? roster.exemptionReason(of: student) {
        missing.append("\(name): \(reason)")
      } else if policy == .zero {
        write(0.twoDecimals, for: student)
        zeros.append(name)
      } else {
        missing.append(name)
      }
    }
  }

  private mutating func write(_ mark: String, for student: Roster.Student) {
    for row in student.rows { table.rows[row][roster.result.index] = mark }
  }

  /// Students choose their names and online texts, and the instructor may open this file in a spreadsheet.
  private mutating func escapeFormulas() {
    table.rows = table.rows.map { row in
      row.map { cell in
        guard let sign = cell.unicodeScalars.first, "=+-@".unicodeScalars.contains(sign) else { return cell }
        // `="007"` is how spreadsheets keep leading zeros, and "- well done" is a comment.
        let isHarmless = sign == "=" ? cell.contains(/^="\w*"$/) : !cell.contains(/\w\(|\|/)
        return isHarmless ? cell : "'" + cell
      }
    }
  }

  /// Canvas accepts only commas and semicolons as separators, and treats every unknown column as a new assignment.
  private mutating func adaptToCanvas() {
    if table.separator != ";" { table.separator = "," }
    let headings = roster.file.headings
    let added = headings.indices.filter { column in
      let isInput = column == roster.columns.group || roster.columns.lateness.contains(column)
      return isInput && headings[column].canvasAssignment == nil && headings[column].key != "section"
    }
    table.rows = table.rows.map { row in row.indices.filter { !added.contains($0) }.map { row[$0] } }
  }
}
