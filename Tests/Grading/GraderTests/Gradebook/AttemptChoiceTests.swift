import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// A correction is a submission that the instructor adds, named after the student's ID or username.
@Suite("The attempt that counts", .deadline)
struct AttemptChoiceTests {
  /// The name of Jane's upload in Canvas, Moodle, Blackboard, Autolab and Brightspace.
  private static let uploads = [
    "doejane_4104_900_a", "Jane Doe_4104_assignsubmission_file", "Lab_jdoe_attempt_2026-10-05-10-00-00_a",
    "jdoe@example.edu_2_a", "4104-7 - Jane Doe - Oct 5, 2026 1159 PM",
  ]
  private let roster = Array("name,id,username,email\nJane Doe,4104,jdoe,jdoe@example.edu\n".utf8)

  /// A grade whose submission reached the grader at the time `received`, and was last modified at the time `changed`.
  private func grade(_ name: String, _ points: Int, received: Int?, changed: Int = 0) -> SubmissionGrade {
    var grade = SampleGrades.grade(name, points: points)
    grade.attempt?.received = received
    grade.attempt?.changed = changed
    return grade
  }

  @Test("a correction counts, even if the upload is downloaded again", arguments: uploads, ["4104", "jdoe"])
  func correctionCounts(upload: String, name: String) throws {
    let result = try MergeResult(
      grades: [grade(upload, 90, received: 1, changed: 3), grade(name, 80, received: 2)], roster: roster)
    #expect(result.marks() == ["80.00"] && result.report.contains("\(name) (80 %) counts, instead of \(upload) (90 %)"))
  }

  @Test("an unknown order needs review, unless it does not matter", arguments: uploads, [nil, 1])
  func unknownOrderNeedsReview(upload: String, received: Int?) throws {
    let grades = [grade(upload, 0, received: received), grade("4104", 100, received: received, changed: 5)]
    let result = try MergeResult(grades: grades, roster: roster, options: ["--missing", "zero"])
    #expect(
      result.marks() == [""] && result.report.contains("review these:\n  Jane Doe: cannot tell which is the latest"))
    #expect(try MergeResult(grades: grades, roster: roster, options: ["--attempts", "best"]).marks() == ["100.00"])
    #expect(
      try MergeResult(grades: grades, roster: roster, settings: #"{ submissions: { "\#(upload)": null } }"#).marks()
        == ["100.00"])
    #expect(
      try MergeResult(grades: [grade(upload, 100, received: received), grades[1]], roster: roster).marks() == ["100.00"]
    )
  }

  @Test("excluding a file that is named after its student leaves the student's upload", arguments: uploads)
  func exclusionLeavesUpload(upload: String) throws {
    let grades = [grade(upload, 90, received: 1), grade("jdoe", 80, received: 2)]
    #expect(
      try MergeResult(grades: grades, roster: roster, settings: "{ submissions: { jdoe: null } }").marks() == ["90.00"])
  }

  @Test("a learning system's own order needs no review, whichever attempt was graded first")
  func numberedAttemptsNeedNoReview() throws {
    let result = try MergeResult(
      grades: [grade("doejane_4104_901_a", 50, received: 1), grade(Self.uploads[0], 90, received: 2)], roster: roster)
    #expect(result.marks() == ["50.00"] && !result.report.contains("review"))
  }

  @Test("a correction is as late as the upload that it replaces", arguments: [("_LATE", ""), ("", "100.00")])
  func correctionKeepsLateness(marker: String, mark: String) throws {
    let grades = [grade("doejane\(marker)_4104_900_a", 0, received: 1), grade("4104", 100, received: 2)]
    let roster = Array("name,id,days late\nJane Doe,4104,\n".utf8)
    #expect(
      try MergeResult(grades: grades, roster: roster, settings: "{ late: { percentPerDay: 10 } }").marks() == [mark])
  }

  @Test("the roster or --attempts decides about equal names", arguments: [["10-05", "10-07"], ["early", "late"]])
  func resolvesEqualNames(folders: [String]) throws {
    let files = folders.map { "\($0)/sam.zip" }
    let entries = try withCheckout(of: files) { folder in
      try SubmissionList(files.map { folder.url($0).path }, output: "", scratch: folder.root).entries
    }
    let grades = entries.enumerated().map { index, entry in
      var grade = SampleGrades.grade(entry.name, points: 80 - 10 * index)
      grade.attempt = entry.attempt
      grade.attempt?.changed = index
      return grade
    }
    let separate = try MergeResult(grades: grades, roster: nil)
    #expect(separate.table.lines.count == 3 && separate.report.contains("kept as different students"))
    let best = try MergeResult(grades: grades, roster: nil, options: ["--attempts", "best"])
    #expect(best.table.lines.count == 2 && best.table.contains("sam,80,") && best.report.contains(listed(files)))
    let matched = try MergeResult(grades: grades, roster: Array("username\nsam\n".utf8))
    #expect(matched.marks() == ["70.00"] && matched.report.contains("counted as attempts of one student"))
    let twoSams = Array("name,id\nSam,1\nSam,2\nAnn,3\n".utf8)
    let ambiguous = try MergeResult(
      grades: grades + [SampleGrades.grade("ann", points: 5)], roster: twoSams, options: ["--attempts", "best"])
    #expect(ambiguous.marks() == ["", "", "5.00"] && files.allSatisfy(ambiguous.table.contains))
  }
}
