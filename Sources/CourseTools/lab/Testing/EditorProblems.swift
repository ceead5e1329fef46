import Course

/// Open holes and failed tests in lines like those of a compiler: an editor puts them into its list of problems.
struct EditorProblems {
  let grade: Grade
  /// What is known about the failing test that is shown, if it ended its process.
  var postMortem: PostMortem?

  /// A line for each; nothing if there is none.
  var text: String { (holes + traps + failures).joined(separator: "\n") }

  private var holes: [String] { grade.openHoles.map { "\($0.place):1: warning: hole \($0.number) is open" } }

  private var traps: [String] {
    guard let postMortem, let place = postMortem.stack.inLesson?.place else { return [] }
    return ["\(place):1: error: \(postMortem.result.death?.words ?? "")"]
  }

  private var failures: [String] {
    grade.failing.filter { $0.verdict == .failed }.compactMap { result in
      result.place.map { "\(grade.lesson.testFolder)/\($0):1: error: \(result.test): \(result.summary)" }
    }
  }
}
