import TestTraits
import Testing

@testable import grader

@Suite("Keeping students apart", .deadline)
struct AuthorshipTests {
  private static let suffix = "_attempt_2026-10-05-10-00-00_lab"

  /// A class whose Blackboard submissions earn 10, 20, … points.
  private func blackboard(_ stems: [String], _ usernames: String, settings: String? = nil) throws -> SampleClass {
    let grades = stems.enumerated().map { SampleClass.grade($1 + Self.suffix, $0 * 10 + 10) }
    return try SampleClass(grades, Array("Username \(usernames)".replacing(" ", with: "\n").utf8), settings: settings)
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
  func splits(stems: [String], usernames: String, marks: [String]) throws {
    #expect(try blackboard(stems, usernames).marks() == marks)
  }

  @Test("Blackboard: an ambiguous name is rejected until the settings assign it", arguments: ["one a_one", "one two"])
  func ambiguous(usernames: String) throws {
    #expect(try blackboard(["Lab 1_a_one"], usernames).refusal.contains(#"may be "a_one" or "one""#))
    let settings = #"{"submissions": {"Lab 1_a_one\#(Self.suffix)": "one"}}"#
    #expect(try blackboard(["Lab 1_a_one"], usernames, settings: settings).marks() == ["10.00", ""])
  }

  @Test("Blackboard: another student's grade does not hide an ungraded submission")
  func ungraded() throws {
    let result = try SampleClass(
      [SampleClass.grade("Lab_a_one" + Self.suffix, 10)], Array("Username\none\na_one".utf8),
      options: ["--missing", "zero"], received: ["Lab_one" + Self.suffix])
    #expect(result.marks() == ["", "10.00"])
  }

  @Test("Brightspace: the latest attempt counts, and namesakes have to be assigned separately")
  func brightspace() throws {
    let roster = "OrgDefinedId,Last Name,First Name\n#52,Abbot,Ada\n#2,Lee,Sam\n#3,Lee,Sam\n"
    let sam = "52-77 - Sam Lee - Oct 5, 2026 1159 PM"
    let points = [
      "51-77 - Ada Abbot - Sep 30, 2026 1159 PM": 10, "51-77 - Ada Abbot - Oct 1, 2026 1205 AM": 20,
      "51-77 - Ada Abbot - 1 October 2026 0905": 30, sam: 40, "53-77 - Sam Lee - Oct 5, 2026 1159 PM": 50,
    ]
    #expect(try SampleClass(points, roster).marks() == ["30.00", "", ""])
    #expect(
      try SampleClass(points, roster, settings: #"{"submissions": {"\#(sam)": "3"}}"#).marks() == [
        "30.00", "", "40.00",
      ])
    #expect(
      try SampleClass(points, roster, settings: #"{"submissions": {"Sam Lee": "3"}}"#).refusal.contains(
        "several accounts"))
  }

  @Test("Autolab: the highest version counts, also in grades that were stored without an author")
  func autolab() throws {
    var grades = ["a_b@x.edu_9_handin": 10, "a_b@x.edu_10_handin": 20, "ab@x.edu_11_handin": 30].map {
      SampleClass.grade($0, $1)
    }
    for index in grades.indices { grades[index].attempt = nil }
    #expect(try SampleClass(grades, Array("Email\na_b@x.edu\nb@x.edu".utf8)).marks() == ["20.00", ""])
  }

  @Test("similar usernames, and equal names without an identifier, do not share a mark")
  func lookAlikes() throws {
    #expect(try SampleClass(["Lab_samlee" + Self.suffix: 10], "name,username\nSam Lee,sl2").importFile == nil)
    #expect(try SampleClass(["ann-a": 10, "anna": 20], "username\nann-a").marks() == ["10.00"])
    #expect(try SampleClass(["a_one": 10, "aone": 20], "username\n#a_one\n#aone").marks() == ["10.00", "20.00"])
    #expect(try SampleClass(["Sam Lee": 10, "Ada": 20], "name\nSam Lee\nSam Lee\nAda").marks() == ["", "", "20.00"])
  }
}
