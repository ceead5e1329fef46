import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// An arrangement is an extension, a lateness or a team that the instructor enters in `manual.csv`.
@Suite("Extensions, lateness and teams", .deadline)
struct ArrangementsTests {
  private static let lateRule = "{ late: { percentPerDay: 10 } }"
  /// Points by submission. Canvas names an upload `student_LATE_userID_uploadID_file`.
  private static let uploads = ["ann_4101_901_a": 100, "cy_4103_903_a": 100]

  /// A Canvas export, with a column that the instructor has added.
  private static func roster(adding heading: String? = nil, _ cells: String...) -> String {
    let rows = ["Student,ID,SIS Login ID", "Ann,4101,a", "Ben,4102,b", "Cy,4103,c", "Dee,4104,d"]
    guard let heading else { return rows.joined(separator: "\n") }
    let column = [heading] + cells + ["", "", "", ""]
    return zip(rows, column).map { row, cell in "\(row),\(cell)" }.joined(separator: "\n")
  }

  /// The marks that the merge wrote, for each student on the roster.
  private func marks(in folder: SampleFolder) throws -> [String] {
    let rows = try zip(folder.column("ID", in: "grades/roster.csv"), folder.column("Raft", in: "grades/roster.csv"))
    return (4101...4104).map { id in rows.first { $0.0 == "\(id)" }?.1 ?? "" }
  }

  @Test("manual.csv overrides the roster and Canvas's marker, and an extension prevents a zero")
  func overridesRoster() throws {
    let manual = try String(contentsOf: Fixture.url("manual-1/arrangements.csv"), encoding: .utf8)
    try SampleFolder.with(points: ["ann_LATE_4101_901_a": 100, "cy_LATE_4103_903_a": 100], manual: manual) { folder in
      for roster in [Self.roster(adding: "days late", "9"), Self.roster()] {
        let report = try folder.merge(roster: roster, settings: Self.lateRule, options: ["--missing", "zero"])
        #expect(try marks(in: folder) == ["90.00", "90.00", "", ""], "\(report)")
        #expect(report.contains("Dee: has an extension") && report.contains("teammate's submission:\n  Ben"))
        #expect(try folder.column("remarks")[0] == "late; an extension of 2 days was applied")
      }
      let report = try folder.merge(roster: Self.roster(adding: "Raft", "", "", "", "0.00"))
      #expect(report.contains("but no submission; kept \"0.00\""))
    }
  }

  @Test("in Moodle, students who have not submitted can have an extension, or share a teammate's lateness")
  func appliesToMoodle() throws {
    let worksheet = """
      Identifier,Full name,Status,Grade,Maximum grade
      Participant 501,Ann,Submitted for grading - 1 day 3 hours late,,100.00
      Participant 502,Ben,No submission,,100.00
      Participant 503,Cy,No submission,,100.00
      """
    let manual = "student,extension,team\nAnn,,A\nBen,,A\nCy,3,"
    try SampleFolder.with(points: ["Ann_501_assignsubmission_file": 100], manual: manual) { folder in
      let report = try folder.merge(roster: worksheet, settings: Self.lateRule)
      #expect(try folder.column("result") == ["80.00", "80.00", ""], "\(report)")
    }
  }

  @Test("a team in manual.csv replaces the roster's, and `none` leaves it")
  func replacesTeams() throws {
    try SampleFolder.with(points: ["ann": 80, "cy": 60], manual: "student,team\nBen,none\nDee,Red") { folder in
      try folder.merge(roster: Self.roster(adding: "group", "Red", "Red", "Blue", "Blue"))
      #expect(try marks(in: folder) == ["80.00", "", "60.00", "80.00"])
    }
  }

  @Test(
    "a typed team is a team, means none, or is refused as ambiguous",
    arguments: [
      ("0", "80.00"), ("none", "0.00"), ("-", "0.00"), ("N/A", "0.00"), ("solo", nil), ("nil", nil), ("🙂", nil),
    ])
  func readsTeamName(team: String, teammateMark: String?) throws {
    try SampleFolder.with(points: ["ann": 80], manual: "student,team\nAnn,\(team)\nBen,\(team)") { folder in
      let report = try folder.merge(roster: Self.roster(), options: ["--missing", "zero"])
      #expect(try teammateMark == nil ? report.contains("may mean no team") : marks(in: folder)[1] == teammateMark)
    }
  }

