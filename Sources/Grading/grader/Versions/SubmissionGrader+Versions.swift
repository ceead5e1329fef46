import Course

/// Withholds the marks that this version of the course cannot give.
extension SubmissionGrader {
  /// The first version whose labs are sure to compile with this one.
  private static let oldestCompatibleVersion = CourseVersion(rawValue: 6)

  /// Grades each lab of the plan with `grade`. An older lab that does not compile may be correct, so it gets no mark.
  func gradeLabs(of submission: Submission, with grade: (GradingTarget) throws -> LabGrade) rethrows -> [LabGrade] {
    if let newer = submission.newerVersion {
      return plan.targets.map { withhold($0, newer.tooNewMessage(of: "the submission")) }
    }
    let version = Self.oldestCompatibleVersion
    return try plan.targets.map { target in
      let lab = try grade(target)
      guard let errors = lab.compilerOutput else { return lab }
      guard submission.origin.map({ $0.version < version }) ?? Self.namesOlderAPI(errors) else { return lab }
      return withhold(
        target,
        "it was written for an earlier version of the course, and does not compile with this one. Grade it with version"
          + " \(version), whose commit is in Notes/CHANGELOG.md")
    }
  }

  /// Whether the compiler rejected a name that was removed or renamed. Lab files alone record no version.
  private static func namesOlderAPI(_ errors: String) -> Bool {
    errors.contains(
      /(member|argument|type) '(kept|place|way|patience|largestLog|largestSnapshot|longestRetry|maxKeyLength|Reader)'/)
  }

  private func withhold(_ target: GradingTarget, _ reason: String) -> LabGrade {
    LabGrade(withheld: target, because: reason, reference: references[target.lesson] ?? ReferenceResults())
  }
}
