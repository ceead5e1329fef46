import Console
import Course

/// Grades a submission, with a `LabTester` for each lab.
struct SubmissionGrader: Sendable {
  let plan: GradingPlan
  /// The reference solution's results for each lesson.
  let references: [Lesson: ReferenceResults]
  let firstRelease: FirstRelease
  var testers: [GradingTarget: LabTester] = [:]

  /// Grades all labs of the plan.
  func grade(
    _ submission: Submission, at place: SubmissionList.Entry, on terminal: Terminal
  ) throws -> SubmissionGrade {
    let seedBase = plan.seedBase(for: place.attempt)
    let labs = try gradeByVersion(submission, from: seedBase, on: terminal) { exam in
      terminal.note("Grading \(exam.title) …")
      var lab = try grade(exam, of: submission, from: seedBase)
      (lab.rubric, lab.answers) = (plan.rubric, lab.counts ? submission.answers[lab.lesson] : nil)
      return lab
    }
    return SubmissionGrade(
      submission: place.name, digest: try plan.digest(of: submission), labs: labs,
      remarks: place.remarks + submission.remarks, attempt: place.attempt, isolation: .current,
      submissionVersion: submission.origin?.version)
  }

  private func grade(
    _ exam: GradingTarget, of submission: Submission, from seedBase: UInt64
  ) throws -> LabGrade {
    var reference = references[exam.lesson] ?? ReferenceResults()
    let missing = exam.own.filter { submission.files(of: $0).isEmpty }
    guard !missing.contains(exam.lesson) else { return LabGrade(missing: exam, reference: reference) }
    guard let tester = testers[exam] else { preconditionFailure("\(exam.title) is not in the plan") }
    let own = exam.own.reduce(into: [:]) { $0.merge(submission.files(of: $1)) { $1 } }
    if plan.countsParts || plan.rubric != nil {
      reference = try reference.fitting(exam.lesson.form(of: own), of: exam.lesson, at: tester.workspace.shared.package)
    }
    let begin = ContinuousClock.now
    let finding: LabTester.LabResult
    do {
      finding = try tester.test(own, from: seedBase, reference: reference)
    } catch let fault as MachineFailure {
      return LabGrade(withheld: exam, because: "\(fault.reason). Rerun the command to retry", reference: reference)
    }
    var lab = LabGrade(
      exam, finding, reference: reference, plan: plan, remarks: remarks(on: own, exam, tester.workspace.course),
      seconds: (ContinuousClock.now - begin) / .seconds(1))
    let starter = tester.workspace.course.untouched(exam.lesson, beside: own)
    let files = starter.merging(submission.files(of: exam.lesson)) { $1 }
    lab.openHoles = holes(in: starter).filter(holes(in: files).contains)
    if case .tested(_, let systemReferences) = finding { lab.doubt = systemReferences?.remark }
    return lab
  }

  private func holes(in files: [String: String]) -> [String] {
    files.flatMap { OpenHole.holes(in: $1, of: $0).map(\.number) }.sorted(by: OpenHole.precedes)
  }

  /// Remarks about missing files, unchanged files and unexpected imports.
  private func remarks(on files: [String: String], _ exam: GradingTarget, _ course: CourseCopy) -> [String] {
    let untouched = exam.own.reduce(into: [:]) { $0.merge(course.untouched($1, beside: files)) { $1 } }
    let absent = untouched.keys.filter { files[$0] == nil }.sorted()
    let left = absent.map { "\($0) was not submitted; the starter file was used instead" }
    let isUntouched = !files.isEmpty && files.allSatisfy { untouched[$0.key] == $0.value }
    return left + needlessImports(in: files)
      + (isUntouched ? ["all submitted files are identical to the starter files"] : [])
  }
}

extension SubmissionGrader {
  /// Prepares each lab of the plan with its reference solution, whose results define the tests.
  init(plan: GradingPlan, in workspace: Workspace, limits: Limits, context: Context) throws {
    var (testers, references) = ([GradingTarget: LabTester](), [Lesson: ReferenceResults]())
    for exam in plan.exams {
      let tester = try LabTester(of: exam, in: workspace, plan: plan, limits: limits)
      try tester.buildReference(on: context.terminal)
      if exam.stack == .reference { references[exam.lesson] = try tester.referenceResults(on: context.terminal) }
      testers[exam] = tester
    }
    let firstRelease = FirstRelease(in: context.checkout, on: context.terminal)
    self.init(plan: plan, references: references, firstRelease: firstRelease, testers: testers)
  }
}

/// Remarks about imports of system modules. A student may not know that no lesson needs them.
private func needlessImports(in files: [String: String]) -> [String] {
  let course = Set(Lesson.all.flatMap { [$0.name] + $0.modules } + ["Vocabulary", "Bytes", "Holes"])
  return files.sorted { $0.key < $1.key }.compactMap { path, text in
    let modules = text.lines.filter { $0.hasPrefix("import ") }.compactMap {
      $0.prefixMatch(of: /import (?:[a-z]+ )?(\w+)/).map { String($0.1) }
    }
    let needless = Set(modules).subtracting(course).sorted()
    return needless.isEmpty ? nil : "\(path) imports \(shortList(needless)), which no lesson needs"
  }
}

extension Submission {
  /// The files of one lesson, as text.
  func files(of lesson: Lesson) -> [String: String] {
    files.filter { $0.key.hasPrefix(lesson.labFolder + "/") }
      .mapValues { String(decoding: $0, as: UTF8.self).withLineFeeds }
  }
}
