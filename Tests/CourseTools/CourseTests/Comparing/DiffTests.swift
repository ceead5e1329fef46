import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Comparing with the reference solution", .deadline)
struct DiffTests {
  private let solution = """
    struct A {
      func one() -> Int {
        // hole 1.1: return 0
        let a = 1
        return a
        // end of hole 1.1
      }

      func two() {
        // hole 1.2
        work()
        // end of hole 1.2
      }
    }
    """

  private func passages(_ own: String) -> [DiffHunk] {
    DiffHunk.hunks(in: own, solution: solution, file: "A.swift")
  }

  private func file(one: String, two: String = "    work()", more: String = "") -> String {
    "struct A {\n  func one() -> Int {\n\(one)\n  }\n\n  func two() {\n\(two)\n  }\n\(more)}\n"
  }

  @Test("identical lines are omitted")
  func leavesOut() {
    #expect(passages(file(one: "    let a = 1\n    return a")) == [])
    #expect(passages(file(one: "    return 1")).map(\.holes) == [["1.1"]])
  }

  @Test("a hole's passage is everything between the provided lines, including braces")
  func findsHoles() {
    let own = "    if true {\n      return 1\n    }\n    return 2"
    #expect(
      passages(file(one: own, two: "")) == [
        DiffHunk(
          file: "A.swift", line: 3, holes: ["1.1"],
          own: ["    if true {", "      return 1", "    }", "    return 2"],
          solution: ["    let a = 1", "    return a"]),
        DiffHunk(file: "A.swift", line: 10, holes: ["1.2"], own: [""], solution: ["    work()"]),
      ])
  }

  @Test("the student's own functions are reported outside the holes")
  func findsAdditions() {
    let more = "\n  private func help() {\n    work()\n  }\n"
    let found = passages(file(one: "    let a = 1\n    return a", more: more))
    #expect(found.map(\.holes) == [[]])
    #expect(found.first?.own == ["", "  private func help() {", "    work()", "  }"])
    #expect(found.first?.solution == [])
  }

  @Test("holes are merged if the provided code between them was removed")
  func joinsHoles() {
    let found = passages("struct A {\n  func one() -> Int {\n    return 1\n  }\n}\n")
    #expect(found.flatMap(\.holes) == ["1.1", "1.2"])
    #expect(passages("").map(\.holes) == [["1.1", "1.2"]])
  }

  private func text(columns: Int) throws -> String {
    try withLesson(own: file(one: "    let b = 1\n    return a")) { checkout in
      let comparison = try SolutionComparison(of: Lesson.all[0], in: checkout)
      return ComparisonText(
        comparison: comparison, terminal: Terminal(columns: columns)
      ).text
    }
  }

  /// A checkout in which lesson 1 is one file.
  private func withLesson<Result>(own: String, _ body: (Checkout) throws -> Result) throws -> Result {
    try withCheckout(of: []) { checkout in
      try checkout.write(solution, to: "Sources/1-LeaderElection/A.swift")
      try checkout.write(own, to: "Labs/1-LeaderElection/A.swift")
      return try body(checkout)
    }
  }

  @Test("a narrow terminal shows a unified diff")
  func writesNarrow() throws {
    #expect(
      try text(columns: 119) == """
        Hole 1.1, Labs/1-LeaderElection/A.swift:3
        -     let b = 1
        +     let a = 1
              return a
        """)
  }

  @Test("a wide terminal shows both versions side by side, and wraps long lines")
  func writesWide() throws {
    let lines = try text(columns: 121).lines
    try #require(lines.count == 4)
    #expect(lines[2] == "    let b = 1".padded(to: 59) + " │     let a = 1")
    #expect(lines.allSatisfy { $0.count <= 121 })
  }

  @Test("a hole or a file can be selected, and any other name is rejected")
  func chooses() throws {
    try withLesson(own: file(one: "    return 1", two: "")) { checkout in
      func count(_ word: String) throws -> Int {
        try SolutionComparison(of: Lesson.all[0], in: checkout, only: word).passages.count
      }
      #expect(try count("1.2") == 1)
      #expect(try count("A.swift") == 2)
      let problem = try #require(throws: CommandError.self) { try count("1.3") }
      #expect(
        problem.message == "lesson 1 has no hole or file \"1.3\"; its holes are 1.1 to 1.2, and its files are A.swift")
      #expect(problem.kind == .usage)
    }
  }

  private func diff(spoil: Bool, in checkout: Checkout) throws -> Bool {
    let context = Context(checkout: checkout, terminal: CapturedOutput().terminal)
    return try DiffCommand(lesson: Lesson.all[0], spoil: spoil).run(in: context)
  }

  @Test("the solution is hidden until all tests pass")
  func refuses() throws {
    try withLesson(own: file(one: "    let a = 1\n    return a")) { checkout in
      try checkout.write("S/a 1\nS/b 1\n", to: "Tests/1-LeaderElection/points.txt")
      var progress = Progress()
      let passed = ["S/a", "S/b"].map { TestResult(test: $0, title: "", points: 1, section: "") }
      progress.record([passed[0]], of: Lesson.all[0], isFullSuite: true)
      try checkout.save(progress)
      let problem = try #require(throws: CommandError.self) { try diff(spoil: false, in: checkout) }
      #expect(problem.kind == .failed)
      #expect(problem.message.hasPrefix("1 of 2 tests for lesson 1 passed"))
      #expect(try diff(spoil: true, in: checkout))
      progress.record(passed, of: Lesson.all[0], isFullSuite: true)
      try checkout.save(progress)
      #expect(try diff(spoil: false, in: checkout))
    }
  }

  @Test("holes are listed in numerical order, before changes outside the holes")
  func orders() throws {
    try withLesson(own: file(one: "    return 1", two: "", more: "  let more = 1\n")) { checkout in
      try checkout.write("// hole 1.10\nwork()\n// end of hole 1.10\n", to: "Sources/1-LeaderElection/1.swift")
      try checkout.write("struct B {}\n", to: "Labs/1-LeaderElection/B.swift")
      let passages = try SolutionComparison(of: Lesson.all[0], in: checkout).passages
      #expect(passages.map(\.holes) == [["1.1"], ["1.2"], ["1.10"], [], []])
      #expect(passages.last?.own == ["struct B {}"])
    }
  }

  @Test("the command fails if the checkout has no solution")
  func missesSolution() throws {
    try withCheckout(of: ["Labs/1-LeaderElection/A.swift"]) { checkout in
      let problem = try #require(throws: CommandError.self) { try diff(spoil: true, in: checkout) }
      #expect(problem.kind == .environment)
      #expect(problem.message.contains("nothing to compare with"))
    }
  }
}
