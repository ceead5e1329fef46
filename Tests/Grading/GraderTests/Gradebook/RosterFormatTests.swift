import Console
import Foundation
import TestTraits
import Testing

@testable import grader

@Suite("Roster file formats", .deadline)
struct RosterFormatTests {
  private let grades = [SampleGrades.grade("0012001", points: 80), SampleGrades.grade("Zoë Müller", points: 60)]

  @Test(
    "separators, line endings, title rows and reformatted IDs do not affect the marks",
    arguments: [
      "name,id\nAda,0012001\nZoë Müller,7\n", "name;id\r\nAda;0012001\r\n\"Müller, Zoë\";7",
      "name\tid\rAda\t12001\rZoë Müller\t7",
      "sep=|\nname|id\nAda|12001.0\nMULLER Zoe|7\n",
      "name, id\n \"Abbot, Ada\" , \"12,001\"\n\nZoe\u{308} Mu\u{308}ller, 7\n",
      "Raft, fall, section 1, 2026\nName:;Raft\n;\nName;Student ID;\nAda;'0012001\nZoë\u{A0}Müller;7;\n;;\n",
      "\u{FEFF}Last name,First name,SID\nAbbot,Ada,=\"0012001\"\nMüller,Zoë,\n",
      "Name,Vorname,Matrikelnummer,Notiz\nAbbot,Ada,12001,\"two\nlines\"\nMüller,Zoë,7,\n",
    ])
  func readsText(roster: String) throws {
    #expect(try MergeResult(grades: grades, roster: Array(roster.utf8)).marks() == ["80.00", "60.00"])
  }

  @Test("Unicode needs no setting, and the import file is UTF-8", arguments: [String.Encoding.utf16, .utf32])
  func readsUnicode(encoding: String.Encoding) throws {
    let roster = Array(try #require("name,id\r\nZoë Müller,7\r\n".data(using: encoding)))
    #expect(try MergeResult(grades: grades, roster: roster).importFile == "name,id,Raft\nZoë Müller,7,60.00\n")
  }

  @Test(
    "any other encoding is refused until the settings name it",
    arguments: [
      (String.Encoding.windowsCP1250, "windows-1250", "Jiří"), (.windowsCP1254, "Windows-1254", "Işık"),
      (.macOSRoman, "macintosh", "Zoë"), (.shiftJIS, "shift_jis", "山田"),
      (.init(rawValue: 0x8000_0422), "euc-kr", "김민준"),
    ])
  func needsNamedEncoding(encoding: String.Encoding, name: String, student: String) throws {
    let roster = Array(try #require(NSString(string: "name,id\n\(student),12001\n").data(using: encoding.rawValue)))
    #expect(try MergeResult(grades: grades, roster: roster).refusal.contains("CSV UTF-8"))
    let result = try MergeResult(grades: grades, roster: roster, settings: #"{"encoding": "\#(name)"}"#)
    #expect(result.marks(in: "name") == [student])
  }

  @Test("a totals row is skipped, and Canvas's points row is recognized without its English label")
  func skipsOtherRows() throws {
    let missingIsZero = ["--missing", "zero"]
    let rosterWithTotal = "id,Max Points\n1,2.0E+01\nTotal,40\n"
    #expect(
      try MergeResult(points: ["1": 50], roster: rosterWithTotal, options: missingIsZero).marks() == ["10.00", ""])
    #expect(try MergeResult(points: ["1": 50], roster: "Last name,First name,id\nSum,Ada,1\n").marks() == ["50.00"])
    let canvasRoster = "Student,ID,Raft (7)\nMögliche Punkte,,20\nAda,1,\n"
    #expect(
      try MergeResult(points: ["1": 50], roster: canvasRoster, options: missingIsZero).marks(in: "Raft (7)")
        == ["20", "10.00"])
  }

  @Test("a duplicated student gets the mark in every row, and a repeated header is skipped")
  func marksDuplicateRows() throws {
    let roster = "name,id,section\nAda,12001,A\nname,id,section\nAda,12001,B\n"
    #expect(
      try MergeResult(points: ["12001": 80], roster: roster, options: ["--missing", "zero"]).marks()
        == ["80.00", "Raft", "80.00"])
  }

  @Test(
    "an ambiguous or unreadable roster is rejected with the reason",
    arguments: [
      ("", "it is empty"), ("name,id\n", "no students"), ("Ada,12001\nBen,7\n", "no row has a heading"),
      ("name,id\nAbbot, Ada,12001\n", "line 2 has 3 cells"), ("name,id\nAda,12001\n\"Ben,7\nCy,8\n", "quote on line 3"),
      ("name,id\n\"Ada,12001\n\"Ben\",7\n", "quote on line 2"), ("name,id\nAda,1.2001E+4\n", "line 2: a spreadsheet"),
      ("name,id,days late\nAda,12001,\nname,id,quiz\nBen,7,3\n", "lines 1 and 3 are different headers"),
      ("id,team,group\n12001,a,b\n", "\"team\" or \"group\""), ("id,Grade,Grade\n12001,,\n", "2 columns named"),
      ("id,group\n12001,red\n12001,blue\n", "lines 2 and 3"), ("id\n12001\0\0x and more text\n", "not Unicode text"),
    ])
  func refusesUnreadableRoster(roster: String, cause: String) throws {
    let refusal = try MergeResult(grades: grades, roster: Array(roster.utf8)).refusal
    #expect(refusal.contains(cause), "\(refusal)")
  }