  @Test("a roster's team 0 costs nobody a zero")
  func holdsTeamZero() throws {
    try SampleFolder.with(points: ["ann": 80]) { folder in
      try folder.merge(roster: Self.roster(adding: "team", "0", "0"), options: ["--missing", "zero"])
      #expect(try marks(in: folder) == ["80.00", "", "0.00", "0.00"])
    }
  }

  @Test(
    "a fresh roster that would drop entered values is refused until they are in manual.csv",
    arguments: [
      ("minutes late", "45", "days late,minutes late", ",45"), ("days late", "3", "hours late", "72"),
      ("group", "1", "team", "1"),
    ])
  func keepsColumns(heading: String, value: String, manualHeading: String, manualValue: String) throws {
    try SampleFolder.with(points: Self.uploads) { folder in
      try folder.merge(roster: Self.roster(adding: heading, value, value), settings: Self.lateRule)
      let originalMarks = try marks(in: folder)
      for output in ["grades", "new", "grades"] {
        let message = try folder.merge(into: output, roster: Self.roster())
        #expect(message.contains("lacks the column \"\(heading)\"") && message.contains("Ann, Ben"), "\(message)")
      }
      #expect(
        try marks(in: folder) == originalMarks && folder.files.text(of: "grades/inputs/roster/roster").contains(heading)
      )
      try folder.files.write("id,\(manualHeading)\n4101,\(manualValue)\n4102,\(manualValue)", to: "grades/manual.csv")
      #expect(try folder.merge().contains("Wrote") && marks(in: folder) == originalMarks)
    }
  }

  @Test("a fresh roster may drop an empty column, a student, or a column that the settings turn off")
  func acceptsFreshRosters() throws {
    let changes = [
      (Self.roster(adding: "days late"), Self.roster(), Self.lateRule),
      (
        Self.roster(adding: "days late", "", "", "", "3"), Self.roster().replacing("\nDee,4104,d", with: ""),
        Self.lateRule
      ),
      (Self.roster(adding: "days late", "3"), Self.roster(adding: "hours late", "70"), Self.lateRule),
      (
        Self.roster(adding: "group", "A", "A"), Self.roster(),
        "{ late: { percentPerDay: 10 }, columns: { group: null } }"
      ),
    ]
    for (oldRoster, newRoster, settings) in changes {
      try SampleFolder.with(points: Self.uploads) { folder in
        try folder.merge(roster: oldRoster, settings: Self.lateRule)
        let report = try folder.merge(roster: newRoster, settings: settings)
        #expect(report.contains("Wrote 2 marks"), "\(report)")
      }
    }
  }

  @Test(
    "an unclear cell is refused with its line",
    arguments: [
      ("ann,soon,,", "lateness"), ("ann,1.5,,", "whole number"), ("ann,,-1,", "whole number of days"),
      ("ann,,2027-01-09,", "whole number of days"), ("ann,,yes,", "whole number of days"), ("ann,,,Red", "--roster"),
      ("ann,,1,\nann,,2,", "combine the rows"),
    ])
  func refusesUnclearCell(row: String, reason: String) throws {
    try SampleFolder.with(points: ["ann": 80], manual: "student,days late,extension,team\n" + row) { folder in
      let message = try folder.merge()
      #expect(message.contains(reason) && message.contains("manual.csv, line"), "\(message)")
    }
  }

  @Test(
    "an attempt that the settings exclude or reassign does not make its author's ID ambiguous",
    arguments: [("ann_4101_901_a", "null"), ("4101", "null"), ("ann_4101_901_a", "\"4102\"")])
  func ignoresExcludedAttempts(submission: String, owner: String) throws {
    try SampleFolder.with(points: ["ann_4101_901_a": 80, "4101": 80], manual: "student,adjustment\n4101,-5") { folder in
      let report = try folder.merge(
        roster: Self.roster(), settings: "{ late: { percentPerDay: 10 }, submissions: { \"\(submission)\": \(owner) } }"
      )
      #expect(try marks(in: folder).prefix(2) == ["75.00", owner == "null" ? "" : "80.00"], "\(report)")
    }
  }
}
