import Console
import Course

/// A Markdown document: a note, a scenario or a handout.
struct Note {
  /// A section of the document.
  struct Part {
    let title: String
    let text: String
  }

  /// The title of the section of a lesson's note that is merged with the annotated code.
  static let codeTitle = "The code"

  let path: String
  let text: String

  var title: String { text.lines.first?.title ?? path }
  /// The lesson whose page includes this note, if any.
  var lesson: Lesson? { Lesson.all.first { $0.note == path } }
  /// The page that shows the note. Its name does not depend on the note's folder, so links survive a move.
  var page: String { lesson?.page ?? "note-\(name).html" }
  /// The page that shows a scenario's run.
  var runPage: String { "\(ScenarioFile.isClassroom(path) ? "classroom" : "run")-\(name).html" }
  /// The text before the first section.
  var introduction: String { Self.split(text, at: "## ").introduction }
  var parts: [Part] { Self.split(text, at: "## ").parts }

  /// The file name without its extension.
  var name: String { String((path.split(separator: "/").last ?? "").dropLast(".md".count)) }

  /// Maps each heading's Markdown anchor to its element ID in the book.
  ///
  /// A lesson's page omits the note's title and shows a section about a file under that file's heading.
  ///
  /// - Parameter files: the source files on the lesson's page.
  func anchors(files: [AnnotatedFile]) -> [String: String] {
    var anchors: [String: String] = [:]
    var isCode = false
    for line in text.lines.map({ String($0) }) {
      if line.hasPrefix("```") { isCode.toggle() }
      if isCode || !line.beginsHeading || (lesson != nil && line.hasPrefix("# ")) { continue }
      anchors[line.title.slug] = line.title.anchor
    }
    guard lesson != nil, let code = parts.first(where: { $0.title == Self.codeTitle }) else { return anchors }
    anchors[code.title.slug] = "code"
    for part in code.subsections.parts {
      if let file = files.first(where: { part.isAbout($0) }) { anchors[part.title.slug] = file.anchor }
    }
    return anchors
  }

  /// Maps the Markdown anchor of each heading in a scenario to the viewer's address for the step that follows it.
  var stepAnchors: [String: String] {
    var anchors: [String: String] = [:]
    var step = 1
    let blocks = text.lines.split(omittingEmptySubsequences: false) { $0.hasPrefix("```") }
    for (offset, lines) in blocks.enumerated() {
      if offset.isMultiple(of: 2) {
        for line in lines where line.hasPrefix("## ") { anchors[line.title.slug] = "scenario=\(name)&step=\(step)" }
      } else if lines.contains(where: { $0.hasPrefix(">") }) {
        step += 1
      }
    }
    return anchors
  }
}

extension Note.Part {
  /// The section's introduction and its subsections, which usually describe one file each.
  var subsections: (introduction: String, parts: [Note.Part]) { Note.split(text, at: "### ") }

  /// Whether the section's title quotes the file's name, with or without the extension.
  func isAbout(_ file: AnnotatedFile) -> Bool {
    title.contains("`\(file.name)`") || title.contains("`\(file.name.dropLast(".swift".count))`")
  }

  /// The section as Markdown, under a heading of the given level.
  func markdown(level: Int) -> String { "\(String(repeating: "#", count: level)) \(title)\n\n\(text)" }
}

extension Note {
  /// Splits text at the headings that begin with `marker`, and drops the document's title.
  fileprivate static func split(_ text: String, at marker: String) -> (introduction: String, parts: [Part]) {
    var parts: [(title: String, lines: [Substring])] = [("", [])]
    var isCode = false
    for line in text.lines {
      if line.hasPrefix("```") { isCode.toggle() }
      if line.hasPrefix(marker), !isCode {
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
  /// The text of a heading, without the leading `#` characters.
  var title: String { drop { $0 == "#" }.trimmed }
}
