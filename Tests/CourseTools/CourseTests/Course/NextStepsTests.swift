import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Next steps after the tests pass", .deadline)
struct NextStepsTests {
  /// The suggestions that `lab test` prints after its tests pass, in a checkout that has only these files.
  private func steps(
    lesson: Int = 1, files: [String] = [], source: CodeSource = .labs, isFullSuite: Bool = true,
    usesCustomSeeds: Bool = false,
    open: [OpenHole] = [], unfinished: String? = nil
  ) throws -> String {
    try withCheckout(of: files) {
      NextSteps(
        lesson: Lesson.all[lesson - 1], checkout: $0, source: source, isFullSuite: isFullSuite,
        usesCustomSeeds: usesCustomSeeds,
        openHoles: open, unfinished: unfinished
      ).text
    }
  }

  @Test("a finished lesson suggests more seeds, the lecture note, the solution and the next lesson")
  func afterLesson() throws {
    let files = ["Notes/1-leader-election.md", "Sources/1-LeaderElection/A.swift", "Labs/2-LogReplication/README.md"]
    #expect(
      try steps(files: files) == """
        Lesson 1 is done. Next steps:
          - Test with more random seeds: swift run lab test 1 --seeds 50 --seed-base 1000
          - Read the lecture note, Notes/1-leader-election.md
          - Compare your code with the reference solution: swift run lab diff 1
          - Start lesson 2 (log replication): swift run lab start 2
        """)
  }

  @Test("steps that are already done or unavailable are omitted")
  func omitsUnavailableSteps() throws {
    #expect(
      try steps(files: ["Notes/1-leader-election.md"], usesCustomSeeds: true) == """
        Lesson 1 is done. Next steps:
          - Read the lecture note, Notes/1-leader-election.md
        """)
    #expect(try steps(lesson: 8).hasPrefix("Lesson 8 is done, and you have built Raft."))
    #expect(try steps(lesson: 9).hasPrefix("Lesson 9 is done. Next steps"))
  }

  @Test("a later lesson suggests --mine, and later suggestions keep that option")
  func afterLaterLesson() throws {
    let files = ["Labs/1-LeaderElection/README.md", "Sources/1-LeaderElection/A.swift"]
    let mineSuggestion = "- Test on top of your own earlier lessons: swift run lab test 2 --mine"
    #expect(try steps(lesson: 2, files: files).contains(mineSuggestion))
    #expect(try !steps(lesson: 2).contains(mineSuggestion))
    let stepsWithMine = try steps(lesson: 2, files: files, source: .allLabs)
    #expect(!stepsWithMine.contains(mineSuggestion))
    #expect(stepsWithMine.contains("swift run lab test 2 --mine --seeds 50"))
  }

  @Test("the demo and the playground are suggested for the code that passed")
  func demo() throws {
    let files = ["Sources/Visualization/demo/main.swift"]
    #expect(try steps(files: files).contains("swift run lab demo 1\n"))
    #expect(try steps(lesson: 6, files: files, source: .allLabs).contains("swift run lab play 6 --mine"))
    #expect(try !steps().contains("lab demo"))
  }

  @Test("the handout's closing questions are mentioned, but not printed", arguments: Lesson.all)
  func mentionsQuestions(lesson: Lesson) throws {
    let steps = NextSteps(lesson: lesson, checkout: .repository, isFullSuite: true, usesCustomSeeds: false).text
    #expect(steps.contains("closing questions in \(lesson.answers)") && !steps.contains("\n  1. "))
  }

  @Test("the questions are not repeated once the student has written an answer", arguments: ["", "Because."])
  func omitsAnsweredQuestions(answer: String) throws {
    let lesson = Lesson.all[0]
    try withCheckout(of: []) { checkout in
      try checkout.write("Answer in a few sentences each:\n  1. Why?\n", to: lesson.handout)
      try checkout.write(WrittenQuestions(of: lesson, in: checkout).template + answer, to: lesson.answers)
      let steps = NextSteps(lesson: lesson, checkout: checkout, isFullSuite: true, usesCustomSeeds: false).text
      #expect(steps.contains(lesson.answers) == answer.isEmpty)
    }
  }

  @Test("after only some tests ran, the known remaining work or the full suite is suggested")
  func afterSomeTests() throws {
    let remainingWork = "fix Votes/late: `swift run lab test 1 --only Votes/late`"
    #expect(try steps(isFullSuite: false, unfinished: remainingWork) == "Next: \(remainingWork)")
    #expect(try steps(isFullSuite: false) == "Next: run the full test suite with `swift run lab test 1`")
  }

  @Test("an open hole that no test reached is reported")
  func unreachedHole() throws {
    let hole = OpenHole(number: "1.8", file: "A.swift", line: 3)
    #expect(try steps(open: [hole]).hasPrefix("Next: fill hole 1.8 (A.swift:3). No test reached it"))
  }

  @Test("every lesson's lecture note exists")
  func lectureNotesExist() {
    let checkout = Checkout.repository
    let missing = Lesson.all.filter { checkout.hasLab($0) && !checkout.exists($0.note) }
    #expect(missing.map(\.note) == [])
  }
}
