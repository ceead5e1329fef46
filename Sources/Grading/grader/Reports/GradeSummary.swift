import Console

/// Formats grades for the terminal: one line per submission, and a final summary.
struct GradeSummary {
  let terminal: Terminal

  private static let columns = 120
  /// An item for review may take several rows, because it ends with its cause.
  private static let maxItemLength = 4 * columns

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
    let stacks = grade.labs.compactMap { lab in lab.ownLabsPhrase.map { "\(lab.name): \($0)" } }
    return (state + stacks + tests).joined(separator: "; ")
  }

  /// The summary that is printed after the last submission.
  func text(of grades: [SubmissionGrade]) -> String {
    let statistics = GradeStatistics(of: grades)
    return [
      terminal.styled(statistics.average, .bold) + ".",
      list("Most frequently failed tests:", statistics.mostFailed.map(\.description)),
      list("Needs review:", reviewItems(grades)),
      list("Other differences from what the students saw (\(GradeReports.tableFile) has each):", gapGroups(grades)),
      rareLabs(grades),
    ].filter { !$0.isEmpty }.joined(separator: "\n\n")
  }

  /// One line for each cause of gaps that need no decision.
  private func gapGroups(_ grades: [SubmissionGrade]) -> [String] {
    var names: [String: [String]] = [:]
    for grade in grades {
      for group in Set(grade.gaps.compactMap(\.group)) { names[group, default: []].append(grade.displayName) }
    }
    return names.sorted { $0.key < $1.key }.map { "\(counted($1.count, "submission")) \($0): \(shortList($1))" }
  }

  /// Warns about each lab that most of a class lacks, since it may not have been assigned.
  private func rareLabs(_ grades: [SubmissionGrade]) -> String {
    LabColumn.columns(of: grades).filter { $0.stack == .reference && grades.count > 1 }.compactMap { column in
      let count = grades.count { column.lab(of: $0)?.state == .missing }
      guard 2 * count > grades.count else { return nil }
      return "\(count) of \(grades.count) submissions lack \(column.name). Check that --labs lists what you assigned."
    }.joined(separator: "\n")
  }

  private func list(_ heading: String, _ items: [String]) -> String {
    items.isEmpty ? "" : ([heading] + items.map { "  \($0)".shortened(to: Self.maxItemLength) }).joined(separator: "\n")
  }

  /// One line for each remark that needs the instructor's attention, or for all submissions if many share it.
  private func reviewItems(_ grades: [SubmissionGrade]) -> [String] {
    let items = grades.flatMap { grade in grade.reviewItems.map { (name: grade.displayName, text: $0.singleLine) } }
    let remarks = Set(grades.flatMap(\.allRemarks))
    let shared = Dictionary(grouping: items, by: \.text).filter { $0.value.count > 3 && remarks.contains($0.key) }
    let individual = items.filter { shared[$0.text] == nil }
    let width = individual.map(\.name.count).max() ?? 0
    return individual.map { "\($0.name.padded(to: width))  \($0.text)" }
      + shared.sorted { $0.key < $1.key }.map { "\(shortList($1.map(\.name))): \($0)" }
  }
}

extension SubmissionGrade {
  /// The name, shortened to fit its column.
  fileprivate var displayName: String { submission.singleLine.shortened(to: 32) }
}
