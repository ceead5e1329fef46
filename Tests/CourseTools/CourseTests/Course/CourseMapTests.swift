import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

/// `lab map` prints the course map: a table of the lessons with the student's filled holes, passed tests and points,
/// followed by the next step.
@Suite("The course map", .deadline)
struct CourseMapTests {
  private let solution = "// hole 1.1\nx\n// end of hole 1.1\n// hole 1.2\ny\n// end of hole 1.2\n"

  /// Runs the body with a checkout whose lesson has two holes, two tests, and the given student file.
  private func withLesson<Result>(
    _ studentCode: String, withholdsOtherSolutions: Bool = false, _ body: (Checkout) throws -> Result
  ) throws -> Result {
    // A lesson that has neither a solution nor known bugs is recognized as withheld from a student repository.
    let knownBugs = Lesson.all.map { "\($0.zooFolder)/E01.bug" }
    return try withCheckout(of: withholdsOtherSolutions ? [] : knownBugs) { checkout in
      try checkout.write(solution, to: "Sources/1-LeaderElection/A.swift")
      try checkout.write("| 1.1 | a |\n| 1.2 | b |\n", to: "Labs/1-LeaderElection/README.md")
      try checkout.write("A/a 2\nA/b 3\n", to: "Tests/1-LeaderElection/points.txt")
      try checkout.write(studentCode, to: "Labs/1-LeaderElection/A.swift")
      return try body(checkout)
    }
  }

  private let terminal = Terminal()

  private func lines(of checkout: Checkout) throws -> [String] {
    try CourseMap(of: checkout).text(on: terminal).lines.map(String.init)
  }

  @Test("a lesson that has not been started is shown as such, and is suggested next")
  func suggestsFirstLesson() throws {
    try withLesson("hole(\"1.1\")\nhole(\"1.2\")\n") { checkout in
      let lines = try lines(of: checkout)
      #expect(lines.contains("  1  Leader election          0 of 2      0 of 2    0 of 100  not started"))
      #expect(!lines.contains { $0.contains("Log replication") }, "it is not handed out yet")
      #expect(lines.last == "Next: start lesson 1 with `swift run lab start 1`")
    }
  }

  @Test("a lesson whose solution is provided is not assigned, unless the student starts it")
  func skipsProvidedLesson() throws {
    try withLesson("hole(\"1.1\")\nhole(\"1.2\")\n", withholdsOtherSolutions: true) { checkout in
      try checkout.write("hole(\"2.1\")\n", to: "Labs/2-LogReplication/A.swift")
      try checkout.write("| 2.1 | a |\n", to: "Labs/2-LogReplication/README.md")
      let map = try CourseMap(of: checkout)
      #expect(map.entries.prefix(2).map { map.state(of: $0) } == [.given, .notStarted])
      #expect(map.next == "start lesson 2 with `swift run lab start 2`")
      #expect(map.totals.holes == 1)
      try checkout.write("hole(\"1.2\")\n", to: "Labs/1-LeaderElection/A.swift")
      #expect(try CourseMap(of: checkout).current?.lesson.number == 1)
    }
  }

  private func addOptionalLesson(to checkout: Checkout) throws {
    try checkout.write("hole(\"9.1\")\nhole(\"9.2\")\n", to: "Labs/9-QuorumJournal/A.swift")
    try checkout.write("| 9.1 | a |\n| 9.2 | b |\n", to: "Labs/9-QuorumJournal/README.md")
  }

