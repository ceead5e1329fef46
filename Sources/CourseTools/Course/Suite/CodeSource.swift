import Console

/// The code to test.
package enum CodeSource: String, Codable, Sendable {
  /// The student's code for this lesson, with the reference solutions for earlier lessons.
  case labs
  /// The student's code for this lesson and all earlier ones.
  case allLabs = "ownStack"
  /// Like `labs`, but with the student's latest open-form Raft server in place of this lesson's.
  case latest
  /// The reference solution in `Sources/`.
  case reference
}

extension CodeSource {
  /// Whether it is the student's work.
  package var isOwn: Bool { self != .reference }

  /// The command-line option that selects this source, with a leading space; empty for the default.
  package var option: String {
    switch self {
    case .labs: ""
    case .allLabs: " --mine"
    case .latest: " --latest"
    case .reference: " --reference"
    }
  }

  /// The lessons that are built from `Labs/` to grade a lesson.
  package func ownLessons(for lesson: Lesson) -> [Lesson] {
    switch self {
    case .labs, .latest: [lesson]
    case .allLabs: lesson.stack
    case .reference: []
    }
  }

  /// Describes the tested files: `your files in Labs/3-Persistence, with your own lessons 1 and 2`. `own` lists the
  /// lessons that are built from `Labs/`, which may depend on the checkout.
  package func description(for lesson: Lesson, own: [Lesson]) -> String {
    guard isOwn else { return "the reference solution in \(lesson.sourceFolder)" }
    let earlier = own.filter { $0 != lesson }.map(\.number)
    let noun = earlier.count == 1 ? "lesson" : "lessons"
    let stack = earlier.isEmpty ? "" : ", with your own \(noun) \(listed(earlier))"
    return (self == .latest ? "your latest server" : "your files in \(lesson.labFolder)") + stack
  }
}

extension Arguments {
  /// The source that the flags `--mine`, `--latest` and `--reference` select.
  package func source() throws -> CodeSource {
    let given = [CodeSource.allLabs, .latest, .reference].filter { has($0.option.trimmed) }
    guard given.count <= 1 else {
      throw CommandError.usage("\(listed(given.map(\.option.trimmed))) cannot be combined")
    }
    return given.first ?? .labs
  }

  /// The lesson that is the first operand.
  package func lesson(for command: String) throws -> Lesson {
    guard let operand = operands.first else {
      throw CommandError.usage("\(command) needs a lesson number, as in `swift run lab \(command) 1`")
    }
    return try Lesson.named(operand)
  }
}
