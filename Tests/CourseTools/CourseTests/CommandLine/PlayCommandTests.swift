import CourseTestSupport
import Testing

@testable import Course
@testable import lab

@Suite("lab play")
struct PlayCommandTests {
  @Test("a file in Notes/stories that the page cannot parse is skipped with a note")
  func skipsOtherFiles() throws {
    try withCheckout(of: []) { checkout in
      let story = "# Alone\n\nLesson 1, 1 server, seed 1.\n"
      try checkout.write(story, to: "Notes/stories/a.md")
      try checkout.write("Lesson 1, 3 servers, seed 1.\n", to: "Notes/stories/untitled.md")
      try checkout.write("# Notes\n", to: "Notes/stories/notes.md")
      let printed = Printed()
      #expect(try PlayCommand.stories(in: Context(checkout: checkout, terminal: printed.terminal)) == [story])
      #expect(printed.notes.contains("untitled.md") && printed.notes.contains("notes.md"))
    }
  }
}
