import CourseTestSupport
import Testing

@testable import Course
@testable import lab

@Suite("Whose servers the demo plays")
struct LessonSelectionTests {
  private let first = Lesson.all[0]
  private let second = Lesson.all[1]
  private let story = Lesson.all[5]
  private let solutions = Lesson.all.map { "\($0.sourceFolder)/A.swift" }

  /// Makes a lab with two holes, of which this many are open.
  private func leave(_ open: Int, of lesson: Lesson, in checkout: Checkout) throws {
    let holes = ["\(lesson.number).1", "\(lesson.number).2"]
    try checkout.write(holes.map { "| \($0) | |\n" }.joined(), to: lesson.handout)
    try checkout.write(holes.suffix(open).map { "hole(\"\($0)\")\n" }.joined(), to: "\(lesson.labFolder)/A.swift")
  }

  @Test("the student's lesson takes the place of the solution from the first filled hole on")
  func ownLesson() throws {
    try withCheckout(of: solutions) { checkout in
      try leave(2, of: first, in: checkout)
      #expect(try LessonSelection(asFarAsWritten: first, in: checkout)?.own == [])
      try leave(1, of: first, in: checkout)
      let selection = try #require(try LessonSelection(asFarAsWritten: first, in: checkout))
      #expect(selection.words == "These servers are built from your lesson 1.")
      #expect(try selection.gap(in: checkout)?.hasPrefix("hole 1.2 is still open") == true)
    }
  }

  @Test("the story has the student's finished lessons in it, and the solutions of the others")
  func mixed() throws {
    try withCheckout(of: solutions) { checkout in
      try leave(0, of: first, in: checkout)
      try leave(1, of: second, in: checkout)
      #expect(try LessonSelection.furthest(upTo: story, in: checkout) == LessonSelection(lesson: story, own: [first]))
    }
  }

  @Test("a handout of two labs plays the last one that is finished")
  func handout() throws {
    try withCheckout(of: []) { checkout in
      for lesson in [first, second] { try leave(2, of: lesson, in: checkout) }
      #expect(try LessonSelection.furthest(upTo: story, in: checkout) == nil)
      try leave(0, of: first, in: checkout)
      try leave(1, of: second, in: checkout)
      #expect(try LessonSelection.furthest(upTo: story, in: checkout) == LessonSelection(lesson: first, own: [first]))
    }
  }

  @Test("a server of one's own design plays its lesson, and no solution builds on it")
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
