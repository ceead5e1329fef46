import Console
import Course

/// The student's labs as they were handed out, which tell what the student has written.
struct StarterCode {
  private let lesson: Lesson
  private let checkout: Checkout
  private let texts: [String: String]

  init(of grade: Grade, in checkout: Checkout) { self.init(of: grade.lesson, own: grade.own, in: checkout) }

  /// - Parameter own: the lessons that are built from the student's files.
  init(of lesson: Lesson, own: [Lesson], in checkout: Checkout) {
    self.lesson = lesson
    self.checkout = checkout
    // If the originals are unknown, every function counts as the student's.
    let files = own.flatMap { (try? LessonFiles(of: $0, in: checkout))?.files ?? [] }
    texts = Dictionary(files.map { ($0.path, $0.text ?? "") }) { first, _ in first }
  }

  func origin(of function: SourceFunction) -> FaultLocator.Origin {
    let path = function.path(in: checkout.root)
    if function.isUnchanged(in: texts[path] ?? "") { return .given }
    return path.hasPrefix(lesson.labFolder + "/") ? .lesson : .earlierLesson
  }

  /// Returns whether a warning is about a given line in an unfinished file, such as a variable that a hole would use.
  func causes(_ warning: CompilerWarning, openHoles: [OpenHole]) -> Bool {
    guard openHoles.contains(where: { $0.file == warning.path }), let original = texts[warning.path],
      let line = try? checkout.text(of: warning.path).lines.prefix(warning.line).last
    else { return false }
    return original.lines.contains(line)
  }

  func suspectFunctions(of suspects: Suspects) -> SuspectFunctions {
    let locations = suspects.functions.map {
      SuspectFunctions.FunctionLocation(
        path: $0.path(in: checkout.root), lines: $0.line...$0.lastLine, function: $0.name, hole: hole(of: $0))
    }
    return SuspectFunctions(locations: locations, hole: suspects.hole(hole))
  }

  private func hole(of function: SourceFunction) -> String? {
    function.hole(in: texts[function.path(in: checkout.root)] ?? "")
  }
}
