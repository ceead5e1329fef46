import Console
import Course

/// The failed tests of a lab that violate the same rule. One mistake usually fails many tests.
struct FailureCause {
  /// The tests, starting with the easiest one to debug.
  let tests: [TestGrade]

  var example: TestGrade { tests[0] }

  /// The rule, its category and the number of tests.
  var title: String {
    let details = [example.category?.rawValue, counted(tests.count, "test")].compactMap(\.self)
    return "\(example.rule ?? example.test) (\(details.joined(separator: ", ")))"
  }

  /// Severe causes come first, then those that need only the student's servers, and then those that fail many tests.
  fileprivate var rank: (Int, Int, Int, String) {
    let severity = Failure.Category.allCases.firstIndex { $0 == example.category } ?? 0
    return (severity, example.peerRank, -tests.count, example.test)
  }
}

extension LabGrade {
  func isWithdrawn(_ test: TestGrade) -> Bool { rubric?.withdraws(test.test, inLab: lesson) == true }

  /// The tests that the rubric has not withdrawn.
  var activeTests: [TestGrade] { tests.filter { !isWithdrawn($0) } }

  /// The failed tests that an unfilled hole explains. A crash, or a violation that caps the mark, is reported in full.
  var blockedTests: [TestGrade] {
    let isCapped = mark?.isCapped == true
    return activeTests.filter {
      !$0.passed && !$0.holes.isEmpty && $0.inconclusive != .crash && !(isCapped && $0.category == .safety)
    }
  }

  /// The distinct causes of the other failures.
  var causes: [FailureCause] {
    let blocked = Set(blockedTests.map(\.test))
    let failed = activeTests.filter { !$0.passed && $0.wasRun && !blocked.contains($0.test) }
      .sorted { ($0.peerRank, $0.debuggingEffort) < ($1.peerRank, $1.debuggingEffort) }
    return Dictionary(grouping: failed) { [$0.rule ?? $0.test, $0.category?.rawValue] }
      .values.map(FailureCause.init).sorted { $0.rank < $1.rank }
  }
}

extension TestGrade {
  /// Sorts failures that need only the student's servers before those that involve a scripted peer.
  fileprivate var peerRank: Int { scriptedPeer == nil ? 0 : 1 }

  /// How hard the failure is to debug. A simulation with no seeds was skipped after a hang, and shows nothing.
  fileprivate var debuggingEffort: Int { seeds == 0 && failedRuns.contains(where: \.isSimulated) ? .max : seeds }
}
