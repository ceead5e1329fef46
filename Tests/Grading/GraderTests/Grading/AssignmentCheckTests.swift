import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Checking that the submissions fit the graded labs", .deadline)
struct AssignmentCheckTests {
  /// The error message for a class whose submissions contain these labs; nil if the class is accepted.
  ///
  /// - Parameter gradedCount: the number of students who already have a grade in the folder.
  private func refusal(
    of submissions: [[Int]], grading labs: String, areArchives: Bool = true, ignoring: [Int] = [],
    gradedCount: Int = 0
  ) throws -> String? {
    try withCheckout(of: submissions.indices.map { "class/\($0).zip" }) { folder in
      let entries = try SubmissionList([folder.url("class").path], output: "", scratch: folder.root).entries
      let grades = (0..<gradedCount).map { SampleGrades.grade("s\($0)", points: 50) }
      let check = AssignmentCheck(labs: try Lesson.list(labs), ignoredLabs: ignoring, earlier: grades)
      do {
        try check.check(entries) { entry in
          AssignmentCheck.Contents(labs: submissions[Int(entry.name) ?? 0], isArchive: areArchives)
        }
        return nil
      } catch let error as CommandError {
        return error.message
      }
    }
  }

  @Test("a lab that nobody submitted is refused, with what the submissions contain")
  func refusesMissingLab() throws {
    let message = try #require(try refusal(of: [[1], [], [1]], grading: "1-2"))
    #expect(message.hasPrefix("nobody submitted lab 2, but the command grades labs 1 and 2."))
    #expect(message.contains("\n  2 submissions: lab 1\n  1 submission: no work on any lab\n"))
    #expect(try refusal(of: [[1], [1]], grading: "2", areArchives: false) != nil)
  }

  @Test("the download of a later lab is refused, even in an existing folder, unless that lab has the weight 0")
  func refusesLaterLab() throws {
    let download = [[1], [1, 2], [1, 2]]
    #expect(try refusal(of: download, grading: "1")?.contains(#""weights": { "1": 1, "2": 0 }"#) == true)
    #expect(try refusal(of: download, grading: "1", gradedCount: 3) != nil)
    #expect(try refusal(of: [[6, 7], [6, 7]], grading: "6") != nil)
    #expect(try refusal(of: download, grading: "1", ignoring: [2]) == nil)
    #expect(
      try MergeResult(points: ["ann": 80], roster: "name\nann", settings: #"{ weights: { "1": 1, "2": 0 } }"#).marks()
        == ["80.00"])
  }

  @Test("an ordinary class is accepted")
  func acceptsOrdinaryClass() throws {
    // Some students skip a lab, work ahead or do an optional lab, and late students have begun the next lab.
    #expect(try refusal(of: [[1], [1], [], [1, 2]], grading: "1-2") == nil)
    #expect(try refusal(of: [[1, 2], [1, 2, 3], [1], [1]], grading: "1") == nil)
    #expect(try refusal(of: [[4, 9], [4]], grading: "4") == nil)
    #expect(try refusal(of: [[1, 2], [1, 2]], grading: "1", gradedCount: 20) == nil)
    #expect(try refusal(of: [[1, 2], [1, 2]], grading: "1", areArchives: false) == nil)
    #expect(try refusal(of: [[2]], grading: "1") == nil)
  }

  @Test("a repository's starter code does not count as submitted, but that in an archive does")
  func readsContents() throws {
    let course = try CourseCopy(of: .repository, for: Lesson.list("1-2"))
    let starters = Dictionary(
      uniqueKeysWithValues: try Lesson.all.prefix(4).map(\.labFolder).flatMap(Checkout.repository.sources))
    let files = starters.merging(course.solutions(of: [Lesson.all[0]])) { _, solution in solution }
      .mapValues { Array($0.utf8) }
    var submission = Submission(name: "ann", files: files, remarks: [])
    #expect(AssignmentCheck.Contents(of: submission, in: course, checkout: .repository).labs == [1])
    // An archive from `lab submit` lists the labs that it contains.
    submission.origin = SubmissionOrigin(version: .current, lessons: [2, 5])
    #expect(AssignmentCheck.Contents(of: submission, in: course, checkout: .repository).labs == [1, 2])
  }

  @Test("the summary warns if most of a class lacks a lab")
  func warnsAboutMissingLab() {
    let summary = GradeSummary(terminal: Terminal())
    let ann = SampleGrades.grade("ann", points: 50)
    let missing = SampleGrades.grade("ben", points: 0, state: .missing)
    #expect(summary.text(of: [ann, missing, missing]).contains("2 of 3 submissions lack lab 1."))
    #expect(!summary.text(of: [ann, missing]).contains("lack"))
  }
}
