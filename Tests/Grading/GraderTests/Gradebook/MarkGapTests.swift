import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// A gap is a difference between the mark that `lab submit` showed the student and the mark that the grader gives.
@Suite("Gaps between the shown and the graded marks", .deadline)
struct MarkGapTests {
  private static let sameCompiler = CompilerVersion(version: "6.3.1", platform: "x86_64-unknown-linux-gnu")
  private static let newerCompiler = CompilerVersion(version: "6.4", platform: sameCompiler.platform)
  private static let compileError = "Labs/A.swift:6:28: error: initializer is inaccessible"

  /// What `lab submit` showed. `compiled` is nil if the student ran no tests after the last edit.
  private static func shown(_ mark: Int?, compiled: Bool? = true, failed: [String] = []) -> ShownResult {
    ShownResult(lesson: 1, mark: mark, compiled: compiled, isCurrent: compiled == true, failed: failed)
  }

  /// A test that is worth a fifth of the lab, and fails on two random seeds.
  private static var randomFailure: TestGrade { SampleGrades.failed("A/b", of: 20, "no leader") }

  /// Grades a lab in which `A/a` passes. The submission claims the result `shown`, with this rubric and compiler.
  private func grade(
    _ secondTest: TestGrade = randomFailure, state: LabGrade.State = .graded, shown: ShownResult?,
    rubric: Rubric? = Rubric(), swift: CompilerVersion = sameCompiler
  ) throws -> SubmissionGrade {
    let tests =
      state == .graded ? [SampleGrades.test("A/a", of: 80), secondTest] : [SampleGrades.notRun("A/a", of: 80)]
    let lab = LabGrade(lesson: 1, title: "", stack: .reference, state: state, tests: tests, rubric: Rubric())
    var grade = SubmissionGrade(submission: "ann", digest: "1", labs: [lab])
    let options = try GradeOptions.sample("--labs 1")
    let graderCompiler = "Swift version 6.3.1 (x)\nTarget: \(Self.sameCompiler.platform)"
    let origin = shown.map {
      SubmissionOrigin(version: .current, results: [$0], rubric: rubric, swift: swift)
    }
    grade.record(origin, by: try GradingPlan.sample(for: options, compiler: graderCompiler))
    return grade
  }

  /// Runs `body` with a grade folder that contains this grade.
  private func withFolder(of grade: SubmissionGrade, _ body: (SampleFolder) throws -> Void) throws {
    try withCheckout(of: []) { files in
      try files.write("{ rubric: {} }", to: CourseSettings.file)
      var options = try GradeOptions.sample("--labs 1")
      options.rubric = Rubric()
      let reports = GradeReports(in: files.url("grades"))
      try reports.write(GradingPlan.sample(for: options, compiler: ""))
      try reports.write(grade)
      try body(SampleFolder(files: files))
    }
  }

  @Test("equal marks are not listed, whatever else differs")
  func ignoresEqualMarks() throws {
    #expect(try grade(shown: Self.shown(80, failed: ["A/b"]), rubric: nil, swift: Self.newerCompiler).gaps.isEmpty)
    #expect(try grade(shown: Self.shown(nil, compiled: nil)).gaps.isEmpty && grade(shown: nil).gaps.isEmpty)
    #expect(try grade(state: .notCompiled(Self.compileError), shown: Self.shown(0, compiled: false)).gaps.isEmpty)
  }

  @Test("a lower mark is listed for review, with its cause")
  func namesCauses() throws {
    var lenientRubric = Rubric()
    lenientRubric.safetyCap = 80
    // The student also runs seed 1, so other seeds cannot explain this failure.
    var fixedSeedFailure = Self.randomFailure
    fixedSeedFailure.failedRuns = [Run(servers: 3, seed: 1)]
    let cases = try [
      (grade(shown: Self.shown(100)), "because of other seeds; A/b fails only here"),
      (grade(shown: Self.shown(90, failed: ["A/b"]), rubric: lenientRubric), "another rubric (safetyCap 80, not 60)"),
      (grade(shown: Self.shown(100, compiled: nil)), "an outdated or incomplete test run"),
      (grade(fixedSeedFailure, shown: Self.shown(100)), "for an unknown cause; A/b fails only here"),
      (
        grade(fixedSeedFailure, shown: Self.shown(100), swift: Self.newerCompiler),
        "compiler (Swift 6.3.1; the student has 6.4)"
      ),
    ]
    for (grade, cause) in cases {
      #expect(grade.mark == 80)
      // The warning must survive in the abridged grade, which has totals instead of tests.
      #expect(grade.abridged.reviewWarnings.first?.contains(cause) == true, "\(grade.reviewWarnings)")
    }
  }

