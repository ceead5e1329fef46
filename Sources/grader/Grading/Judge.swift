import Console
import Course
import Foundation

/// The tests of the course in a program that holds no submitted code. They give all verdicts.
///
/// It is built once for all lessons, from the course alone. The servers of a submission run in processes of their own,
/// inside a sandbox, where they receive events and return effects. They learn nothing about a test and write no result.
struct Judge: Sendable {
  private let package: Checkout
  private let scratch: URL

  /// The judge of a course, whose files and builds are in a folder of the checkout.
  init(of course: CourseCopy, in checkout: Checkout) throws {
    scratch = try checkout.makeFolder(".build/lab/grade/judge/build")
    package = Checkout(root: try checkout.makeFolder(".build/lab/grade/judge/package"))
    try course.lay([:], in: package)
  }

  /// The build that runs a lesson's tests.
  func build(of lesson: Lesson) throws -> SuiteBuild {
    try SuiteBuild(ofCopy: package.root, lesson: lesson, scratch: scratch, program: .judge)
  }

  /// Builds the tests of these lessons into one program.
  func prepare(_ lessons: [Lesson], on terminal: Terminal) throws {
    guard let last = lessons.last else { return }
    var build = try build(of: last)
    build.suites = lessons
    guard let output = try build.build(on: terminal) else { return }
    throw Problem.environment("the course's tests do not compile:\n\(output.summary)")
  }
}
