import TestTraits
import Testing

@testable import grader

@Suite("Late penalties", .deadline)
struct LatenessTests {
  private let lateRule = #"{"late": {"percentPerDay": 10, "atMost": 50}}"#

  @Test(
    "the penalty applies per day late, rounded up",
    arguments: [
      ("days late", "2", "80.00"), ("Late Days", " 2.0 ", "80.00"), ("days_late", "9", "50.00"),
      ("days late", "-3", "100.00"), ("days late", "", "100.00"), ("Lateness (H:M:S)", "26:11:00", "80.00"),
      ("Lateness (H:M:S)", "00:00:00", "100.00"), ("Lateness (H:M:S)", "1.091", "80.00"), ("Late (hrs)", "25", "80.00"),
      ("late", "1 day 5 min", "80.00"), ("Verspätung (Tage)", "3", "70.00"),
    ])
  func readsLatenessColumn(heading: String, cell: String, mark: String) throws {
    #expect(
      try MergeResult(points: ["ann": 100], roster: "name,\(heading)\nann,\(cell)\n", settings: lateRule).marks()
        == [mark])
  }

  @Test(
    "lateness is read from Moodle's localized status column",
    arguments: [
      ("Submitted for grading - 2 days 3 hours late - Graded", "70.00"),
      ("Submitted for grading - 5 secs late", "90.00"),
      ("Submitted for grading - Extension granted until: Monday, 16 March 2026, 11:59 PM", "100.00"),
      ("Zur Bewertung abgegeben - 2 Tage zu spät", "80.00"),
      ("Remis pour évaluation - En retard de 1 jour 2 heures", "80.00"),
      ("已提交请评分 - 迟2 天 3 小时", "70.00"),
    ])
  func readsMoodleStatus(cell: String, mark: String) throws {
    let roster = "Identifier,Status,Grade\nParticipant 5,\"\(cell)\",\n"
    #expect(
      try MergeResult(points: ["Ann_5_assignsubmission_file": 100], roster: roster, settings: lateRule)
        .marks(in: "Grade") == [mark])
  }

  @Test(
    "missing or ambiguous lateness data is an error only if a late penalty is configured",
    arguments: [
      ("name\nann", "no lateness data"), ("name,days late\nann,1.5", "line 2: \"1.5\""),
      ("name,late\nann,2", "no unit"), ("name;minutes late\nann;1,500", "thousands"),
      ("name,days late\nann,#N/A", "not a number of days"),
      ("id,name,Status,Grade\nParticipant 5,ann,Draft - Assignment is overdue by: 2 days,", "download"),
      ("name,late\nann,yes", "not a number of days"), ("name,late days left\nann,2", "may be the late column"),
      ("name,id,days late\nann,1,2\nann,1,3", "differs"),
      ("id,name,Status,Grade\nParticipant 5,ann,Ok - 2 xyz,", "2 xyz"),
      ("id,name,Status,Grade\nParticipant 5,ann,No submission - Assignment is overdue by: 2 days,", "download"),
    ])
  func refusesUnclearLateness(roster: String, cause: String) throws {
    let refusal = try MergeResult(points: ["ann": 100], roster: roster, settings: lateRule).refusal
    #expect(refusal.contains(cause), "\(refusal)")
    #expect(try MergeResult(points: ["ann": 100], roster: roster).importFile?.contains("100.00") == true)
  }

  @Test("the settings can select the lateness column, and without a roster lateness comes from Canvas file names")
  func selectsLatenessSource() throws {
    let settingsWithColumn = #"{"late": {"percentPerDay": 10}, "columns": {"late": "X"}}"#
    #expect(
      try MergeResult(points: ["ann": 100], roster: "name,X\nann,2 days", settings: settingsWithColumn).marks()
        == ["80.00"])
    #expect(
      try MergeResult(points: ["ann": 100], roster: "name,X\nann,2", settings: settingsWithColumn)
        .refusal.contains("no unit"))
    let canvasRoster = "Student,ID,Late Policy Quiz (3)\nann,101,9"
    #expect(
      try MergeResult(points: ["ann_101_901_a": 100], roster: canvasRoster, settings: lateRule).marks() == ["100.00"])
    #expect(try MergeResult(points: ["ann": 100], roster: nil, settings: lateRule).refusal.contains("no lateness data"))
    #expect(
      try MergeResult(points: ["ann_LATE_101_901_a": 100], roster: nil, settings: lateRule).report.contains("how late"))
  }

  @Test(
    "Canvas's LATE label gives a mark only if the number of days does not matter",
    arguments: [
      ("", "100.00"), ("percentPerDay: 10", ""), ("percentPerDay: 20, atMost: 20", "80.00"),
      ("percentPerDay: 20, atMost: 20, graceMinutes: 5", ""),
    ])
  func holdsLateLabel(rule: String, mark: String) throws {
    let settings = rule.isEmpty ? nil : "{ late: { \(rule) } }"
    let result = try MergeResult(points: ["ann_LATE_101_901_a": 100], roster: "name,id\nann,101", settings: settings)
    #expect(result.marks() == [mark] && result.report.contains(#"enter "days late""#) == mark.isEmpty)
  }

  @Test("the roster's days apply only to the attempt that Canvas labels LATE")
  func canvasMarker() throws {
    let points = ["ann_101_901_a": 80, "ann_LATE_101_902_a": 100]
    let best = try MergeResult(
      points: points, roster: "name,id,days late\nann,101,3", settings: lateRule, options: ["--attempts", "best"])
    #expect(best.marks() == ["80.00"])
  }

  @Test(
    "the grace period is subtracted before rounding, unless only days are known",
    arguments: [
      ("minutes late", "15", "100.00"), ("late", "0:15:01", "90.00"),
      ("late", "1 day 10 mins", "90.00"),
      ("Lateness (H:M:S)", "0.0104166667", "100.00"), ("days late", "0", "100.00"),
      ("days late", "1", "90.00"), ("late", "2 days", "80.00"),
    ])
  func subtractsGracePeriod(heading: String, cell: String, mark: String) throws {
    let settings = #"{"late": {"percentPerDay": 10, "graceMinutes": 15}}"#
    let result = try MergeResult(
      points: ["ann_LATE_101_901_a": 100], roster: "name,\(heading)\nann,\(cell)", settings: settings)
    #expect(result.marks() == [mark])
  }
}
