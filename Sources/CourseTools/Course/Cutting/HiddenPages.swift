import Console
import Foundation

/// A lesson's server repeats what earlier lessons ask for. So in a handout an empty server stands in its place, which
/// has the same functions, until the student begins the lesson. The page itself is kept in `Labs/.pages`, in Base64: no
/// search for a function's name finds a solution there.
extension Lesson {
  /// The encoded pages of a lesson whose handout hides them.
  package var hiddenFolder: String { "Labs/.pages/\(number)-\(name)" }

  /// The first line of an empty server that stands in the place of a page.
  fileprivate var standInMark: String {
    "// Write nothing here yet: `swift run lab start \(number)` replaces this file."
  }

  /// Whether a file is the empty server that stands in for a hidden one.
  package func isPlaceholder(_ text: String) -> Bool { text.contains(standInMark) }

  /// Where a page is kept, and as what.
  package func hidden(_ path: String, _ text: String) -> (path: String, text: String) {
    ("\(hiddenFolder)\(path.dropFirst(labFolder.count)).base64", Data(text.utf8).base64EncodedString() + "\n")
  }
}

extension Checkout {
  /// The pages that a handout hides, whether the lesson was begun or not: their texts by their paths.
  package func hiddenPages(of lesson: Lesson) throws -> [String: String] {
    try files(in: lesson.hiddenFolder, endingIn: ".base64").reduce(into: [:]) { texts, name in
      let file = "\(lesson.hiddenFolder)/\(name)"
      guard let data = Data(base64Encoded: try text(of: file).trimmed) else {
        throw CommandError.environment("\(file) is damaged; `git restore \(file)` restores it")
      }
      texts["\(lesson.labFolder)/\(name.dropLast(".base64".count))"] = String(decoding: data, as: UTF8.self)
    }
  }

  /// The text that stands in the place of a page until its lesson is begun; nil if the lesson has no such page.
  package func emptyPage(_ path: String, of lesson: Lesson) -> String? {
    try? lesson.standInMark + "\n\n" + text(of: lesson.emptyServerFolder + path.dropFirst(lesson.labFolder.count))
  }

  /// The pages of a lesson that are still hidden.
  package func pagesToCome(of lesson: Lesson) throws -> [String: String] {
    guard isFolder(lesson.hiddenFolder), form(of: lesson) == .guided else { return [:] }
    return try hiddenPages(of: lesson).filter { path, _ in
      try !exists(path) || lesson.isPlaceholder(text(of: path))
    }
  }
}
