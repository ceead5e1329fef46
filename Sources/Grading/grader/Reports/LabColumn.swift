/// A lab as a column of a table of all submissions.
struct LabColumn: Hashable {
  let lesson: Int
  let stack: LabGrade.Stack

  init(of lab: LabGrade) {
    lesson = lab.lesson
    stack = lab.stack
  }

  /// The labs that any of the submissions was graded in, in the order of the lessons.
  static func columns(of grades: [SubmissionGrade]) -> [LabColumn] {
    Set(grades.flatMap(\.labs).map(LabColumn.init)).sorted { $0.sortKey < $1.sortKey }
  }

  private var sortKey: (Int, Int) { (lesson, stack == .own ? 1 : 0) }

  var name: String { "lab \(lesson)\(stack == .own ? ", own stack" : "")" }

  func lab(of grade: SubmissionGrade) -> LabGrade? { grade.labs.first { LabColumn(of: $0) == self } }
}
