import Console
import Course

/// The change in one submission's grade.
struct GradeChange: Equatable, Encodable {
  let submission: String
  /// The points before and after; nil where it was not graded.
  let before: Int?
  let after: Int?
  /// The maximum points before and after.
  let beforeOf: Int?
  let afterOf: Int?
  /// The course versions of the tests that awarded the points before and after.
  let beforeTestsVersion: CourseVersion?
  let afterTestsVersion: CourseVersion?
  /// False if a lab was graded with the tests of two different versions, in which case its tests are not compared.
  var isComparable = true
  /// The tests that failed before, and pass now.
  var passing: [String] = []
  /// The tests that passed before, and fail now.
  var failing: [String] = []

  /// The changes of all submissions, largest first.
  static func changes(from old: [SubmissionGrade], to new: [SubmissionGrade]) -> [GradeChange] {
    let oldByName = Dictionary(grouping: old, by: \.submission)
    let newByName = Dictionary(grouping: new, by: \.submission)
    let changes = Set(oldByName.keys).union(newByName.keys).map { name in
      GradeChange(of: name, from: oldByName[name]?.first, to: newByName[name]?.first)
    }
    return changes.filter(\.hasChanges).sorted { ($1.magnitude, $0.submission) < ($0.magnitude, $1.submission) }
  }

  private init(of submission: String, from old: SubmissionGrade?, to new: SubmissionGrade?) {
    self.submission = submission
    before = old?.points
    after = new?.points
    beforeOf = old?.of
    afterOf = new?.of
    beforeTestsVersion = old?.testsVersion
    afterTestsVersion = new?.testsVersion
    guard let old, let new else { return }
    let differing = old.labs.filter { (LabColumn(of: $0).lab(of: new) ?? $0).testsVersion != $0.testsVersion }
    isComparable = differing.isEmpty
    let earlier = old.passedTests(outside: differing)
    let later = new.passedTests(outside: differing)
    passing = later.subtracting(earlier).sorted()
    failing = earlier.subtracting(later).sorted()
  }

  private var hasChanges: Bool {
    before != after || beforeOf != afterOf || !passing.isEmpty || !failing.isEmpty || !isComparable
  }

  /// The absolute change in points.
  private var magnitude: Int { abs((after ?? 0) - (before ?? 0)) }

  var description: String {
    func text(_ points: Int?, of maximum: Int?, _ version: CourseVersion?) -> String? {
      guard let points, let maximum, let version else { return nil }
      return "\(points) of \(maximum)" + (version == .current ? "" : " (tests of version \(version))")
    }
    let before = text(before, of: beforeOf, beforeTestsVersion)
    let after = text(after, of: afterOf, afterTestsVersion)
    let points =
      switch (before, after) {
      case (let before?, let after?): "\(before) → \(after) points"
      case (let before?, nil): "\(before) points before, not graded again"
      case (nil, let after): "\(after ?? "0") points, not graded before"
      }
    let tests = [("passing", passing), ("failing", failing)].compactMap { outcome, names in
      names.isEmpty ? nil : "now \(outcome): \(listed(names))"
    }
    let caveat = isComparable ? [] : ["different tests, not comparable"]
    return "\(submission.singleLine)  \(([points] + caveat + tests).joined(separator: "; "))"
  }
}

extension SubmissionGrade {
  /// The tests that the submission passes, each labeled with its lab.
  fileprivate func passedTests(outside excluded: [LabGrade]) -> Set<String> {
    let labs = labs.filter { !excluded.map(\.name).contains($0.name) }
    return Set(labs.flatMap { lab in lab.tests.filter(\.passed).map { "\($0.test) (\(lab.name))" } })
  }
}