  @Test("an optional lesson counts only after the student starts it")
  func optionalLesson() throws {
    try withLesson("") { checkout in
      try addOptionalLesson(to: checkout)
      // The other required lessons are handed out solved.
      try FileManager.default.removeItem(at: checkout.url("Tests/Zoo"))
      for lesson in Lesson.required.dropFirst() {
        for folder in [lesson.labFolder, lesson.sourceFolder] {
          try checkout.write("hole(\"\(lesson.number).1\")", to: "\(folder)/A.swift")
        }
        try checkout.write("| \(lesson.number).1 | |\n", to: lesson.handout)
      }
      var progress = Progress()
      progress.record(
        ["A/a", "A/b"].map { TestResult(test: $0, title: "", points: 1, section: "") }, of: Lesson.all[0],
        isFullSuite: true, files: try checkout.checksum(of: Lesson.all[0]),
        suite: try checkout.suiteChecksum(of: Lesson.all[0]))
      try checkout.save(progress)
      let mapBeforeStart = try CourseMap(of: checkout)
      #expect(mapBeforeStart.current == nil)
      #expect((mapBeforeStart.totals.filled, mapBeforeStart.totals.holes) == (2, 2))
      #expect(mapBeforeStart.next.hasPrefix("all required lessons are complete; optionally, start lesson 9"))

      try checkout.write("hole(\"9.2\")\n", to: "Labs/9-QuorumJournal/A.swift")
      let mapAfterStart = try CourseMap(of: checkout)
      #expect(mapAfterStart.current?.lesson.number == 9)
      #expect((mapAfterStart.totals.filled, mapAfterStart.totals.holes) == (3, 4))
    }
  }

  @Test("an optional lesson is assigned if it is the only lab without a solution")
  func assignsOnlyOptionalLesson() throws {
    try withLesson("hole(\"1.1\")\nhole(\"1.2\")\n", withholdsOtherSolutions: true) { checkout in
      try addOptionalLesson(to: checkout)
      #expect(try CourseMap(of: checkout).next == "start lesson 9 with `swift run lab start 9`")
    }
  }

  @Test("holes, tests and points are counted and totaled")
  func totals() throws {
    try withLesson("hole(\"1.2\")\n") { checkout in
      var progress = Progress()
      progress.record(
        [TestResult(test: "A/b", title: "", points: 3, section: "")], of: Lesson.all[0], isFullSuite: false,
        files: try checkout.checksum(of: Lesson.all[0]))
      try checkout.save(progress)
      let lines = try lines(of: checkout)
      #expect(lines.contains("  1  Leader election          1 of 2      1 of 2   60 of 100  in progress"))
      #expect(lines.contains("     total                    1 of 2      1 of 2   60 of 100"))
      // The document is the JSON form of the map.
      let document = try CourseMap(of: checkout).document
      #expect(document.lessons[0].openHoles == ["1.2"])
      #expect(document.totals == CourseMap.Totals(of: [try LessonStatus(of: Lesson.all[0], in: checkout)]))
      // `of` is the number of available points.
      #expect(document.totals.of == 5)
    }
  }

  @Test("untested edits are reported")
  func reportsUntestedEdits() throws {
    try withLesson("") { checkout in
      var progress = Progress()
      let passed = ["A/a", "A/b"].map { TestResult(test: $0, title: "", points: 1, section: "") }
      progress.record(
        passed, of: Lesson.all[0], isFullSuite: true, files: try checkout.checksum(of: Lesson.all[0]),
        suite: try checkout.suiteChecksum(of: Lesson.all[0]))
      try checkout.save(progress)
      #expect(try lines(of: checkout).contains { $0.hasSuffix("  done") })
      try checkout.write("// better\n", to: "Labs/1-LeaderElection/A.swift")
      #expect(try lines(of: checkout).contains { $0.hasSuffix("  untested edits") })
    }
  }

  @Test("missing files are reported, with the command that restores them")
  func reportsMissingFiles() throws {
    try withCheckout(of: ["Tests/1-LeaderElection/A.swift"]) { checkout in
      let lines = try lines(of: checkout)
      #expect(lines.contains { $0.hasSuffix("  files missing") })
      #expect(lines.last == "Next: restore the files for lesson 1 with `swift run lab start 1`")
    }
  }

  @Test("the course map fits in 80 columns")
  func fitsTerminal() throws {
    let wideLines = try lines(of: Checkout.repository).filter { $0.count > 80 }
    #expect(wideLines == [])
  }
}
