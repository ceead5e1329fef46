import Console
import TestTraits
import Testing

@testable import grader

/// The import file is the roster with the marks filled in, which the instructor uploads to the learning system.
@Suite("The import file", .deadline)
struct ImportFileTests {
  private let missingIsZero = ["--missing", "zero"]

  /// "EX" is a gradebook's entry for an excused student.
  @Test("a student without a submission keeps the existing mark, and --missing zero fills only empty cells")
  func keepsCells() throws {
    let roster = "name,Grade\nann,12\nben,EX\ncyd,45.00\ndan,\neve,EX\n"
    let result = try MergeResult(points: ["ann": 90, "eve": 80], roster: roster)
    #expect(result.marks(in: "Grade") == ["90.00", "EX", "45.00", "", "EX"])
    #expect(result.report.contains("ann: \"12\" is now 90.00") && result.report.contains("earned 80.00"))
    #expect(result.table.contains("dan,,,,,,nothing was submitted,,"))
    let resultWithZeros = try MergeResult(points: ["ann": 90, "eve": 80], roster: roster, options: missingIsZero)
    #expect(resultWithZeros.marks(in: "Grade") == ["90.00", "EX", "45.00", "0.00", "EX"])
  }

  @Test("no zero is given if the roster shows an extension or a submission")
  func trustsRoster() throws {
    let roster = """
      Identifier,Status,Grade
      Participant 1,Submitted for grading,
      Participant 2,"No submission - Extension granted until: Monday, 16 March 2026, 11:59 PM",
      Participant 3,Submitted for grading,
      Participant 4,No submission - Assignment is overdue by: 2 days,
      """
    let result = try MergeResult(points: ["Ann_1_assignsubmission_file": 90], roster: roster, options: missingIsZero)
    #expect(result.marks(in: "Grade") == ["90.00", "", "", "0.00"])
  }

  @Test("--missing zero is rejected while a submission is unmatched")
  func refusesZerosWhileUnmatched() throws {
    let points = ["ann": 90, "bne": 80]
    let roster = "name\nann\nben\n"
    #expect(
      try MergeResult(points: points, roster: roster, options: missingIsZero)
        .refusal.contains("bne may belong to a student"))
    let resultWithExclusion = try MergeResult(
      points: points, roster: roster, settings: #"{"submissions": {"bne": null}}"#, options: missingIsZero)
    #expect(resultWithExclusion.marks() == ["90.00", "0.00"])
  }

