import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// An entry is a lateness, an adjustment or the points for answers, in `manual.csv` or on the roster.
@Suite("Entries belong to one attempt", .deadline)
struct EntryHistoryTests {
  private static let lateRule = "{ late: { percentPerDay: 10 } }"
  private static let canvas = "Student,ID,SIS Login ID,Section\nAnn,4101,a,A\nBen,4102,b,A"
  private static let first = ["ann_4101_901_a": 60]
  private static let second = SampleGrades.grade("ann_4101_902_a", points: 100)

  private static func worksheet(_ status: String, modified: String, graded: String = "-") -> String {
    "Identifier,Full name,Status,Grade,Last modified (submission),Last modified (grade)\n"
      + "Participant 5,Ann,\(status),,\(modified),\(graded)"
  }

  /// Runs `body` after a first command, with `manual` entered since.
  private func withFolder(
    _ points: [String: Int] = first, roster: String = canvas, manual: String? = nil,
    _ body: (SampleFolder) throws -> Void
  ) throws {
    try SampleFolder.with(points: points) { folder in
      try folder.merge(roster: roster, settings: Self.lateRule)
      if let manual { try folder.files.write(manual, to: "grades/manual.csv") }
      try body(folder)
    }
  }

  /// Follows the report's instructions.
  private func confirm(_ report: String, in folder: SampleFolder) throws {
    var text = try folder.files.text(of: "grades/manual.csv")
    for match in report.matches(of: /its student to "((\w+) #\w+)"/) {
      text.replace(try Regex("(?m)^\(match.2)( #\\w+)?,"), with: "\(match.1),")
    }
    try folder.files.write(text, to: "grades/manual.csv")
    try folder.merge()
  }

