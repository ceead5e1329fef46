import Console
import Foundation

/// A lesson's server contains answers to earlier lessons. A student repository therefore has a placeholder with the
/// same API until the student starts the lesson. The real file is stored in `Labs/.pages` in Base64, so that searching
/// for a function name does not reveal a solution.
extension Lesson {
  /// The folder of the lesson's encoded server files.
  package var hiddenFolder: String { "Labs/.pages/\(number)-\(name)" }

  /// The first line of a placeholder. Existing student repositories contain this text, so it must not change.
  fileprivate var placeholderHeader: String {
    "// Write nothing here yet: `swift run lab start \(number)` replaces this file."
  }

  /// Whether a file is the placeholder for a hidden server.
  package func isPlaceholder(_ text: String) -> Bool { text.contains(placeholderHeader) }

  /// The path and contents under which a hidden server is stored.
  package func encodedFile(_ path: String, _ text: String) -> (path: String, text: String) {
    ("\(hiddenFolder)\(path.dropFirst(labFolder.count)).base64", Data(text.utf8).base64EncodedString() + "\n")
  }
}

extension Checkout {
  /// The decoded server files of a lesson, keyed by path, whether or not the lesson has been started.
  package func hiddenServerFiles(of lesson: Lesson) throws -> [String: String] {
    try files(in: lesson.hiddenFolder, endingIn: ".base64").reduce(into: [:]) { texts, name in
      let file = "\(lesson.hiddenFolder)/\(name)"
      guard let data = Data(base64Encoded: try text(of: file).trimmed) else {
        throw CommandError.environment("\(file) is damaged; restore it with `git restore \(file)`")
      }
      texts["\(lesson.labFolder)/\(name.dropLast(".base64".count))"] = String(decoding: data, as: UTF8.self)
    }
  }

  /// The placeholder for a server file; nil if the file has none.
  package func placeholder(_ path: String, of lesson: Lesson) -> String? {
    try? lesson.placeholderHeader + "\n\n" + text(of: lesson.emptyServerFolder + path.dropFirst(lesson.labFolder.count))
  }

  /// The lesson's server files that are still hidden.
  package func lockedServerFiles(of lesson: Lesson) throws -> [String: String] {
    guard isFolder(lesson.hiddenFolder), form(of: lesson) == .guided else { return [:] }
    return try hiddenServerFiles(of: lesson).filter { path, _ in
      try !exists(path) || lesson.isPlaceholder(text(of: path))
    }
  }
}