  @Test(
    "cells are unchanged by writing and reading", arguments: ["a,b\r\n1,2\r\n", "\"a,\"\"b\"\"\",\r\n\"1\r\n2\",3\r\n"])
  func roundTrips(text: String) { #expect(ValueTable(reading: text).text == text) }

  // MARK: xlsx

  /// An xlsx file with these sheets. Its shared strings 0 to 2 are "name", "id" and "Zoë Müller".
  private func workbook(_ sheets: String..., styles: String = "") -> [UInt8] {
    let numbers = sheets.indices.map { $0 + 1 }
    let sheetList = numbers.map { #"<sheet name="S\#($0)" r:id="r\#($0)"/>"# }.joined()
    let links = numbers.map { #"<Relationship Id="r\#($0)" Target="worksheets/\#($0).xml"/>"# }.joined()
    let strings = "<si><t>name</t></si><si><t>id</t></si><si><r><t>Zoë </t></r><r><t>M&#252;ller</t></r></si>"
    let parts =
      [
        ("workbook.xml", #"<workbook xmlns:r="urn:r"><sheets>\#(sheetList)</sheets></workbook>"#),
        ("_rels/workbook.xml.rels", "<Relationships>\(links)</Relationships>"),
        ("styles.xml", "<styleSheet>\(styles)</styleSheet>"), ("sharedStrings.xml", "<sst>\(strings)</sst>"),
      ] + zip(numbers, sheets).map { ("worksheets/\($0).xml", "<worksheet>\($1)</worksheet>") }
    return ZipBuilder.archive(parts.map { .init(path: "xl/\($0)", bytes: Array($1.utf8)) })
  }

  private let sheet = """
    <sheetData><row r="1"><c r="A1" t="inlineStr"><is><t>Class list</t></is></c></row>
    <row r="3"><c r="A3" t="s"><v>0</v></c><c r="C3" t="s"><v>1</v></c><c t="str"><v>team</v></c></row>
    <row r="4"><c r="C4"><v>1.2001E4</v></c><c r="D4" t="str"><v>red</v></c></row>
    <row r="5"><c r="C5"><v>8</v></c></row>
    <row r="6"><c r="A6" t="s"><v>2</v></c></row></sheetData>
    <mergeCells><mergeCell ref="D4:D5"/></mergeCells>
    """

  @Test("xlsx: shared and formatted strings, numbers, gaps, merged cells and sheets without students are handled")
  func readsWorkbook() throws {
    #expect(
      try MergeResult(grades: grades, roster: workbook("<sheetData/>", sheet)).marks() == ["80.00", "80.00", "60.00"])
  }

  @Test("xlsx: multiple sheets with students require a setting, and other spreadsheet formats are rejected")
  func refusesWorkbook() throws {
    let twoSheets = workbook(sheet.replacing("1.2001E4", with: "9"), sheet)
    #expect(try MergeResult(grades: grades, roster: twoSheets).refusal.contains("\"S1\" and \"S2\""))
    #expect(try MergeResult(grades: grades, roster: twoSheets, settings: #"{"sheet": "S2"}"#).marks().first == "80.00")
    #expect(
      try MergeResult(grades: grades, roster: twoSheets, settings: #"{"sheet": "S3"}"#)
        .refusal.contains("no sheet \"S3\""))
    let uncalculatedFormula = workbook(sheet.replacing("<v>8</v>", with: "<f>4*2</f>"))
    #expect(try MergeResult(grades: grades, roster: uncalculatedFormula).refusal.contains("cell C5"))
    #expect(try MergeResult(grades: grades, roster: workbook("<sheetData>")).refusal.contains("not valid XML"))
    let xlsSignature: [UInt8] = [0xD0, 0xCF, 0x11, 0xE0, 0]
    #expect(try MergeResult(grades: grades, roster: xlsSignature).refusal.contains("an xls file"))
    #expect(
      try MergeResult(grades: grades, roster: ZipBuilder.archive([.init(path: "content.xml")])).refusal.contains("ods"))
  }

  /// Excel's built-in formats are 2 (a number), 22 (a date) and 46 (a duration). Custom formats start at 164.
  @Test(
    "xlsx: a cell's format tells durations and dates from numbers",
    arguments: [
      (46, "", "70.00"), (164, "[hh]:mm", "70.00"), (164, "d h:mm", "70.00"), (2, "", "90.00"),
      (164, "[Red]0.0 &quot;hours&quot;", "90.00"), (22, "", "in column \"hours late\""),
    ])
  func readsDurations(formatID: Int, formatCode: String, expected: String) throws {
    let sheet = """
      <sheetData><row><c t="s"><v>1</v></c><c t="str"><v>hours late</v></c></row>
      <row><c><v>7</v></c><c s="1"><v>2.08333333333333</v></c></row></sheetData>
      """
    let styles = """
      <numFmts><numFmt numFmtId="164" formatCode="\(formatCode)"/></numFmts>\
      <cellXfs><xf/><xf numFmtId="\(formatID)"/></cellXfs>
      """
    let result = try MergeResult(
      grades: [SampleGrades.grade("7", points: 100)], roster: workbook(sheet, styles: styles),
      settings: #"{"late": {"percentPerDay": 10}}"#)
    #expect(result.marks()[0].contains(expected))
  }
}
