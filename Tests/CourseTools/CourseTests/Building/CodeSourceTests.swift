import CourseTestSupport
import TestTraits
import Testing

@testable import Course

@Suite("Selecting the lessons to build from Labs/", .deadline)
struct CodeSourceTests {
  /// The lessons that are built from the student's files to test a lesson, in a checkout with these solutions. `.labs`
  /// is the default source, and `.allLabs` is `--mine`.
  private func labsBuilt(_ number: Int, _ source: CodeSource, solutions: [Int]) throws -> [Int] {
    let files = solutions.map { "\(Lesson.all[$0 - 1].sourceFolder)/A.swift" }
    return try withCheckout(of: files) { $0.ownLessons(for: Lesson.all[number - 1], source).map(\.number) }
  }

  @Test("the requested lessons are built from Labs/, and so are those without a reference solution")
  func labsToBuild() throws {
    #expect(try labsBuilt(3, .labs, solutions: [1, 2, 3, 4]) == [3])
    #expect(try labsBuilt(3, .allLabs, solutions: [1, 2, 3, 4]) == [1, 2, 3])
    #expect(try labsBuilt(3, .reference, solutions: [1, 2, 3, 4]) == [])
    #expect(try labsBuilt(3, .labs, solutions: [1]) == [2, 3])
  }

  @Test("lesson 7 builds on the servers of lesson 5, not on the service of lesson 6")
  func skipsUnrelatedLesson() throws {
    #expect(try labsBuilt(7, .allLabs, solutions: []) == [1, 2, 3, 4, 5, 7])
    #expect(try labsBuilt(8, .allLabs, solutions: []) == [1, 2, 3, 4, 5, 6, 7, 8])
  }
}
