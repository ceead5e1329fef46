import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// The points for written answers, the adjustments and the comments that an instructor enters in `manual.csv`.
@Suite("Manual points", .deadline)
struct ManualPointsTests {
  private static let header = "student,answers (max 10),adjustment,comment\n"

  private func read(_ text: String, in encoding: String.Encoding = .utf8) throws -> ManualFile {
    try withCheckout(of: []) { folder in
      try #require(text.data(using: encoding)).write(to: folder.url("manual.csv"))
      return try ManualFile(at: folder.url("manual.csv"))
    }
  }

  @Test("answers count before the late penalty, and adjustments after it")
  func appliesPointsInOrder() throws {
    let manual = Self.header + "1,8,3,\nBen,10,5,\ncy,0,-5,"
    try SampleFolder.with(points: ["ann": 80, "ben": 100, "cy": 0], manual: manual) { folder in
      try folder.merge(
        roster: "id,name,days late\n1,Ann,1\n2,Ben,\n3,Cy,", settings: "{ late: { percentPerDay: 10 } }",
        options: ["--points", "20"])
      let page = try folder.feedback(for: "ann")
      let results = try folder.feedback("results.json", for: "ann")
      let marks = try folder.column("result")
      let scaledMarks = try folder.column("Raft", in: "grades/roster.csv")
      #expect(marks == ["75.00", "105.00", "0.00"] && scaledMarks == ["15.00", "21.00", "0.00"])
      for part in ["Mark: 75 of 100", "8 of 10 points", "from 80 to 72", "+3, from 72 to 75"] {
        #expect(page.contains(part))
      }
      #expect(results.contains("\"score\" : 16.6,"))
    }
  }

  @Test("a format 1 file survives a merge, and a late submission waits for its points")
  func keepsFormat1File() throws {
    let text = try String(contentsOf: Fixture.url("manual-1/manual.csv"), encoding: .utf8)
    try SampleFolder.with(points: ["alice_4101_9001_lab": 60], manual: text) { folder in
      try folder.merge()
      #expect(try folder.column("result") == ["57.50"])
      try folder.add(["bob": 50])
      #expect(try folder.merge(into: "new").contains("bob: the answers have no points"))
      #expect(try folder.column("result", in: "new/grades.csv") == ["57.50", ""])
      #expect(try folder.files.text(of: "new/manual.csv") == text)
      try folder.files.write(text + "bob,5,,\n", to: "grades/manual.csv")
      #expect(try folder.merge(into: "new").contains("line 4, differs from"))
      #expect(try folder.files.text(of: "new/manual.csv") == text)
    }
  }

  @Test("a comment stays text, and a negative adjustment stays a number")
  func escapesComments() throws {
    let manual = "student,adjustment,comment,notes\nann,-0.5,=<i>,secret"
    try SampleFolder.with(points: ["ann": 80], manual: manual) { folder in
      try folder.merge()
      #expect(try folder.column("adjustment") + folder.column("comment") == ["-0.5", "'=<i>"])
      for page in [try folder.feedback(for: "ann"), try folder.files.text(of: "grades/index.html")] {
        #expect(page.contains("=&lt;i&gt;") && page.contains("79.5") && !page.contains("secret"))
      }
    }
  }

  @Test("points without a submission are listed for review instead of becoming a zero")
  func withoutSubmission() throws {
    try SampleFolder.with(points: ["ann": 80], manual: "student,adjustment\nben,50") { folder in
      let report = try folder.merge(roster: "id,name\n1,Ann\n2,Ben", options: ["--missing", "zero"])
      #expect(report.contains("Ben: has points in manual.csv"))
      #expect(try folder.column("Raft", in: "grades/roster.csv") == ["80.00", ""])
    }
  }

  @Test(
    "spreadsheets' separators, encodings and numbers are read",
    arguments: [
      "\u{FEFF}Student;Answers /10;Adjustment\r\nZoë;7,5;−1\r\n",
      "Lab 1\n\nadjustment\tname\tanswers /10\n-1\tZoë\t7.50",
      "student,answers (max 10),adjustment (% of maximum)\nZoë,7.5,-1%",
      header + "Zoë,\"7,5\",-1\n,,,\n", "Zoë,7.5,-1,\n" + header,
    ], [String.Encoding.utf8, .utf16])
  func readsSpreadsheetExports(text: String, encoding: String.Encoding) throws {
    let file = try read(text, in: encoding)
    #expect(file.rows.map(\.student) == ["Zoë"])
    #expect(file.rows.map(\.points) == [ManualPoints(answers: 7.5, maxAnswers: 10, adjustment: -1)])
  }

  @Test(
    "an invalid row is refused with its line, and nothing is written",
    arguments: [
      ("anne,1,,", "matches no student"), ("lee,1,,", "ambiguous"), ("ann,1,,\nANN,2,,", "already has an entry"),
      ("ann,NaN,,", "expected a number"), ("ann,1 0,,", "expected a number"), ("ann,11,,", "from 0 to 10"),
      ("ann,1,101,", "from -100"), ("ann,7,5,,", "one number"), ("ann,7,5", "one number"), ("ann,1.000,,", "thousands"),
      ("ann,1,,a, b", "no heading"), (",1,,", "student is missing"), ("ann,1,,\"a", "never closed"),
      ("ann;1;;", "separator"),
    ])
  func refusesRows(row: String, reason: String) throws {
    let points = ["ann": 1, "lee_101_901_a": 2, "lee_102_902_a": 3]
    try SampleFolder.with(points: points, manual: Self.header + row) { folder in
      let message = try folder.merge(into: "new")
      #expect(message.contains(reason) && message.contains("line 2") && !folder.files.exists("new"), "\(message)")
    }
  }

  @Test(
    "an invalid header is refused",
    arguments: [
      ("student,answers", "maximum"), ("student,adjustmnet", "expected the headings"), ("ann,1", "header row"),
      ("student,adjustment,adjustment", "second"), ("# format 2\nstudent,adjustment", "format 2"),
    ])
  func refusesHeaders(text: String, reason: String) {
    let error = #expect(throws: CommandError.self) { try read(text) }
    #expect(error?.message.contains(reason) == true)
  }

  @Test("a file that was saved as a workbook is not ignored")
  func refusesWorkbook() throws {
    try SampleFolder.with(points: ["ann": 80]) { folder in
      try folder.files.write("", to: "grades/manual.xlsx")
      #expect(try folder.merge().contains("would be ignored"))
    }
  }

  @Test(
    "a file in a legacy encoding is read only if the settings name it",
    arguments: [
      (String.Encoding.windowsCP1250, "windows-1250", "Jiří", "Výborně"),
      (.macOSRoman, "macintosh", "Muñoz", "See §5: “committed”"),
    ])
  func decodesComments(encoding: String.Encoding, name: String, student: String, comment: String) throws {
    let data = NSString(string: "student,comment\r\n\(student),\(comment)\r\n").data(using: encoding.rawValue)
    try SampleFolder.with(points: [student: 50]) { folder in
      try #require(data).write(to: folder.files.url("grades/manual.csv"))
      #expect(try folder.merge().contains(#"save it as "CSV UTF-8", or name its "encoding""#))
      try folder.merge(settings: #"{ encoding: "\#(name)" }"#)
      #expect(try folder.feedback(for: student).contains(comment))
    }
  }
}
