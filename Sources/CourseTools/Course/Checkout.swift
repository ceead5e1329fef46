import Console
import Foundation

/// The folder that holds the package, and the files in it. Paths are relative to it.
package struct Checkout: Sendable {
  package let root: URL

  package init(root: URL) { self.root = root }

  /// The checkout that a folder lies in: the nearest one above with a `Package.swift` that names RaftLabs.
  package static func around(_ folder: URL) throws -> Checkout {
    var candidate = folder.standardizedFileURL
    while true {
      if Checkout(root: candidate).isCourse { return Checkout(root: candidate) }
      let parent = candidate.deletingLastPathComponent().standardizedFileURL
      guard parent.path.count < candidate.path.count else { break }
      candidate = parent
    }
    throw CommandError.environment(
      "no RaftLabs package here or above; change to the folder that holds its Package.swift, or create one with"
        + " `lab init DIR --from SOURCE`")
  }

  /// Whether its `Package.swift` declares the package RaftLabs, and does not just depend on it.
  package var isCourse: Bool {
    (try? text(of: "Package.swift"))?.replacing(".package(name:", with: "").contains("name: \"RaftLabs\"") ?? false
  }

  package func url(_ path: String) -> URL { root.appending(path: path) }

  package func exists(_ path: String) -> Bool { FileManager.default.fileExists(atPath: url(path).path) }

  package func isFolder(_ path: String) -> Bool {
    var folder = ObjCBool(false)
    return FileManager.default.fileExists(atPath: url(path).path, isDirectory: &folder) && folder.boolValue
  }

  private func isFile(_ path: String) -> Bool { exists(path) && !isFolder(path) }
}

// MARK: Reading

extension Checkout {
  /// The text of a file, with a line feed at the end of each line: git and editors on Windows write another line end.
  package func text(of path: String) throws -> String {
    try reading(path) { try String(contentsOf: url(path), encoding: .utf8) }.withLineFeeds
  }

  package func bytes(of path: String) throws -> [UInt8] { try reading(path) { Array(try Data(contentsOf: url(path))) } }

  private func reading<Contents>(_ path: String, _ read: () throws -> Contents) throws -> Contents {
    do {
      return try read()
    } catch {
      throw CommandError.environment("cannot read \(path): \(error.localizedDescription)")
    }
  }

  /// Everything below a folder, including folders and hidden files, in alphabetical order, relative to the folder.
  package func entries(in folder: String) -> [String] {
    let all = (try? FileManager.default.subpathsOfDirectory(atPath: url(folder).path)) ?? []
    return all.filter { !$0.hasSuffix(".DS_Store") }.sorted()
  }

  /// The files below a folder whose names have a suffix, in alphabetical order, relative to the folder.
  ///
  /// Like SwiftPM, it skips hidden files and broken links, such as Emacs's lock `.#Election.swift`.
  package func files(in folder: String, endingIn suffix: String) -> [String] {
    entries(in: folder).filter { name in
      name.hasSuffix(suffix) && !name.hasPrefix(".") && !name.contains("/.") && isFile("\(folder)/\(name)")
    }
  }

  /// The files below a folder, relative to the checkout, without editors' lock, swap and backup files.
  package func files(below folder: String) -> [String] {
    entries(in: folder).map { folder.isEmpty ? $0 : "\(folder)/\($0)" }.filter { isFile($0) && !Self.isEditorFile($0) }
  }

  private static func isEditorFile(_ path: String) -> Bool {
    let name = path.split(separator: "/").last ?? ""
    return [".#", "._"].contains(where: name.hasPrefix)
      || ["~", "#", ".swp", ".swo", ".swn", ".kate-swp", ".bak", ".orig", ".save"].contains(where: name.hasSuffix)
  }

  /// The Swift files of a folder with their texts, by their paths in the checkout.
  package func sources(in folder: String) throws -> [(path: String, text: String)] {
    try files(in: folder, endingIn: ".swift").map { ("\(folder)/\($0)", try text(of: "\(folder)/\($0)")) }
  }
}

// MARK: Writing

extension Checkout {
  package func write(_ text: String, to path: String) throws {
    do {
      try FileManager.default.createDirectory(
        at: url(path).deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: url(path), options: .atomic)
    } catch {
      throw CommandError.environment("cannot write \(path): \(error.localizedDescription)")
    }
  }

  /// Makes a file of a copy hold this text. A file that holds it already is not written.
  ///
  /// A build takes an edit right after the end of the build before for a part of that build. So the file is dated two
  /// seconds ahead: later than the end of any build, and later than the edit before.
  package func bring(_ text: String, to path: String) throws {
    if exists(path), try self.text(of: path) == text { return }
    try write(text, to: path)
    do {
      let date = Date(timeIntervalSinceNow: 2)
      try FileManager.default.setAttributes([.modificationDate: date], ofItemAtPath: url(path).path)
    } catch {
      throw CommandError.environment("cannot date \(path): \(error.localizedDescription)")
    }
  }

  /// The path of an unused folder for files that a command replaces. Git ignores it.
  package func newBackupFolder(named name: String) -> String {
    ".replaced/\(name)/\((1...).first { !exists(".replaced/\(name)/\($0)") } ?? 1)"
  }

  /// Makes a folder, with those it lies in, and checks that files can be written there.
  package func makeFolder(_ path: String) throws -> URL {
    let folder = url(path)
    let name = path == "." ? root.path : path
    do {
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    } catch {
      throw CommandError.environment("cannot make the folder \(name): \(error.localizedDescription)")
    }
    guard FileManager.default.isWritableFile(atPath: folder.path) else {
      throw CommandError.environment("the folder \(name) cannot be written to")
    }
    return folder
  }
}

// MARK: Lessons

extension Checkout {
  /// Whether this checkout has a lesson's folder in `Labs/`.
  package func holds(_ lesson: Lesson) -> Bool { exists(lesson.labFolder) }

  /// Whether a lesson is still to come: neither the student's files nor the solution are here.
  package func lacks(_ lesson: Lesson) -> Bool { !holds(lesson) && !exists(lesson.sourceFolder) }
}
