import Console
import Course
import CourseTestSupport
import Foundation
import LessonPlaygrounds
import Testing

/// Checks that the output in each story of `Notes/stories` matches what the servers do.
///
/// RAFTLABS_TELL=1 regenerates the output in the stories.
@Suite("Stories")
struct StoryTests {
  private static let folder = Checkout.own.url("Notes/stories")
  private static let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path))?.sorted() ?? []

  @Test("a story's output matches its run", arguments: names)
  func story(name: String) throws {
    let file = Self.folder.appending(path: name)
    let text = try String(contentsOf: file, encoding: .utf8).replacing("\r\n", with: "\n")
    let story = try #require(Story(text), "the story needs a line such as: Lesson 1, 3 servers, seed 1.")
    let run = try story.run()
    let told = run.text
    #expect(run.succeeded)
    if ProcessInfo.processInfo.environment["RAFTLABS_TELL"] == "1" {
      try told.write(to: file, atomically: true, encoding: .utf8)
    } else {
      let difference = zip(told.split(separator: "\n"), text.split(separator: "\n")).first { $0 != $1 }
      #expect(told == text, "the servers: \(difference?.0 ?? "nothing"); the story: \(difference?.1 ?? "nothing")")
    }
  }

  @Test("each lesson has a story")
  func lessons() {
    #expect(Set(Self.names.compactMap { Int($0.prefix(while: \.isNumber)) }) == Set(Lesson.all.map(\.number)))
  }

  @Test("a story for a lesson that does not exist is an error", arguments: [0, Lesson.all.count + 1])
  func unknownLesson(number: Int) throws {
    let story = try #require(Story("Lesson \(number), 3 servers, seed 1."))
    let problem = try #require(throws: CommandError.self) { try story.run() }
    #expect(problem.message.hasSuffix("without the servers of lesson \(number)"))
  }
}
