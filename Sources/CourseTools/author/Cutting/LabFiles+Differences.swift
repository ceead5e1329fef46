import Console
import Course

extension LabFiles {
  /// A student's file that is not what the sources make.
  struct Difference: Equatable {
    /// The file, relative to the package.
    let path: String
    /// What it should be; nil if it should not be there.
    let text: String?
    /// What differs, with the first line that does.
    let message: String
  }

  /// Where the student's files differ from what the sources make.
  func differences() throws -> [Difference] {
    let cuts = try cuts()
    let changed = try cuts.compactMap { path, wanted -> Difference? in
      let found = checkout.exists(path) ? try checkout.text(of: path) : nil
      guard found != wanted else { return nil }
      let message = found.map { Self.describe(path, $0, wanted) } ?? "\(path): is missing"
      return Difference(path: path, text: wanted, message: message)
    }
    return changed + surplus(beside: cuts.map(\.path))
  }

  /// The files that no file in the sources makes.
  private func surplus(beside paths: [String]) -> [Difference] {
    checkout.files(below: lesson.labFolder).compactMap { path in
      guard path != lesson.handout, !path.contains("/."), !paths.contains(path) else { return nil }
      return Difference(path: path, text: nil, message: "\(path): there is no such file in \(lesson.sourceFolder)")
    }
  }

  /// The first line in which two texts differ.
  private static func describe(_ path: String, _ found: String, _ wanted: String) -> String {
    let (found, wanted) = (found.lines, wanted.lines)
    let line = zip(found, wanted).prefix { $0 == $1 }.count
    let here = line < found.count ? "\"\(found[line].trimmed)\"" : "the end"
    let cut = line < wanted.count ? "\"\(wanted[line].trimmed)\"" : "the end"
    return "\(path):\(line + 1): is \(here), should be \(cut)"
  }
}
