import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Gaps between the shown and the graded marks", .deadline)
struct MarkGapTests {
  private static let linux = CompilerVersion(version: "6.3.1", platform: "x86_64-unknown-linux-gnu")
  private static let newer = CompilerVersion(version: "6.4", platform: linux.platform)
  private static let error = "Labs/A.swift:6:28: error: initializer is inaccessible"

  private static func shown(_ mark: Int?, compiled: Bool? = true, failed: [String] = []) -> ShownResult {
    ShownResult(lesson: 1, mark: mark, compiled: compiled, isCurrent: compiled == true, failed: failed)
  }

  /// A test that is worth a fifth of the lab, and fails on two random seeds.
  private static var randomFailure: TestGrade { SampleGrades.failed("A/b", of: 20, "no leader") }

  /// Grades a lab in which `A/a` passes, and records the student's claims.
  private func grade(
    _ other: TestGrade = randomFailure, state: LabGrade.State = .graded, shown: ShownResult?,
    rubric: Rubric? = Rubric(), swift: CompilerVersion = linux
  ) throws -> SubmissionGrade {
    let tests = state == .graded ? [SampleGrades.test("A/a", of: 80), other] : [SampleGrades.notRun("A/a", of: 80)]
    let lab = LabGrade(lesson: 1, title: "", stack: .reference, state: state, tests: tests, rubric: Rubric())
    var grade = SubmissionGrade(submission: "ann", digest: "1", labs: [lab])
    let options = try GradeOptions(parsing: ["a", "--output", "b", "--labs", "1"])
    let tools = GradingPlan.Tools(compiler: "Swift version 6.3.1 (x)\nTarget: \(Self.linux.platform)", sandbox: 7)
    let origin = shown.map {
      SubmissionOrigin(version: .current, lacksRubric: false, results: [$0], rubric: rubric, swift: swift)
    }
    grade.record(origin, by: try GradingPlan(for: options, course: "x", tools: tools, stored: nil))
    return grade
  }

  /// Runs commands on a grade folder with this grade.
  private func withFolder(of grade: SubmissionGrade, _ body: (SampleFolder) throws -> Void) throws {
    try withCheckout(of: []) { files in
      try files.write("{ rubric: {} }", to: CourseSettings.file)
      var options = try GradeOptions(parsing: ["a", "--output", "b", "--labs", "1"])
      options.rubric = Rubric()
      let reports = GradeReports(in: files.url("grades"))
      try reports.write(GradingPlan(for: options, course: "x", tools: .init(compiler: "", sandbox: 7), stored: nil))
      try reports.write(grade)
      try body(SampleFolder(files: files))
    }
  }

  @Test("equal marks are not listed, whatever else differs")
  func agrees() throws {
    #expect(try grade(shown: Self.shown(80, failed: ["A/b"]), rubric: nil, swift: Self.newer).gaps.isEmpty)
    #expect(try grade(shown: Self.shown(nil, compiled: nil)).gaps.isEmpty && grade(shown: nil).gaps.isEmpty)
    #expect(try grade(state: .notCompiled(Self.error), shown: Self.shown(0, compiled: false)).gaps.isEmpty)
  }

  @Test("a lower mark is listed for review, with its cause")
  func namesCauses() throws {
    var lenient = Rubric()
    lenient.safetyCap = 80
    var scripted = Self.randomFailure
    scripted.failedRuns = [Run(servers: 3, seed: 1)]
    let cases = try [
      (grade(shown: Self.shown(100)), "because of other seeds; A/b fails only here"),
      (grade(shown: Self.shown(90, failed: ["A/b"]), rubric: lenient), "another rubric (safetyCap 80, not 60)"),
      (grade(shown: Self.shown(100, compiled: nil)), "an outdated or incomplete test run"),
      (grade(scripted, shown: Self.shown(100)), "for an unknown cause; A/b fails only here"),
      (grade(scripted, shown: Self.shown(100), swift: Self.newer), "compiler (Swift 6.3.1; the student has 6.4)"),
    ]
    for (grade, cause) in cases {
      #expect(grade.mark == 80)
      #expect(grade.abridged.reviewWarnings.first?.contains(cause) == true, "\(grade.reviewWarnings)")
    }
  }

