import Console
import Course

extension Zoo {
  /// The first lesson function that a bug changes, as `File.swift: name`. Nil if it changes only constants or code
  /// outside the lessons, such as the simulated disk.
  package func place(of bug: Bug) throws -> String? {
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
    line(in: text).flatMap { FunctionName.at(line: $0, in: text) }
  }

  /// The 1-based line of the edit's first change.
  package func line(in text: String) -> Int? {
    change(in: text).map { change in 1 + String(text[..<change]).byteRanges(of: "\n").count }
  }

  private func change(in text: String) -> String.Index? {
    guard let range = text.byteRanges(of: find).first else { return nil }
    let same = zip(find, replacement).prefix { $0 == $1 }.count
    return text.index(range.lowerBound, offsetBy: min(same, max(0, find.count - 1)))
  }
}
