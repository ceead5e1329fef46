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
    let cuts = try cuts()
    let changed = try cuts.compactMap { path, wanted -> Difference? in
      let found = checkout.exists(path) ? try checkout.text(of: path) : nil
      guard found != wanted else { return nil }
      let message = found.map { Self.describe(path, $0, wanted) } ?? "\(path): the file is missing"
      return Difference(path: path, text: wanted, message: message)
    }
    return changed + surplus(beside: cuts.map(\.path))
  }

  /// The files that have no counterpart in the reference solution.
  private func surplus(beside paths: [String]) -> [Difference] {
    checkout.files(below: lesson.labFolder).compactMap { path in
      guard path != lesson.handout, !path.contains("/."), !paths.contains(path) else { return nil }
      return Difference(path: path, text: nil, message: "\(path): there is no such file in \(lesson.sourceFolder)")
    }
  }

  /// Describes the first line in which two texts differ.
  private static func describe(_ path: String, _ found: String, _ wanted: String) -> String {
    let (found, wanted) = (found.lines, wanted.lines)
    let line = zip(found, wanted).prefix { $0 == $1 }.count
    let here = line < found.count ? "\"\(found[line].trimmed)\"" : "the end of the file"
    let cut = line < wanted.count ? "\"\(wanted[line].trimmed)\"" : "the end of the file"
    return "\(path):\(line + 1): expected \(cut), but found \(here)"
  }
}
