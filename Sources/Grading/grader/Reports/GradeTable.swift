import Console

/// All grades as a table for a spreadsheet: comma-separated values, in UTF-8.
///
/// A row is a student. For each lab there are two columns, the points that were earned, and of how many; they are empty
/// where a submission was not graded in that lab. Then follow the total, in which labs on a submission's own stack are
/// not, and the result in percent by the instructor's settings. The result is empty if the student has no mark.
struct GradeTable {
  private let gradebook: Gradebook
  private let columns: [LabColumn]
  private let hasRubric: Bool

  init(gradebook: Gradebook) {
    self.gradebook = gradebook
    columns = LabColumn.columns(of: gradebook.grades)
    hasRubric = gradebook.grades.contains(where: \.hasRubric)
  }

  var csv: String {
    ValueTable(rows: [heading] + gradebook.rows.map { row($0).map(\.escapingFormulas) + cells(of: $0.manual) }).text
  }

  /// The adjustment is not escaped, so that a negative one stays a number.
  private func cells(of manual: ManualPoints) -> [String] {
    guard gradebook.manual != nil else { return [] }
    let adjustment = String(manual.adjustmentText?.trimmingPrefix("+") ?? "")
    return [
      manual.answers?.compact ?? "", manual.maxAnswers?.compact ?? "", adjustment, manual.comment.escapingFormulas,
    ]
  }

  private var heading: [String] {
    var cells = ["student"]
    for column in columns { cells += ["\(column.name): points", "\(column.name): of"] }
    cells += ["points", "of", "result", "state", "submission", "remarks"]
    if hasRubric { cells += ["unforgeable points", "unforgeable of"] }
    if gradebook.manual != nil { cells += ["answers: points", "answers: of", "adjustment", "comment"] }
    return cells
  }

  private func row(_ row: Gradebook.Row) -> [String] {
    var cells = [row.student]
    for column in columns {
      let lab = row.grade.flatMap(column.lab(of:))
      cells += lab.map { [$0.isWithheld ? "" : "\($0.points)", "\($0.of)"] } ?? ["", ""]
    }
    guard let grade = row.grade else {
      cells += ["", "", "", row.noResultReason, "", row.remarks.joined(separator: "; ")]
      return hasRubric ? cells + ["", ""] : cells
    }
    let judged = grade.labs.filter(\.counts).map(\.totals)
    let points = grade.isWithheld ? "" : "\(grade.points)"
    let remarks: [String] = row.remarks + grade.reviewWarnings + grade.allRemarks
    cells += [points, "\(grade.of)", row.result?.twoDecimals ?? ""]
    cells += [grade.outcome, grade.submission, remarks.joined(separator: "; ")]
    if hasRubric {
      cells += [judged.map(\.unforgeablePoints), judged.map(\.unforgeableOf)].map { "\($0.reduce(0, +))" }
    }
    return cells
  }
}

extension String {
  /// The text as a value that no spreadsheet takes for a formula: one that looks like it begins with an apostrophe. In
  /// countries with a decimal comma spreadsheets begin a value after each semicolon.
  fileprivate var escapingFormulas: String {
    // A sign and what follows it can be one character, so scalars are looked at.
    let parts = sanitized.unicodeScalars.split(separator: ";", omittingEmptySubsequences: false)
    return parts.map { part in
      let sign = part.first { $0 != "\"" }
      let isFormula = sign.map { "=+-@\t\r\n".unicodeScalars.contains($0) } ?? false
      return (isFormula ? "'" : "") + String(part)
    }.joined(separator: ";")
  }
}
