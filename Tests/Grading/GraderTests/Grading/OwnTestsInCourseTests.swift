import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import grader

@Suite("Grading in a checkout with a student's own tests", .deadline)
struct OwnTestsInCourseTests {
  @Test(
    "the grader ignores a student's tests, but not an instructor's test whose points are missing",
    arguments: [("MyTests", #"(.graded("§5"))"#, true), ("Extra", "", true), ("Extra", #"(.graded("§5"))"#, false)])
  func ignoresStudentTests(name: String, traits: String, isIgnored: Bool) throws {
    try withCheckout(of: []) { checkout in
      try checkout.write("", to: "Package.swift")
      let originalDigest = try CourseCopy(of: checkout).digest
      try checkout.write("struct A { @Test\(traits) func a() {} }", to: "\(Lesson.all[0].testFolder)/\(name).swift")
      #expect(try (CourseCopy(of: checkout).digest == originalDigest) == isIgnored)
    }
  }
}
