import Console
import Course

/// A known bug for `lab hunt`, with its location in the files that the user reads.
package struct Hunt: Equatable {
  /// How close a guess is.
  package enum Judgement: Equatable {
    case found
    /// The function is right, and the line is not.
    case rightFunction
    /// The file is right, and the function is not.
    case rightFile
    case elsewhere
  }

  package let bug: Bug
  /// The name of the file.
  package let file: String
  /// The function, if the mistake is in one.
  package let function: String?
  /// The incorrect lines, or the position of the missing ones.
  package let lines: ClosedRange<Int>
  /// The text of the file, with the bug.
  package let text: String

  /// Creates a hunt for a bug that consists of a single edit; nil if the edit does not apply to this text.
  package init?(_ bug: Bug, in original: String) {
    guard bug.equivalence == nil, bug.edits.count == 1, let edit = bug.edits.first, !edit.file.contains("/"),
      let applied = try? AppliedEdit(edit, in: original)
    else { return nil }
    self.bug = bug
    file = edit.file
    function = original.functionName(atLine: applied.originalLine)
    text = applied.text
    lines = applied.changedLines
  }

  /// Evaluates a guess such as `Election.swift:45`; nil if it is malformed.
  package func judge(_ answer: String) -> Judgement? {
    let parts = answer.split(separator: ":").map { $0.trimmed }
    guard parts.count == 2, let line = Int(parts[1]), line >= 0 else { return nil }
    guard parts[0] == file || parts[0] + ".swift" == file || parts[0].hasSuffix("/\(file)") else { return .elsewhere }
    // If lines are missing, accept either side of the gap.
    if (lines.lowerBound - 1...lines.upperBound + 1).contains(line) { return .found }
    return function != nil && text.functionName(atLine: line) == function ? .rightFunction : .rightFile
  }
}
