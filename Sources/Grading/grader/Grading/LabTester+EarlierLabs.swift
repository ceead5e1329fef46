import Course

/// A lab may use code that the student has added to an earlier lab, and that the reference solutions lack.
extension LabTester {
  /// Tests the lab on the submission's own earlier labs; nil if it does not compile on those either.
  ///
  /// The reference solutions stand in for the labs that the student has not written, so compiler errors, which could
  /// quote them, are discarded.
  func testOnEarlierLabs(
    of submission: Submission, from seedBase: UInt64, reference: ReferenceResults
  ) throws -> (result: LabResult, ownLabs: [Lesson])? {
    let lesson = target.lesson
    let written = lesson.prerequisites.filter { workspace.course.hasWork(in: submission.files(of: $0), of: $0) }
    // A student who was given a lab's solution may have left their own version unfinished.
    let finished = written.filter { submission.files(of: $0).allSatisfy { OpenHole.holes(in: $1, of: $0).isEmpty } }
    var tester = try LabTester(
      of: GradingTarget(lesson: lesson, stack: .own), in: workspace, plan: plan, limits: limits)
    tester.hasReferenceBuild = false
    for candidates in finished == written ? [written] : [finished, written] {
      let ownLabs = usableLabs(candidates, of: submission)
      guard !ownLabs.isEmpty else { continue }
      let solutions = workspace.course.solutions(of: lesson.prerequisites.filter { !ownLabs.contains($0) })
      let files = (ownLabs + [lesson]).reduce(into: solutions) { files, lab in
        files.merge(submission.files(of: lab)) { _, submitted in submitted }
      }
      let result = try tester.test(files, from: seedBase, reference: reference)
      if case .notCompiled = result { continue }
      return (result, ownLabs)
    }
    return nil
  }

  /// Guided code imports the components of earlier lessons, so a lab in open form is usable only below other such labs.
  private func usableLabs(_ candidates: [Lesson], of submission: Submission) -> [Lesson] {
    let open = (candidates + [target.lesson]).filter { $0.form(of: submission.files(of: $0)) == .open }
    return candidates.filter { lab in
      !open.contains(lab) || target.lesson.stack.filter { $0.prerequisites.contains(lab) }.allSatisfy(open.contains)
    }
  }
}
