import Console
import Course

/// The student's labs as they were handed out, which tell what the student has written.
struct StarterCode {
  private let lesson: Lesson
  let checkout: Checkout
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

  func origin(of function: SourceFunction) -> SourceFunction.Origin {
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

  /// Returns the functions that the student has written, each once, with their holes.
  func written(among functions: [SourceFunction]) -> [ExecutedFunctions.Function] {
    functions.reduce(into: []) { written, function in
      let path = function.path(in: checkout.root)
      // The accessors of a property start on the same line.
      let isNew = !written.contains { $0.path == path && $0.lines.lowerBound == function.line }
      guard isNew, path.hasPrefix("Labs/"), origin(of: function) != .given else { return }
      written.append(
        ExecutedFunctions.Function(
          name: function.qualifiedName, path: path, lines: function.line...function.lastLine,
          holes: function.holes(in: texts[path] ?? "")))
    }
  }
}
