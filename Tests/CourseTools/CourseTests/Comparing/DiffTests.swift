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

  /// The differences between a student's file and `solution`. A hunk's `own` lines are the student's.
  private func hunks(_ studentCode: String) -> [DiffHunk] {
    DiffHunk.hunks(in: studentCode, solution: solution, file: "A.swift")
  }

  /// A student's file with these bodies for the functions `one` and `two`, followed by any extra members.
  private func studentFile(one: String, two: String = "    work()", extraMembers: String = "") -> String {
    "struct A {\n  func one() -> Int {\n\(one)\n  }\n\n  func two() {\n\(two)\n  }\n\(extraMembers)}\n"
  }

  @Test("identical lines are omitted")
  func omitsIdenticalLines() {
    #expect(hunks(studentFile(one: "    let a = 1\n    return a")) == [])
    #expect(hunks(studentFile(one: "    return 1")).map(\.holes) == [["1.1"]])
  }

  @Test("a hole's hunk is everything between the provided lines, including braces")
  func findsHoles() {
    let body = "    if true {\n      return 1\n    }\n    return 2"
    #expect(
      hunks(studentFile(one: body, two: "")) == [
        DiffHunk(
          file: "A.swift", line: 3, holes: ["1.1"],
          own: ["    if true {", "      return 1", "    }", "    return 2"],
          solution: ["    let a = 1", "    return a"]),
        DiffHunk(file: "A.swift", line: 10, holes: ["1.2"], own: [""], solution: ["    work()"]),
      ])
  }

  @Test("the student's own functions are reported outside the holes")
  func findsAdditions() {
    let extraMembers = "\n  private func help() {\n    work()\n  }\n"
    let differences = hunks(studentFile(one: "    let a = 1\n    return a", extraMembers: extraMembers))
    #expect(differences.map(\.holes) == [[]])
    #expect(differences.first?.own == ["", "  private func help() {", "    work()", "  }"])
    #expect(differences.first?.solution == [])
  }

  @Test("holes are merged if the provided code between them was removed")
  func joinsHoles() {
    let differences = hunks("struct A {\n  func one() -> Int {\n    return 1\n  }\n}\n")
    #expect(differences.flatMap(\.holes) == ["1.1", "1.2"])
    #expect(hunks("").map(\.holes) == [["1.1", "1.2"]])
  }

  /// The formatted comparison for a file with one changed line, on a terminal of this width.
  private func text(columns: Int) throws -> String {
    try withLesson(studentCode: studentFile(one: "    let b = 1\n    return a")) { checkout in
      let comparison = try SolutionComparison(of: Lesson.all[0], in: checkout)
      return ComparisonText(
        comparison: comparison, terminal: Terminal(columns: columns)
      ).text
    }
  }

  /// Runs the body with a checkout in which lesson 1 is one file.
  private func withLesson<Result>(studentCode: String, _ body: (Checkout) throws -> Result) throws -> Result {
    try withCheckout(of: []) { checkout in
      try checkout.write(solution, to: "Sources/1-LeaderElection/A.swift")
      try checkout.write(studentCode, to: "Labs/1-LeaderElection/A.swift")
      return try body(checkout)
    }
  }

  @Test("a narrow terminal shows a unified diff")
  func unifiedFormat() throws {
    #expect(
      try text(columns: 119) == """
        Hole 1.1, Labs/1-LeaderElection/A.swift:3
        -     let b = 1
        +     let a = 1
              return a
        """)
  }

  @Test("a wide terminal shows both versions side by side, and wraps long lines")
  func sideBySideFormat() throws {
    let lines = try text(columns: 121).lines
    try #require(lines.count == 4)
    #expect(lines[2] == "    let b = 1".padded(to: 59) + " │     let a = 1")
    #expect(lines.allSatisfy { $0.count <= 121 })
  }

  @Test("a hole or a file can be selected, and any other name is rejected")
  func selectsHoleOrFile() throws {
    try withLesson(studentCode: studentFile(one: "    return 1", two: "")) { checkout in
      func count(_ selector: String) throws -> Int {
        // A comparison's `passages` are its hunks.
        try SolutionComparison(of: Lesson.all[0], in: checkout, only: selector).passages.count
      }
      #expect(try count("1.2") == 1)
      #expect(try count("A.swift") == 2)
      let error = try #require(throws: CommandError.self) { try count("1.3") }
      #expect(
        error.message
          == "lesson 1 has no hole or file \"1.3\"; `swift run lab hint 1` lists its holes, and its files are A.swift")
      #expect(error.kind == .usage)
    }
  }

  /// Runs `lab diff`. `--spoil` shows the solution even if some tests fail.
  private func diff(spoil: Bool, in checkout: Checkout) throws -> Bool {
    let context = Context(checkout: checkout, terminal: CapturedOutput().terminal)
    return try DiffCommand(lesson: Lesson.all[0], spoil: spoil).run(in: context)
  }

  @Test("the solution is hidden until all tests pass")
  func hidesSolution() throws {
    try withLesson(studentCode: studentFile(one: "    let a = 1\n    return a")) { checkout in
      try checkout.write("S/a 1\nS/b 1\n", to: "Tests/1-LeaderElection/points.txt")
      var progress = Progress()
      let passed = ["S/a", "S/b"].map { TestResult(test: $0, title: "", points: 1, section: "") }
      progress.record([passed[0]], of: Lesson.all[0], isFullSuite: true)
      try checkout.save(progress)

      let error = try #require(throws: CommandError.self) { try diff(spoil: false, in: checkout) }
      #expect(error.kind == .failed)
      #expect(error.message.hasPrefix("1 of 2 tests for lesson 1 passed"))
      #expect(try diff(spoil: true, in: checkout))

      progress.record(passed, of: Lesson.all[0], isFullSuite: true)
      try checkout.save(progress)
      #expect(try diff(spoil: false, in: checkout))
    }
  }

  @Test("holes are listed in numerical order, before changes outside the holes")
  func ordersHunks() throws {
    try withLesson(studentCode: studentFile(one: "    return 1", two: "", extraMembers: "  let more = 1\n")) {
      checkout in
      try checkout.write("// hole 1.10\nwork()\n// end of hole 1.10\n", to: "Sources/1-LeaderElection/1.swift")
      try checkout.write("struct B {}\n", to: "Labs/1-LeaderElection/B.swift")
      let hunks = try SolutionComparison(of: Lesson.all[0], in: checkout).passages
      #expect(hunks.map(\.holes) == [["1.1"], ["1.2"], ["1.10"], [], []])
      #expect(hunks.last?.own == ["struct B {}"])
    }
  }

  @Test("the command fails if the checkout has no solution")
  func missingSolution() throws {
    try withCheckout(of: ["Labs/1-LeaderElection/A.swift"]) { checkout in
      let error = try #require(throws: CommandError.self) { try diff(spoil: true, in: checkout) }
      #expect(error.kind == .environment)
      #expect(error.message.contains("nothing to compare with"))
    }
  }
}
