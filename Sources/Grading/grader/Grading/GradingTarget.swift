import Course

/// A lab, and the implementation of the earlier lessons that it is built on.
struct GradingTarget: Hashable {
  let lesson: Lesson
  let stack: LabGrade.Stack

  /// A short name, for a folder.
  var name: String { "\(lesson.number)-\(stack.rawValue)" }

  /// A name for progress messages.
  var title: String { "lab \(lesson.number)\(stack == .own ? " (cumulative)" : "")" }

  var source: CodeSource { stack == .own ? .allLabs : .labs }

  /// The lessons whose files come from the submission.
  var submittedLessons: [Lesson] { source.ownLessons(for: lesson) }
}
