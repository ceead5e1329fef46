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
    #expect(result.importFile == "ID,\(headings)\nstu1,10.00\(cells)\n")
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
    let result = try MergeResult(points: ["1": 50], roster: "name,id,comment\n=1+1,1,- fine (really)\n@SUM(A1),2,-3\n")
    #expect(result.importFile == "name,id,comment,Raft\n'=1+1,1,- fine (really),50.00\n'@SUM(A1),2,-3,\n")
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
