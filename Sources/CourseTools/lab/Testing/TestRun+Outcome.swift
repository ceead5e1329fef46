import Console
import Course

extension TestRun {
  /// The result of testing a lesson: its compile errors, or the report on its tests.
  enum Outcome {
    case broken(BrokenBuild)
    case graded(Report)
  }
}

extension TestRun.Outcome {
  /// Whether all tests passed.
  var isSuccess: Bool {
    switch self {
    case .broken: false
    case .graded(let report): report.isSuccess
    }
  }

  /// The text output with all results.
  var text: String {
    switch self {
    case .broken(let build): build.text
    case .graded(let report): report.text
    }
  }

  /// The short text output. It fits into `height` rows of the terminal, if that is given.
  func summary(fitting height: Int? = nil, on terminal: Terminal) -> String {
    switch self {
    case .broken(let build): return height.map { build.text(fitting: $0, on: terminal) } ?? build.text
    case .graded(var report):
      report.terminal = terminal
      return report.summary(fitting: height ?? Report.defaultHeight)
    }
  }

  /// The JSON output.
  var document: GradeDocument {
    switch self {
    case .broken(let broken):
      var grade = Grade(lesson: broken.lesson, source: broken.source, results: [])
      grade.mark = broken.mark
      return GradeDocument(grade, compiler: broken.output.summary)
    case .graded(let report): return GradeDocument(report.grade, ownTestErrors: report.ownTestErrors?.summary)
    }
  }
}