  @Test("a grader failure leaves the mark empty, but a failure of the submitted code produces a mark")
  func graderFailureLeavesMarkEmpty() throws {
    let grades = [
      SampleGrades.grade("ann", points: 0, state: .stopped("the compiler did not finish within 300 s")),
      SampleGrades.grade("ben", points: 0, state: .missing),
      SampleGrades.grade("cyd", points: 0, state: .notCompiled("error")),
      SampleGrades.grade("dan", points: 40, state: .stopped("3 tests \(LabGrade.timeoutSuffix)")),
      SampleGrades.grade("fay_101_901_a", points: 10),
    ]
    let roster = Array("name\nann\nben\ncyd\ndan\neve\nfay\n".utf8)
    let result = try MergeResult(
      grades: grades, roster: roster, options: missingIsZero, received: ["cyd", "eve", "fay_101_902_a"])
    #expect(result.marks() == ["", "", "0.00", "40.00", "", ""])
    #expect(
      result.report.contains("  eve: eve is not graded yet\n")
        && result.report.contains("ann: lab 1: not graded to its end"))
  }

  @Test("a grade from an earlier release still produces a mark if hanging tests stopped the grading")
  func readsLegacyHangs() throws {
    let grade = SampleGrades.grade(
      "dan", points: 40, state: .stopped("3 tests had to be ended; the others were not run"))
    #expect(try MergeResult(grades: [grade], roster: Array("name\ndan\n".utf8)).marks() == ["40.00"])
  }

  @Test("--points supplies the maximum if the roster has none, and otherwise must match it")
  func scalesToMaximum() throws {
    #expect(
      try MergeResult(points: ["ann": 50], roster: "name\nann", options: ["--points", "7.5"]).marks() == ["3.75"])
    let refusal = try MergeResult(points: ["ann": 50], roster: "name,Max Points\nann,20", options: ["--points", "30"])
      .refusal
    #expect(refusal.contains("the maximum in roster is 20"))
  }

  @Test(
    "the maximum is read from the heading or the next column",
    arguments: [
      ("Lab 1 [Total Pts: 20 Score] |123", ""), ("Lab 1,Points Possible", ",20"), ("Lab 1,Out of", ",20"),
      ("Lab 1 Points Grade <Numeric MaxPoints:20 Weight:5>,Lab 1 Scheme Symbol,End-of-Line Indicator", ",,#"),
      ("Lab 1,Max Points,Quiz,Max Points", ",20,,5"),
    ])
  func findsMaximum(headings: String, cells: String) throws {
    let result = try MergeResult(
      points: ["stu1": 50], roster: "ID,\(headings)\nstu1,\(cells)\n", settings: #"{"column": "Lab 1"}"#)
    #expect(result.importFile?.lines[1].contains("10.00") == true)
  }

  @Test(
    "a column whose maximum is unknown is not filled",
    arguments: [
      ("Student,ID,Raft (1)\nPoints Possible,,(read only)\nann,1,", "Raft", "must be one number"),
      ("Identifier,Full name,Grade,Scale\nParticipant 1,ann,,\"No\nYes\"", "Grade", "uses a scale"),
      ("name,Assignment: Raft (Real)\nann,-", "Raft", "--points"),
      ("Student,ID,Raft (1),Raft (2)\nann,1,,", "Raft", "full heading"), ("name,id\nann,1", "id", "would overwrite"),
      ("name,Raft Points Grade\nann,", "Raft", "--points"), ("name,Raft (20)\nann,", "Raft", "--points"),
      ("name,Raft Text Grade <Text>\nann,", "Raft", "does not hold points"),
      ("name;Raft [Total Pts: 1,000 Score]\nann;", "Raft", "thousands"),
    ])
  func refusesColumn(roster: String, column: String, cause: String) throws {
    let refusal = try MergeResult(points: ["ann": 50], roster: roster, settings: #"{"column": "\#(column)"}"#).refusal
    #expect(refusal.contains(cause), "\(refusal)")
  }

  @Test("a name that looks like a formula is written as text")
  func escapesFormulas() throws {
    let result = try MergeResult(points: ["1": 50], roster: "name,id\n=1+1,1\n@SUM(A1),2\n")
    #expect(result.importFile == "name,id,Raft\n'=1+1,1,50.00\n'@SUM(A1),2,\n")
  }

  @Test(
    "a handwritten maximum is read",
    arguments: ["Lab 1 /20", "Lab 1 (20 pts)", "Lab 1 (out of 20)", "Lab 1\nMax points,20"])
  func readsWrittenMaximum(header: String) throws {
    let heading = String(header.prefix { $0 != "\n" })
    let result = try MergeResult(
      points: ["ann": 50], roster: "name,\(header)\nann,", settings: #"{"column": "\#(heading)"}"#)
    #expect(result.marks(in: heading).last == "10.00")
  }

  @Test(
    "a learning system's file has only what its importer needs, and nothing that would undo a change there",
    arguments: [
      (
        "Student,ID,SIS Login ID,Section,Notes,Quiz (1),Lab (2),Final Score\nPoints Possible,,,,,5,20,(read only)\n"
          + "Ann,7,ann,A,x,4,,80\nBen,8,ben,A,,,,\nCy,9,cy,A,,3,12,",
        "Student,ID,SIS Login ID,Section,Lab (2)\nPoints Possible,,,,20\nAnn,7,ann,A,10.00\n"
      ),
      (
        "Kennung,Name,Status,Lab,Bestwertung,Zuletzt geändert,Feedback\nTeilnehmer/in7,Ann,x,,\"20,00\",-,alt\n"
          + "Teilnehmer/in8,Ben,x,3,\"20,00\",4. Januar 2027 09:00,",
        "Kennung,Name,Lab,Bestwertung,Zuletzt geändert\nTeilnehmer/in7,Ann,10.00,\"20,00\",-\n"
          + "Teilnehmer/in8,Ben,,\"20,00\",4. Januar 2027 09:00\n"
      ),
      (
        "Username,First Name,Quiz Points Grade,Lab Points Grade <Numeric MaxPoints:20>,End-of-Line Indicator\n"
          + "#ann,Ann,4,,#\n#ben,Ben,4,3,#",
        "Username,Lab Points Grade <Numeric MaxPoints:20>,End-of-Line Indicator\n#ann,10.00,#\n"
      ),
      (
        "Username,Last Access,Quiz [Total Pts: 5 Score] |1,Lab [Total Pts: 20 Score] |2\nann,x,4,\nben,x,4,3",
        "Username,Lab [Total Pts: 20 Score] |2\nann,10.00\n"
      ),
    ])
  func hasOnlyThisAssignment(roster: String, expected: String) throws {
    let result = try MergeResult(points: ["ann": 50], roster: roster, settings: #"{"column": "Lab"}"#)
    #expect(result.importFile == expected, "\(result.refusal)")
  }

  @Test("Gradescope's total is never replaced if it includes other questions")
  func keepsGradescopeQuestions() throws {
    let roster = "SID,Total Score,Max Points,1: Autograder (80.0 pts),2: Answers (25.0 pts)\n7,85,105,80,5"
    #expect(try MergeResult(points: ["7": 50], roster: roster).refusal.contains("1: Autograder (80.0 pts)"))
    let result = try MergeResult(
      points: ["7": 50], roster: roster, settings: #"{"column": "1: Autograder (80.0 pts)"}"#)
    #expect(result.importFile == "SID,1: Autograder (80.0 pts)\n7,40.00\n")
  }

  @Test(
    "a mark that was changed in the learning system is kept, unless a late policy may explain it and the mark is new",
    arguments: [
      ("_LATE", "72", 80, nil), ("_LATE", "95", 90, nil), ("_LATE", "72", 90, "90.00"), ("", "72", 90, nil),
      ("", "80", 90, "90.00"),
    ])
  func keepsChangedMark(label: String, cell: String, points: Int, written: String?) throws {
    let upload = "ann\(label)_101_901_a"
    try SampleFolder.with(points: [upload: 80]) { folder in
      try folder.merge(roster: "Student,ID,Raft (2)\nann,101,12")
      #expect(try folder.column("Raft (2)", in: "grades/roster.csv") == ["80.00"])
      try folder.add([upload: points])
      for _ in 1...2 {
        let report = try folder.merge(roster: "Student,ID,Raft (2)\nann,101,\(cell)")
        #expect(try folder.column("Raft (2)", in: "grades/roster.csv").first == written)
        #expect(report.contains("and kept") == (written == nil))
      }
    }
  }

  @Test("a bonus that Moodle would ignore is listed for review")
  func holdsMoodleBonus() throws {
    try SampleFolder.with(points: ["ann": 100], manual: "student,adjustment\nann,5") { folder throws in
      #expect(
        try folder.merge(roster: "Identifier,Name,Grade\nParticipant 1,ann,").contains("earned 105.00, but Moodle"))
    }
  }

  @Test("the rows of other assignments are never overwritten")
  func keepsOtherAssignments() throws {
    let roster = "assignment,student_id,score,max_score\nps1,ann,7,10\nps2,ann,,20\nps1,ben,,10\n"
    #expect(try MergeResult(points: ["ann": 50], roster: roster).refusal.contains(#"rows for "ps1" and "ps2""#))
    let resultForAssignment = try MergeResult(
      points: ["ann": 50], roster: roster, settings: #"{"column": "score", "assignment": "ps2"}"#,
      options: missingIsZero)
    #expect(resultForAssignment.marks(in: "score") == ["7", "10.00", ""])
    #expect(
      try MergeResult(points: ["ann": 50], roster: "what,id,Grade\nx,ann,7\ny,ann,").marks(in: "Grade") == ["7", ""])
    #expect(
      try MergeResult(points: ["ann": 50], roster: "id,Lab,Assignment\nann,Mon,7\nben,Tue,8").marks() == ["50.00", ""])
  }
}
