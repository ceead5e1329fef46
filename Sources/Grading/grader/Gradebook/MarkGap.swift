import Console
import Course

/// A difference between the mark that a student saw and the grader's, with its cause where that is known.
///
/// If the student's mark was not recorded, there is a gap only where they probably saw another one.
struct MarkGap: Codable, Equatable {
  /// Both marks and the cause.
  let text: String
  /// What the gaps that need no decision have in common, as in `lost or gained points in hidden tests`. The report
  /// lists each such group on one line. Nil for a gap that a person must review.
  var group: String?
}

extension SubmissionGrade {
  /// The gaps in the labs that count, each starting with its lab's name.
  var gaps: [MarkGap] {
    labs.filter(\.counts).compactMap { lab in
      let gap = lab.totals.gap ?? submissionVersion.flatMap(lab.unrecordedGap)
      return gap.map { MarkGap(text: "\(lab.name): \($0.text)", group: $0.group) }
    }
  }
}

extension LabGrade {
  /// The gap that the lab's own results reveal. A lab without a conclusive result is listed for review anyway.
  var gap: MarkGap? {
    if let compilerOutput { return compileGap(compilerOutput) }
    guard let shown, rubric != nil, !isInconclusive else { return nil }
    let graded = points
    guard let mark = shown.result.mark else {
      guard graded < 100, let difference = rubricDifference(from: shown) else { return nil }
      return MarkGap(text: "packed with \(difference)", group: "came from a repository with \(difference)")
    }
    guard mark != graded else { return nil }
    let marks = "`lab submit` showed \(mark), but the grader gives \(graded)"
    if publicMark == mark {
      return MarkGap(text: "\(marks), because of hidden tests", group: "lost or gained points in hidden tests")
    }
    guard let cause = cause(ofGapFrom: shown) else {
      return MarkGap(text: "\(marks), for an unknown cause\(details(ofGapFrom: shown))")
    }
    return MarkGap(
      text: "\(marks), because of \(cause)\(details(ofGapFrom: shown))",
      group: graded > mark ? "earned more than `lab submit` showed, because of \(cause)" : nil)
  }

  /// A compile error is a surprise, unless the student is known to have seen one.
  private func compileGap(_ output: String) -> MarkGap? {
    guard shown?.result.compiled != false else { return nil }
    let mark = shown?.result.mark.map { "`lab submit` showed \($0), but it " } ?? ""
    let isEdited = shown?.result.mark != nil && shown?.result.compiled == nil
    let editNote = isEdited ? ", and was edited after its last test run" : ""
    let cause = shown?.otherCompiler.map { " with \($0)" } ?? editNote
    return MarkGap(text: "\(mark)does not compile\(cause): \(output.firstError)")
  }

  /// The possible gap of a submission from an older version, which does not record its marks.
  fileprivate func unrecordedGap(version: CourseVersion) -> MarkGap? {
    guard shown?.result.mark == nil, version < testsVersion, state != .missing, !isWithheld, points < of else {
      return nil
    }
    let text = "written for version \(version), whose tests may have shown a higher mark"
    guard !totals.isCapped else { return MarkGap(text: "capped, but \(text)") }
    return MarkGap(
      text: text, group: "from an older version of the course lost points, possibly in tests that it lacked")
  }

  // MARK: Causes

  private func cause(ofGapFrom shown: ShownMark) -> String? {
    if state == .missing { return "missing or unreadable files" }
    if shown.result.compiled == false { return "a compile error in the student's last build" }
    if !shown.result.isCurrent { return "an outdated or incomplete test run" }
    if shown.courseVersion != testsVersion { return "the tests of course version \(shown.courseVersion)" }
    if let difference = rubricDifference(from: shown) { return difference }
    let differing = tests(differingFrom: shown)
    guard !differing.isEmpty else { return nil }
    // An earlier lab can only make the student's results worse than they are on the reference solutions.
    if shown.result.ownLabs != ownLabs, differing.allSatisfy(\.passed) { return "the student's own earlier labs" }
    return differing.allSatisfy(\.dependsOnSeeds) ? "other seeds" : nil
  }

  /// Names a test whose result differs, and a compiler that could explain it.
  private func details(ofGapFrom shown: ShownMark) -> String {
    let differing = tests(differingFrom: shown)
    let exampleTest = differing.first { $0.wasRun && !$0.passed } ?? differing.first(where: \.passed)
    let example = exampleTest.map { test in
      let ruleNote = test.rule.map { " (\($0))" } ?? ""
      return "\(test.test) \(test.passed ? "passes" : "fails") only here\(ruleNote)"
    }
    let compiler = cause(ofGapFrom: shown) == nil ? shown.otherCompiler.map { "graded with \($0)" } : nil
    return [example, compiler].compactMap(\.self).map { "; \($0)" }.joined()
  }

  /// The public tests that passed on only one side.
  private func tests(differingFrom shown: ShownMark) -> [TestGrade] {
    activeTests.filter { test in
      !test.traits.contains(.hidden) && (test.of > 0 || PointsTable.isSafetyTest(test.test))
        && test.passed == shown.result.failed.contains(test.test)
    }
  }

  /// Students never receive the weights of hidden tests, so only those of the public tests are compared.
  private func rubricDifference(from shown: ShownMark) -> String? {
    guard let rubric, let theirs = shown.rubric else { return "another rubric (the student had none)" }
    let publicTests = tests.filter { !$0.traits.contains(.hidden) }.map(\.test)
    let differences = theirs.differences(from: rubric, for: publicTests, inLab: lesson)
    return differences.isEmpty ? nil : "another rubric (\(differences.joined(separator: "; ")))"
  }
}

extension ShownMark {
  /// How the grader's compiler differs from the student's; nil if it does not.
  fileprivate var otherCompiler: String? {
    guard let swift, let graderSwift, swift != graderSwift else { return nil }
    return swift.version != graderSwift.version
      ? "another compiler (Swift \(graderSwift.version); the student has \(swift.version))"
      : "another platform (\(graderSwift.platform); the student has \(swift.platform))"
  }
}

extension TestGrade {
  /// Whether other seeds can change the result. Both sides run seed 1, and only the grader checks determinism.
  fileprivate var dependsOnSeeds: Bool { seeds > 1 && rule != "Determinism" && !failedRuns.contains { $0.seed == 1 } }
}

extension String {
  /// The first error in a compiler's output, on one line.
  fileprivate var firstError: String {
    (lines.first { $0.containsBytes("error:") } ?? lines.first ?? "").trimmed.printable.shortened(to: 240)
  }
}
