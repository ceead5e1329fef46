import Console

/// A note's account of a lesson's code, with each explanation assigned to the code that it explains.
///
/// A line such as `<!-- code: Log.store -->` names a file and a declaration. The text from there to the next such line,
/// or to the end of the subsection, is shown above that declaration.
struct Commentary {
  /// The text to show above a file or a passage, keyed by its anchor.
  private(set) var texts: [String: String] = [:]
  /// What remains of the subsections that are about none of the files.
  private(set) var otherParts: [Note.Part] = []
  /// The names that match no declaration. Their text stays in its subsection.
  private(set) var unknownNames: [String] = []

  init(_ parts: [Note.Part] = [], about files: [AnnotatedFile] = []) {
    for part in parts {
      let rest = distribute(part.text, among: files)
      if let file = files.first(where: part.isAbout) {
        texts[file.anchor, default: ""] += rest
      } else {
        otherParts.append(Note.Part(title: part.title, text: rest))
      }
    }
  }

  /// Assigns the explanations to their passages, and returns the remaining text.
  private mutating func distribute(_ text: String, among files: [AnnotatedFile]) -> String {
    var rest = ""
    var anchor: String?
    for line in text.lines {
      if let name = line.trimmed.wholeMatch(of: /<!-- code: (.+) -->/).map({ String($0.1) }) {
        let file = files.first { $0.name == "\(name.prefix { $0 != "." }).swift" }
        anchor = file.flatMap { $0.passages(declaring: name).first.map($0.anchor(of:)) }
        // A student repository may have the note without the solution.
        if anchor == nil, !files.isEmpty { unknownNames.append(name) }
      } else if let anchor {
        texts[anchor, default: ""] += line + "\n"
      } else {
        rest += line + "\n"
      }
    }
    return rest
  }
}
