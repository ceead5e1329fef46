import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Feedback archives", .deadline)
struct FeedbackArchiveTests {
  @Test("each account gets its best page, under a name that its service accepts", arguments: ["best", "all"])
  func names(rule: String) throws {
    let points = ["Zoë Li_7_assignsubmission_file": 70, "doe_101_901_a": 90, "doe_LATE_101_902_b": 20, "cy": 5]
    try SampleFolder.with(points) { folder in
      #expect(try folder.merge(options: ["--attempts", rule]).contains("archives:\n  cy: cy"))
      let (moodle, canvas) = (try folder.pages(for: .moodle), try folder.pages(for: .canvas))
      #expect(moodle.mapValues { $0.contains("70 of 100") } == ["Zoë Li_7_assignsubmission_file_feedback.html": true])
      #expect(canvas.mapValues { $0.contains("90 of 100") } == ["doe_LATE_101_902_b.zip": true])
    }
  }

  @Test("a page has no remarks for the instructor, and nothing about one member of a team")
  func redacts() throws {
    try SampleFolder.with([:], manual: "student,answers /10,adjustment,comment\nRed,8,,\nBen,,-5,secret") { folder in
      var grade = SampleClass.grade("Red_7_assignsubmission_file", 80)
      grade.labs[0].remarks = ["secret"]
      try SampleClass.write([grade], to: folder.files.url("grades"))
      try folder.merge(roster: "name,team\nAnn,Red\nBen,Red")
      #expect(try folder.column() == ["80.00", "75.00"])
      let page = try #require(try folder.pages(for: .moodle).values.first)
      #expect(page.contains("your own mark") && !page.contains("secret") && !page.contains("Ben"))
    }
  }

  @Test("a reassigned submission is not returned to the account that uploaded it")
  func reassigned() throws {
    try SampleFolder.with(["ann_101_901_a": 80]) { folder in
      try folder.merge()
      #expect(folder.files.exists("grades/feedback-canvas.zip"))
      try folder.merge(roster: "id,name\n101,Ann\n102,Ben", settings: "{ submissions: { ann: \"102\" } }")
      #expect(!folder.files.exists("grades/feedback-canvas.zip"))
    }
  }

  @Test("only the feedback whose grade or points have changed is written again")
  func updates() throws {
    let (ann, ben, cy) = ("ann_101_901_a", "ben_102_902_a", "cy_103_903_a")
    try SampleFolder.with([ann: 80, ben: 70, cy: 60]) { folder in
      func inode() throws -> Int? {
        let path = folder.files.url("grades/submissions/\(cy)/index.html").path
        return (try FileManager.default.attributesOfItem(atPath: path)[.systemFileNumber] as? NSNumber)?.intValue
      }
      try folder.merge()
      let before = try #require(try inode())
      try folder.files.write("student,comment\nann,Well done", to: "grades/manual.csv")
      try folder.files.write(SampleClass.grade(ben, 71).json(), to: "grades/submissions/\(ben)/grade.json")
      try folder.merge()
      let pages = try folder.pages(for: .canvas)
      #expect(pages.filter { $1.contains("Well done") }.map(\.key) == ["\(ann).zip"])
      #expect(pages["\(ben).zip"]?.contains("71 of 100") == true)
      #expect(try folder.column() == ["80.00", "71.00", "60.00"])
      #expect(try inode() == before)
    }
  }

  @Test("abridged grades give the same gradebook as full ones")
  func abridges() {
    let (full, abridged) = (Gradebook(SampleGrades.all), Gradebook(SampleGrades.all.map(\.abridged)))
    #expect(GradeTable(gradebook: full).csv == GradeTable(gradebook: abridged).csv)
    #expect(OverviewPage(gradebook: full).html == OverviewPage(gradebook: abridged).html)
  }
}
