import Console
import Course

/// The report for a lesson that does not compile: the compiler's errors, and which lesson's files caused them.
struct BrokenBuild {
  let output: CompilerOutput
  let lesson: Lesson
  let source: CodeSource
  /// The lesson's original files that have been deleted.
  var missing: [String] = []
  /// The maximum line width.
  var columns = Int.max
  /// The mark of a lab that passes no test; nil if only some tests were selected.
  var mark: Mark?

  /// The student's own test files.
  var ownTests: [String] = []

  /// The text output.
  var text: String { "\(output.screenful)\n\n\(conclusion)" }

  /// The first errors and the conclusion, in at most `height` rows.
  func text(fitting height: Int, on terminal: Terminal) -> String {
    let availableRows = max(2, height - terminal.height(of: conclusion) - 1)
    return terminal.truncating(
      "\(terminal.truncating(output.screenful, to: availableRows))\n\n\(conclusion)", to: height)
  }

  private var conclusion: String { ([verdict] + advice).map { $0.wrapped(to: columns) }.joined(separator: "\n\n") }

  private var advice: [String] {
    guard !missing.isEmpty else {
      if let lab = brokenLab, output.summary.contains("error: no such module") {
        return ["Of the course's modules, lab \(lab.number) may import only \(listed(lab.importableModules))."]
      }
      guard let type = output.summary.firstMatch(of: /'(Timer|Progress)' is ambiguous/)?.1 else { return [] }
      return ["Foundation has a `\(type)` too. No lab needs Foundation, so remove `import Foundation`."]
    }
    let verb = missing.count == 1 ? "is" : "are"
    return [
      "\(listed(missing)) \(verb) missing. Run `swift run lab start \(lesson.number)` to restore the original, or"
        + " `git restore` to recover your last commit."
    ]
  }

  private var brokenLab: Lesson? {
    Lesson.all.first { lesson in output.files.contains { $0.hasPrefix(lesson.labFolder + "/") } }
  }

  private var verdict: String {
    if !output.files.isEmpty, output.files.allSatisfy(ownTests.contains) { return "Your own tests do not compile yet." }
    guard source.isOwn else { return "The reference solution for lesson \(lesson.number) does not compile." }
    guard let broken = brokenLab else {
      return output.files.isEmpty
        ? "The code does not compile yet."
        : "The errors are in code that calls yours. Do not change the provided names or function signatures."
    }
    if source == .latest, !lesson.stack.contains(broken) {
      return "Your lab \(broken.number) server does not compile as lab \(lesson.number), which has no later modules."
    }
    guard lesson.prerequisites.contains(broken) else {
      return "Your code for lesson \(broken.number) does not compile yet."
    }
    return "Lesson \(lesson.number) depends on your code for lesson \(broken.number), which does not compile. Run"
      + " `swift run lab test \(broken.number)` and fix that lesson first."
  }
}