  @Test("gaps from hidden tests, and higher marks with a known cause, take one line for the whole class")
  func groupsExplainedGaps() throws {
    var hiddenFailure = Self.randomFailure
    hiddenFailure.traits = [.hidden]
    var rubric = Rubric()
    rubric.testWeights = [1: ["A/b": 3]]
    let gradeWithHiddenFailure = try grade(hiddenFailure, shown: Self.shown(100), rubric: rubric)
    let grades = try Array(repeating: gradeWithHiddenFailure, count: 50) + [grade(shown: Self.shown(10, compiled: nil))]
    let text = GradeSummary(terminal: Terminal()).text(of: grades)
    #expect(!text.contains("review") && text.lines.count < 10, "\(text)")
    #expect(text.contains("50 submissions lost or gained points in hidden tests: ann, ann, ann and 47 more"))
    #expect(text.contains("1 submission earned more than `lab submit` showed, because of an outdated"))
    #expect(
      GradeTable(gradebook: Gradebook([gradeWithHiddenFailure])).csv.contains("showed 100, but the grader gives 80"))
  }

  @Test("another rubric is reported even if the student ran no tests")
  func reportsUntestedRubric() throws {
    var lenientRubric = Rubric()
    lenientRubric.maxConventionCost = 0
    let grade = try grade(shown: Self.shown(nil, compiled: nil), rubric: lenientRubric)
    #expect(GradeSummary(terminal: Terminal()).text(of: [grade]).contains("rubric (maxConventionCost 0, not 15)"))
  }

  @Test("what a submission claims changes no mark, and reaches the reports only as text")
  func treatsClaimsAsUntrusted() throws {
    var rubric = Rubric()
    rubric.componentWeight = 1e308
    let maliciousCompiler = CompilerVersion(version: "<b>\u{1B}[2J" + String(repeating: "x", count: 9999), platform: "")
    for mark in [100, -1, .max] {
      try withFolder(of: grade(shown: Self.shown(mark), rubric: rubric, swift: maliciousCompiler)) { folder throws in
        #expect(try !folder.merge().contains("\u{1B}"))
        #expect(try folder.column("result") == ["80.00"] && folder.feedback("grade.json", for: "ann").count < 5000)
      }
    }
    let withheldGrade = try grade(
      state: .notCompiled(Self.compileError), shown: Self.shown(100), swift: maliciousCompiler)
    #expect(GradePage(grade: withheldGrade).html.contains("the student has &lt;b&gt;"))
  }

  @Test(
    "a compile error that the student may not have seen gives no mark until the instructor enters an adjustment",
    arguments: [nil, shown(100), shown(100, compiled: nil), shown(nil, compiled: nil)])
  func withholdsMark(result: ShownResult?) throws {
    let grade = try grade(state: .notCompiled(Self.compileError), shown: result)
    #expect(GradescopeResults(grade).score == 0 && GradescopeResults(grade).output.contains(Self.compileError))
    try withFolder(of: grade) { folder throws in
      let report = try folder.merge(roster: "id,name\n1,Ann", options: ["--missing", "zero"])
      #expect(
        report.contains(Self.compileError) && report.contains("No mark written; review these:\n  Ann: lab 1 does not"))
      #expect(try folder.column("Raft", in: "grades/roster.csv") + folder.column("points") == ["", ""])
      #expect(try folder.feedback(for: "ann").contains("no mark yet"))
      for points in ["0", "90"] {
        try folder.files.write("student,adjustment\n1,\(points)", to: "grades/manual.csv")
        try folder.merge()
        #expect(try folder.column("Raft", in: "grades/roster.csv") == ["\(points).00"])
        #expect(try folder.feedback(for: "ann").contains("Mark: \(points) of 100"))
      }
    }
  }

  @Test("a compile error that the student saw gives 0")
  func givesZero() throws {
    try withFolder(of: grade(state: .notCompiled(Self.compileError), shown: Self.shown(0, compiled: false))) {
      folder throws in
      #expect(try !folder.merge().contains("review") && folder.column("result") == ["0.00"])
    }
  }
}
