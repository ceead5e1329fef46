import Console

/// All grades as a table for a spreadsheet: comma-separated values, in UTF-8.
///
/// There is one row per student. Each lab has two columns, the points earned and the maximum, which are empty if that
/// lab was not graded. They are followed by the total, which excludes cumulative results, and by the result in percent
/// under the instructor's settings. The result is empty if the student has no mark.
struct GradeTable {
  private let gradebook: Gradebook
  private let columns: [LabColumn]

  init(gradebook: Gradebook) {
    self.gradebook = gradebook
    columns = LabColumn.columns(of: gradebook.grades)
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
    cells += ["points", "of", "result", "state", "submission", "remarks", "unforgeable points", "unforgeable of"]
    if gradebook.manual != nil { cells += ["answers: points", "answers: of", "adjustment", "comment"] }
    return cells
  }

  private func row(_ row: Gradebook.Row) -> [String] {
    var cells = [row.student]
    for column in columns {
      if let lab = row.grade.flatMap(column.lab(of:)) {
        cells += [lab.isWithheld ? "" : "\(lab.points)", "\(lab.of)"]
      } else {
        cells += ["", ""]
      }
    }
    guard let grade = row.grade else {
      return cells + ["", "", "", row.noResultReason, "", row.remarks.joined(separator: "; "), "", ""]
    }
    let judged = grade.labs.filter(\.counts).map(\.totals)
    let points = grade.isWithheld ? "" : "\(grade.points)"
    let remarks: [String] = row.remarks + grade.reviewWarnings + grade.explainedGaps + grade.allRemarks
    cells += [points, "\(grade.of)", row.result?.twoDecimals ?? ""]
    cells += [grade.outcome, grade.submission, remarks.joined(separator: "; ")]
    return cells + [judged.map(\.unforgeablePoints), judged.map(\.unforgeableOf)].map { "\($0.reduce(0, +))" }
  }
}

extension String {
  /// The text with an apostrophe before anything that a spreadsheet could evaluate as a formula. In locales with a
  /// decimal comma, spreadsheets start a new cell after each semicolon.
  var escapingFormulas: String {
    // A sign and a combining mark after it form one character, so this works on scalars.
    let parts = sanitized.unicodeScalars.split(separator: ";", omittingEmptySubsequences: false)
    return parts.map { part in
      let sign = part.first { $0 != "\"" }
      let isFormula = sign.map { "=+-@\t\r\n".unicodeScalars.contains($0) } ?? false
      return (isFormula ? "'" : "") + String(part)
    }.joined(separator: ";")
  }
}
