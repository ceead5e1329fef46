import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// Checks `results.json` against "Output format" in gradescope-autograders.readthedocs.io/en/latest/specs/.
@Suite("Grades for Gradescope", .deadline)
struct GradescopeTests {
  private static let formats: Set = ["text", "html", "simple_format", "md", "ansi"]
  private static let visibilities: Set = ["visible", "hidden", "after_due_date", "after_published"]

  private func resultsJSON(_ grade: SubmissionGrade) throws -> [String: Any] {
    let data = Data(try GradescopeResults(grade).text().utf8)
    return try #require(try JSONSerialization.jsonObject(with: data) as? [String: Any])
  }

  private func tests(_ grade: SubmissionGrade) throws -> [[String: Any]] {
    try #require(try resultsJSON(grade)["tests"] as? [[String: Any]])
  }

  @Test("the submission's fields match Gradescope's specification", arguments: SampleGrades.all)
  func hasSubmissionFields(grade: SubmissionGrade) throws {
    let results = try resultsJSON(grade)
    #expect(
      Set(results.keys) == [
        "score", "execution_time", "output", "output_format", "test_output_format", "test_name_format", "visibility",
        "stdout_visibility", "tests",
      ])
    #expect(results["score"] as? Int == (grade.needsRetry ? 0 : grade.points))
    #expect(results["execution_time"] as? Int == Int(grade.seconds.rounded()))
    #expect(results["output"] is String)
    for field in ["output_format", "test_output_format", "test_name_format"] {
      #expect(Self.formats.contains(try #require(results[field] as? String)))
    }
    for field in ["visibility", "stdout_visibility"] {
      #expect(Self.visibilities.contains(try #require(results[field] as? String)))
    }
  }

  @Test("each test's fields match Gradescope's specification", arguments: SampleGrades.all)
  func hasTestFields(grade: SubmissionGrade) throws {
    for test in try tests(grade) {
      #expect(
        Set(test.keys).subtracting(["score", "max_score"]) == [
          "status", "name", "name_format", "number", "output", "output_format", "tags", "visibility",
        ])
      if let score = test["score"] as? Int {
        let maxScore = try #require(test["max_score"] as? Int)
        #expect((0...maxScore).contains(score))
        #expect(test["status"] as? String == (score == maxScore ? "passed" : "failed"))
      }
      for field in ["name", "number", "output"] { #expect(test[field] is String) }
      for field in ["name_format", "output_format"] {
        #expect(Self.formats.contains(try #require(test[field] as? String)))
      }
      #expect(test["tags"] is [String])
      #expect(Self.visibilities.contains(try #require(test["visibility"] as? String)))
    }
  }

  @Test(
    "test scores add up to the submission's score, and test numbers are unique",
    arguments: [SampleGrades.alice, SampleGrades.bob])
  func scoresAddUp(grade: SubmissionGrade) throws {
    let tests = try tests(grade)
    // Each lab has an entry for its mark.
    let counts: [Int] = grade.labs.map { $0.tests.contains(where: \.wasRun) ? $0.tests.count + 1 : 1 }
    let count: Int = counts.reduce(0, +)
    func total(_ field: String) -> Int { tests.compactMap { $0[field] as? Int }.reduce(0, +) }
    #expect(tests.count == count)
    #expect(total("score") == grade.points)
    #expect(total("max_score") == grade.of)
    #expect(Set(tests.compactMap { $0["number"] as? String }).count == tests.count)
  }

  @Test("scores are scaled to the assignment's points, and an inconclusive grade says that its 0 is no mark")
  func scalesScores() throws {
    var perfectGrade = SampleGrades.bob
    var partialGrade = SampleGrades.alice
    var stoppedGrade = SampleGrades.carol
    perfectGrade.assignmentPoints = 100
    partialGrade.assignmentPoints = 18
    stoppedGrade.assignmentPoints = 100
    #expect(GradescopeResults(perfectGrade).score == 100 && GradescopeResults(partialGrade).score == 6)
    #expect(GradescopeResults(partialGrade).tests.compactMap(\.maxScore) == [10, 8])
    #expect(GradescopeResults(stoppedGrade).score == 0 && GradescopeResults(stoppedGrade).output.contains("not a mark"))
    #expect(try tests(stoppedGrade).allSatisfy { $0["score"] == nil })
  }

  @Test("the student sees the failure, the replay command and the compiler output")
  func explainsFailures() throws {
    let results = try resultsJSON(SampleGrades.alice)
    #expect(
      results["output"] as? String == """
        lab 1: 3 of 5 points, graded
        lab 2: 0 of 4 points, does not compile

        lab 2, compiler output:

        A.swift:1:1: error: what?

        lab 2: does not compile: A.swift:1:1: error: what?
        Labs/1-LeaderElection/notes.txt was left out: it is not Swift
        lab 1: the run took 4000 MiB of memory
        """)
    let tests = try tests(SampleGrades.alice)
    #expect(tests.map { $0["name"] as? String }[2] == "Votes/late: what it is about")
    #expect(tests.map { $0["number"] as? String } == ["1.0", "1.1", "1.2", "2.0"])
    #expect(
      tests.map { $0["output"] as? String } == [
        "3 of 5 points\nVotes/late (1 test)", "Passed on 20 seeds.",
        """
        S1 becomes leader of term 2 with the votes of {S1}

        S1  S2  S3
        o─────>

        Failed on: 3 servers with seed 18446744073709551615, 5 servers with seed 7.

        To replay this failure:
          swift run lab replay 1 Votes/late --servers 3 --seed 18446744073709551615
        """, "0 of 4 points",
      ])
  }

  @Test("a passing test with no simulated runs mentions no seeds")
  func omitsSeedsWithoutRuns() throws {
    let test = TestGrade(
      test: "Quorums/majority", title: "half is no majority", section: "§5.2", passed: true, of: 2, seeds: 0, seconds: 0
    )
    let grade = SubmissionGrade(submission: "a", digest: "", labs: [SampleGrades.lab(1, .reference, [test])])
    #expect(try tests(grade)[1]["output"] as? String == "Passed.")
    #expect(JUnitReport(grade: grade).xml.contains("(§5.2). 2 of 2 points.</system-out>"))
  }

  @Test("points for a lab that builds on the student's own earlier labs are shown separately from the total")
  func showsOwnEarlierLabsSeparately() throws {
    let output = try #require(try resultsJSON(SampleGrades.bob)["output"] as? String)
    #expect(output.contains("lab 2, own stack: 4 of 4 points (not in the total), graded"))
  }

  @Test("text from a submission is not interpreted as markup")
  func isPlainText() throws {
    let results = try resultsJSON(SampleGrades.mallory)
    for field in ["output_format", "test_output_format", "test_name_format"] {
      #expect(results[field] as? String == "text")
    }
    for test in try tests(SampleGrades.mallory) {
      #expect(test["output_format"] as? String == "text" && test["name_format"] as? String == "text")
      let output = try #require(test["output"] as? String)
      #expect(output.unicodeScalars.count < 21_000 && !output.contains("\u{1B}"))
    }
  }
}
