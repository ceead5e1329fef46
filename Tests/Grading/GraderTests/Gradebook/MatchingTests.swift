import TestTraits
import Testing

@testable import grader

@Suite("Matching submissions to students", .deadline)
struct MatchingTests {
  @Test("Canvas: students match only by the ID column, and the assignment column can be named without its number")
  func canvas() throws {
    let roster = """
      Student,ID,SIS User ID,Section,Quiz (7001),Raft (7002)
      ,,,,,Manual Posting
          Points Possible,,,,50.00,20.00
      "Abbot, Ada",4101,4102,4103,41.02,
      "Brook, Ben",4102,4101,A,,
      "Lee, Sam",4104,,A,4103,
      """
    let points = ["abbotada_4101_901_a": 100, "brookben_4102_902_a": 50, "leesam_4103_903_a": 10]
    for settings in [nil, #"{"column": "Raft"}"#, #"{"column": "raft (7002)"}"#] {
      let result = try MergeResult(points: points, roster: roster, settings: settings)
      #expect(result.marks(in: "Raft (7002)") == ["20.00", "20.00", "10.00"])
      #expect(result.report.contains("\"Lee, Sam\" (line 6) has this name, but not the ID 4103"))
    }
  }

  @Test(
    "Moodle: the worksheet is filled in any language, and group IDs are not mistaken for participant IDs",
    arguments: [
      ("Identifier,Full name,Group,Grade,Maximum grade", "Participant ", "Grade"),
      ("ID,Vollständiger Name,Gruppe,Bewertung,Bestwertung", "Teilnehmer/in", "Bewertung"),
      ("Identifiant,Nom complet,Groupe,Note,Note maximale", "Participant", "Note"),
      ("ID,フルネーム,グループ,評点,最大評点", "参加者", "評点"), ("Aaa,Bbb,Team,Ccc,Ddd", "Unknown word ", "Ccc"),
    ])
  func fillsMoodleWorksheet(header: String, idPrefix: String, gradeHeading: String) throws {
    let rows = ["505,Sam Lee,", "506,Sam Lee,", "77,Pat Park,", "510,Fay Frost,Team Red", "511,Gus Gray,Team Red"]
    let roster = ([header] + rows.map { "\(idPrefix)\($0),,\"20,00\"" }).joined(separator: "\n")
    let points = ["Sam Lee_505": 100, "Sam Lee_506": 50, "Team Red_77": 25]
    let grades = points.map { SampleGrades.grade("\($0)_assignsubmission_file", points: $1) }
    #expect(
      try MergeResult(grades: grades, roster: Array(roster.utf8)).marks(in: gradeHeading)
        == ["20.00", "10.00", "", "5.00", "5.00"])
  }

  @Test("Moodle: a participant ID with the wrong name does not match, except with anonymous grading")
  func checksMoodleNames() throws {
    let roster = "Identifier,Full name,Grade\nParticipant 77,Pat Park,\nParticipant 78,Ada Abbot,\n"
    let points = ["Team Red_77_assignsubmission_file": 100, "Participant_78_assignsubmission_file": 50]
    for header in ["Full name", "Unknown heading"] {
      #expect(
        try MergeResult(points: points, roster: roster.replacing("Full name", with: header)).marks(in: "Grade")
          == ["", "50.00"])
    }
    #expect(
      try MergeResult(points: ["Sam Park_77_assignsubmission_file": 1], roster: roster)
        .refusal.contains("no submission matches"))
  }

  @Test("Moodle: participants match by name, and course groups do not share marks")
  func matchesMoodleParticipants() throws {
    let roster = """
      First name,Last name,ID number,Groups
      Ada,Abbot,502,Monday
      Ben,Brook,501,Monday
      Fay,Frost,,"Monday, Team Red"
      Sam,Lee,1,
      Sam,Lee,2,
      Max,Moss,,
      """
    let points = ["Ada Abbot_501": 100, "Team Red_7": 90, "Sam Lee_505": 80, "Max Moss_507": 70, "Max Moss_508": 60]
    let result = try MergeResult(
      grades: points.map { SampleGrades.grade("\($0)_assignsubmission_file", points: $1) }, roster: Array(roster.utf8))
    #expect(result.marks() == ["100.00", "", "90.00", "", "", ""])
    #expect(result.report.contains("ambiguous: \"Sam Lee\" (line 5) or \"Sam Lee\" (line 6)"))
    #expect(result.report.contains("ambiguous: several accounts have the name of \"Max Moss\""))
  }

  @Test("Gradescope: a Submission ID matches all its authors, and the metadata file is not treated as a student")
  func gradescope() throws {
    let roster = """
      Name,SID,Total Score,Max Points,Submission ID
      Ada Abbot,1,,40.0,314
      Ben Brook,2,,40.0,314
      Cy Clark,314,,40.0,
      """
    let result = try MergeResult(points: ["submission_314": 50, "submission_metadata.yml": 0], roster: roster)
    #expect(result.marks(in: "Total Score") == ["20.00", "20.00", ""])
    #expect(!result.table.contains("metadata"))
  }

  @Test("a repository matches the username or team after the assignment's prefix")
  func matchesRepositories() throws {
    let roster = """
      identifier,github_username,github_id,name,group_name
      a,ada-a,1,,
      b,ann,2,,
      c,Cy,3,,Team Red
      d,dee,4,,Team Red
      """
    let points = ["lab-1-Ada-A": 100, "lab-1-mary-ann": 50, "lab-1-team-red": 25]
    #expect(try MergeResult(points: points, roster: roster).marks() == ["100.00", "", "25.00", "25.00"])
    let rosterWithRepositories = "github_username,student_repository_name\nada,raft-ada-1\n"
    #expect(try MergeResult(points: ["raft-ada-1": 100], roster: rosterWithRepositories).marks() == ["100.00"])
  }

  @Test("an exact identifier takes precedence over a similar one, and the settings must resolve an ambiguous one")
  func resolvesAmbiguousIDs() throws {
    #expect(
      try MergeResult(points: ["012": 10, "j.doe": 20], roster: "id\n12\n012\njdoe\nj.doe\n").marks()
        == ["", "10.00", "", "20.00"])
    let roster = "id,sid,name\n1,2,Ada\n2,1,Ben\n3,3,Cy\n"
    let points = ["1": 10, "3": 30]
    #expect(try MergeResult(points: points, roster: roster).marks() == ["", "", "30.00"])
    #expect(
      try MergeResult(points: points, roster: roster, settings: #"{"columns": {"id": "sid"}}"#).marks()
        == ["", "10.00", "30.00"])
    #expect(
      try MergeResult(points: points, roster: roster, settings: #"{"submissions": {"1": "Ada"}}"#).marks()
        == ["10.00", "", "30.00"])
    let settingsWithNameColumns = #"{"columns": {"name": ["X", "Y"]}}"#
    #expect(
      try MergeResult(points: ["Abbot_Ada": 10], roster: "X,Y\nAda,Abbot\n", settings: settingsWithNameColumns).marks()
        == ["10.00"])
  }

  @Test("a roster that matches no submission is reported and then rejected")
  func nothingMatches() throws {
    let result = try MergeResult(points: ["ada": 100], roster: "name,partner\nBen,ada\n")
    #expect(result.refusal.contains("no submission matches"))
    #expect(result.report.contains("Identity: \"name\"\n") && result.report.contains("0 of 1 submission"))
  }

  @Test(
    "teammates share a submission, but a placeholder such as N/A is not a team name",
    arguments: ["none", "-", "N/A", "0", "Default group"])
  func sharesTeamSubmission(placeholder: String) throws {
    let roster = "name,group\nann,red\nben,Red\ncyd,blue team\ndan,blue team\neve,\(placeholder)\nfay,\(placeholder)\n"
    let result = try MergeResult(points: ["ben": 90, "Blue Team": 80, "eve": 70], roster: roster)
    #expect(result.marks() == ["90.00", "90.00", "80.00", "80.00", "70.00", ""])
    #expect(result.report.contains("teammate's submission:\n  ann: ben\n"))
    #expect(try MergeResult(points: ["ann": 90], roster: "name,group\nann,1.1\nben,11\n").marks() == ["90.00", ""])
  }

  @Test("a group is not treated as a team if all its members submit their own work")
  func distinguishesSectionsFromTeams() throws {
    let roster = "name,group\nann,A\nben,A\ncyd,A\n"
    let points = ["ann": 10, "ben": 20, "cyd": 30]
    #expect(try MergeResult(points: points, roster: roster).refusal.contains("may not be a team"))
    let individualResult = try MergeResult(points: points, roster: roster, settings: #"{"columns": {"group": null}}"#)
    #expect(individualResult.marks() == ["10.00", "20.00", "30.00"])
    let teamResult = try MergeResult(
      points: points, roster: roster, settings: #"{"columns": {"group": "group"}}"#, options: ["--attempts", "best"])
    #expect(teamResult.marks() == ["30.00", "30.00", "30.00"])
    #expect(teamResult.report.contains("submission:\n  ann: cyd, instead of their own\n  ben: cyd, instead"))
  }

  @Test("Canvas: a team's mark goes to every member, and added columns are omitted from the import file")
  func canvasTeams() throws {
    let roster =
      "Student,ID,group,days late,Raft (7)\nPoints Possible,,,,10\nFay Frost,4106,team_1,,\nGus Gray,4107,team_1,,\n"
    let points = ["team_1_4106_900_a": 100]
    #expect(
      try MergeResult(points: points, roster: roster).importFile
        == "Student,ID,Raft (7)\nPoints Possible,,10\nFay Frost,4106,10.00\nGus Gray,4107,10.00\n")
    for settings in [nil, #"{"columns": {"id": "ID"}}"#] {
      let withoutTeams = try MergeResult(
        points: ["teamfrost_4106_900_a": 100], roster: roster.replacing("team_1", with: ""), settings: settings,
        options: ["--missing", "zero"])
      #expect(withoutTeams.refusal.contains("a team's submission"))
    }
  }
}
