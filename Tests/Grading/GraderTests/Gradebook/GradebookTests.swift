import Console
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The gradebook", .deadline)
struct GradebookTests {
  /// A grade in two labs, the first of 10 points and the second of 30.
  private func grade(
    _ submission: String, _ points: Int, _ more: Int = 0, of attempt: Attempt? = nil
  ) -> SubmissionGrade {
    func lab(_ lesson: Int, _ points: Int, of maxPoints: Int) -> LabGrade {
      let tests = [SampleGrades.test("A/a", of: points), SampleGrades.failed("A/b", of: maxPoints - points, "no")]
      return SampleGrades.lab(lesson, .reference, tests)
    }
    return SubmissionGrade(
      submission: submission, digest: "", labs: [lab(1, points, of: 10), lab(2, more, of: 30)], attempt: attempt)
  }

  @Test("the attempt rule selects each student's latest submission, best submission, or all submissions")
  func chooses() {
    let grades = [
      grade("x-1", 9, of: Attempt(student: "x", number: 2)), grade("y", 1),
      grade("x", 5, of: Attempt(student: "x", number: 1)),
    ]
    func chosen(_ rule: AttemptRule) -> [String] { Gradebook(grades, counting: rule).grades.map(\.submission) }
    #expect(chosen(.latest) == ["x-1", "y"])
    #expect(chosen(.best) == ["x-1", "y"])
    #expect(chosen(.all) == ["x", "x-1", "y"])
    #expect(
      Gradebook([grade("a", 9, of: Attempt(student: "z")), grade("b", 2, of: Attempt(student: "z", changed: 1))])
        .grades.map(\.submission) == ["b"])
  }

  @Test("labs are weighted, and a graded lab without a weight is reported")
  func weighs() {
    var settings = GradeSettings()
    #expect(settings.result(of: grade("a", 5, 15), daysLate: 3) == 50)
    settings.weights = [1: 3, 2: 1]
    #expect(settings.result(of: grade("a", 10, 0), daysLate: 0) == 75)
    settings.weights = [1: 3]
    let book = Gradebook([grade("a", 10, 0)], by: settings)
    #expect(book.rows.map(\.result) == [100])
    #expect(RosterReport(gradebook: book).text.hasSuffix("no weight:\n  lab 2"))
  }

  @Test("every student on the roster gets a row, followed by unmatched submissions")
  func listsStudents() throws {
    let table = try SampleClass(["ben": 40, "guest": 10], "name\nann\nben\n").table
    #expect(
      table.lines.dropFirst() == [
        "ann,,,,,,nothing was submitted,,", "ben,40,100,40,100,40.00,graded,ben,",
        "guest,10,100,10,100,10.00,graded,guest,not on the roster",
      ])
  }
}
