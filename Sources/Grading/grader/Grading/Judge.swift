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
  private let courseDigest: String

  /// The judge of a course, whose files and builds are in a folder of the checkout.
  init(of course: CourseCopy, in checkout: Checkout) throws {
    scratch = try checkout.makeFolder(".build/lab/grade/judge/build")
    package = Checkout(root: try checkout.makeFolder(".build/lab/grade/judge/package"))
    courseDigest = course.digest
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
    // SwiftPM would repeat this long build on a machine with another number of CPUs, as in a container image.
    let stamp = scratch.appending(path: "built-from.txt")
    if let current = fingerprint(of: build), FileManager.default.contents(atPath: stamp.path) == current { return }
    if let output = try build.build(on: terminal) {
      throw CommandError.environment("the course's tests do not compile:\n\(output.summary)")
    }
    try fingerprint(of: build)?.write(to: stamp)
  }

  /// Identifies the built program and everything it was built from; nil if there is no such program.
  private func fingerprint(of build: SuiteBuild) -> Data? {
    guard let program = build.testProgram, let status = try? FileManager.default.attributesOfItem(atPath: program.path),
      let date = status[.modificationDate] as? Date
    else { return nil }
    let inputs = "\(courseDigest) \(build.suites.map(\.number)) \(build.toolchain.identity)"
    return Data("\(inputs) \(status[.size] as? Int ?? 0) \(Int(date.timeIntervalSince1970))".utf8)
  }
}
