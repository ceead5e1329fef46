import Foundation
import Testing

@testable import Course
@testable import grader

/// Grades for tests, built without running the grader.
enum SampleGrades {
  /// One test failed, and one lab does not compile.
  static let alice = SubmissionGrade(
    submission: "alice", digest: "0a1b2c",
    labs: [
      LabGrade(
        lesson: 1, title: "Leader election", stack: .reference, state: .graded,
        tests: [
          test("FirstLeader/isElected", of: 3),
          failed("Votes/late", of: 2, "S1 becomes leader of term 2 with the votes of {S1}"),
        ], remarks: ["the run took 4000 MiB of memory"], seconds: 12.25),
      LabGrade(
        lesson: 2, title: "Log replication", stack: .reference, state: .notCompiled("A.swift:1:1: error: what?"),
        tests: [notRun("Logs/grow", of: 4)], seconds: 3),
    ], remarks: ["Labs/1-LeaderElection/notes.txt was left out: it is not Swift"])

  /// Every test passes, both on the reference solutions of earlier labs and on Bob's own.
  static let bob = SubmissionGrade(
    submission: "bob", digest: "99",
    labs: [
      lab(1, .reference, [test("FirstLeader/isElected", of: 3), test("Votes/late", of: 2)]),
      lab(2, .reference, [test("Logs/grow", of: 4)]),
      lab(2, .own, [test("Logs/grow", of: 4)]),
    ])

  /// One lab was stopped, and one was not submitted.
  static let carol = SubmissionGrade(
    submission: "carol", digest: "42",
    labs: [
      LabGrade(
        lesson: 1, title: "Leader election", stack: .reference, state: .stopped("it took more than 300 s"),
        tests: [
          failed("FirstLeader/isElected", of: 3, "did not end within 10 s"), notRun("Votes/late", of: 2),
        ],
        seconds: 300),
      LabGrade(
        lesson: 2, title: "Log replication", stack: .reference, state: .missing, tests: [notRun("Logs/grow", of: 4)]),
    ])

  /// Every string that a submission controls is malicious.
  static let mallory: SubmissionGrade = {
    let maliciousText = "\"<script>alert('1')</script>&amp;\u{1B}[2J\u{0}\u{FFFE}\r\n=1+1 ü\u{338}"
    var test = failed("Votes/late", of: 2, maliciousText)
    test.report = maliciousText + "]]>" + String(repeating: "x", count: 50_000) + maliciousText
    return SubmissionGrade(
      submission: "../../" + maliciousText, digest: maliciousText,
      labs: [
        LabGrade(
          lesson: 1, title: "Leader election", stack: .reference, state: .notCompiled(maliciousText), tests: [test],
          remarks: [maliciousText]),
        LabGrade(
          lesson: 2, title: "Log replication", stack: .reference, state: .stopped(maliciousText),
          tests: [notRun("Logs/grow", of: 4)]),
      ], remarks: [maliciousText])
  }()

  static let all = [alice, bob, carol, mallory]

  /// A grade in lab 1, out of 100 points. The author is parsed from the submission's name.
  static func grade(_ name: String, points: Int, state: LabGrade.State = .graded) -> SubmissionGrade {
    let tests = [test("A/a", of: points), notRun("A/b", of: 100 - points)]
    let lab = LabGrade(lesson: 1, title: "", stack: .reference, state: state, tests: tests)
    return SubmissionGrade(submission: name, digest: "\(points)", labs: [lab], attempt: Attempt(named: name))
  }

  /// Writes a grade folder with these grades, and a plan for lab 1.
  static func write(_ grades: [SubmissionGrade], to folder: URL) throws {
    let reports = GradeReports(in: folder)
    try reports.write(GradingPlan.sample(for: .sample("--labs 1 --seed-base 7")))
    for grade in grades { try reports.write(grade) }
  }

  /// A graded lab. `stack` is the implementation of the earlier labs that it was built on.
  static func lab(_ lesson: Int, _ stack: LabGrade.Stack, _ tests: [TestGrade]) -> LabGrade {
    LabGrade(lesson: lesson, title: Lesson.all[lesson - 1].title, stack: stack, state: .graded, tests: tests)
  }

  static func test(_ name: String, of points: Int) -> TestGrade {
    TestGrade(
      test: name, title: "what it is about", section: "§5.2", passed: true, of: points, seeds: 20, seconds: 0.125)
  }

  static func failed(_ name: String, of points: Int, _ headline: String) -> TestGrade {
    TestGrade(
      test: name, title: "what it is about", section: "§5.2", passed: false, of: points, seeds: 20, seconds: 1.5,
      headline: headline, report: "S1  S2  S3\no─────>",
      failedRuns: [Run(servers: 3, seed: .max), Run(servers: 5, seed: 7)],
      replay: "swift run lab replay 1 \(name) --servers 3 --seed \(UInt64.max)")
  }

  static func notRun(_ name: String, of points: Int) -> TestGrade {
    TestGrade(
      test: name, title: "what it is about", section: "§5.3", passed: false, of: points, seeds: 0, seconds: 0)
  }
}

extension SubmissionGrade: CustomTestStringConvertible {
  /// Keeps Swift Testing from printing the whole grade, or a name's control characters, for each test case.
  public var testDescription: String { submission.debugDescription }
}
