import Console
import Course

extension LabFiles {
  /// A file in `Labs/` that differs from the generated version.
  struct Difference: Equatable {
    /// The file, relative to the package.
    let path: String
    /// The expected contents; nil if the file should not exist.
    let text: String?
    /// A description of the first difference.
    let message: String
  }

  /// Compares the files in `Labs/` with the generated versions.
  func differences() throws -> [Difference] {
    let starters = try starterFiles()
    let changed = try starters.compactMap { path, expected -> Difference? in
      let actual = checkout.exists(path) ? try checkout.text(of: path) : nil
      guard actual != expected else { return nil }
      let message = actual.map { Self.describe(path, $0, expected) } ?? "\(path): the file is missing"
      return Difference(path: path, text: expected, message: message)
    }
    return changed + extraFiles(excluding: starters.map(\.path))
  }

  /// The files that have no counterpart in the reference solution.
  private func extraFiles(excluding paths: [String]) -> [Difference] {
    checkout.files(below: lesson.labFolder).compactMap { path in
      guard path != lesson.handout, !path.contains("/."), !paths.contains(path) else { return nil }
      return Difference(path: path, text: nil, message: "\(path): there is no such file in \(lesson.sourceFolder)")
    }
  }

  /// Describes the first line in which two texts differ.
  private static func describe(_ path: String, _ actual: String, _ expected: String) -> String {
    let actual = actual.lines
    let expected = expected.lines
    let line = zip(actual, expected).prefix { $0 == $1 }.count
    let actualLine = line < actual.count ? "\"\(actual[line].trimmed)\"" : "the end of the file"
    let expectedLine = line < expected.count ? "\"\(expected[line].trimmed)\"" : "the end of the file"
    return "\(path):\(line + 1): expected \(expectedLine), but found \(actualLine)"
  }
}
