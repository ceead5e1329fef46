import Course
import Testing

@testable import author

@Suite("Checking that known bugs compile")
struct BugsCheckTests {
  @Test("each lesson is checked once, against a build that includes it")
  func coversAllLessons() {
    let builds = BugsCheck.builds(for: Lesson.all)
    #expect(builds.map(\.built.number) == [8, 9])
    #expect(builds.flatMap(\.lessons) == Lesson.all)
    for (built, lessons) in builds { #expect(lessons.allSatisfy(built.stack.contains)) }
  }

  @Test("a single lesson needs only its own build", arguments: Lesson.all.map(\.number))
  func buildsOneLesson(number: Int) {
    #expect(BugsCheck.builds(for: [Lesson.all[number - 1]]).map(\.built.number) == [number])
  }
}
