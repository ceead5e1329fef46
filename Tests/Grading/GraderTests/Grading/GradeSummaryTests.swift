import Console
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Grades in the terminal", .deadline)
struct GradeSummaryTests {
  private let summary = GradeSummary(terminal: Terminal())

  @Test("each submission gets one line with its number, points and failures")
  func printsOneLinePerSubmission() {
    #expect(
      SampleGrades.all.prefix(3).enumerated().map { summary.line($1, number: $0 + 7, of: 100) } == [
        "  7/100  alice             3 of 9 points      lab 2: does not compile; 1 test failed: Votes/late",
        "  8/100  bob               9 of 9 points",
        "  9/100  carol             0 of 9 points      lab 1: not graded to its end: it took more than 300 s; lab 2: "
          + "no files of…",
      ])
  }

  @Test("text from a submission cannot inject terminal control sequences")
  func stripsControlSequences() {
    let texts = [
      summary.line(SampleGrades.mallory, number: 1, of: 1), summary.text(of: SampleGrades.all),
    ]
    #expect(texts[0].lines.count == 1)
    #expect(!texts.joined().unicodeScalars.contains { $0 == "\u{1B}" || $0 == "\0" || $0 == "\r" })
  }

  @Test("the summary shows the mean, the median, the most frequently failed tests and the submissions to review")
  func summarizes() {
    #expect(
      summary.text(of: Array(SampleGrades.all.prefix(3))) == """
        3 submissions (1 not graded): mean 6.00, median 6.00, out of 9 points.

        Most frequently failed tests:
          1 of 3 failed FirstLeader/isElected (lab 1)
          1 of 2 failed Votes/late (lab 1)

        Needs review:
          alice  lab 2: does not compile: A.swift:1:1: error: what?
          alice  Labs/1-LeaderElection/notes.txt was left out: it is not Swift
          alice  lab 1: the run took 4000 MiB of memory
          carol  lab 1: not graded to its end: it took more than 300 s
        """)
    #expect(summary.text(of: [SampleGrades.bob]) == "1 submission: mean 9.00, median 9.00, out of 9 points.")
    #expect(summary.text(of: []) == "0 submissions.")
  }

  @Test("resubmissions need no review, and a remark that many submissions share takes one line")
  func keepsReviewShort() {
    let grades = (1...40).map { number in
      var grade = SampleGrades.grade("s\(number)", points: 100)
      grade.remarks = ["\(SubmissionList.skippedAttempt) s\(number).zip", "Tests: skipped"]
      return grade
    }
    #expect(summary.text(of: grades).hasSuffix("Needs review:\n  s1, s2, s3 and 37 more: Tests: skipped"))
  }

  @Test("the five most frequently failed tests are sorted by failure count, then in suite order")
  func ordersFailures() {
    let names = (1...7).map { "A/t\($0)" }
    let grades = [[3, 5], [3, 5, 7], [7, 3, 1, 2, 6]].map { failingNumbers in
      let tests = zip(1..., names).map { number, name in
        failingNumbers.contains(number) ? SampleGrades.failed(name, of: 1, "") : SampleGrades.test(name, of: 1)
      }
      return SubmissionGrade(submission: "a", digest: "", labs: [SampleGrades.lab(1, .reference, tests)])
    }
    #expect(GradeStatistics(of: grades).mostFailed.map(\.test) == ["A/t3", "A/t5", "A/t7", "A/t1", "A/t2"])
    #expect(GradeStatistics(of: grades).mostFailed.map(\.failed) == [3, 2, 2, 1, 1])
  }

  @Test(
    "the median is the middle score, or the mean of the two middle scores",
    arguments: [([5], "5.00"), ([1, 5], "3.00"), ([1, 2], "1.50"), ([9, 0, 1], "1.00")])
  func computesMedian(points: [Int], median: String) {
    let grades = points.map { points in
      SubmissionGrade(
        submission: "a", digest: "", labs: [SampleGrades.lab(1, .reference, [SampleGrades.test("A/a", of: points)])])
    }
    #expect(GradeStatistics(of: grades).average.contains("median \(median),"))
  }
}
