import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Reports for an unfinished lab", .deadline)
struct UnfinishedLabTests {
  private static let call = #"return hole("1.2", false)"#

  /// A lab file in which hole 1.2's function has this body, and hole 1.1's has `firstBody`.
  private func file(_ body: String, firstBody: String = #"hole("1.1")"#) -> String {
    "struct A {\n  func a() { \(firstBody) }\n  func b() -> Bool {\n\(body)\n  }\n}\n"
  }

  /// The open holes once hole 1.1 is filled, and hole 1.2 has this body.
  private func holes(_ body: String) -> [OpenHole] {
    OpenHole.holes(in: file(body, firstBody: "if x { y() }"), of: "A.swift", original: file(Self.call))
  }

  /// The short report when one test passes, and another reaches hole 1.2, whose function has this body.
  private func summary(_ body: String, failure: Failure? = nil, only: String? = nil) -> String {
    let open = Failure(property: "Roles", section: "", holes: ["1.2"], headline: "A candidate did it.", report: "")
    let results = [
      TestResult(test: "Quorums/a", title: "", points: 1, section: ""),
      TestResult(test: "Rules/b", title: "", points: 1, section: "", failures: [open] + [failure].compactMap(\.self)),
    ]
    let grade = Grade(lesson: Lesson.all[0], source: .labs, results: results, openHoles: holes(body))
    return Report(grade: grade, only: only, terminal: Terminal()).summary(fitting: 22)
  }

  @Test(
    "a call to `hole` that remains beside the student's code is recognized as left over",
    arguments: [
      "x = 1\n\(call)", "\(call)\nx = 1", "if x { return true } else { \(call) }", #"return hole("1.2", x > 1)"#,
    ])
  func findsLeftovers(body: String) {
    #expect(holes(body).map(\.isLeftOver) == [true])
  }

  @Test(
    "comments, white space and other functions do not make a call left over",
    arguments: [call, "// Compare { the terms.\n\(call)", "\r\n\t\(call)  /* later */\r"])
  func acceptsUntouched(body: String) {
    #expect(holes(body).map(\.isLeftOver) == [false])
  }

  @Test("a leftover call is reported with its line")
  func reportsLeftover() {
    let text = summary("x = 1\n\(Self.call)")
    #expect(text.contains("Delete the call to `hole` at A.swift:5") && !text.contains("Fill hole"))
  }

  @Test("a test that reaches an open hole names that hole, and not the failure that its placeholder value caused")
  func namesHole() {
    let text = summary(Self.call)
    #expect(text.contains("this test needs hole 1.2.") && !text.contains("A candidate"))
  }

  @Test("a hole is done only if all tests ran and none failed")
  func confirmsHole() {
    #expect(summary(Self.call).contains("Hole 1.1 is done: no test fails so far.\nFill hole 1.2 first"))
    #expect(!summary(Self.call, only: "Rules").contains("done"))
    let failure = Failure(property: "Roles", section: "", headline: "", report: "")
    #expect(!summary(Self.call, failure: failure).contains("Hole 1.1"))
  }
}
