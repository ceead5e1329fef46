import Course
import Foundation

extension Checkout {
  /// The paths of the course's files, which are those that git tracks. Outside a repository, such as in an extracted
  /// archive, they are all files that `.gitignore` does not match.
  func ownFiles() throws -> [String] {
    if let kept = try Git(of: self)?.keptFiles() { return kept.filter(exists).sorted() }
    let ignored = [".git"] + (try text(of: ".gitignore").lines.map { String($0.hasSuffix("/") ? $0.dropLast() : $0) })
    return files(below: "").filter { path in
      !path.split(separator: "/").contains { name in ignored.contains { fnmatch($0, String(name), 0) == 0 } }
    }
  }
}
