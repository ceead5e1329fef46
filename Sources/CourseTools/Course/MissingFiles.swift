/// A lesson's lab or reference solution that has been deleted from the checkout.
package struct MissingFiles: Equatable {
  package enum Part: Equatable {
    /// The student's files, which are required.
    case files
    /// The reference solution. The student's files can be tested without it.
    case solution
  }

  package let lesson: Lesson
  package let part: Part
  /// The folder that is missing or has no Swift files.
  package let folder: String

  package init?(of lesson: Lesson, in checkout: Checkout) {
    let hasFiles = !checkout.swiftFiles(in: lesson.labFolder).isEmpty
    let hasSolution = !checkout.swiftFiles(in: lesson.sourceFolder).isEmpty
    self.lesson = lesson
    guard hasFiles || hasSolution || checkout.exists(lesson.testFolder) else { return nil }
    if !hasFiles {
      part = .files
      folder = lesson.labFolder
    } else if !hasSolution && !checkout.withholdsSolution(lesson) {
      part = .solution
      folder = lesson.sourceFolder
    } else {
      return nil
    }
  }

  /// A message that names the missing folder and explains how to restore it.
  package var text: String {
    let missing = "is missing or contains no code. Run `git restore \(folder)` to recover the last commit"
    return switch part {
    case .files:
      "Your folder \(folder) \(missing), or `swift run lab start \(lesson.number)` to get the original files."
    case .solution:
      "The reference solution in \(folder) \(missing). You can test your code without it."
    }
  }
}

extension Checkout {
  /// Whether this is a student repository that omits the lesson's solution. Such a repository has no known bugs for the
  /// lesson either.
  package func withholdsSolution(_ lesson: Lesson) -> Bool { !exists(lesson.sourceFolder) && !exists(lesson.zooFolder) }

  /// Whether this is a student repository that includes the lesson's solution, but not those of all lessons.
  package func providesSolution(_ lesson: Lesson) -> Bool {
    exists(lesson.sourceFolder) && Lesson.all.contains(where: withholdsSolution)
  }

  /// Whether this is a student repository that has the lesson's lab without its solution.
  package func assigns(_ lesson: Lesson) -> Bool { hasLab(lesson) && withholdsSolution(lesson) }
}
