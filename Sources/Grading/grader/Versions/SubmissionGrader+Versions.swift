import Course

/// Withholds the marks that this version of the course cannot give.
extension SubmissionGrader {
  /// The first version whose labs are sure to compile with this one.
  private static let oldestCompatibleVersion = CourseVersion(rawValue: 6)
  /// Names in the labs of version 1, which identify lab files that come without a record of their version.
  private static let version1Names = ["func campaign", "Outline", "struct Configurations", "WaitingClients"]

  /// Grades each lab of the plan with `grade`. An older lab that does not compile may be correct, so it gets no mark.
  func gradeLabs(of submission: Submission, with grade: (GradingTarget) throws -> LabGrade) rethrows -> [LabGrade] {
    if let newer = submission.newerVersion {
      return plan.targets.map { withhold($0, newer.tooNewMessage(of: "the submission")) }
    }
    let version = Self.oldestCompatibleVersion
    return try plan.targets.map { target in
      let lab = try grade(target)
      let code = submission.files(of: target.lesson).values.joined()
      let isOlder = submission.origin.map { $0.version < version } ?? Self.version1Names.contains { code.contains($0) }
      guard isOlder, lab.compilerOutput != nil else { return lab }
      return withhold(
        target,
        "it was written for an earlier version of the course, and does not compile with this one. Grade it with version"
          + " \(version), whose commit is in Notes/CHANGELOG.md")
    }
  }

  private func withhold(_ target: GradingTarget, _ reason: String) -> LabGrade {
    LabGrade(withheld: target, because: reason, reference: references[target.lesson] ?? ReferenceResults())
  }
}