  @Test(
    "a resubmission has no mark until the entry is confirmed, and so has the next one",
    arguments: [("days late", "1", "90.00"), ("answers (max 25)", "0", "80.00"), ("adjustment", "-5", "95.00")],
    [false, true])
  func holdsResubmission(entry: (heading: String, value: String, mark: String), isMergedFirst: Bool) throws {
    try withFolder(manual: "student,\(entry.heading)\n4101,\(entry.value)") { folder in
      if isMergedFirst { try folder.merge() }
      // The third attempt has the same contents as the second, but may be later.
      for (time, attempt) in zip(1..., [Self.second, SampleGrades.grade("ann_4101_903_a", points: 100)]) {
        try folder.receive([attempt], at: time)
        let report = try folder.merge()
        #expect(
          try folder.column("result") == ["", ""] && !folder.column("ID", in: "grades/roster.csv").contains("4101"))
        #expect(try folder.feedback(for: attempt.submission).contains("no mark yet"))
        #expect(try folder.feedback("results.json", for: attempt.submission).contains("not a mark"))
        try confirm(report, in: folder)
        #expect(try folder.column("result") == [entry.mark, ""], "\(report)")
      }
    }
  }

  @Test("a new value confirms only its own cell, whatever else is edited, and a new folder keeps the hold")
  func confirmsOneCell() throws {
    try withFolder(manual: "student,days late,adjustment\n4101,1,5") { folder in
      try folder.receive([Self.second], at: 1)
      try folder.files.write("student,days late,adjustment,comment\nBen,,,hi\nAnn,6,5.0,good", to: "grades/manual.csv")
      #expect(try folder.merge(into: "new").contains("line 3 of manual.csv has the adjustment for another attempt"))
      try folder.files.write("student,days late\nAnn,6", to: "grades/manual.csv")
      #expect(try folder.merge().contains("Wrote 1 mark") && folder.column("result") == ["40.00", ""])
    }
  }

  @Test("an earlier adjustment does not release a held attempt, and a held attempt's is not added to a correction")
  func separatesHolds() throws {
    var held = SampleGrades.grade("ann_4101_902_a", points: 0, state: .notCompiled("error"))
    held.labs[0].isHeld = true
    try withFolder(manual: "student,adjustment\n4101,-5") { folder in
      #expect(try folder.receive([held], at: 1).contains(/does not compile.*adjustment for another attempt/))
      try folder.files.write("student,adjustment\n4101,40", to: "grades/manual.csv")
      #expect(try folder.merge().contains("Wrote 1 mark") && folder.column("result") == ["40.00", ""])
      #expect(try folder.receive([SampleGrades.grade("4101", points: 60)], at: 2).contains("Wrote 0 marks"))
    }
  }

  @Test("points entered without a submission do not count for a later one, but lateness waits for it")
  func withoutSubmission() throws {
    for (entry, mark) in [("answers (max 25)\n4101,25\n4102,0", ""), ("days late\n4102,2", "80.00")] {
      try withFolder(manual: "student,\(entry)") { folder in
        try folder.receive(
          [SampleGrades.grade("ben_LATE_4102_902_a", points: 100)], at: 1, options: ["--points", "100"])
        #expect(try folder.column("result")[1] == mark)
      }
    }
  }

  @Test("a teammate's later attempt holds the whole team's entries")
  func holdsTeam() throws {
    try withFolder(manual: "student,team,adjustment\n4101,0,\n4102,0,\n0,,5") { folder in
      #expect(try folder.merge().contains("Wrote 2 marks") && folder.column("result") == ["65.00", "65.00"])
      let report = try folder.receive([SampleGrades.grade("ben_4102_902_a", points: 80)], at: 1)
      #expect(try folder.column("result") == ["", ""])
      try confirm(report, in: folder)
      #expect(try folder.column("result") == ["85.00", "85.00"])
    }
  }

  @Test("extensions, teams, comments, another download and an older attempt need no confirmation")
  func keepsOrdinaryMarks() throws {
    try withFolder(manual: "student,extension,team,comment\n4101,2,Red,hi\n4102,,Red,") { folder in
      #expect(try folder.receive([Self.second], at: 1).contains("Wrote 2 marks"))
      try folder.files.write("student,days late,extension,team\n4101,3,2,Red\n4102,,,Red", to: "grades/manual.csv")
      try folder.receive([Self.second, SampleGrades.grade("ben_4102_900_a", points: 5)], at: 2)
      #expect(try folder.column("result") == ["90.00", "90.00"])
    }
  }

  @Test("a worksheet and a download count together only if neither is older", arguments: [false, true])
  func matchesWorksheet(isWorksheetFirst: Bool) throws {
    let name = "Ann_5_assignsubmission_file"
    let fresh = Self.worksheet("Submitted for grading - 2 days 3 hours late", modified: "Friday")
    try withFolder([name: 60], roster: Self.worksheet("Submitted for grading", modified: "Monday")) { folder throws in
      let steps = [
        { try folder.receive([SampleGrades.grade(name, points: 100)], at: 1) }, { try folder.merge(roster: fresh) },
      ]
      #expect(try steps[isWorksheetFirst ? 1 : 0]().contains("the roster's lateness is for another attempt"))
      #expect(try folder.merge().contains("Wrote 0 marks"))
      #expect(try steps[isWorksheetFirst ? 0 : 1]().contains("Wrote 1 mark") && folder.column("result") == ["70.00"])
    }
  }

  @Test(
    "a resubmission needs no confirmation with a fresh worksheet, or without a late rule", arguments: [false, true])
  func acceptsFreshWorksheet(hasRule: Bool) throws {
    let name = "Ann_5_assignsubmission_file"
    try withFolder([name: 60], roster: Self.worksheet("Submitted for grading", modified: "Monday")) { folder in
      if !hasRule { try folder.merge(settings: "{ late: null }") }
      let fresh = hasRule ? Self.worksheet("Submitted for grading", modified: "Tuesday") : nil
      try folder.receive([SampleGrades.grade(name, points: 100)], at: 1, roster: fresh)
      #expect(try folder.column("result") == ["100.00"])
    }
  }

  @Test("with --attempts best, the latest attempt's lateness is not charged to an earlier one that might win")
  func holdsEarlierAttempt() throws {
    for (earlier, mark) in [(60, "70.00"), (80, "")] {
      let result = try MergeResult(
        points: ["ann@x.edu_1_a": earlier, "ann@x.edu_2_a": 100], roster: "email,days late\nann@x.edu,3",
        settings: Self.lateRule, options: ["--attempts", "best"])
      #expect(result.marks() == [mark])
    }
  }

  @Test("Gradescope's resubmission replaces its predecessor, but only together with a fresh export")
  func replacesGradescopeAttempt() throws {
    func export(_ id: Int) -> String {
      "Name,SID,Total Score,Max Points,Submission ID,Lateness (H:M:S)\nAnn,1,,100,\(id),0:00:00\nBen,2,,100,,"
    }
    try withFolder([:], roster: export(501)) { folder in
      try folder.receive([SampleGrades.grade("submission_501", points: 60)], at: 1, roster: export(501))
      let second = [SampleGrades.grade("submission_502", points: 90)]
      #expect(try folder.receive(second, at: 2).contains("is older than submission_502"))
      #expect(try !folder.receive(second, at: 2, roster: export(502), options: ["--missing", "zero"]).contains("501"))
      #expect(try folder.column("Total Score", in: "grades/roster.csv") == ["90.00", "0.00"])
    }
  }

  @Test("a worksheet stays outdated if only its grading has changed, or if it is passed again later")
  func recognizesOldWorksheet() throws {
    let name = "Ann_5_assignsubmission_file"
    let old = Self.worksheet("Submitted for grading", modified: "Monday")
    try withFolder([name: 60], roster: old) { folder throws in
      let graded = Self.worksheet("Submitted for grading - Graded", modified: "Monday", graded: "Tuesday")
      #expect(try folder.receive([SampleGrades.grade(name, points: 100)], at: 1, roster: graded).contains("Wrote 0"))
      #expect(
        try folder.merge(roster: Self.worksheet("Submitted - 1 day late", modified: "Friday")).contains("Wrote 1"))
      #expect(try folder.merge(roster: old).contains("Wrote 0"))
    }
  }

  @Test("a new download releases the hold if the same files were uploaded again, but later")
  func acceptsSameFiles() throws {
    let name = "Ann_5_assignsubmission_file"
    try withFolder([name: 60], roster: Self.worksheet("Submitted for grading", modified: "Monday")) { folder throws in
      #expect(
        try folder.merge(roster: Self.worksheet("Submitted - 1 day late", modified: "Friday")).contains("Wrote 0"))
      try folder.receive([SampleGrades.grade(name, points: 60)], at: 1)
      #expect(try folder.merge().contains("Wrote 1") && folder.column("result") == ["54.00"])
    }
  }

  @Test("removing a row and restoring it does not confirm it")
  func remembersRemovedRow() throws {
    try withFolder(manual: "student,adjustment\n4101,5") { folder throws in
      try folder.receive([Self.second], at: 1)
      for (row, result) in [("", "100.00"), ("4101,5", "")] {
        try folder.files.write("student,adjustment\n\(row)", to: "grades/manual.csv")
        try folder.merge()
        #expect(try folder.column("result")[0] == result)
      }
    }
  }

  @Test("a correction counts for both partners of a Gradescope submission")
  func sharesCorrection() throws {
    try SampleFolder.with(points: ["submission_501": 60]) { folder throws in
      let export = "Name,SID,Total Score,Max Points,Submission ID\nAnn,1,,100,501\nBen,2,,100,501\nCy,3,,100,"
      try folder.receive([SampleGrades.grade("1", points: 90)], at: 1, roster: export)
      #expect(try folder.column("result") == ["90.00", "90.00", ""])
    }
  }

  @Test("version 7's class.json is read")
  func readsStoredRecords() throws {
    try SampleFolder.with(points: Self.first, manual: "student,adjustment\n4101,-5") { folder in
      try folder.files.write(
        String(contentsOf: Fixture.url("class-7/class.json"), encoding: .utf8), to: "grades/class.json")
      #expect(try folder.merge().contains("has the adjustment for another attempt"))
    }
  }
}
