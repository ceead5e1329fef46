import Console
import Course

extension Bug {
  /// Parses the text of one bug.
  package init(parsing text: String) throws { try self.init(parsing: text.lines, from: 1) }

  /// Parses the lines of one bug. Errors count lines from `firstLine`.
  init(parsing lines: [Substring], from firstLine: Int) throws {
    var reader = Reader()
    for (number, line) in zip(firstLine..., lines) {
      do {
        try reader.read(String(line))
      } catch let error as CommandError {
        throw CommandError.failed("line \(number): \(error.message)")
      }
    }
    self = try reader.bug()
  }

  /// An incremental, line-by-line parser for one bug.
  private struct Reader {
    private enum Part {
      case title, header, find, replacement
    }

    private var part = Part.title
    private var title = (id: "", name: "")
    private var fields: [String: String] = [:]
    private var lastField = ""
    private var find: [String] = []
    private var replacement: [String] = []
    private var edits: [Edit] = []

    mutating func read(_ line: String) throws {
      switch (line, part) {
      case ("---- find", .header), ("---- find", .replacement): try beginEdit()
      case ("---- replace", .find): part = .replacement
      case ("---- find", _), ("---- replace", _): throw CommandError.failed("\"\(line)\" is out of order")
      case (_, .title): try readTitle(line)
      case (_, .header): try readField(line)
      case (_, .find): find.append(line)
      case (_, .replacement): try readReplacement(line)
      }
    }

    private mutating func readTitle(_ line: String) throws {
      guard let match = line.wholeMatch(of: /(\w+): (.+)/) else {
        throw CommandError.failed(
          "a bug must start with an ID and a title, as in \"E01: Timer reset on a refused RequestVote\"")
      }
      title = (String(match.1), String(match.2))
      part = .header
    }

    private mutating func readField(_ line: String) throws {
      if let name = ["property", "category", "file", "why", "inside", "test"].first(where: { line.hasPrefix("\($0):") })
      {
        lastField = name
        fields[name] = String(line.dropFirst(name.count + 1).drop { $0 == " " })
      } else if lastField == "why" || lastField == "inside" {
        fields[lastField, default: ""] += " " + line.trimmed
      } else if !line.isEmpty {
        throw CommandError.failed(
          "expected property:, category:, file:, why:, inside:, test: or ---- find, not \"\(line)\"")
      }
    }

    /// A line `file: …` after a replacement belongs to the next edit.
    private mutating func readReplacement(_ line: String) throws {
      guard line.hasPrefix("file:"), let match = line.wholeMatch(of: /file: *(\S+\.swift)/) else {
        return replacement.append(line)
      }
      endEdit()
      fields["file"] = String(match.1)
      part = .header
    }

    private mutating func beginEdit() throws {
      if part == .replacement { endEdit() }
      guard fields["file"] != nil else { throw CommandError.failed("a file: line must precede ---- find") }
      part = .find
    }

    private mutating func endEdit() {
      let file = fields["file"] ?? ""
      edits.append(
        Edit(file: file, find: find.joined(separator: "\n"), replacement: replacement.joined(separator: "\n")))
      find = []
      replacement = []
    }

    mutating func bug() throws -> Bug {
      guard part == .replacement else { throw CommandError.failed("the bug ends before its last ---- replace") }
      endEdit()
      guard edits.allSatisfy({ !$0.find.isEmpty }) else { throw CommandError.failed("a ---- find section is empty") }
      let properties = (fields["property"] ?? "").split(separator: "/").map { $0.trimmed }.filter { !$0.isEmpty }
      guard !properties.isEmpty else { throw CommandError.failed("the property: line is missing or empty") }
      let explanation = fields["why"].map { $0.trimmed }
      let equivalence = explanation.flatMap {
        $0.hasPrefix("equivalent:") ? $0.dropFirst("equivalent:".count).trimmed : nil
      }
      let category = try fields["category"].map { name in
        guard let category = Failure.Category(rawValue: name.trimmed) else {
          throw CommandError.failed("the category must be safety, rule, progress or convention, not \"\(name)\"")
        }
        return category
      }
      return Bug(
        id: title.id, name: title.name, properties: properties, category: category, explanation: explanation,
        componentOnlyReason: fields["inside"],
        equivalence: equivalence, test: fields["test"], edits: edits)
    }
  }
}
