import Console
import Course

extension Context {
  /// Prints what is being built, because the build may take a while.
  func announce(_ build: SuiteBuild) {
    terminal.printStatus(
      "Building lesson \(build.lesson.number): \(build.source.description(for: build.lesson, own: build.own)) …")
  }
}
