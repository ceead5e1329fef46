import Console
import Course

/// A student's feedback page: the mark and its reasons, then each lab's tests and one failure report per cause.
struct GradePage {
  var grade: SubmissionGrade
  /// The gradebook rows for which the submission counts; empty until the gradebook is written.
  var rows: [Gradebook.Row] = []
  var settings = GradeSettings()

  /// The page for upload, without the labs' remarks, which are for the instructor, or anything about a single member
  /// of a team. Nil if there is nothing to remove.
  var redacted: GradePage? {
    guard rows.count > 1 || grade.labs.contains(where: { !$0.remarks.isEmpty }) else { return nil }
    var page = self
    for index in grade.labs.indices { page.grade.labs[index].remarks = [] }
    if !rows.haveSameFeedback {
      page.rows = []
      page.grade.remarks.append("this is the team's mark for the tests; your own mark is in the gradebook")
    } else if rows.count > 1 {
      page.rows = [rows[0]]
      page.rows[0].student = grade.author.student
    }
    return page
  }

  var html: String {
    let name = rows.isEmpty ? grade.submission : listed(rows.map(\.student))
    let summary = MarkSummary(grade: grade, rows: rows, settings: settings)
    return Page(
      title: "\(name): \(summary.markText)",
      content: """
        <h1>\(name)</h1>
        \(summary.markup)
        <p class="faint">\([grade].olderTestsNotice)</p>
        \(Self.remarks(grade.remarks))
        \(overview)
        \(grade.labs.map(section))
        <p class="faint">Submission: \(grade.submission). \
        Isolation: \(grade.isolation?.description ?? "not recorded"). Digest: \(grade.digest)</p>
        """
    ).html
  }

  private static func remarks(_ remarks: [String]) -> [Markup] {
    remarks.map { "<p class=\"remark\"><b>Note:</b> \($0)</p>" }
  }

  /// A table with one row per lab, omitted if there is only one lab.
  private var overview: Markup {
    guard grade.labs.count > 1 else { return "" }
    let rows: [Markup] = grade.labs.map { lab in
      """
      <tr><td><a href="#\(lab.anchor)">\(lab.name)</a></td><td>\(lab.title)</td>\
      <td class="number">\(lab.score)\(lab.uncountedSuffix)</td>\
      <td class="number">\(lab.passed) of \(lab.tests.count)</td>\
      <td class="number">\(lab.seconds.twoDecimals) s</td><td>\(lab.outcome.excerpt(of: 400))</td></tr>
      """
    }
    return """
      <div class="wide"><table>
      <tr><th>Lab</th><th></th><th class="number">Points</th><th class="number">Tests</th>\
      <th class="number">Time</th><th>State</th></tr>
      \(rows)
      </table></div>
      """
  }

  private func section(_ lab: LabGrade) -> Markup {
    """
    <h2 id="\(lab.anchor)">Lab \(lab.lesson): \(lab.title)</h2>
    <p>\(lab.total)\(lab.uncountedSuffix), \(lab.passed) of \(counted(lab.tests.count, "test"))\
    \(stackDescription(of: lab)).</p>
    \(state(of: lab))
    \(Self.remarks(lab.remarks))
    \(lab.wasRun ? LabTable(lab: lab).markup : "")
    \(lab.causes.map { reports(of: $0, in: lab) })
    \(lab.answers.map { "<h3>Written answers</h3>\n<pre class=\"answers\">\($0)</pre>" as Markup } ?? "")
    """
  }

  /// One report in full, and the others of the same cause on request.
  private func reports(of cause: FailureCause, in lab: LabGrade) -> Markup {
    let reports = cause.tests.map { FailureSection(test: $0, lab: lab).markup }
    guard reports.count > 1 else { return reports[0] }
    return """
      \(reports[0])
      <details><summary>\(counted(reports.count - 1, "more test")) with the same cause</summary>
      \(Array(reports.dropFirst()))
      </details>
      """
  }

  /// Describes which implementation of the earlier lessons the lab was built on.
  private func stackDescription(of lab: LabGrade) -> String {
    if let phrase = lab.ownLabsPhrase { return ", \(phrase)" }
    return switch lab.stack {
    case .own: ", built on the submission's own earlier labs"
    case .reference:
      Lesson.all.contains { $0.number == lab.lesson && $0.requires.isEmpty }
        ? "" : ", built on the reference solutions for earlier labs"
    }
  }

  private func state(of lab: LabGrade) -> Markup {
    switch lab.state {
    case .graded: ""
    case .missing, .stopped, .withheld: "<p class=\"bad\">\(lab.outcome)</p>"
    case .notCompiled(let output):
      "<p class=\"bad\">The files do not compile.</p>\n<pre>\(output.excerpt(of: 12_000))</pre>"
    }
  }
}

extension LabGrade {
  /// The HTML anchor of the lab.
  fileprivate var anchor: String { "lab-\(lesson)-\(stack.rawValue)" }

  /// The HTML anchor of a failed test.
  func anchor(of test: TestGrade) -> String { "\(anchor)-\(test.test)" }
}

/// A table with one row for each of a lab's tests.
private struct LabTable {
  let lab: LabGrade
  private let blocked: [String]

  init(lab: LabGrade) {
    self.lab = lab
    blocked = lab.blockedTests.map(\.test)
  }

  var markup: Markup {
    """
    <details><summary>All tests\(lab.rubric == nil ? "" : ", with their points before the rubric is applied")</summary>
    <div class="wide"><table>
    <tr><th></th><th class="number">Points</th><th class="number">Seeds</th><th class="number">Time</th>\
    <th>Test</th><th></th></tr>
    \(lab.tests.map(row))
    </table></div>
    </details>
    """
  }

  private func row(_ test: TestGrade) -> Markup {
    let failureStyle = test.wasRun ? "bad" : "faint"
    let style = test.passed ? "good" : failureStyle
    return """
      <tr><td class="verdict \(style)">\(test.verdict)</td>\
      <td class="number">\(test.points) of \(test.of)</td><td class="number">\(test.seeds)</td>\
      <td class="number">\(test.seconds.twoDecimals) s</td><td>\(name(of: test))</td>\
      <td>\(test.title) <span class="faint">\(test.section)\(test.isReported ? ", self-reported" : "")\
      \(test.traits.contains(.hidden) ? ", hidden" : "")\(lab.isWithdrawn(test) ? ", withdrawn" : "")</span></td></tr>
      """
  }

  /// The test's name, linked to its failure report if it has one.
  private func name(of test: TestGrade) -> Markup {
    test.passed || !test.wasRun || blocked.contains(test.test) || lab.isWithdrawn(test)
      ? "\(test.test)" : "<a href=\"#\(lab.anchor(of: test))\">\(test.test)</a>"
  }
}

/// The failure report of a test.
private struct FailureSection {
  let test: TestGrade
  let lab: LabGrade

  var markup: Markup {
    """
    <h3 id="\(lab.anchor(of: test))"><span class="bad">FAIL</span> \(test.test): \(test.title)</h3>
    \(paragraph(test.headline))
    \(verbatim(test.report))
    \(paragraph(test.failedRunsList))
    \(paragraph(test.additionalReplayCommand.map { _ in "To replay this failure:" }))
    \(verbatim(test.additionalReplayCommand))
    """
  }

  private func paragraph(_ text: String?) -> Markup {
    text.map { "<p>\($0.excerpt(of: 1_000).withCodeSpans)</p>" } ?? ""
  }

  private func verbatim(_ text: String?) -> Markup {
    text.map { "<pre>\($0.excerpt(of: 12_000))</pre>" } ?? ""
  }
}
