import Console

/// What to write for a student who submitted nothing.
enum MissingWork: String, CaseIterable, Codable {
  /// Leave the cell as it is.
  case keep
  /// Write 0 into the cell if it is empty.
  case zero
}

/// The students and their marks for this assignment, for the learning system to import. An importer treats every cell
/// as a change, so whatever else the roster has is left out.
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
  /// The cells that were changed in the learning system after the grader had written them.
  private(set) var kept: [String] = []

  private let roster: Roster
  private var writtenRows: Set<Int> = []
  private let lateRows: Set<Int>

  /// Adds the marks that it writes to the gradebook's records.
  init(_ roster: Roster, of gradebook: inout Gradebook, missing policy: MissingWork) {
    self.roster = roster
    table = roster.file.table
    lateRows = Set(
      gradebook.rows.filter { $0.daysLate > 0 }.compactMap(\.studentIndex).map { roster.students[$0].rows[0] })
    let result = roster.result
    if result.isNew { table.rows = table.rows.map { $0 + [$0 == roster.file.headings ? result.heading : ""] } }
    if let row = roster.columns.pointsRow, (table.rows[row][result.index].number ?? 0) <= 0 {
      table.rows[row][result.index] = result.maxPoints.compact
    }
    for (index, outcome) in gradebook.outcomes.enumerated() {
      fill(roster.students[index], outcome, policy, &gradebook.history.records[.student(index), default: .init()].marks)
    }
    leaveOutUnwrittenMarks()
    let columns = roster.importedColumns
    // Students choose their names, and the instructor may open this file in a spreadsheet. `="007"` keeps leading zeros.
    table.rows = table.rows.map { row in
      columns.map { row[$0] }.map {
        $0 == "-" || $0.hasPrefix("=") && $0.contains(/^="\w*"$/) ? $0 : $0.escapingFormulas
      }
    }
    // Canvas accepts only commas and semicolons.
    if roster.columns.layout == .canvas, table.separator != ";" { table.separator = "," }
  }

  /// - Parameter known: see `StudentRecord.marks`.
  private mutating func fill(
    _ student: Roster.Student, _ outcome: Gradebook.Outcome, _ policy: MissingWork, _ known: inout [Double]
  ) {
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
      let points = mark.number ?? 0
      if roster.columns.layout == .moodle, points > roster.result.maxPoints {
        return toReview.append(
          "\(name): earned \(mark), but Moodle ignores a grade above the maximum; lower the adjustment")
      }
      if let existing, existing.number != points {
        guard !wasGivenElsewhere(existing, insteadOf: points, known, isLate: lateRows.contains(student.rows[0])) else {
          return kept.append("\(name): \(existing.quoted), although the submission earned \(mark)")
        }
        replaced.append("\(name): \(existing.quoted) is now \(mark)")
        if let old = existing.number, !known.contains(old) { known.append(old) }
      }
      known = known.filter { $0 != points } + [points]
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

  /// Exports may round a mark, and a late policy may have lowered it. Gradescope's cells come from its autograder.
  private func wasGivenElsewhere(_ cell: String, insteadOf mark: Double, _ known: [Double], isLate: Bool) -> Bool {
    guard let highest = known.max(), roster.columns.layout != .gradescope else { return false }
    guard let points = cell.number else { return true }
    if known.contains(where: { [$0, $0.rounded(), ($0 * 10).rounded() / 10].contains(points) }) { return false }
    return !isLate || mark == known.last || points > highest
  }

  private mutating func write(_ mark: String, for student: Roster.Student) {
    for row in student.rows { table.rows[row][roster.result.index] = mark }
    writtenRows.formUnion(student.rows)
  }

  /// Such a cell is as old as the export, and would undo a later change. Canvas imports even an empty cell, whereas
  /// Moodle's worksheet skips it. The instructor's own list stays complete.
  private mutating func leaveOutUnwrittenMarks() {
    let layout = roster.columns.layout
    let others = table.rows.indices.filter { $0 != 0 && $0 != roster.columns.pointsRow && !writtenRows.contains($0) }
    if layout == .moodle {
      for row in others { table.rows[row][roster.result.index] = "" }
    } else if [.canvas, .brightspace].contains(layout) || ResultHeading(roster.result.heading).isFromGradebook {
      for row in others.reversed() { table.rows.remove(at: row) }
    }
  }
}
