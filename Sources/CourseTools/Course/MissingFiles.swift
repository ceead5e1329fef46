/// A part of a lesson that was in this checkout, and is not there any more.
package struct MissingFiles: Equatable {
  package enum Part: Equatable {
    /// The student's files, without which there is nothing to do.
    case files
    /// The course's own solution, without which the student's files can still be tested.
    case solution
  }

  package let lesson: Lesson
  package let part: Part
  /// The folder that is not there, or has no code in it.
  package let folder: String

  package init?(of lesson: Lesson, in checkout: Checkout) {
    let hasFiles = !checkout.files(in: lesson.labFolder, endingIn: ".swift").isEmpty
    let hasSolution = !checkout.files(in: lesson.sourceFolder, endingIn: ".swift").isEmpty
    self.lesson = lesson
    guard hasFiles || hasSolution || checkout.exists(lesson.testFolder) else { return nil }
    if !hasFiles {
      (part, folder) = (.files, lesson.labFolder)
    } else if !hasSolution && !checkout.withholds(lesson) {
      (part, folder) = (.solution, lesson.sourceFolder)
    } else {
      return nil
    }
  }

  /// What is missing, what that means, and what to do.
  package var text: String {
    let missing = "is missing or has no code in it: `git restore \(folder)` restores the last commit"
    return switch part {
    case .files:
      "\(folder), which holds your files, \(missing), `swift run lab start \(lesson.number)` the original files."
    case .solution:
      "\(folder), the course's own solution, \(missing). Your files can be tested without it."
    }
  }
}

extension Checkout {
  /// Whether students write the lesson's solution themselves. A checkout with neither the solution nor known bugs of it
  /// is a handout.
  package func withholds(_ lesson: Lesson) -> Bool { !exists(lesson.sourceFolder) && !exists(lesson.zooFolder) }

  /// Whether a handout contains the lesson's solution, and begins with a later lesson.
  package func gives(_ lesson: Lesson) -> Bool {
    exists(lesson.sourceFolder) && Lesson.all.contains { $0.number > lesson.number && withholds($0) }
  }
}
