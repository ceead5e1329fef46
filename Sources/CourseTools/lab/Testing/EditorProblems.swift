import Course

/// Formats open holes and failed tests as compiler diagnostics, which editors show in their list of problems.
struct EditorProblems {
  let grade: Grade
  /// The crash diagnostics for the reported test, if it terminated its process.
  var postMortem: PostMortem?
  var places = TestLocations()

  /// One diagnostic per line; empty if there are none.
  var text: String { (holes + traps + failures).joined(separator: "\n") }

  private var holes: [String] {
    grade.openHoles.map {
      "\($0.place):1: warning: hole \($0.number) is open\($0.isLeftOver ? "; delete this call" : "")"
    }
  }

  private var traps: [String] {
    guard let postMortem, let place = postMortem.culprit?.place else { return [] }
    return ["\(place):1: error: \(postMortem.result.death?.words ?? "")"]
  }

  private var failures: [String] {
    grade.allResults.filter { $0.verdict == .failed }.compactMap { result in
      places.place(of: result).map { "\($0):1: error: \(result.test): \(result.summary)" }
    }
  }
}
