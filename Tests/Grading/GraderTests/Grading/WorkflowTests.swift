import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// Runs the workflows' shell commands with a function in place of `swift`. A shard is one machine's share of the
/// submissions.
@Suite("The GitHub and GitLab workflows", .deadline)
struct WorkflowTests {
  private static let workflows = [GradingService.github, .gitlab]

  /// Runs the script of the workflow's first or second job, and returns the arguments of each `lab grade` command and
  /// whether the script succeeded. The stub for `swift` fails if it is asked to merge the shard `parts/1`.
  private func run(
    job: Int, of service: GradingService, in folder: Checkout
  ) throws -> (calls: [[String]], succeeded: Bool) {
    // Each script is a YAML block, which starts after a `|` and ends where its indentation does.
    let lines = service.files(seedBase: 777_000)[0].text.components(separatedBy: " |\n")[job].lines
    let indentation = lines[0].prefix { $0 == " " }
    let script = lines.prefix { $0.hasPrefix(indentation) }.joined(separator: "\n")
    let text = """
      cd '\(folder.root.path)'
      LABS=1 SEED_BASE=7 POINTS=20 CI_NODE_INDEX=2 CI_NODE_TOTAL=4
      swift() { shift 3; echo "$*" >>calls; test "$2" != parts/1; }
      \(script.replacing("${{ matrix.part }}", with: "2"))
      touch succeeded
      """
    _ = try ChildProcess(program: URL(filePath: "/bin/sh"), arguments: ["-ec", text], output: .file(folder.url("log")))
      .run()
    return (
      try folder.text(of: "calls").split(separator: "\n").map { $0.components(separatedBy: " ") },
      folder.exists("succeeded")
    )
  }

  @Test("each job grades its shard into the folder that is merged", arguments: workflows)
  func gradesShard(service: GradingService) throws {
    try withCheckout(of: []) { folder in
      let options = try GradeOptions(parsing: run(job: 1, of: service, in: folder).calls[0])
      #expect(try options.shard == Shard("2/4") && options.output == "parts/2")
    }
  }

  @Test(
    "the students of a failed or missing shard are ungraded, and the others keep their marks", arguments: workflows,
    [true, false])
  func mergesRemainingShards(service: GradingService, hasFailure: Bool) throws {
    try withCheckout(of: hasFailure ? ["parts/1/plan.json"] : []) { folder in
      try folder.write("{}", to: CourseSettings.file)
      try folder.write("name\nann\nben\ncy\ndee\neve\n", to: "class.csv")
      let received = ["ann", "ben", "cy", "dee"].map { ReceivedSubmission(submission: $0, attempt: Attempt(named: $0)) }
      for (part, name) in [("parts/2", "ben"), ("parts/4", "dee")] {
        try SampleGrades.write([SampleGrades.grade(name, points: 50)], to: folder.url(part))
        try GradeReports(in: folder.url(part)).write(received)
      }
      let (calls, succeeded) = try run(job: 2, of: service, in: folder)
      #expect(succeeded != hasFailure)
      let finalMerge = ["merge", "grades", "--roster", "class.csv", "--missing", "zero", "--output", "grades"]
      for call in calls + [finalMerge] {
        let arguments = call.dropFirst().map { folder.exists($0) || $0 == "grades" ? folder.url($0).path : $0 }
        try? MergeCommand(parsing: arguments).run(in: Context(checkout: folder, terminal: .silent))
      }
      #expect(try folder.text(of: "grades/roster.csv").hasSuffix("ann,\nben,10.00\ncy,\ndee,10.00\neve,0.00\n"))
      #expect(try folder.text(of: "grades/grades.csv").contains("cy is not graded yet"))
    }
  }
}
