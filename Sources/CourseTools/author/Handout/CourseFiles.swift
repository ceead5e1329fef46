import Course
import Foundation

extension Checkout {
  /// The files that belong to the course, by their paths: those that git keeps. Where git keeps none, as in an archive
  /// that was unpacked, all are but those whose names git ignores.
  func ownFiles() throws -> [String] {
    if let kept = try Git(of: self)?.keptFiles() { return kept.filter(exists).sorted() }
    let ignored = [".git"] + (try text(of: ".gitignore").lines.map { String($0.hasSuffix("/") ? $0.dropLast() : $0) })
    return files(below: "").filter { path in
      !path.split(separator: "/").contains { name in ignored.contains { fnmatch($0, String(name), 0) == 0 } }
    }
  }
}
