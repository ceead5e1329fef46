import CourseTestSupport
import TestTraits
import Testing

@testable import Console
@testable import Course
@testable import lab

@Suite("Suggestions for misspelled names", .deadline)
struct SpellingTests {
  private var pointsTable = PointsTable()

  init() throws {
    try pointsTable.add("Rules/counts 1\nRules/countsNoOthers 1\nVotes/late 1\nSplitVotes/ends 1", from: "")
  }

  @Test(
    "the distance counts insertions, deletions, substitutions and transpositions",
    arguments: [("", "", 0), ("abc", "", 3), ("tset", "test", 1), ("tes", "test", 1), ("kitten", "sitting", 3)])
  func editDistance(one: String, other: String, distance: Int) {
    #expect(Spelling.distance(from: one, to: other) == distance)
    #expect(Spelling.distance(from: other, to: one) == distance)
  }

  @Test("the first of the closest names is suggested, unless it is too different")
  func suggestsNearestName() {
    #expect(Spelling.nearest(to: "tset", among: ["replay", "test", "rest"]) == "test")
    #expect(Spelling.nearest(to: "TEST", among: ["test"]) == "test")
    #expect(Spelling.nearest(to: "E1", among: ["E01", "E11"]) == "E01")
    #expect(Spelling.nearest(to: "version", among: ["replay", "test"]) == nil)
    #expect(Spelling.nearest(to: "x", among: []) == nil)
    #expect(Spelling.suggestion(for: "x", among: []) == "")
  }

  @Test(
    "a test can be matched by its full name, its suite, or its short name",
    arguments: [
      ("Votes/lat", "Votes/late"), ("votes/late", "Votes/late"), ("Vote", "Votes"), ("rules", "Rules"),
      ("late", "Votes/late"), ("count", "Rules/counts"), ("SplitVote/ends", "SplitVotes/ends"),
      ("Ruels/somethingElse", "Rules"), ("Rules/somethingElse", nil), ("Timers", nil),
    ])
  func suggestsTestName(query: String, name: String?) {
    #expect(pointsTable.nearest(to: query) == name)
  }

  @Test("a name selects a test or suite, and an unknown name gets a suggestion")
  func selectsTests() throws {
    #expect(pointsTable.selected(by: "Rules") == ["Rules/counts", "Rules/countsNoOthers"])
    #expect(pointsTable.selected(by: "Rules/counts") == ["Rules/counts"])
    let checkout = Checkout.repository
    let error = try #require(throws: CommandError.self) {
      try checkout.tests(of: Lesson.all[0], matching: "Votes/lat")
    }
    #expect(error.kind == .usage)
    #expect(error.message.hasSuffix("`swift run lab test 1 --verbose` lists the tests; did you mean Votes/late?"))
  }
}
