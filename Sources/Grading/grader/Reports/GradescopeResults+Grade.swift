import Console

extension GradescopeResults {
  /// - Parameter isHeld: whether the gradebook has no mark for the submission.
  init(_ grade: SubmissionGrade, manual: ManualPoints = ManualPoints(), isHeld: Bool = false) {
    let visibility = grade.visibility ?? .visible
    let manual = isHeld ? ManualPoints() : manual
    let maximum = Double(max(1, grade.of)) + (manual.maxAnswers ?? 0)
    // Gradescope shows compile errors to the student at once, so the labs that do compile keep their points.
    let hasScore = !grade.needsRetry && (!isHeld || grade.isWithheld)
    let scale = hasScore ? grade.assignmentPoints.map { $0 / maximum } ?? 1 : nil
    let earned = grade.exactPoints + (manual.answers ?? 0)
    let total = manual.adjusting(100 * earned / maximum) * maximum / 100
    score = scale.map(total.scaled) ?? 0
    executionTime = Int(grade.seconds.rounded())
    output = Self.output(of: grade, hasScore: hasScore, maximum: maximum, visibility)
    // A mark is not a sum of points, so one entry carries it, and the tests only pass or fail.
    let automatic = grade.labs.flatMap { lab in
      [Test(markOf: lab, scale: lab.counts ? scale : nil, visibility: visibility)]
        + zip(1..., lab.wasRun ? lab.activeTests : []).map { Test($1, of: lab, position: $0, visibility: visibility) }
    }
    tests = automatic + Test.entries(for: manual, adjustment: total - earned, scale: scale, visibility: visibility)
  }

  /// One line per lab, the compiler's output, and the remarks. Students see this text immediately, so it omits the
  /// results if those are published later.
  private static func output(of grade: SubmissionGrade, hasScore: Bool, maximum: Double, _ visibility: Visibility)
    -> String
  {
    let labs = grade.labs.map { lab in
      if visibility == .visible { return "\(lab.name): \(lab.total)\(lab.uncountedSuffix), \(lab.outcome)" }
      return "\(lab.name): \(lab.wasRun ? "compiled and tested" : lab.outcome)"
    }
    let remarks =
      visibility == .visible
      ? grade.labs.filter(\.counts).flatMap(\.markNotices) + grade.gaps.map(\.text) + grade.allRemarks : grade.remarks
    let compiler = grade.labs.compactMap { lab in
      lab.compilerOutput.map { "\(lab.name), compiler output:\n\n\($0)" }
    }
    let scaling =
      grade.assignmentPoints.map { " The total of \(maximum.compact) is scaled to \($0.compact) points." } ?? ""
    let error =
      "Your code does not compile here. Fix it and resubmit or, if it compiles for you, tell the course staff."
    let failure = "Not graded yet. The score of 0 is not a mark; please tell the course staff."
    let notice = hasScore ? (grade.isWithheld ? error : "") : failure
    let summary = [notice, labs.joined(separator: "\n"), ([grade].olderTestsNotice + scaling).trimmed]
    let paragraphs = summary + compiler + [remarks.joined(separator: "\n")]
    return paragraphs.filter { !$0.isEmpty }.joined(separator: "\n\n").sanitizedExcerpt
  }
}

extension GradescopeResults.Test {
  fileprivate init(_ test: TestGrade, of lab: LabGrade, position: Int, visibility: GradescopeResults.Visibility) {
    self.visibility = visibility
    status = test.passed ? .passed : .failed
    name = "\(test.test): \(test.title)"
    number = Self.number(position, in: lab)
    let passed = "Passed\(test.seedCount.map { " on \($0)" } ?? "")."
    output = (test.passed ? passed : test.wasRun ? test.fullReport : "Not run: \(lab.outcome).").sanitizedExcerpt
    tags = [lab.name, test.section]
  }

  fileprivate init(markOf lab: LabGrade, scale: Double?, visibility: GradescopeResults.Visibility) {
    self.init(
      score: scale.map(lab.exactPoints.scaled), maxScore: scale.map(Double(lab.of).scaled),
      status: lab.points == lab.of ? .passed : .failed, name: "Mark for \(lab.name)", number: Self.number(0, in: lab),
      output: ([lab.total] + lab.markNotices + lab.causes.map(\.title)).joined(separator: "\n").sanitizedExcerpt,
      tags: [lab.name], visibility: visibility)
  }

  /// The instructor's points and comment. `adjustment` is in points, before scaling.
  fileprivate static func entries(
    for manual: ManualPoints, adjustment: Double, scale: Double?, visibility: GradescopeResults.Visibility
  ) -> [Self] {
    func entry(_ name: String, _ text: String, _ points: Double, of maximum: Double) -> Self {
      Self(
        score: scale.map(points.scaled), maxScore: scale.map(maximum.scaled),
        status: points >= maximum ? .passed : .failed, name: name, number: "manual", output: text.sanitizedExcerpt,
        tags: ["manual"], visibility: visibility)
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
}

extension Double {
  fileprivate func scaled(by factor: Double) -> Double { (self * factor * 10_000).rounded() / 10_000 }
}

extension String {
  /// The text without control characters, and truncated, because a Gradescope page shows dozens of reports.
  fileprivate var sanitizedExcerpt: String { sanitized.excerpt(of: 20_000) }
}
