import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// A feedback archive has each student's HTML feedback page, for upload to Moodle or Canvas.
@Suite("Feedback archives", .deadline)
struct FeedbackArchiveTests {
  @Test(
    "each student gets the page of their best attempt, under a name that Moodle or Canvas accepts",
    arguments: ["best", "all"])
  func namesPages(attemptsOption: String) throws {
    let points = ["Zoë Li_7_assignsubmission_file": 70, "doe_101_901_a": 90, "doe_LATE_101_902_b": 20, "cy": 5]
    try SampleFolder.with(points: points) { folder in
      #expect(try folder.merge(options: ["--attempts", attemptsOption]).contains("archives:\n  cy: cy"))
      let moodlePages = try folder.pages(for: .moodle)
      let canvasPages = try folder.pages(for: .canvas)
      #expect(
        moodlePages.mapValues { $0.contains("70 of 100") } == ["Zoë Li_7_assignsubmission_file_feedback.html": true])
      #expect(canvasPages.mapValues { $0.contains("90 of 100") } == ["doe_LATE_101_902_b.zip": true])
    }
  }

  @Test("a page has no remarks for the instructor, and nothing about one member of a team")
  func omitsPrivateRemarks() throws {
    let manual = "student,answers /10,adjustment,comment\nRed,8,,\nBen,,-5,secret"
    try SampleFolder.with(points: [:], manual: manual) { folder in
      var grade = SampleGrades.grade("Red_7_assignsubmission_file", points: 80)
      grade.labs[0].remarks = ["secret"]
      try SampleGrades.write([grade], to: folder.files.url("grades"))
      try folder.merge(roster: "name,team\nAnn,Red\nBen,Red")
      #expect(try folder.column("result") == ["80.00", "75.00"])
      let page = try #require(try folder.pages(for: .moodle).values.first)
      #expect(page.contains("your own mark") && !page.contains("secret") && !page.contains("Ben"))
    }
  }

  @Test("a reassigned submission is not returned to the account that uploaded it")
  func omitsReassignedSubmission() throws {
    try SampleFolder.with(points: ["ann_101_901_a": 80]) { folder in
      try folder.merge()
      #expect(folder.files.exists("grades/feedback-canvas.zip"))
      try folder.merge(roster: "id,name\n101,Ann\n102,Ben", settings: "{ submissions: { ann: \"102\" } }")
      #expect(!folder.files.exists("grades/feedback-canvas.zip"))
    }
  }

  @Test("only the feedback whose grade or points have changed is written again")
  func rewritesOnlyChangedPages() throws {
    let ann = "ann_101_901_a"
    let ben = "ben_102_902_a"
    let cy = "cy_103_903_a"
    try SampleFolder.with(points: [ann: 80, ben: 70, cy: 60]) { folder in
      func inodeOfUnchangedPage() throws -> Int? {
        let path = folder.files.url("grades/submissions/\(cy)/index.html").path
        return (try FileManager.default.attributesOfItem(atPath: path)[.systemFileNumber] as? NSNumber)?.intValue
      }
      try folder.merge()
      let originalInode = try #require(try inodeOfUnchangedPage())
      try folder.files.write("student,comment\nann,Well done", to: "grades/manual.csv")
      try folder.files.write(SampleGrades.grade(ben, points: 71).json(), to: "grades/submissions/\(ben)/grade.json")
      try folder.merge()
      let pages = try folder.pages(for: .canvas)
      #expect(pages.filter { $1.contains("Well done") }.map(\.key) == ["\(ann).zip"])
      #expect(pages["\(ben).zip"]?.contains("71 of 100") == true)
      #expect(try folder.column("result") == ["80.00", "71.00", "60.00"])
      #expect(try inodeOfUnchangedPage() == originalInode)
    }
  }

  /// An abridged grade has totals instead of tests, answers and compiler output.
  @Test("abridged grades give the same gradebook as full ones")
  func abridgedGradesAreEquivalent() {
    let full = Gradebook(SampleGrades.all)
    let abridged = Gradebook(SampleGrades.all.map(\.abridged))
    #expect(GradeTable(gradebook: full).csv == GradeTable(gradebook: abridged).csv)
    #expect(OverviewPage(gradebook: full).html == OverviewPage(gradebook: abridged).html)
  }
}
