import Console
import Course

/// Grades from older tests, and grades that are withheld because of a submission's version.
extension LabGrade {
  /// The suffix of the remark on every grade from older tests. Stored grades contain it, so it must not change.
  static let olderTests = "not the current ones"

  /// A lab that gets no mark, although its code may be right.
  init(withheld target: GradingTarget, because reason: String, reference: ReferenceResults) {
    self.init(
      lesson: target.lesson.number, title: target.lesson.title, stack: target.stack, state: .withheld(reason),
      tests: TestGrade.notRun(reference))
  }

  var isWithheld: Bool { if case .withheld = state { true } else { isHeld } }

  /// The points and the maximum, as in `3 of 5`.
  var score: String { isWithheld ? "no mark" : "\(points) of \(of)" }

  /// The same with its unit, as in `3 of 5 points`.
  var total: String { isWithheld ? score : "\(points) of \(counted(of, "point"))" }
}

extension SubmissionGrade {
  /// Whether the total is unknown, because a lab that counts has no mark.
  var isWithheld: Bool { labs.contains { $0.counts && $0.isWithheld } }

  var score: String { isWithheld ? "no mark" : "\(points) of \(of)" }
  var total: String { isWithheld ? score : "\(points) of \(counted(of, "point"))" }

  /// The oldest version whose tests gave any of the points.
  var testsVersion: CourseVersion { labs.map(\.testsVersion).min() ?? .current }
}
