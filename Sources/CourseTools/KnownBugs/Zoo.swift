// The KnownBugs module loads the zoo, a collection of known bugs that the test suites must catch. The `author` program
// uses these bugs to test the suites, and the book shows them next to the code.
//
// `Zoo` reads a lesson's bugs from Tests/Zoo. Each `Bug` lists find-and-replace edits to the reference solution and the
// rules that the edited code violates. `Hunt` locates a bug's faulty lines for `lab hunt`, and `BrokenRun` is the
// recording of a run in which a bug violates a rule.
//
// Start with Bug.swift, which shows the file format.

import Console
import Course
import Foundation

/// A lesson's known bugs, and the copy of the package in which they are tested.
package struct Zoo: Sendable {
  package let lesson: Lesson
  package let checkout: Checkout

  package init(lesson: Lesson, checkout: Checkout) {
    self.lesson = lesson
    self.checkout = checkout
  }

  /// One bug, or the error that prevented loading it.
  package struct Entry: Sendable {
    /// The bug's file, by its path in the package.
    package let path: String
    package let id: String
    package let bug: Result<Bug, CommandError>
  }

  /// Loads the bugs, sorted by ID. An entry is an error if it cannot be parsed or applied, or if its ID is not unique.
  package func entries() throws -> [Entry] {
    let texts = try BugText.all(in: lesson.zooFolder, of: checkout)
    guard !texts.isEmpty else {
      throw CommandError.usage("\(lesson.zooFolder) contains no known bugs for lesson \(lesson.number)")
    }
    let counts = Dictionary(texts.map { ($0.id, 1) }, uniquingKeysWith: +)
    return texts.map { text in
      let bug = Result { () throws(CommandError) in
        try text.parsed { bug in
          guard counts[bug.id] == 1 else { throw CommandError.failed("the ID is not unique") }
          _ = try edited(bug)
          return bug
        }
      }
      return Entry(path: text.path, id: text.id, bug: bug)
    }
  }

  /// The bugs, sorted by ID. Throws if one cannot be parsed or applied.
  package func bugs() throws -> [Bug] { try entries().map { try $0.bug.get() } }

  /// The bugs that are suitable for `lab hunt`, which are those in the lesson's own files.
  package func hunts() throws -> [Hunt] {
    try bugs().compactMap { bug in
      let path = "\(lesson.sourceFolder)/\(bug.edits[0].file)"
      return checkout.exists(path) ? Hunt(bug, in: try checkout.text(of: path)) : nil
    }
  }

  /// Applies a bug, and returns the contents of the edited files, keyed by path. `others` contains files that were
  /// already edited.
  package func edited(_ bug: Bug, after others: [String: String] = [:]) throws -> [String: String] {
    var texts = others
    for edit in bug.edits {
      let path = path(of: edit.file)
      texts[path] = try edit.applied(to: texts[path] ?? checkout.text(of: path))
    }
    return texts
  }

  /// Resolves a file name from a bug file: `Log.swift` in the lesson, or `../Simulator/World.swift` in another module.
  package func path(of file: String) -> String {
    if file.hasPrefix("../"), let path = Layout.path(of: file.dropFirst(3)) { return path }
    var parts = lesson.sourceFolder.split(separator: "/")
    for part in file.split(separator: "/") {
      if part == ".." { _ = parts.popLast() } else { parts.append(part) }
    }
    return parts.joined(separator: "/")
  }

  /// Creates or updates the copy. Only files that differ are written, which keeps rebuilds small.
  package func copy() throws -> Checkout {
    let copy = Checkout(root: try checkout.makeFolder(".build/lab/zoo/package"))
    let own = try OwnTestFiles(of: lesson, in: checkout).paths
    for folder in ["Sources", "Tests"] {
      for path in copy.files(below: folder) where !checkout.exists(path) || own.contains(path) {
        try? FileManager.default.removeItem(at: copy.url(path))
      }
      for path in checkout.files(below: folder) where try !own.contains(path) && belongsInCopy(path) {
        try copy.writeIfChanged(try checkout.text(of: path), to: path)
      }
    }
    try copy.writeIfChanged(try checkout.text(of: "Package.swift"), to: "Package.swift")
    return copy
  }

  /// The suites need no fixtures, hidden files or binary files, such as the build products of the example package.
  private func belongsInCopy(_ path: String) throws -> Bool {
    guard !path.contains("/Fixtures/"), !path.contains("/.") else { return false }
    return try path.hasSuffix(".swift") || String(bytes: checkout.bytes(of: path), encoding: .utf8) != nil
  }
}
