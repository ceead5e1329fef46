import Console
import Course
import Foundation

/// A build of the course with its reference solutions, which all submissions and all later commands share.
struct CourseBuild: Sendable {
  let package: Checkout
  private let scratch: URL
  private let program: GradingProgram

  /// Builds a program for the lessons of a course that is laid out in `package`, unless it is up to date.
  init(_ program: GradingProgram, of course: CourseCopy, in package: Checkout, scratch: URL, on terminal: Terminal)
    throws
  {
    (self.program, self.package, self.scratch) = (program, package, scratch)
    guard let last = course.lessons.last else { return }
    var build = try build(of: last)
    build.suites = course.lessons
    // SwiftPM would repeat this long build on a machine with another number of CPUs, as in a container image.
    let inputs = "\(course.digest) \(course.lessons.asOption) \(build.toolchain.identity) \(package.root.path)"
    try BuildStamp(in: scratch).update(from: inputs) {
      terminal.printStatus(
        program == .judge ? "Building the tests …" : "Building the modules that all submissions share …")
      guard let output = try build.build(on: terminal) else { return }
      throw CommandError.environment("the course does not compile:\n\(output.summary)")
    }
  }

  /// The build as it runs a lesson's tests.
  func build(of lesson: Lesson, from source: CodeSource = .reference) throws -> SuiteBuild {
    try SuiteBuild(ofCopy: package, lesson: lesson, source: source, scratch: scratch, program: program)
  }

  /// The commands that compiled and linked the build.
  func plan() throws -> CompilePlan { try CompilePlan(parsing: BuildFolder(scratch).plan()) }
}

/// A file that records from which inputs the contents of a folder were built.
struct BuildStamp {
  private let file: URL

  init(in folder: URL) { file = folder.appending(path: "built-from.txt") }

  /// Calls `build`, unless it has already succeeded with these inputs.
  func update(from inputs: String, _ build: () throws -> Void) throws {
    guard FileManager.default.contents(atPath: file.path) != Data(inputs.utf8) else { return }
    try? FileManager.default.removeItem(at: file)
    try build()
    try Data(inputs.utf8).write(to: file)
  }
}
