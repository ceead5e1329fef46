import Console
import Course

/// Grades one submission at a time in a `GradingCheckout`.
struct Examiner: Sendable {
  let plan: GradingPlan
  /// The reference solution's results for each lesson.
  let references: [Lesson: ReferenceResults]
  let firstRelease: FirstRelease

  /// Grades all labs of the plan.
  func grade(
    _ submission: Submission, at place: SubmissionList.Place, in checkout: GradingCheckout, on terminal: Terminal
  ) throws -> SubmissionGrade {
    let seedBase = plan.seedBase(for: place.attempt)
    let labs = try gradeByVersion(submission, from: seedBase, on: terminal) { exam in
      terminal.note("Grading \(exam.title) …")
      var lab = try grade(exam, of: submission, from: seedBase, at: checkout)
      (lab.rubric, lab.answers) = (plan.rubric, lab.counts ? submission.answers[lab.lesson] : nil)
      return lab
    }
    return SubmissionGrade(
      submission: place.name, digest: try plan.digest(of: submission), labs: labs,
      remarks: place.remarks + submission.remarks, attempt: place.attempt, isolation: .current)
  }

  private func grade(
    _ exam: Exam, of submission: Submission, from seedBase: UInt64, at checkout: GradingCheckout
  ) throws -> LabGrade {
    var reference = references[exam.lesson] ?? ReferenceResults()
    let missing = exam.own.filter { submission.files(of: $0).isEmpty }
    guard !missing.contains(exam.lesson) else { return LabGrade(missing: exam, reference: reference) }
    let own = exam.own.reduce(into: [:]) { $0.merge(submission.files(of: $1)) { $1 } }
    if plan.countsParts || plan.rubric != nil {
      reference = try reference.fitting(exam.lesson.form(of: own), of: exam.lesson, at: checkout.package)
    }
    let begin = ContinuousClock.now
    let finding = try checkout.examine(exam, with: own, from: seedBase, reference: reference)
    var lab = LabGrade(
      exam, finding, reference: reference, plan: plan, remarks: remarks(on: own, exam, checkout.course),
      seconds: (ContinuousClock.now - begin) / .seconds(1))
    let starter = checkout.course.untouched(exam.lesson, beside: own)
    let files = starter.merging(submission.files(of: exam.lesson)) { $1 }
    lab.openHoles = holes(in: starter).filter(holes(in: files).contains)
    lab.doubt = lab.implausibility(holes: holes(in: starter).count, reachesSystem: reachesSystem(files))
    return lab
  }

  private func holes(in files: [String: String]) -> [String] {
    files.flatMap { OpenHole.holes(in: $1, of: $0).map(\.number) }.sorted(by: OpenHole.precedes)
  }

  /// Whether the code has an obvious means of writing test results.
  private func reachesSystem(_ files: [String: String]) -> Bool {
    !needlessImports(in: files).isEmpty
      || files.values.contains { ["@_", "unsafeBitCast"].contains(where: $0.containsBytes) }
  }

  /// Remarks about missing files, unchanged files and unexpected imports.
  private func remarks(on files: [String: String], _ exam: Exam, _ course: CourseCopy) -> [String] {
    let untouched = exam.own.reduce(into: [:]) { $0.merge(course.untouched($1, beside: files)) { $1 } }
    let absent = untouched.keys.filter { files[$0] == nil }.sorted()
    let left = absent.map { "\($0) was not submitted; the starter file was used instead" }
    let isUntouched = !files.isEmpty && files.allSatisfy { untouched[$0.key] == $0.value }
    return left + needlessImports(in: files)
      + (isUntouched ? ["all submitted files are identical to the starter files"] : [])
  }
}

/// Remarks about imports of system modules. A student may not know that no lesson needs them.
private func needlessImports(in files: [String: String]) -> [String] {
  let course = Set(Lesson.all.flatMap { [$0.name] + $0.modules } + ["Vocabulary", "Bytes", "Holes"])
  return files.sorted { $0.key < $1.key }.compactMap { path, text in
    let modules = text.lines.compactMap { $0.wholeMatch(of: /\s*import (\w+)\s*/).map { String($0.1) } }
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
