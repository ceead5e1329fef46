import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

/// A selection's `own` lessons are built from the student's code, and the others from the reference solutions.
@Suite("Selecting the servers for the demo", .deadline)
struct LessonSelectionTests {
  private let first = Lesson.all[0]
  private let second = Lesson.all[1]
  /// The latest lesson that the demo may select.
  private let lastDemoLesson = Lesson.all[5]
  private let solutions = Lesson.all.map { "\($0.sourceFolder)/A.swift" }

  /// Creates a lab with two holes, of which `openHoles` are unfilled.
  private func writeLab(openHoles: Int, of lesson: Lesson, in checkout: Checkout) throws {
    let holes = ["\(lesson.number).1", "\(lesson.number).2"]
    try checkout.write(holes.map { "| \($0) | |\n" }.joined(), to: lesson.handout)
    try checkout.write(holes.suffix(openHoles).map { "hole(\"\($0)\")\n" }.joined(), to: "\(lesson.labFolder)/A.swift")
  }

  @Test("the student's code replaces the solution once a hole is filled")
  func ownLesson() throws {
    try withCheckout(of: solutions) { checkout in
      try writeLab(openHoles: 2, of: first, in: checkout)
      // `asFarAsWritten` uses the student's code wherever possible.
      #expect(try LessonSelection(asFarAsWritten: first, in: checkout)?.own == [])
      try writeLab(openHoles: 1, of: first, in: checkout)
      let selection = try #require(try LessonSelection(asFarAsWritten: first, in: checkout))
      #expect(selection.sourceDescription == "These servers run your code for lesson 1.")
      #expect(try selection.unfinishedWork(in: checkout)?.hasPrefix("hole 1.2 is still open") == true)
    }
  }

  @Test("the demo uses the student's finished lessons, and the reference solutions for the rest")
  func mixedSources() throws {
    try withCheckout(of: solutions) { checkout in
      try writeLab(openHoles: 0, of: first, in: checkout)
      try writeLab(openHoles: 1, of: second, in: checkout)
      #expect(
        try LessonSelection.furthest(upTo: lastDemoLesson, in: checkout)
          == LessonSelection(lesson: lastDemoLesson, own: [first]))
    }
  }

  @Test("a repository with two labs runs the latest finished one")
  func studentRepository() throws {
    try withCheckout(of: []) { checkout in
      for lesson in [first, second] { try writeLab(openHoles: 2, of: lesson, in: checkout) }
      #expect(try LessonSelection.furthest(upTo: lastDemoLesson, in: checkout) == nil)
      try writeLab(openHoles: 0, of: first, in: checkout)
      try writeLab(openHoles: 1, of: second, in: checkout)
      #expect(
        try LessonSelection.furthest(upTo: lastDemoLesson, in: checkout) == LessonSelection(lesson: first, own: [first])
      )
    }
  }

  @Test("an open-form server runs its own lesson, and no reference solution builds on it")
  func openForm() throws {
    let server = "\(first.openFolder)/A.swift"
    try withCheckout(of: solutions + [server, "\(first.emptyServerFolder)/A.swift"]) { checkout in
      #expect(try LessonSelection(asFarAsWritten: first, in: checkout)?.own == [])
      try checkout.write("struct ElectingServer {}\n", to: server)
      #expect(try LessonSelection(asFarAsWritten: first, in: checkout)?.own == [first])
      #expect(try LessonSelection(asFarAsWritten: second, in: checkout)?.own == [])
    }
  }
}
