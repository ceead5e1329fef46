import Console
import Course

/// A note, in `Notes`.
struct Note {
  /// A part of the note, with its title.
  struct Part {
    let title: String
    let text: String
  }

  let path: String
  let text: String

  var title: String { text.lines.first?.title ?? path }
  /// The lesson that it belongs to. Then it is part of that lesson's page.
  var lesson: Lesson? { Lesson.all.first { $0.note == path } }
  /// The page that it is on. Its name does not depend on the note's folder, so links survive a move.
  var page: String { lesson?.page ?? "note-\((path.split(separator: "/").last ?? "").dropLast(".md".count)).html" }
  /// What stands before the first part.
  var introduction: String { Self.split(text, at: "## ").introduction }
  var parts: [Part] { Self.split(text, at: "## ").parts }
}

extension Note.Part {
  /// What the part says of the code as a whole, and of each file: its text up to the first subtitle, and what follows.
  var ofFiles: (introduction: String, parts: [Note.Part]) { Note.split(text, at: "### ") }

  /// Whether the part is about a file: its title quotes the file's name, or that of the type in it.
  func isAbout(_ file: AnnotatedFile) -> Bool {
    title.contains("`\(file.name)`") || title.contains("`\(file.name.dropLast(".swift".count))`")
  }

  /// The part as Markdown again.
  var whole: String { "## \(title)\n\n\(text)" }
}

extension Note {
  /// The text before the first title of a level, and the text after each. The first line of a note is its own title.
  fileprivate static func split(_ text: String, at mark: String) -> (introduction: String, parts: [Part]) {
    var parts: [(title: String, lines: [Substring])] = [("", [])]
    var isCode = false
    for line in text.lines {
      if line.hasPrefix("```") { isCode.toggle() }
      if line.hasPrefix(mark), !isCode {
        parts.append((line.title, []))
      } else if !line.hasPrefix("# ") || isCode {
        parts[parts.count - 1].lines.append(line)
      }
    }
    let all = parts.map { Part(title: $0.title, text: $0.lines.joined(separator: "\n")) }
    return (all[0].text, Array(all.dropFirst()))
  }
}

extension StringProtocol {
  /// The words of a title, without its marks.
  var title: String { drop { $0 == "#" }.trimmed }
}
