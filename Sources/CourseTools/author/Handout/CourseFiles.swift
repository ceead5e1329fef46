import Console
import Course
import Foundation

extension Checkout {
  /// The paths of the course's files, which are those that git tracks. Outside a repository, such as in an extracted
  /// archive, they are all files that `.gitignore` does not match.
  func courseFiles() throws -> [String] {
    if let tracked = try trackedFiles() { return tracked.filter(exists).sorted() }
    let ignored = [".git"] + (try text(of: ".gitignore").lines.map { String($0.hasSuffix("/") ? $0.dropLast() : $0) })
    return files(below: "").filter { path in
      !path.split(separator: "/").contains { name in ignored.contains { fnmatch($0, String(name), 0) == 0 } }
    }
  }

  /// The files that git tracks; nil if the course is not under version control. A failure of git is an error, because
  /// treating it as "no repository" would publish the instructor's untracked files.
  func trackedFiles() throws -> [String]? {
    let folders = sequence(first: root.resolvingSymlinksInPath()) {
      $0.path == "/" ? nil : $0.deletingLastPathComponent()
    }
    // The attributes of a broken link can be read, although it does not "exist".
    let hasRepository = folders.contains {
      (try? FileManager.default.attributesOfItem(atPath: $0.path + "/.git")) != nil
    }
    guard hasRepository || ProcessInfo.processInfo.environment["GIT_DIR"] != nil else { return nil }
    guard let git = Git(of: self) else {
      throw CommandError.environment("git is needed to tell the course's files from private ones; add it to the PATH")
    }
    let files = Set(try git.requiredOutput(of: ["ls-files", "-z"]).split(separator: "\0").map(String.init))
    // An archive may have been extracted inside a repository that does not track it.
    return files.isEmpty ? nil : Array(files)
  }
}
