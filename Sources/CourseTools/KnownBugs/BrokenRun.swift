import Console
import Course

/// The recording of a run in which a known bug breaks a rule.
package struct BrokenRun: Equatable, Sendable {
  /// The identifier of the bug.
  package let bug: String
  /// The lines of the recording, as they are embedded in a viewer page.
  package let recording: String

  package init(bug: String, recording: String) {
    self.bug = bug
    self.recording = recording
  }
}

// In the file format, each recording is preceded by a line with its bug's identifier.

extension BrokenRun {
  /// The file with the runs of a lesson.
  package static func file(of lesson: Lesson) -> String { "\(folder)/\(lesson.number).txt" }

  package static let folder = "\(Layout.folder(of: "Generated"))/runs"

  private static let heading = """
    # In each of these runs a known bug breaks a rule. `lab book` shows them; `lab bugs --all --write` makes them, and
    # keeps the shortest run of each function and rule.

    """

  /// The runs of a lesson. None if there is no file.
  package static func all(of lesson: Lesson, in checkout: Checkout) throws -> [BrokenRun] {
    let file = file(of: lesson)
    return checkout.exists(file) ? all(parsing: try checkout.text(of: file)) : []
  }

  package static func all(parsing text: String) -> [BrokenRun] {
    text.lines.filter { !$0.hasPrefix("#") }.split { $0.isEmpty }.compactMap { lines in
      lines.first.map { BrokenRun(bug: String($0), recording: lines.dropFirst().joined(separator: "\n")) }
    }
  }

  package static func text(of runs: [BrokenRun]) -> String {
    heading + runs.sorted { $0.bug < $1.bug }.map { "\n\($0.bug)\n\($0.recording)\n" }.joined()
  }
}
