import Console
import Course

extension Zoo {
  /// The first lesson function that a bug changes, as `File.swift: name`. Nil if it changes only constants or code
  /// outside the lessons, such as the simulated disk.
  package func location(of bug: Bug) throws -> String? {
    for edit in bug.edits {
      let path = path(of: edit.file)
      guard Lesson.all.contains(where: { path.hasPrefix($0.sourceFolder + "/") }),
        let function = edit.function(in: try checkout.text(of: path))
      else { continue }
      return "\(path.split(separator: "/").last ?? ""): \(function)"
    }
    return nil
  }
}

extension Bug.Edit {
  /// The name of the function or property that contains the edit's first change.
  package func function(in text: String) -> String? {
    line(in: text).flatMap(text.functionName)
  }

  /// The 1-based line of the edit's first change.
  package func line(in text: String) -> Int? { try? AppliedEdit(self, in: text).originalLine }
}

extension String {
  /// The name of the function or computed property that contains a 1-based line of this code.
  func functionName(atLine line: Int) -> String? {
    Declaration.cached(in: self).function(containing: line...line)?.name
  }
}
