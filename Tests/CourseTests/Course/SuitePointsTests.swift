import CourseTestSupport
import Testing

@testable import Course
@testable import lab

@Suite("What the tests of a lesson are worth")
struct SuitePointsTests {
  @Test("the points of a lesson add up to 100", arguments: Lesson.all)
  func areHundred(lesson: Lesson) {
    #expect(Checkout.own.suiteSize(of: lesson).points == 100)
  }
}
