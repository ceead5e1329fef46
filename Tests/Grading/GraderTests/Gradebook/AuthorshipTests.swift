import TestTraits
import Testing

@testable import grader

@Suite("Keeping students apart", .deadline)
struct AuthorshipTests {
  /// Blackboard names an upload `assignment_username_attempt_date_file`, and any part may contain underscores.
  private static let suffix = "_attempt_2026-10-05-10-00-00_lab"

  /// Merges Blackboard submissions that earn 10, 20, … points. The roster lists the space-separated `usernames`.
  private func mergeBlackboardClass(
    _ namePrefixes: [String], usernames: String, settings: String? = nil
  ) throws -> MergeResult {
    let grades = namePrefixes.enumerated().map { index, prefix in
      SampleGrades.grade(prefix + Self.suffix, points: index * 10 + 10)
    }
    return try MergeResult(
      grades: grades, roster: Array("Username \(usernames)".replacing(" ", with: "\n").utf8), settings: settings)
  }

  @Test(
    "Blackboard: the roster and the other names decide where the username starts",
    arguments: [
      (["Lab 1_one", "Lab 1_a_one"], "one a_one", ["10.00", "20.00"]),
      (["Lab_1_one", "Lab_1_a_one"], "one two", ["10.00", ""]),
      (["Lab_1_s_one", "Lab_1_s_two"], "s_one s_two one", ["10.00", "20.00", ""]),
      (["Raft_Lab_a_one"], "a_one two", ["10.00", ""]),
      (["Lab_one", "Lab_a_one", "Late_a_two"], "one aone a_two", ["10.00", "", "30.00"]),
      (["Lab_A_a", "Lab_A_b", "Lab_B_c", "Lab_B_d"], "a d", ["10.00", "40.00"]),
      (["CS_101_12001", "CS_101_12002"], "12001 12002", ["10.00", "20.00"]),
    ])
  func findsUsername(namePrefixes: [String], usernames: String, marks: [String]) throws {
    #expect(try mergeBlackboardClass(namePrefixes, usernames: usernames).marks() == marks)
  }

  @Test("Blackboard: an ambiguous name is rejected until the settings assign it", arguments: ["one a_one", "one two"])
  func rejectsAmbiguousName(usernames: String) throws {
    #expect(
      try mergeBlackboardClass(["Lab 1_a_one"], usernames: usernames).refusal.contains(#"may be "a_one" or "one""#))
    let settings = #"{"submissions": {"Lab 1_a_one\#(Self.suffix)": "one"}}"#
    #expect(
      try mergeBlackboardClass(["Lab 1_a_one"], usernames: usernames, settings: settings).marks() == ["10.00", ""])
  }

  @Test("Blackboard: another student's grade does not hide an ungraded submission")
  func reportsUngradedSubmission() throws {
    let result = try MergeResult(
      grades: [SampleGrades.grade("Lab_a_one" + Self.suffix, points: 10)], roster: Array("Username\none\na_one".utf8),
      options: ["--missing", "zero"], received: ["Lab_one" + Self.suffix])
    #expect(result.marks() == ["", "10.00"])
  }

  @Test("Brightspace: the latest attempt counts, and namesakes have to be assigned separately")
  func brightspace() throws {
    let roster = "OrgDefinedId,Last Name,First Name\n#52,Abbot,Ada\n#2,Lee,Sam\n#3,Lee,Sam\n"
    let samsUpload = "52-77 - Sam Lee - Oct 5, 2026 1159 PM"
    let points = [
      "51-77 - Ada Abbot - Sep 30, 2026 1159 PM": 10, "51-77 - Ada Abbot - Oct 1, 2026 1205 AM": 20,
      "51-77 - Ada Abbot - 1 October 2026 0905": 30, samsUpload: 40, "53-77 - Sam Lee - Oct 5, 2026 1159 PM": 50,
    ]
    #expect(try MergeResult(points: points, roster: roster).marks() == ["30.00", "", ""])
    let assignedByUpload = try MergeResult(
      points: points, roster: roster, settings: #"{"submissions": {"\#(samsUpload)": "3"}}"#)
    #expect(assignedByUpload.marks() == ["30.00", "", "40.00"])
    let assignedByName = try MergeResult(
      points: points, roster: roster, settings: #"{"submissions": {"Sam Lee": "3"}}"#)
    #expect(assignedByName.refusal.contains("several accounts"))
  }

  @Test("Autolab: the highest version counts, also in grades that were stored without an author")
  func autolab() throws {
    var grades = ["a_b@x.edu_9_handin": 10, "a_b@x.edu_10_handin": 20, "ab@x.edu_11_handin": 30].map {
      SampleGrades.grade($0, points: $1)
    }
    for index in grades.indices { grades[index].attempt = nil }
    #expect(try MergeResult(grades: grades, roster: Array("Email\na_b@x.edu\nb@x.edu".utf8)).marks() == ["20.00", ""])
  }

  @Test("similar usernames, and equal names without an identifier, do not share a mark")
  func separatesSimilarNames() throws {
    #expect(
      try MergeResult(points: ["Lab_samlee" + Self.suffix: 10], roster: "name,username\nSam Lee,sl2").importFile == nil)
    #expect(try MergeResult(points: ["ann-a": 10, "anna": 20], roster: "username\nann-a").marks() == ["10.00"])
    #expect(
      try MergeResult(points: ["a_one": 10, "aone": 20], roster: "username\n#a_one\n#aone").marks()
        == ["10.00", "20.00"])
    #expect(
      try MergeResult(points: ["Sam Lee": 10, "Ada": 20], roster: "name\nSam Lee\nSam Lee\nAda").marks()
        == ["", "", "20.00"])
  }
}
