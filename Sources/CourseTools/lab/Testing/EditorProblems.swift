import Course

/// Formats open holes and failed tests as compiler diagnostics, which editors show in their list of problems.
struct EditorProblems {
  let grade: Grade
  /// The crash diagnostics for the reported test, if it terminated its process.
  var postMortem: PostMortem?
  var locations = TestLocations()

  /// One diagnostic per line; empty if there are none.
  var text: String { (holes + traps + failures).joined(separator: "\n") }

  private var holes: [String] {
    grade.openHoles.map {
      "\($0.location):1: warning: hole \($0.number) is open\($0.isLeftOver ? "; delete this call" : "")"
    }
  }

  private var traps: [String] {
    guard let postMortem, let location = postMortem.culprit?.location else { return [] }
    return ["\(location):1: error: \(postMortem.result.termination?.reason ?? "")"]
  }

  private var failures: [String] {
    grade.allResults.filter { $0.verdict == .failed }.compactMap { result in
      locations.location(of: result).map { "\($0):1: error: \(result.test): \(result.summary)" }
    }
  }
}
