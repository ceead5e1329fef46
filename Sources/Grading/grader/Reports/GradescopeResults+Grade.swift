import Console

extension GradescopeResults {
  init(_ grade: SubmissionGrade, manual: ManualPoints = ManualPoints()) {
    let visibility = grade.visibility ?? .visible
    let hasScore = grade.assignmentPoints == nil ? !grade.isWithheld : !grade.isInconclusive
    let maximum = Double(max(1, grade.of)) + (manual.maxAnswers ?? 0)
    let assignmentScale = grade.assignmentPoints.map { $0 / maximum } ?? 1
    let scale = hasScore && !manual.isPending ? assignmentScale : nil
    let earned = grade.exactPoints + (manual.answers ?? 0)
    let total = manual.adjustment == nil ? earned : manual.adjusting(100 * earned / maximum) * maximum / 100
    score = scale.map(total.scaled)
    executionTime = Int(grade.seconds.rounded())
    output = Self.output(of: grade, maximum: maximum, visibility)
    extraData = SubmissionData(
      testsVersion: grade.testsVersion, submission: grade.submission, digest: grade.digest, isolation: grade.isolation)
    let automatic: [Test] = grade.labs.flatMap { lab in
      let scale = lab.counts ? scale : nil
      // A mark is not a sum of points, so one entry carries it, and the tests only pass or fail.
      let mark = lab.rubric != nil && lab.wasRun ? [Test(markOf: lab, scale: scale, visibility: visibility)] : []
      // A lab that was not run is listed as one test, which is on the lab's scale already.
      let labScale = lab.wasRun ? lab.scale : 1
      let testScale = mark.isEmpty ? scale.map { $0 * labScale } : nil
      let firstPosition = lab.wasRun ? 1 : 0
      let listedTests = zip(firstPosition..., lab.listedTests).map { position, test in
        Test(test, of: lab, position: position, scale: testScale, visibility: visibility)
      }
      return mark + listedTests
    }
    tests = automatic + Test.entries(for: manual, adjustment: total - earned, scale: scale, visibility: visibility)
  }

  /// One line per lab, the compiler's output, and the remarks. Students see this text immediately, so it omits the
  /// results if those are published later.
  private static func output(of grade: SubmissionGrade, maximum: Double, _ visibility: Visibility) -> String {
    let labs = grade.labs.map { lab in
      if visibility == .visible { return "\(lab.name): \(lab.total)\(lab.uncountedSuffix), \(lab.outcome)" }
      return "\(lab.name): \(lab.wasRun ? "compiled and tested" : lab.outcome)"
    }
    // The compiler's output follows in full.
    let gaps = grade.gaps(in: grade.labs.filter { $0.compilerOutput == nil || $0.isHeld })
    let remarks =
      visibility == .visible
      ? grade.labs.filter(\.counts).flatMap(\.markNotices) + gaps.map(\.text) + grade.allRemarks : grade.remarks
    let compiler = grade.labs.compactMap { lab in
      lab.compilerOutput.map { "\(lab.name), compiler output:\n\n\($0)" }
    }
    let scaling =
      grade.assignmentPoints.map { " The total of \(maximum.compact) is scaled to \($0.compact) points." } ?? ""
    let problem = grade.needsRetry ? "Grading did not finish" : "Your code does not compile with the grader's Swift"
    let notice = grade.isInconclusive ? "\(problem), so this is not a mark; please tell the course staff." : ""
    let summary = [notice, labs.joined(separator: "\n"), LabMaxima(of: [grade]).text + scaling]
    let paragraphs = summary + compiler + [remarks.joined(separator: "\n")]
    return paragraphs.filter { !$0.isEmpty }.joined(separator: "\n\n").sanitizedExcerpt
  }
}

extension GradescopeResults.Test {
  fileprivate init(
    _ test: TestGrade, of lab: LabGrade, position: Int, scale: Double?, visibility: GradescopeResults.Visibility
  ) {
    self.visibility = visibility
    score = scale.map(Double(test.points).scaled)
    maxScore = scale.map(Double(test.of).scaled)
    status = test.passed ? .passed : .failed
    name = "\(test.test): \(test.title)"
    number = Self.number(position, in: lab)
    output = Self.output(of: test, in: lab)
    tags = [lab.name, test.section]
    extraData = .init(
      lab: lab.lesson, stack: lab.stack, seeds: test.seeds, seconds: test.seconds, failedRuns: test.failedRuns)
  }

  fileprivate init(markOf lab: LabGrade, scale: Double?, visibility: GradescopeResults.Visibility) {
    self.init(
      score: scale.map(lab.exactPoints.scaled), maxScore: scale.map(Double(lab.of).scaled),
      status: lab.points == lab.of ? .passed : .failed, name: "Mark for \(lab.name)", number: Self.number(0, in: lab),
      output: ([lab.total] + lab.markNotices + lab.causes.map(\.title)).joined(separator: "\n").sanitizedExcerpt,
      tags: [lab.name], visibility: visibility,
      extraData: .init(lab: lab.lesson, stack: lab.stack, seeds: 0, seconds: lab.seconds, failedRuns: []))
  }

  /// The instructor's points and comment. `adjustment` is in points, before scaling.
  fileprivate static func entries(
    for manual: ManualPoints, adjustment: Double, scale: Double?, visibility: GradescopeResults.Visibility
  ) -> [Self] {
    func entry(_ name: String, _ text: String, _ points: Double, of maximum: Double) -> Self {
      Self(
        score: scale.map(points.scaled), maxScore: scale.map(maximum.scaled),
        status: points >= maximum ? .passed : .failed, name: name, number: "manual", output: text.sanitizedExcerpt,
        tags: ["manual"], visibility: visibility, extraData: nil)
    }
    return [
      manual.answersText.map { entry("Written answers", $0, manual.answers ?? 0, of: manual.maxAnswers ?? 0) },
      manual.adjustmentText.map { entry("Adjustment", "\($0)% of the maximum", adjustment, of: 0) },
      manual.comment.isEmpty ? nil : entry("Comment", manual.comment, 0, of: 0),
    ].compactMap(\.self)
  }

  private static func number(_ position: Int, in lab: LabGrade) -> String {
    "\(lab.lesson).\(position)\(lab.stack == .own ? " own stack" : "")"
  }

  private static func output(of test: TestGrade, in lab: LabGrade) -> String {
    if test.passed { return "Passed\(test.seedCount.map { " on \($0)" } ?? "")." }
    return (test.wasRun ? test.fullReport : "Not run: \(lab.outcome).").sanitizedExcerpt
  }
}

extension Double {
  fileprivate func scaled(by factor: Double) -> Double { (self * factor * 10_000).rounded() / 10_000 }
}

extension String {
  /// The text without control characters, and truncated, because a Gradescope page shows dozens of reports.
  fileprivate var sanitizedExcerpt: String { sanitized.excerpt(of: 20_000) }
}
