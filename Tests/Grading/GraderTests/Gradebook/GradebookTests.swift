import Console
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The gradebook", .deadline)
struct GradebookTests {
  /// A grade in two labs, which are worth 10 and 30 points.
  private func grade(
    _ submission: String, lab1: Int, lab2: Int = 0, attempt: Attempt? = nil
  ) -> SubmissionGrade {
    func lab(_ lesson: Int, _ points: Int, of maxPoints: Int) -> LabGrade {
      let tests = [SampleGrades.test("A/a", of: points), SampleGrades.failed("A/b", of: maxPoints - points, "no")]
      return SampleGrades.lab(lesson, .reference, tests)
    }
    return SubmissionGrade(
      submission: submission, digest: "", labs: [lab(1, lab1, of: 10), lab(2, lab2, of: 30)], attempt: attempt)
  }

  @Test("--attempts selects each student's latest submission, best submission, or all submissions")
  func selectsAttempts() {
    let grades = [
      grade("x-1", lab1: 9, attempt: Attempt(student: "x", number: 2)), grade("y", lab1: 1),
      grade("x", lab1: 5, attempt: Attempt(student: "x", number: 1)),
    ]
    func selectedSubmissions(_ rule: AttemptRule) -> [String] {
      Gradebook(grades, counting: rule).grades.map(\.submission)
    }
    #expect(selectedSubmissions(.latest) == ["x-1", "y"])
    #expect(selectedSubmissions(.best) == ["x-1", "y"])
    #expect(selectedSubmissions(.all) == ["x", "x-1", "y"])
    let olderGrade = grade("a", lab1: 9, attempt: Attempt(student: "z"))
    let newerGrade = grade("b", lab1: 2, attempt: Attempt(student: "z", changed: 1))
    #expect(Gradebook([olderGrade, newerGrade]).grades.map(\.submission) == ["b"])
  }

  /// A student's `result` is the weighted percentage over all labs.
  @Test("labs are weighted, and a graded lab without a weight is reported")
  func weightsLabs() {
    var settings = GradeSettings()
    #expect(settings.result(of: grade("a", lab1: 5, lab2: 15), daysLate: 3) == 50)
    settings.weights = [1: 3, 2: 1]
    #expect(settings.result(of: grade("a", lab1: 10, lab2: 0), daysLate: 0) == 75)
    settings.weights = [1: 3]
    let gradebook = Gradebook([grade("a", lab1: 10, lab2: 0)], by: settings)
    #expect(gradebook.rows.map(\.result) == [100])
    #expect(RosterReport(gradebook: gradebook).text.hasSuffix("no weight:\n  lab 2"))
  }

  @Test("every student on the roster gets a row, followed by unmatched submissions")
  func listsStudents() throws {
    let table = try MergeResult(points: ["ben": 40, "guest": 10], roster: "name\nann\nben\n").table
    #expect(
      table.lines.dropFirst() == [
        "ann,,,,,,nothing was submitted,,,,", "ben,40,100,40,100,40.00,graded,ben,,40,100",
        "guest,10,100,10,100,10.00,graded,guest,not on the roster,10,100",
      ])
  }
}
