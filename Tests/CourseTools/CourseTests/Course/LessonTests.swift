import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("The registry of lessons", .deadline)
struct LessonTests {
  @Test("a lesson requires only earlier lessons, and a mandatory lesson no optional one", arguments: Lesson.all)
  func requirements(lesson: Lesson) {
    let earlier = Lesson.all.prefix { $0 != lesson }
    #expect(Set(lesson.requires).isSubset(of: earlier.map(\.number)))
    #expect(lesson.isOptional || !lesson.prerequisites.contains(where: \.isOptional))
    // A lesson supports `lab search` exactly if it has a file of tests for that command.
    #expect(Checkout.repository.exists(lesson.searchPresets) == lesson.tools.contains(.search))
  }

  @Test(
    "a lesson's stack consists of the lesson and its direct and indirect prerequisites",
    arguments: [("1", "lesson 1"), ("2", "lessons 1 and 2"), ("7", "lessons 1 to 5 and 7"), ("8", "lessons 1 to 8")])
  func stack(lesson: String, expected: String) throws {
    #expect(try Lesson.named(lesson).stack.phrase == expected)
  }

  @Test("a finished lesson leads to the next mandatory one, and to the optional ones that it unlocks")
  func nextSteps() throws {
    func suggestedLessons(_ number: String) throws -> [Int] {
      let steps = NextSteps(
        lesson: try Lesson.named(number), checkout: .repository, isFullSuite: true, usesCustomSeeds: true)
      return steps.text.matches(of: /Start lesson (\d+)/).compactMap { Int($0.1) }
    }
    #expect(try ["2", "3", "6", "9"].map(suggestedLessons) == [[3], [4, 9], [7], []])
    #expect(try suggestedLessons("8") == Lesson.all.filter(\.isOptional).map(\.number))
  }

  @Test("help names the lessons that a tool applies to")
  func help() throws {
    #expect(try Tool.quiz.help(in: .repository).contains("The quiz covers \(Lesson.all(with: .quiz).phrase)."))
    for command in Commands(in: .repository).all {
      guard case .help(let text) = try Commands(in: .repository).invocation(of: ["help", command.name]) else {
        continue
      }
      #expect(!text.contains(/\{[a-zA-Z]+\}/), "\(command.name)")
    }
  }
}
