import Console
import Course

/// A web page with everyone's answer to each written question, in the order of `manual.csv`.
struct AnswersPage {
  static let file = "answers.html"
  /// The number of characters that are shown of one answers file. The submission's own page has all of it.
  static let maxLength = 20_000

  /// A submission that counts, and the students whom it counts for.
  private struct Author {
    let submission: String
    var students: [String]
  }

  /// The text of each question, by lab and number.
  private let questions: [Int: [Int: String]]
  /// The answers, by submission and lab.
  private let answers: [String: [Int: WrittenAnswers]]
  private var authors: [Author] = []

  init(gradebook: Gradebook, questions: [Int: [Int: String]], answers: [String: [Int: WrittenAnswers]]) {
    self.questions = questions
    self.answers = answers
    var positions: [String: Int] = [:]
    for (identifier, row) in gradebook.students {
      guard let submission = row.grade?.submission else { continue }
      if positions[submission] == nil {
        positions[submission] = authors.count
        authors.append(Author(submission: submission, students: []))
      }
      let name = identifier == row.student ? identifier : "\(row.student) (\(identifier))"
      authors[positions[submission, default: 0]].students.append(name)
    }
  }

  var html: String {
    Page(
      title: "Written answers",
      content: """
        <h1>Written answers</h1>
        <p>Enter each student's total in <a href="\(ManualFile.name)">\(ManualFile.name)</a>, whose heading must state \
        the maximum, as in <code>answers (max 10)</code>. Then run <code>lab grade merge DIR --output DIR</code>. \
        A student's name leads to their whole file.</p>
        \(questions.keys.sorted().flatMap(sections))
        """
    ).html
  }

  private func sections(ofLab lab: Int) -> [Markup] {
    func written(by author: Author) -> WrittenAnswers? { answers[author.submission]?[lab] }
    let withAnswers = authors.filter { written(by: $0) != nil }
    let numbered = questions[lab, default: [:]].sorted { $0.key < $1.key }.map { number, question -> Markup in
      let unanswered = withAnswers.filter { written(by: $0)?.byQuestion[number] == nil }
      let elsewhere = unanswered.filter { written(by: $0)?.other.isEmpty == false }
      return """
        <h2 id="lab-\(lab)-question-\(number)">Lab \(lab), question \(number)</h2>
        <p class="faint">\(question.withCodeSpans)</p>
        \(withAnswers.map { answer(written(by: $0)?.byQuestion[number], by: $0) })
        \(list("Nothing under this number; see their other text below", elsewhere))
        \(list("Nothing under this number", unanswered.filter { written(by: $0)?.other.isEmpty != false }))
        """
    }
    let others = withAnswers.map { answer(written(by: $0)?.other, by: $0) }.filter { !$0.text.isEmpty }
    let otherText: Markup = others.isEmpty ? "" : "<h2>Lab \(lab), text that is not divided by question</h2>\n\(others)"
    return [list("No answers for lab \(lab)", authors.filter { written(by: $0) == nil })] + numbered + [otherText]
  }

  private func answer(_ text: String?, by author: Author) -> Markup {
    guard let text, !text.isEmpty else { return "" }
    return "<h3>\(link(to: author))</h3>\n<pre class=\"answers\">\(text)</pre>"
  }

  private func list(_ title: String, _ authors: [Author]) -> Markup {
    let links = authors.enumerated().map { index, author -> Markup in "\(index == 0 ? "" : "; ")\(link(to: author))" }
    return authors.isEmpty ? "" : "<p><b>\(title):</b> \(links.joined())</p>"
  }

  private func link(to author: Author) -> Markup {
    "<a href=\"\(GradeReports.folder(of: author.submission))/index.html\">\(listed(author.students))</a>"
  }
}
