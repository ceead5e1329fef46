import Course
import CourseTestSupport
import KnownBugs
import TestTraits
import Testing

@testable import author

@Suite("Checking that known bugs compile", .deadline)
struct BugsCheckTests {
  @Test("each lesson is checked once, against a build that includes it")
  func coversAllLessons() {
    let builds = BugsCheck.builds(for: Lesson.all)
    // No other lesson depends on these.
    let finalLessons = Lesson.all.filter { lesson in !Lesson.all.contains { $0.prerequisites.contains(lesson) } }
    #expect(Set(builds.map(\.built)) == Set(finalLessons))
    #expect(builds.flatMap(\.lessons).map(\.number).sorted() == Lesson.all.map(\.number))
    // A lesson's `stack` is the lesson and its dependencies.
    for (built, lessons) in builds { #expect(lessons.allSatisfy(built.stack.contains)) }
  }

  @Test("a single lesson needs only its own build", arguments: Lesson.all.map(\.number))
  func buildsOneLesson(number: Int) {
    #expect(BugsCheck.builds(for: [Lesson.all[number - 1]]).map(\.built.number) == [number])
  }

  @Test("two bugs that produce the same code are duplicates, however their edits are written")
  func duplicates() throws {
    try withCheckout(of: []) { course in
      let zoo = Zoo(lesson: Lesson.all[0], checkout: course)
      try course.write("return a < b\n", to: "\(zoo.lesson.sourceFolder)/A.swift")
      for (id, old, new) in [("A1", "<", "<="), ("A2", "a < b", "a  <= b // too lax"), ("A3", "<", ">")] {
        let bug = "\(id): A bug\nproperty: Votes\nfile: A.swift\n---- find\n\(old)\n---- replace\n\(new)\n"
        try course.write(bug, to: "\(zoo.lesson.zooFolder)/\(id).bug")
      }
      #expect(
        try BugsCheck.duplicates(among: zoo.entries(), in: zoo).map { $0.file.suffix(6) } == ["A1.bug", "A2.bug"])
    }
  }
}