  @Test("gaps from hidden tests, and higher marks with a known cause, take one line for the whole class")
  func groups() throws {
    var hidden = Self.randomFailure
    hidden.traits = [.hidden]
    var rubric = Rubric()
    rubric.testWeights = [1: ["A/b": 3]]
    let withHidden = try grade(hidden, shown: Self.shown(100), rubric: rubric)
    let grades = try Array(repeating: withHidden, count: 50) + [grade(shown: Self.shown(10, compiled: nil))]
    let text = GradeSummary(terminal: Terminal()).text(of: grades)
    #expect(!text.contains("review") && text.lines.count < 10, "\(text)")
    #expect(text.contains("50 submissions lost or gained points in hidden tests: ann, ann, ann and 47 more"))
    #expect(text.contains("1 submission earned more than `lab submit` showed, because of an outdated"))
    #expect(GradeTable(gradebook: Gradebook([withHidden])).csv.contains("showed 100, but the grader gives 80"))
  }

  @Test("without a rubric, the component tests explain a gap only if the other tests agree")
  func comparesPoints() throws {
    for (failed, group) in [(["A/b"], "showed points that include the component tests"), ([], nil)] {
      var grade = try grade(shown: Self.shown(90, failed: failed), rubric: nil)
      grade.labs[0].rubric = nil
      #expect(grade.gaps.map(\.group) == [group])
    }
  }

  @Test("another rubric is reported even if the student ran no tests")
  func reportsUntestedRubric() throws {
    var lenient = Rubric()
    lenient.maxConventionCost = 0
    let grade = try grade(shown: Self.shown(nil, compiled: nil), rubric: lenient)
    #expect(GradeSummary(terminal: Terminal()).text(of: [grade]).contains("rubric (maxConventionCost 0, not 15)"))
  }

  @Test("claims change no mark, and reach the reports only as text")
  func distrusts() throws {
    var rubric = Rubric()
    rubric.componentWeight = 1e308
    let evil = CompilerVersion(version: "<b>\u{1B}[2J" + String(repeating: "x", count: 9999), platform: "")
    for mark in [100, -1, .max] {
      try withFolder(of: grade(shown: Self.shown(mark), rubric: rubric, swift: evil)) { folder throws in
        #expect(try !folder.merge().contains("\u{1B}"))
        #expect(try folder.column() == ["80.00"] && folder.text("grade.json", of: "ann").count < 5000)
      }
    }
    let held = try grade(state: .notCompiled(Self.error), shown: Self.shown(100), swift: evil)
    #expect(GradePage(grade: held).html.contains("the student has &lt;b&gt;"))
  }

  @Test(
    "code that may have compiled for the student gets no mark until the instructor enters an adjustment",
    arguments: [(shown(100), linux), (shown(100), newer), (shown(nil, compiled: nil), newer)])
  func holds(result: ShownResult, swift: CompilerVersion) throws {
    let grade = try grade(state: .notCompiled(Self.error), shown: result, swift: swift)
    #expect(GradescopeResults(grade).score == nil && !grade.needsRetry)
    try withFolder(of: grade) { folder throws in
      let report = try folder.merge(roster: "id,name\n1,Ann", options: ["--missing", "zero"])
      #expect(report.contains(Self.error) && report.contains("No mark written; review these:\n  Ann: lab 1 does not"))
      #expect(try folder.column("Raft", in: "grades/roster.csv") + folder.column("points") == ["", ""])
      #expect(try folder.text(of: "ann").contains("no mark yet"))
      for points in ["0", "90"] {
        try folder.files.write("student,adjustment\n1,\(points)", to: "grades/manual.csv")
        #expect(try folder.merge().contains("grade a correction:\n  Ann: +\(points)"))
        #expect(try folder.column("Raft", in: "grades/roster.csv") == ["\(points).00"])
        #expect(try folder.text(of: "ann").contains("Mark: \(points) of 100"))
      }
    }
  }

  @Test(
    "other code that does not compile gets 0, and is listed with its error",
    arguments: [nil, shown(nil, compiled: nil), shown(100, compiled: nil)])
  func listsCompileErrors(result: ShownResult?) throws {
    try withFolder(of: grade(state: .notCompiled(Self.error), shown: result)) { folder throws in
      #expect(try folder.merge().contains(/Needs review:\n  ann  lab 1: .*does not compile.*is inaccessible/))
      #expect(try folder.column() == ["0.00"])
    }
  }
}
