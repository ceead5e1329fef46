import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

/// `lab play` generates a web page that includes the narrated scenarios in `Notes/stories`, each a `ScenarioFile`.
@Suite("lab play", .deadline)
struct PlayCommandTests {
  @Test("a file in Notes/stories that the page cannot parse is skipped with a note")
  func skipsOtherFiles() throws {
    try withCheckout(of: []) { checkout in
      let scenario = "# Alone\n\nLesson 1, 1 server, seed 1.\n"
      try checkout.write(scenario, to: "Notes/stories/a.md")
      try checkout.write("Lesson 1, 3 servers, seed 1.\n", to: "Notes/stories/untitled.md")
      try checkout.write("# Notes\n", to: "Notes/stories/notes.md")
      var skipMessages = ""
      #expect(try ScenarioFile.all(of: checkout) { skipMessages += $0 }.map(\.text) == [scenario])
      #expect(skipMessages.contains("untitled.md") && skipMessages.contains("notes.md"))
    }
  }

  @Test("without WebAssembly support, the page has the recorded scenarios and the command reports what is missing")
  func recordings() throws {
    try withCheckout(of: []) { checkout in
      let scenario = "Notes/stories/1-split-vote.md"
      let files =
        Checkout.repository.files(below: Layout.folder(of: "Viewer")) + [
          scenario, ScenarioFile.recordingPath(of: scenario),
        ]
      for file in files { try checkout.write(Checkout.repository.text(of: file), to: file) }
      try checkout.write("", to: "\(Lesson.all[0].sourceFolder)/Server.swift")
      try checkout.write("echo install swiftly; exit 3", to: "\(Layout.folder(of: "WebAssembly"))/build")
      let command = PlayCommand(lesson: Lesson.all[0], source: .reference)
      let error = try #require(throws: CommandError.self) {
        try command.run(in: Context(checkout: checkout, terminal: CapturedOutput().terminal))
      }
      #expect(error.message.hasPrefix("install swiftly\nUntil then, .build/lab/play.html shows recordings"))
      let page = try checkout.text(of: ".build/lab/play.html")
      #expect(page.contains("vote refused") && page.contains("\"recording\":") && !page.contains("\"module\":"))
    }
  }
}
