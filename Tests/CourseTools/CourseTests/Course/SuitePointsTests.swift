import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Points tables", .deadline)
struct SuitePointsTests {
  private let lesson = Lesson.all[0]

  @Test("the points of a lesson add up to 100", arguments: Lesson.all)
  func totalIsHundred(lesson: Lesson) throws {
    #expect(try Checkout.repository.suiteSize(of: lesson).points == 100)
  }

  @Test("each table lists exactly the test functions of its folder", arguments: Lesson.all)
  func matchSources(lesson: Lesson) throws {
    let checkout = Checkout.repository
    for folder in [lesson.testFolder, "\(lesson.testFolder)/Parts"] {
      let files = checkout.swiftFiles(in: folder).filter { !$0.contains("/") }
      let declarations = try files.flatMap {
        try checkout.text(of: "\(folder)/\($0)").split(separator: "@Test").dropFirst()
      }
      let functions = declarations.compactMap { $0.firstMatch(of: /\bfunc (\w+)/)?.1 }
      var table = PointsTable()
      try table.add(checkout.text(of: "\(folder)/points.txt"), from: folder)
      #expect(table.tests.compactMap { $0.split(separator: "/").last }.sorted() == functions.sorted())
    }
    let suites = try checkout.pointsTable(of: lesson).points.keys.map { String($0.prefix { $0 != "/" }) }
    #expect(Set(suites) == Set(lesson.suiteOrder))
  }

  @Test("the open form omits the component tests and is rescaled to 100 points; earlier lines win ties")
  func rescales() throws {
    try withCheckout(of: []) { checkout in
      let table = "# A comment\n\nB/b  1\nA/a\t1 # Another\nA/extra 0\nA/c 1"
      try checkout.write(table, to: "\(lesson.testFolder)/points.txt")
      try checkout.write("P/p 5\n", to: "\(lesson.testFolder)/Parts/points.txt")
      let guided = try checkout.pointsTable(of: lesson)
      #expect(guided.points == ["P/p": 5, "B/b": 1, "A/a": 1, "A/c": 1, "A/extra": 0])
      // `names` lists the graded tests. A test without points is not among them, but can still be selected.
      #expect(!guided.names.contains("A/extra") && guided.selected(by: "A/extra") == ["A/extra"])
      let open = try checkout.pointsTable(of: lesson, in: .open)
      #expect(open.names == ["B/b", "A/a", "A/c"])
      #expect(open.points == ["B/b": 34, "A/a": 33, "A/c": 33, "A/extra": 0])
    }
  }

  @Test(
    "a malformed or repeated line is reported with its location",
    arguments: ["A/b", "A/b -1", "b 1", "A/b 1 2", "A/a 1"])
  func refusesLines(line: String) throws {
    try withCheckout(of: []) { checkout in
      let path = "\(lesson.testFolder)/points.txt"
      try checkout.write("A/a 1\n\n\(line)\n", to: path)
      let error = try #require(throws: CommandError.self) { try checkout.pointsTable(of: lesson) }
      #expect(error.message.hasPrefix("\(path):3: "))
      #expect(throws: error) { try LessonStatus(of: lesson, in: checkout) }
    }
  }

  @Test("a test without points, and points without a test, are errors")
  func requiresMatch() throws {
    var suite = PointsTable()
    try suite.add("A/a 1\nA/b 1", from: "")
    func check(_ executedTests: String...) throws {
      let results = executedTests.map { TestResult(test: $0, title: "", points: 0, section: "") }
      try suite.requireMatch(results, expecting: suite.names, of: lesson)
    }
    try check("A/b", "A/a")
    #expect(
      try #require(throws: CommandError.self) { try check("A/a", "A/b", "A/c") }.message.contains("A/c is missing"))
    #expect(try #require(throws: CommandError.self) { try check("A/a") }.message.contains("list A/b, but no such test"))
  }
}
