import Console
import Course

/// Grades a submission, with a `LabTester` for each lab.
struct SubmissionGrader: Sendable {
  let plan: GradingPlan
  /// The reference solution's results for each lesson.
  let references: [Lesson: ReferenceResults]
  var testers: [GradingTarget: LabTester] = [:]

  /// Grades all labs of the plan.
  func grade(
    _ submission: Submission, at entry: SubmissionList.Entry, on terminal: Terminal
  ) throws -> SubmissionGrade {
    let seedBase = plan.seedBase(for: entry.attempt)
    let labs = try plan.targets.map { target in
      if let problem = submission.newerVersion?.tooNewMessage(of: "the submission") {
        return LabGrade(target, .withheld(problem), reference: references[target.lesson] ?? ReferenceResults())
      }
      terminal.endProgress()
      terminal.printStatus("Grading \(target.title) …")
      var lab = try grade(target, of: submission, from: seedBase)
      lab.rubric = plan.rubric
      lab.answers = lab.counts ? submission.answers[lab.lesson] : nil
      return lab
    }
    var result = SubmissionGrade(
      submission: entry.name, digest: try plan.digest(of: submission), labs: labs,
      remarks: entry.remarks + submission.remarks, attempt: entry.attempt, isolation: .current)
    result.record(submission.origin, by: plan)
    return result
  }

  private func grade(_ target: GradingTarget, of submission: Submission, from seedBase: UInt64) throws -> LabGrade {
    var reference = references[target.lesson] ?? ReferenceResults()
    if submission.files(of: target.lesson).isEmpty { return LabGrade(target, .missing, reference: reference) }
    guard let tester = testers[target] else { preconditionFailure("\(target.title) is not in the plan") }
    let ownFiles = target.submittedLessons.reduce(into: [:]) { files, lesson in
      files.merge(submission.files(of: lesson)) { _, last in last }
    }
    reference = try reference.adjusted(
      target.lesson.form(of: ownFiles), of: target.lesson, at: tester.workspace.package)
    let startTime = ContinuousClock.now
    var labResult: LabTester.LabResult
    var ownLabs: [Lesson] = []
    do {
      labResult = try tester.test(ownFiles, from: seedBase, reference: reference)
      if case .notCompiled = labResult, target.stack == .reference,
        let fallback = try tester.testOnEarlierLabs(of: submission, from: seedBase, reference: reference)
      {
        (labResult, ownLabs) = fallback
      }
    } catch let fault as MachineFailure {
      return LabGrade(target, .withheld("\(fault.reason). Rerun the command to retry"), reference: reference)
    }
    var lab = LabGrade(
      target, labResult, reference: reference, plan: plan,
      remarks: remarks(on: ownFiles, target, tester.workspace.course),
      seconds: (ContinuousClock.now - startTime) / .seconds(1))
    lab.ownLabs = ownLabs.map(\.number)
    for index in lab.tests.indices where !ownLabs.isEmpty { lab.tests[index].replay? += CodeSource.allLabs.option }
    let starter = tester.workspace.course.starterFiles(target.lesson, beside: ownFiles)
    let files = starter.merging(submission.files(of: target.lesson)) { $1 }
    lab.openHoles = holes(in: starter).filter(holes(in: files).contains)
    if case .tested(_, let systemReferences) = labResult { lab.doubt = systemReferences?.remark }
    return lab
  }

  private func holes(in files: [String: String]) -> [String] {
    files.flatMap { OpenHole.holes(in: $1, of: $0).map(\.number) }.sorted(by: OpenHole.precedes)
  }

  /// Remarks about missing and unchanged files.
  private func remarks(on files: [String: String], _ target: GradingTarget, _ course: CourseCopy) -> [String] {
    let starter = target.submittedLessons.reduce(into: [:]) { starter, lesson in
      starter.merge(course.starterFiles(lesson, beside: files)) { _, last in last }
    }
    let absent = starter.keys.filter { files[$0] == nil }.sorted()
    let missingRemarks = absent.map { "\($0) was not submitted; the starter file was used instead" }
    let isUnchanged = !files.isEmpty && files.allSatisfy { starter[$0.key] == $0.value }
    return missingRemarks + (isUnchanged ? ["all submitted files are identical to the starter files"] : [])
  }
}

extension SubmissionGrader {
  /// Prepares each lab of the plan with its reference solution, whose results define the tests.
  init(plan: GradingPlan, in workspace: Workspace, limits: Limits, context: Context) throws {
    var testers = [GradingTarget: LabTester]()
    var references = [Lesson: ReferenceResults]()
    for target in plan.targets {
      let tester = try LabTester(of: target, in: workspace, plan: plan, limits: limits)
      try tester.buildReference(on: context.terminal)
      if target.stack == .reference { references[target.lesson] = try tester.referenceResults(on: context.terminal) }
      testers[target] = tester
    }
    self.init(plan: plan, references: references, testers: testers)
  }
}

extension Submission {
  /// The files of one lesson, as text.
  func files(of lesson: Lesson) -> [String: String] {
    files.filter { $0.key.hasPrefix(lesson.labFolder + "/") }
      .mapValues { String(decoding: $0, as: UTF8.self).withLineFeeds }
  }
}
