import Console
import Course
import Foundation

/// The known bugs of a lesson, and the copy of the package in which each is tried.
package struct Zoo: Sendable {
  package let lesson: Lesson
  package let checkout: Checkout

  package init(lesson: Lesson, checkout: Checkout) {
    self.lesson = lesson
    self.checkout = checkout
  }

  /// One file of the zoo: a bug, or the reason why it is none.
  package struct Entry: Sendable {
    /// The file, by its path in the package.
    package let path: String
    package let bug: Result<Bug, CommandError>

    /// The bug's identifier, which the name of the file begins with.
    package var id: String {
      let name = path.split(separator: "/").last ?? ""
      return (try? bug.get().id) ?? String(name.prefix { $0 != "-" && $0 != "." })
    }
  }

  /// The files of the zoo, in the order of their names. A file fails that cannot be read or does not fit the sources,
  /// or whose identifier another file has.
  package func entries() throws -> [Entry] {
    let files = checkout.files(in: lesson.zooFolder, endingIn: ".bug")
    guard !files.isEmpty else {
      throw CommandError.usage("there are no bugs of lesson \(lesson.number) in \(lesson.zooFolder)")
    }
    let entries = files.map { file in
      let path = "\(lesson.zooFolder)/\(file)"
      return Entry(path: path, bug: Result { () throws(CommandError) in try bug(in: path) })
    }
    let count = Dictionary(entries.compactMap { try? $0.bug.get().id }.map { ($0, 1) }, uniquingKeysWith: +)
    return entries.map { entry in
      guard let bug = try? entry.bug.get(), count[bug.id, default: 0] > 1 else { return entry }
      return Entry(path: entry.path, bug: .failure(.failed("\(entry.path): there is another bug \(bug.id)")))
    }
  }

  /// The bugs, in the order of their names; a problem if one of them cannot be read or does not fit the sources.
  package func bugs() throws -> [Bug] { try entries().map { try $0.bug.get() } }

  /// The bugs that a person can look for: those in a file of the lesson.
  package func hunts() throws -> [Hunt] {
    try bugs().compactMap { bug in
      let path = "\(lesson.sourceFolder)/\(bug.edits[0].file)"
      return checkout.exists(path) ? Hunt(bug, in: try checkout.text(of: path)) : nil
    }
  }

  private func bug(in path: String) throws(CommandError) -> Bug {
    do {
      let bug = try Bug(parsing: try checkout.text(of: path))
      _ = try edited(bug)
      return bug
    } catch let problem as CommandError {
      throw CommandError(kind: problem.kind, message: "\(path): \(problem.message)")
    } catch {
      throw .failed("\(path): \(error.localizedDescription)")
    }
  }

  /// The files that a bug changes, with their text when it has, by their path in the package. `others` are files that
  /// were changed before.
  package func edited(_ bug: Bug, after others: [String: String] = [:]) throws -> [String: String] {
    var texts = others
    for edit in bug.edits {
      let path = path(of: edit.file)
      texts[path] = try edit.applied(to: texts[path] ?? checkout.text(of: path))
    }
    return texts
  }

  /// The path of a file that is named as in a bug: `Log.swift` in the lesson, or `../Simulator/World.swift` in another
  /// module.
  package func path(of file: String) -> String {
    if file.hasPrefix("../"), let path = Layout.path(of: file.dropFirst(3)) { return path }
    var parts = lesson.sourceFolder.split(separator: "/")
    for part in file.split(separator: "/") {
      if part == ".." { _ = parts.popLast() } else { parts.append(part) }
    }
    return parts.joined(separator: "/")
  }

  /// Makes the copy, or brings it up to date. Only files that differ are written, so that little is built anew.
  package func copy() throws -> Checkout {
    let copy = Checkout(root: try checkout.makeFolder(".build/lab/zoo/package"))
    for folder in ["Sources", "Tests"] {
      for path in copy.files(below: folder) where !checkout.exists(path) {
        try? FileManager.default.removeItem(at: copy.url(path))
      }
      // The suites read no fixtures, and some of these are not text.
      for path in checkout.files(below: folder) where !path.contains("/Fixtures/") {
        try copy.bring(try checkout.text(of: path), to: path)
      }
    }
    try copy.bring(try checkout.text(of: "Package.swift"), to: "Package.swift")
    return copy
  }
}
