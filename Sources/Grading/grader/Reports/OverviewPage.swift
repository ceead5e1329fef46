import Console

/// The overview web page of a class, with a link to each submission's page.
struct OverviewPage {
  private let gradebook: Gradebook
  private let statistics: GradeStatistics
  private let columns: [LabColumn]

  init(gradebook: Gradebook) {
    self.gradebook = gradebook
    statistics = GradeStatistics(of: gradebook.grades)
    columns = LabColumn.columns(of: gradebook.grades)
  }

  var html: String {
    Page(
      title: "Grades",
      content: """
        <h1>Grades</h1>
        <p class="total">\(statistics.average)</p>
        <p class="faint">\(gradebook.grades.olderTestsNotice)</p>
        <p><a href="\(GradeReports.tableFile)">Download all grades as CSV</a>, or \
        <a href="\(AnswersPage.file)">read the written answers</a></p>
        <div class="wide"><table>
        \(heading)
        \(gradebook.rows.map(row))
        </table></div>
        \(mostFailed)
        """
    ).html
  }

  private var heading: Markup {
    """
    <tr><th>Student</th>\(columns.map { "<th class=\"number\">\($0.name)</th>" } as [Markup])\
    <th class="number">Total</th><th class="number">Result</th><th>Remarks</th></tr>
    """
  }

  private func row(_ row: Gradebook.Row) -> Markup {
    guard let grade = row.grade else {
      let empty: [Markup] = columns.map { _ in "<td></td>" }
      return """
        <tr><td>\(row.student)</td>\(empty)<td></td><td></td><td class="bad">\(row.noResultReason)</td></tr>
        """
    }
    let labs: [Markup] = columns.map { column in
      "<td class=\"number\">\(column.lab(of: grade)?.score ?? "")</td>"
    }
    let manual = [
      row.manual.isPending ? nil : row.manual.answersText.map { "written answers: \($0)" },
      row.manual.adjustmentText.map { "adjustment: \($0)" },
      row.manual.comment.isEmpty ? nil : row.manual.comment.quoted,
    ].compactMap(\.self)
    let state = (grade.outcome == "graded" ? [] : [grade.outcome]) + manual
    let notices = grade.labs.filter(\.counts).flatMap(\.markNotices).map { String($0.dropLast()) }
    let remarks = (state + row.remarks + grade.explainedGaps + notices + grade.allRemarks).joined(separator: "; ")
      .excerpt(of: 400)
    let result: Markup = row.result.map { "<b>\($0.twoDecimals) %</b>" } ?? "<span class=\"bad\">review</span>"
    let warnings: [Markup] = grade.reviewWarnings.map { "<div class=\"bad\">review \($0.excerpt(of: 400))</div>" }
    return """
      <tr><td><a href="\(GradeReports.folder(of: grade.submission))/index.html">\(row.student)</a></td>\(labs)\
      <td class="number">\(grade.score)</td>\
      <td class="number">\(result)</td><td>\(warnings)\(remarks)</td></tr>
      """
  }

  private var mostFailed: Markup {
    let tests: [Markup] = statistics.mostFailed.map { "<li>\($0.description)</li>" }
    return tests.isEmpty ? "" : "<h2>Most frequently failed tests</h2>\n<ul>\n\(tests)\n</ul>"
  }
}
