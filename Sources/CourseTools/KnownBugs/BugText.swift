import Console
import Course
import Foundation

/// The unparsed text of one known bug, and where it is stored.
///
/// A `.bugs` file has several bugs, each with `====` before its title. A `.bug` file has one.
struct BugText {
  /// The file, by its path in the package.
  let path: String
  /// The number of the bug's first line in the file.
  let firstLine: Int
  private(set) var lines: [Substring]

  private static let separator = "===="

  /// Reads all bugs in a folder, sorted by ID.
  static func all(in folder: String, of checkout: Checkout) throws -> [BugText] {
    let single = try checkout.files(in: folder, endingIn: ".bug").map { name in
      BugText(path: "\(folder)/\(name)", firstLine: 1, lines: try checkout.text(of: "\(folder)/\(name)").lines)
    }
    let grouped = try checkout.files(in: folder, endingIn: ".bugs").flatMap { name in
      split(try checkout.text(of: "\(folder)/\(name)"), at: "\(folder)/\(name)")
    }
    return (single + grouped).map { (id: $0.id, text: $0) }.sorted { $0.id < $1.id }.map(\.text)
  }

  private static func split(_ text: String, at path: String) -> [BugText] {
    var bugs: [BugText] = []
    for (offset, line) in text.lines.enumerated() {
      if line.hasPrefix(separator) || bugs.isEmpty && !line.trimmed.isEmpty {
        let title = line.trimmingPrefix(separator).drop { $0 == " " }
        bugs.append(BugText(path: path, firstLine: offset + 1, lines: [title]))
      } else if !bugs.isEmpty {
        bugs[bugs.count - 1].lines.append(line)
      }
    }
    return bugs
  }

  /// The ID in the title. If the title is malformed, the beginning of the file's name stands in for it.
  var id: String {
    let name = path.split(separator: "/").last ?? ""
    return String(lines.first?.prefixMatch(of: /(\w+):\s/)?.1 ?? name.prefix { $0 != "-" && $0 != "." })
  }

  /// Parses the bug and passes it to `body`. An error names the file and the bug.
  func parsed<Result>(_ body: (Bug) throws -> Result) throws(CommandError) -> Result {
    do {
      return try body(try Bug(parsing: lines, from: firstLine))
    } catch let error as CommandError {
      throw CommandError(kind: error.kind, message: "\(path): \(id): \(error.message)")
    } catch {
      throw .failed("\(path): \(id): \(error.localizedDescription)")
    }
  }
}
