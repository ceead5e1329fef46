import Console
import CourseTestSupport
import Foundation
import Synchronization
import TestTraits
import Testing

@testable import Course
@testable import grader

/// Tests `merge`, `compare` and `setup`, which run without grading a submission.
@Suite("The subcommands of lab grade", .deadline)
struct GradeFolderTests {
  /// Records everything that a command prints, on both output streams.
  private final class OutputRecorder: Sendable {
    private let text = Mutex("")

    var printed: String { text.withLock(\.self) }

    func context(in checkout: Checkout) -> Context {
      Context(checkout: checkout, terminal: Terminal { line, _ in self.text.withLock { $0 += line } })
    }
  }

  private func plan(_ flags: String = "--seed-base 7") throws -> GradingPlan {
    try GradingPlan.sample(for: .sample("--labs 1 \(flags)"))
  }

  private func write(_ grades: [SubmissionGrade], _ plan: GradingPlan, to folder: URL) throws {
    let reports = GradeReports(in: folder)
    try reports.write(plan)
    for grade in grades { try reports.write(grade) }
  }

  @Test("grades from several machines are merged only if they have the same grading plan")
  func mergesOnlyEqualPlans() throws {
    try withCheckout(of: []) { folder in
      try write([SampleGrades.alice], plan(), to: folder.url("1"))
      try write([SampleGrades.bob, SampleGrades.carol], plan(), to: folder.url("2"))
      try write([], plan(), to: folder.url("3"))
      try write([], plan("--seed-base 8"), to: folder.url("4"))
      let inputs = ["1", "2", "3", "4"].map { folder.url($0).path }
      let output = folder.url("all").path
      let recorder = OutputRecorder()
      try MergeCommand(parsing: inputs.dropLast() + ["--output", output]).run(in: recorder.context(in: folder))
      #expect(recorder.printed.hasPrefix("3 submissions (1 not graded): mean 6.00"))
      #expect(try folder.text(of: "all/grades.csv").lines.map { $0.prefix(4) } == ["stud", "alic", "bob,", "caro"])
      let error = #expect(throws: CommandError.self) {
        try MergeCommand(parsing: inputs + ["--output", output]).run(in: recorder.context(in: folder))
      }
      #expect(error?.message.contains("was graded with a different --seed-base") == true)
    }
  }

  @Test("a merge preserves visibility, and keeps every attempt unless only the latest counts")
  func keepsAttempts() throws {
    struct Results: Decodable {
      struct Test: Decodable { let visibility: String }
      let tests: [Test]
    }
    try withCheckout(of: []) { folder in
      let secondAttempt = SubmissionGrade(
        submission: "alice", digest: "0123456789", labs: SampleGrades.bob.labs,
        attempt: Attempt(student: "alice", changed: 1), visibility: .hidden)
      try write([SampleGrades.alice], plan(), to: folder.url("1"))
      try write([secondAttempt], plan(), to: folder.url("2"))
      for (rule, names) in [("latest", ["alice"]), ("all", ["alice", "alice-01234567"])] {
        let arguments = ["1", "2", "--output", rule].map { $0.hasPrefix("--") ? $0 : folder.url($0).path }
        try MergeCommand(parsing: arguments + ["--attempts", rule]).run(in: OutputRecorder().context(in: folder))
        #expect(GradeReports(in: folder.url(rule)).readGrades().map(\.submission).sorted() == names)
        let results = try folder.bytes(of: "\(rule)/submissions/\(names[names.count - 1])/results.json")
        let tests = try JSONDecoder().decode(Results.self, from: Data(results)).tests
        #expect(Set(tests.map(\.visibility)) == ["hidden"])
      }
    }
  }

  /// The attempt rule, `--attempts`, decides which of a student's submissions counts.
  @Test(
    "the attempt rule persists across merges, and selects an attempt regardless of merge order",
    arguments: [AttemptRule.latest, .best])
  func countsByRule(rule: AttemptRule) throws {
    try withCheckout(of: []) { folder in
      let worseAttempt = SubmissionGrade(
        submission: "alice", digest: "0123456789", labs: SampleGrades.carol.labs,
        attempt: Attempt(student: "alice", changed: 1))
      try write([worseAttempt], plan(), to: folder.url("new"))
      try write([SampleGrades.alice], plan(), to: folder.url("old"))
      let recorder = OutputRecorder()
      for arguments in [[folder.url("new").path, "--attempts", rule.rawValue], [folder.url("old").path]] {
        try MergeCommand(parsing: arguments + ["--output", folder.url("all").path])
          .run(in: recorder.context(in: folder))
      }
      #expect(recorder.printed.contains("mean 3.00") == (rule == .best))
      #expect(try folder.text(of: "all/grades.csv").contains("the \(rule.rawValue) of 2 submissions counts"))
    }
  }

  @Test("a merge inherits its inputs' options even if the roster and settings files are deleted, and rejects conflicts")
  func keepsOptions() throws {
    try withCheckout(of: []) { folder in
      /// Runs `lab grade merge` with these arguments, in which `@name` is a path in the folder.
      func merge(_ line: String) throws {
        let arguments = line.split(separator: " ").map {
          $0.hasPrefix("@") ? folder.url("\($0.dropFirst())").path : "\($0)"
        }
        try MergeCommand(parsing: arguments).run(in: OutputRecorder().context(in: folder))
      }
      try SampleGrades.write(
        [SampleGrades.grade("a_101_901_x", points: 50), SampleGrades.grade("a_101_902_x", points: 80)],
        to: folder.url("a"))
      try folder.write("name,id,days late\na,101,1\n", to: "class.csv")
      try folder.write(#"{"late": {"percentPerDay": 50}}"#, to: "late.json")
      try merge("@a --output @best --attempts best --roster @class.csv --settings @late.json --points 10")
      try merge("@a --output @latest --attempts latest")
      for name in ["class.csv", "late.json"] { try FileManager.default.removeItem(at: folder.url(name)) }
      try merge("@best @a --output @all")
      #expect(try folder.text(of: "all/roster.csv").hasSuffix("a,101,5.00\n"))
      let error = #expect(throws: CommandError.self) { try merge("@best @latest --output @mixed") }
      #expect(error?.message.contains("different --attempts") == true)
      try folder.write("{", to: "a/submissions/a_101_902_x/grade.json")
      let damageError = #expect(throws: CommandError.self) { try merge("@a --output @damaged") }
      #expect(damageError?.message.contains("damaged") == true)
    }
  }

  @Test("received.json can be read in format 1, and a newer format is rejected")
  func readsReceived() throws {
    let fixture = Checkout.repository.url("Tests/Grading/GraderTests/Fixtures/received-1")
    #expect(try GradeReports(in: fixture).readUngraded(counting: .latest).map(\.attempt.account) == ["4101"])
    try withCheckout(of: []) { folder in
      try folder.write(#"{"format": 2}"#, to: "received.json")
      let error = #expect(throws: CommandError.self) {
        try GradeReports(in: folder.root).readUngraded(counting: .latest)
      }
      #expect(error?.message.contains("newer version") == true)
    }
  }

  @Test("Gradescope shows no points until the tests are visible")
  func hidesPoints() {
    var grade = SampleGrades.alice
    #expect(GradescopeResults(grade).output.contains("3 of 5 points"))
    grade.visibility = .afterDueDate
    #expect(!GradescopeResults(grade).output.contains("3 of"))
  }

  @Test("comparing two grade folders lists the changes")
  func listsChanges() throws {
    var improvedGrade = SampleGrades.alice
    improvedGrade.labs[0] = SampleGrades.lab(
      1, .reference, ["FirstLeader/isElected", "Votes/late"].map { SampleGrades.test($0, of: 2) })
    let changes = GradeChange.changes(
      from: [SampleGrades.alice, SampleGrades.bob], to: [improvedGrade, SampleGrades.bob, SampleGrades.carol])
    #expect(
      changes.map(\.description) == [
        "alice  3 of 9 → 4 of 8 points; now passing: Votes/late (lab 1)", "carol  0 of 9 points, not graded before",
      ])
  }

  @Test(
    "setup writes a grading service's configuration files, and fails if they already exist",
    arguments: GradingService.allCases.filter { $0 != .gradescope })
  func writesServiceFiles(service: GradingService) throws {
    try withCheckout(of: []) { folder in
      let recorder = OutputRecorder()
      let command = try SetupCommand(parsing: [service.rawValue, folder.url("new").path])
      try command.run(in: recorder.context(in: folder))
      try SetupCommand(parsing: [service.rawValue, folder.url("other").path]).run(in: recorder.context(in: folder))
      let path = service.files(seedBase: 0)[0].path
      let text = try folder.text(of: "new/\(path)")
      let seedBase = try #require(text.firstMatch(of: /SEED_BASE: "(\d+)"/).flatMap { UInt64($0.1) })
      #expect(try text == service.files(seedBase: seedBase)[0].text && text != folder.text(of: "other/\(path)"))
      #expect(throws: CommandError.self) { try command.run(in: recorder.context(in: folder)) }
    }
  }
}
