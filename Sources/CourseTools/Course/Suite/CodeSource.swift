import Console

/// Which code is tested.
package enum CodeSource: String, Codable, Sendable {
  /// The student's, in `Labs/`, on the course's own solutions of the lessons before.
  case labs
  /// The student's, of this lesson and of all before it.
  case ownStack
  /// The solution, in `Sources/`.
  case reference
}

extension CodeSource {
  /// Whether it is the student's work.
  package var isOwn: Bool { self != .reference }

  /// The option that asks for it on a command line, with a space before it; nothing for what needs no option.
  package var option: String {
    switch self {
    case .labs: ""
    case .ownStack: " --mine"
    case .reference: " --reference"
    }
  }

  /// The lessons that are built from `Labs/` to grade a lesson.
  package func ownLessons(for lesson: Lesson) -> [Lesson] {
    switch self {
    case .labs: [lesson]
    case .ownStack: lesson.stack
    case .reference: []
    }
  }

  /// Which files are tested, in words: `your files in Labs/3-Persistence, on your own lessons 1 and 2`. Which lessons
  /// are built from `Labs/` may depend on the checkout.
  package func words(for lesson: Lesson, own: [Lesson]) -> String {
    guard isOwn else { return "the solution in \(lesson.sourceFolder)" }
    let below = own.filter { $0 != lesson }.map(\.number)
    let stack = below.isEmpty ? "" : ", on your own lesson\(below.count == 1 ? "" : "s") \(listed(below))"
    return "your files in \(lesson.labFolder)\(stack)"
  }
}

extension Arguments {
  /// Which code the flags `--mine` and `--reference` ask for.
  package func source() throws -> CodeSource {
    guard !has("--mine") || !has("--reference") else {
      throw CommandError.usage("--mine takes your own files of all lessons, --reference the solution; give one of them")
    }
    return has("--mine") ? .ownStack : has("--reference") ? .reference : .labs
  }

  /// The lesson that is the first operand.
  package func lesson(for command: String) throws -> Lesson {
    guard let word = operands.first else {
      throw CommandError.usage("\(command) needs the number of a lesson, as in `swift run lab \(command) 1`")
    }
    return try Lesson.named(word)
  }
}
