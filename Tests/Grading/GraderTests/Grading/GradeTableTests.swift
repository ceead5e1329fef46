import Console
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The CSV grade table", .deadline)
struct GradeTableTests {
  @Test("the table has one row per submission and two columns per lab, and ungraded labs are left empty")
  func hasRows() {
    let table = GradeTable(gradebook: Gradebook(Array(SampleGrades.all.prefix(3)))).csv
    // "of" is the maximum. "Own stack" means that a lab is built on the student's own earlier labs.
    let heading =
      "student,lab 1: points,lab 1: of,lab 2: points,lab 2: of,\"lab 2, own stack: points\","
      + "\"lab 2, own stack: of\",points,of,result,state,submission,remarks,unforgeable points,unforgeable of"
    #expect(
      table.components(separatedBy: "\r\n") == [
        heading,
        "alice,3,5,0,4,,,3,9,33.33,lab 2: does not compile,alice,lab 2: does not compile: A.swift:1:1: error: what?; "
          + "Labs/1-LeaderElection/notes.txt was left out: it is not Swift; lab 1: the run took 4000 MiB of memory,3,9",
        "bob,5,5,4,4,4,4,9,9,100.00,graded,bob,,9,9",
        "carol,0,5,0,4,,,0,9,,lab 1: not graded to its end: it took more than 300 s; lab 2: no files of this lab,"
          + "carol,,0,9",
        "",
      ])
  }

  @Test("commas, quotes and line breaks are quoted, and no value can be interpreted as a formula")
  func escapesFields() {
    let cases: [(name: String, field: String)] = [
      ("plain", "plain"), ("a,b", "\"a,b\""), ("say \"a\"", "\"say \"\"a\"\"\""), ("a\nb", "\"a\nb\""),
      ("a\r\nb", "\"a\r\nb\""), ("=1+1", "'=1+1"), ("+1", "'+1"), ("-1", "'-1"), ("@a", "'@a"), ("\ta", "'\ta"),
      ("=\"a\",b", "\"'=\"\"a\"\",b\""), ("=\u{338}1", "'=\u{338}1"), ("a\"\u{338}", "\"a\"\"\u{338}\""),
      ("a\u{1B}[2J", "a\u{FFFD}[2J"), ("a-1", "a-1"), ("", ""),
      ("x;=1+1;y", "x;'=1+1;y"), ("x;\"=1", "\"x;'\"\"=1\""),
    ]
    for (name, field) in cases {
      let table = GradeTable(gradebook: Gradebook([SubmissionGrade(submission: name, digest: "", labs: [])])).csv
      let expected =
        "student,points,of,result,state,submission,remarks,unforgeable points,unforgeable of\r\n"
        + "\(field),0,0,0.00,graded,\(field),,0,0\r\n"
      #expect(Array(table.unicodeScalars) == Array(expected.unicodeScalars))
    }
  }
}
