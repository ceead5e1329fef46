import Console
import Course

/// Grades from older tests, and grades that are withheld because of a submission's version.
extension LabGrade {
  /// The suffix of the remark on every grade from older tests. Stored grades contain it, so it must not change.
  static let olderTests = "not the current ones"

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

extension [SubmissionGrade] {
  /// States how many of the grades come from older tests; empty if none does.
  var olderTestsNotice: String {
    let older = map(\.testsVersion).filter { $0 != .current }
    guard let version = older.first else { return "" }
    let subject = count == 1 ? "This grade comes" : "Of these grades, \(older.count) came"
    return "\(subject) from the tests of course version \(version), \(LabGrade.olderTests)."
      + (version == .first ? " Submitted code could forge the results of those tests." : "")
  }
}
