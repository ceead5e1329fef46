import Console

/// Formats grades for the terminal: one line per submission, and a final summary.
struct GradeSummary {
  let terminal: Terminal

  private static let columns = 120

  /// The progress line for a graded submission.
  func line(_ grade: SubmissionGrade, number: Int, of total: Int) -> String {
    let count = "\(number)".alignedRight(in: "\(total)".count) + "/\(total)"
    let fields = [grade.displayName.padded(to: 16), grade.total.padded(to: 17), details(of: grade).singleLine]
    return "\(count)  \(fields.joined(separator: "  ").trimmed)".shortened(to: Self.columns)
  }

  /// The failed tests of a submission, and the labs without a grade.
  private func details(of grade: SubmissionGrade) -> String {
    let state = grade.outcome == "graded" ? [] : [grade.outcome]
    let failed = grade.labs.map(\.totals).flatMap { totals in
      let names = totals.failed.isEmpty ? [] : totals.testNames.lines
      return totals.failed.filter(names.indices.contains).map { names[$0] }
    }
    let tests = failed.isEmpty ? [] : ["\(counted(failed.count, "test")) failed: \(failed.joined(separator: ", "))"]
    return (state + tests).joined(separator: "; ")
  }

  /// The summary that is printed after the last submission.
  func text(of grades: [SubmissionGrade]) -> String {
    let statistics = GradeStatistics(of: grades)
    return [
      terminal.styled(statistics.average, .bold) + ".",
      list("Most frequently failed tests:", statistics.mostFailed.map(\.description)),
      list("Needs review:", reviewItems(grades)),
      olderSubmissions(grades),
    ].filter { !$0.isEmpty }.joined(separator: "\n\n")
  }

  private func olderSubmissions(_ grades: [SubmissionGrade]) -> String {
    let count = grades.count { !$0.labsFailingNewerTests.isEmpty }
    guard count > 0 else { return "" }
    return """
      \(counted(count, "submission")) from an older version of the course lost points, possibly in tests that it lacked.
      To give the marks that the students saw, grade with that version, or enter adjustments in \(ManualFile.name).
      """
  }

  private func list(_ heading: String, _ items: [String]) -> String {
    items.isEmpty ? "" : ([heading] + items.map { "  \($0)".shortened(to: Self.columns) }).joined(separator: "\n")
  }

  /// One line for each remark that needs the instructor's attention.
  private func reviewItems(_ grades: [SubmissionGrade]) -> [String] {
    let flagged = grades.filter { !$0.reviewItems.isEmpty }
    let width = flagged.map(\.displayName.count).max() ?? 0
    return flagged.flatMap { grade in
      grade.reviewItems.map { "\(grade.displayName.padded(to: width))  \($0.singleLine)" }
    }
  }
}

extension SubmissionGrade {
  /// The name, shortened to fit its column.
  fileprivate var displayName: String { submission.singleLine.shortened(to: 32) }
}
