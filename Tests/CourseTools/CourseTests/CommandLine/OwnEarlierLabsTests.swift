import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

/// A selection's `own` lessons are built from the student's labs. With `.allLabs`, the option `--mine`, those include
/// the earlier lessons, for which `.labs`, the default, uses the reference solutions.
@Suite("Running a lesson on the student's own earlier labs", .deadline)
struct OwnEarlierLabsTests {
  /// Runs the body in a checkout where the labs with these numbers are finished, in open or in guided form. Every other
  /// lab has an unfilled hole.
  private func withLabs(open: [Int], guided: [Int] = [], hasSolutions: Bool = true, _ body: (Context) throws -> Void)
    throws
  {
    try withCheckout(of: hasSolutions ? Lesson.all.map { "\($0.sourceFolder)/A.swift" } : []) { checkout in
      for lesson in Lesson.all {
        let number = lesson.number
        let isOpen = open.contains(lesson.number)
        let isFinished = isOpen || guided.contains(number)
        let code = isFinished ? "work" : "hole(\"\(number).1\")"
        try checkout.write("| \(number).1 | |\n", to: lesson.handout)
        try checkout.write(code, to: "\(isOpen ? lesson.openFolder : lesson.labFolder)/A.swift")
      }
      try body(Context(checkout: checkout, terminal: CapturedOutput().terminal))
    }
  }

  @Test(
    "the cluster runs the last written lab, and says whose code each layer is",
    arguments: [
      ([1], [], "your lab 1; journal: reference lesson 3; service: reference lesson 6"),
      ([1, 2, 3], [], "your lab 2; journal: your lab 3; service: reference lesson 6"),
      ([1, 2, 4, 5], [6], "your lab 5; journal: reference lesson 3; service: your lab 6"),
      ([3, 6, 7, 8], [], "your lab 7; journal: your lab 3; service: your lab 6; reads: your lab 8"),
      ([1], [2], "your lab 2 with reference lesson 1; journal: reference lesson 3; service: reference lesson 6"),
    ] as [([Int], [Int], String)])
  func cluster(open: [Int], guided: [Int], layers: String) throws {
    try withLabs(open: open, guided: guided) { context in
      let selection = try LessonSelection.forCluster(nil, from: .allLabs, in: context)
      #expect(selection.layerSummary(in: context.checkout) == "Raft server: \(layers)")
      #expect(try selection.unfinishedWork(in: context.checkout) == nil)
      #expect(try LessonSelection.forCluster(nil, from: .labs, in: context).own == [])
    }
  }

  @Test("without solutions, the cluster needs lab 6 and no later lab")
  func studentRepository() throws {
    try withLabs(open: [1, 2, 3, 4, 5], hasSolutions: false) { context in
      let error = #expect(throws: CommandError.self) { try LessonSelection.forCluster(nil, from: .labs, in: context) }
      #expect(error?.message.contains("finish lab 6 first") == true)
    }
    try withLabs(open: [1, 2, 3, 4, 5, 6], hasSolutions: false) { context in
      let selection = try LessonSelection.forCluster(Lesson.all[1], from: .labs, in: context)
      #expect(selection.built.map(\.number) == [1, 2, 3, 4, 5, 6] && selection.own == selection.built)
    }
  }

  @Test("the demo stops at the last lesson that runs the student's Raft server")
  func demo() throws {
    for (open, lesson) in [([1], 1), ([1, 2, 3], 3), ([1, 2, 3, 4, 5], 6)] {
      try withLabs(open: open) { context in
        let selection = try LessonSelection.furthest(upTo: Lesson.all[5], in: context.checkout)
        #expect(selection?.lesson.number == lesson && selection?.own.map(\.number) == open)
      }
    }
  }

  @Test(
    "an earlier lab is blamed only if its code runs, and broke more than a convention",
    arguments: [(3, "safety", true), (3, "convention", false), (2, "safety", false)])
  func earlierFailure(number: Int, category: String, isBlamed: Bool) throws {
    try withLabs(open: [1, 2, 3, 4]) { context in
      let checkout = context.checkout
      let checksum = try checkout.checksum(of: Lesson.all[number - 1])
      let result =
        #"{"test": "A/b", "points": 1, "passed": false, "files": \#(checksum), "violations": ["\#(category)"]}"#
      try checkout.write(#"{"lessons": {"\#(number)": [\#(result)]}}"#, to: Progress.file)

      let selection = try LessonSelection(onWrittenLabs: Lesson.all[3], from: .labs, in: checkout)
      #expect(try selection.earlierFailure(in: checkout)?.contains("lab 3, which fails A/b") == (isBlamed ? true : nil))
    }
  }

  @Test("`lab test all` builds open-form labs together, and guided labs that follow them separately")
  func groups() throws {
    try withLabs(open: [1, 2, 3, 4], guided: [5, 6]) { context in
      let run = try CourseTestRun(TestCommand(parsing: ["all"]), in: context)
      #expect(run.groups.map { $0.map(\.number) } == [[1, 2, 3, 4], [5, 6]])
    }
  }
}
