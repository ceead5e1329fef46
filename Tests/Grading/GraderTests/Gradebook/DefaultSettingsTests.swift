import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The grader starts from the course's settings", .deadline)
struct DefaultSettingsTests {
  private let lessons = [Lesson.all[0]]

  /// Runs `body` in a checkout with the settings `course`. `file` is the contents of the `--settings` file, if any.
  private func withSettings<Value>(
    course: String = "rubric: { safetyCap: 40 }", file: String? = nil,
    _ body: (GradebookOptions, Context) throws -> Value
  ) throws -> Value {
    try withCheckout(of: []) { folder in
      try folder.write("{ \(course) }", to: CourseSettings.file)
      try folder.write("A/a 100", to: "\(Lesson.all[2].testFolder)/points.txt")
      var options = GradebookOptions()
      if let file {
        try folder.write("{ \(file) }", to: "s.json")
        options.settings = folder.url("s.json").path
      }
      return try body(options, Context(checkout: folder, terminal: .silent))
    }
  }

  private func newRubric(file: String?) throws -> Rubric {
    try withSettings(file: file) { options, context in
      try RubricChoice(given: options, inherited: options, in: context).rubric(for: lessons)
    }
  }

  @Test("a new folder gets the course's rubric", arguments: [nil, "", "withholdHints: true", "rubric: {}"])
  func newFolder(file: String?) throws { #expect(try newRubric(file: file).safetyCap == 40) }

  @Test("the rubric cannot be turned off")
  func refusesNull() {
    let error = #expect(throws: CommandError.self) { try newRubric(file: "rubric: null") }
    #expect(error?.message.contains("CHANGELOG.md") == true)
  }

  @Test("the course's late rule needs lateness data only to fill in a roster")
  func lateRule() throws {
    try SampleFolder.with(points: ["ann": 80]) { folder in
      var options = GradebookOptions()
      options.courseSettings = "{ late: { percentPerDay: 10 } }"
      try GradeReports(in: folder.files.url("grades")).write(options)
      #expect(try folder.merge().contains("The late rule was not applied") && folder.column("result") == ["80.00"])
      #expect(try folder.merge(roster: "name\nann\n").contains("no lateness data"))
      try folder.merge(roster: "name,days late\nann,1\n")
      #expect(try folder.column("result") == ["72.00"])
    }
  }

  @Test(
    "an existing folder keeps its rubric, or its lack of one", arguments: [(3, nil), (3, "rubric: null"), (4, nil)])
  func existingFolder(version: Int, file: String?) throws {
    let plan = try #require(try GradeReports(in: Fixture.url("grades-\(version)")).readPlan())
    let rubric = try withSettings(file: file) { options, context in
      try RubricChoice(given: options, inherited: options, in: context).rubric(for: plan)
    }
    #expect(rubric == plan.rubric)
  }

  @Test("the weights of another lab block nothing, even if its tests do not exist yet", arguments: ["A", "Planned"])
  func otherWeights(suite: String) throws {
    let plan = try #require(try GradeReports(in: Fixture.url("grades-5")).readPlan())
    let course = #"rubric: { testWeights: { "3": { \#(suite): 2 } } }"#
    try withSettings(course: course, file: #"rubric: "course""#) { options, context in
      let choice = RubricChoice(given: options, inherited: options, in: context)
      #expect(try choice.rubric(for: plan) == plan.rubric)
      var otherMachinePlan = plan
      otherMachinePlan.rubric = try choice.rubric(for: lessons)
      #expect(plan.difference(from: otherMachinePlan) == nil)
      otherMachinePlan.rubric?.testWeights[1] = ["A": 2]
      #expect(plan.difference(from: otherMachinePlan) == "rubric")
    }
  }

  @Test(
    "the course's gradebook settings apply where they can, and a folder keeps them",
    arguments: [(nil, 80), ("", 80), ("late: { atMost: 15 }", 85), ("late: null", 100)] as [(String?, Double)])
  func gradebookSettings(file: String?, result: Double) throws {
    let course = #"late: { percentPerDay: 10 }, weights: { "1": 1, "2": 3 }, columns: { id: "SID" }"#
    try withSettings(course: course, file: file) { options, context in
      var options = options
      try options.useCourseSettings(isNewFolder: true, in: context)
      let reports = GradeReports(in: context.checkout.url("grades"))
      try reports.write(options)
      try context.checkout.write("{ late: { percentPerDay: 50 } }", to: CourseSettings.file)
      var inheritedOptions = try GradebookOptions().inheriting(from: reports, on: .silent)
      try inheritedOptions.useCourseSettings(isNewFolder: false, in: context)
      let settings = try GradeSettings(inheritedOptions, labs: [1])
      try settings.checkWithoutRoster()
      #expect(settings.result(of: SampleGrades.grade("a", points: 100), daysLate: 2) == result)
    }
  }
}
