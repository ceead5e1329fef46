import Console
import Course

/// Grades each lab with the version of the course that it was written for, or withholds its mark.
extension SubmissionGrader {
  /// - Parameter gradeCurrent: grades a lab with the current tests.
  func gradeByVersion(
    _ submission: Submission, from seedBase: UInt64, on terminal: Terminal,
    gradeCurrent: (GradingTarget) throws -> LabGrade
  ) throws -> [LabGrade] {
    if let newer = submission.newerVersion {
      return plan.targets.map { withhold($0, newer.tooNewMessage(of: "the submission")) }
    }
    let submitted = Lesson.all.filter { !submission.files(of: $0).isEmpty }
    let versions = Dictionary(
      uniqueKeysWithValues: submitted.map { ($0, LabVersion(of: submission.files(of: $0), in: $0)) })
    let oldGrades = try gradeOld(plan.lessons.filter { versions[$0] == .first }, of: submission, seedBase, terminal)
    let hasLastOldLab = versions.contains { $0.number == LabVersion.firstLabs.upperBound && $1 == .first }
    return try plan.targets.map { target in
      let version = versions[target.lesson]
      if version == nil, hasLastOldLab, !LabVersion.firstLabs.contains(target.lesson.number) {
        return withhold(target, "written for course version 1, which ends with lab 6. Grade it with --labs 1-6")
      }
      let usedVersions = target.submittedLessons.compactMap { versions[$0] }
      if version != nil, usedVersions.contains(where: { $0 == .first }), usedVersions.contains(where: { $0 != .first })
      {
        return withhold(target, "its labs were written for different versions of the course")
      }
      let grade = try oldGrades[target] ?? gradeCurrent(target)
      guard case .mixed(let oldFiles) = version, grade.compilerOutput != nil else { return grade }
      return withhold(
        target,
        "it does not compile, and mixes current files with files of course version 1 (\(shortList(oldFiles)))."
          + " Keep the files of one version, and grade it again")
    }
  }

  /// The grades of all targets of these lessons, from the tests of version 1.
  private func gradeOld(
    _ lessons: [Lesson], of submission: Submission, _ seedBase: UInt64, _ terminal: Terminal
  ) throws -> [GradingTarget: LabGrade] {
    guard !lessons.isEmpty else { return [:] }
    terminal.printStatus("Grading the labs that were written for course version 1 …")
    var labs: [LabGrade] = []
    var failure = "that version's grader returned no grade"
    do {
      labs = try firstRelease.grade(lessons, of: submission, by: plan, from: seedBase)
    } catch let problem as CommandError {
      failure = problem.message
    }
    return plan.targets.filter { lessons.contains($0.lesson) }.reduce(into: [:]) { grades, target in
      let lab = labs.first { $0.lesson == target.lesson.number && $0.stack == target.stack }
      grades[target] =
        lab?.scaled(to: maximum(of: target.lesson))
        ?? withhold(target, "written for course version 1, but \(failure)")
    }
  }

  private func maximum(of lesson: Lesson) -> Int {
    guard plan.rubric == nil else { return 100 }
    return references[lesson]?.all.reduce(0) { $0 + $1.points } ?? 0
  }

  private func withhold(_ target: GradingTarget, _ reason: String) -> LabGrade {
    LabGrade(withheld: target, because: reason, reference: references[target.lesson] ?? ReferenceResults())
  }
}
