import Console
import Foundation

/// The root folder of the course, of a student repository, or of a copy of either.
package struct Checkout: FolderProtocol {
  package let root: URL

  package init(root: URL) { self.root = root }

  /// Finds the checkout that contains a folder: the nearest ancestor whose `Package.swift` declares RaftLabs.
  package static func containing(_ folder: URL) throws -> Checkout {
    var candidate = folder.real
    while true {
      if Checkout(root: candidate).isCourse { return Checkout(root: candidate) }
      let parent = candidate.deletingLastPathComponent()
      guard parent.path.count < candidate.path.count else { break }
      candidate = parent
    }
    throw CommandError.environment(
      "this folder is not inside a RaftLabs checkout; change to the course folder, or create one with"
        + " `lab init DIR --from SOURCE`")
  }

  /// Whether its `Package.swift` declares the package RaftLabs, and does not just depend on it.
  package var isCourse: Bool {
    (try? text(of: "Package.swift"))?.replacing(".package(name:", with: "").contains("name: \"RaftLabs\"") ?? false
  }

  /// The path of an unused folder for files that a command replaces. Git ignores it.
  package func newBackupFolder(named name: String) -> String {
    let number = (1...).first { !exists(".replaced/\(name)/\($0)") } ?? 1
    return ".replaced/\(name)/\(number)"
  }
}

// MARK: Lessons

extension Checkout {
  /// Whether this checkout has a lesson's folder in `Labs/`.
  package func hasLab(_ lesson: Lesson) -> Bool { exists(lesson.labFolder) }

  /// Whether a lesson has not been released yet: the checkout has neither its lab nor its solution.
  package func isUnreleased(_ lesson: Lesson) -> Bool { !hasLab(lesson) && !exists(lesson.sourceFolder) }
}
