import Console

/// The server page of one lesson beside that of a later one: what the later lesson adds
/// (`Notes/development/architecture.md`).
///
/// Only code is compared. Comments, blank lines and marks are left out.
package struct ServerComparison: Encodable {
  /// The file of the earlier page, relative to the package.
  package let earlier: String
  /// The file of the later page.
  package let later: String
  /// How many lines of code the later page adds.
  package let added: Int
  /// How many lines of code of the earlier page it lacks.
  package let removed: Int
  /// The changed lines, marked with - and +, with the lines around them.
  package let lines: [String]

  /// How many unchanged lines are shown around a change.
  private static let context = 2

  package init(from earlier: Lesson, to later: Lesson, in checkout: Checkout) throws {
    self.earlier = try Self.page(of: earlier, in: checkout)
    self.later = try Self.page(of: later, in: checkout)
    let rows = Alignment(
      Self.code(in: try checkout.text(of: self.earlier)), Self.code(in: try checkout.text(of: self.later))
    ).rows
    added = rows.count { $0.left == nil }
    removed = rows.count { $0.right == nil }
    lines = Self.lines(of: rows)
  }

  /// The page of a lesson: the one file whose name ends with "Server". Where the solution is not here, it is the
  /// student's.
  private static func page(of lesson: Lesson, in checkout: Checkout) throws -> String {
    let folder = checkout.exists(lesson.sourceFolder) ? lesson.sourceFolder : lesson.labFolder
    let pages = checkout.files(in: folder, endingIn: "Server.swift")
    guard let page = pages.first, pages.count == 1 else {
      throw CommandError.usage("\(folder) has no page of its own server to compare")
    }
    return "\(folder)/\(page)"
  }

  private static func code(in text: String) -> [String] {
    text.lines.map(String.init).filter { line in
      let trimmed = line.drop { $0 == " " }
      return !trimmed.isEmpty && !trimmed.hasPrefix("//")
    }
  }

  private static func lines(of rows: [Alignment.Row]) -> [String] {
    let changes = rows.indices.filter { !rows[$0].isSame }
    var lines: [String] = []
    var shownUpTo = 0
    for change in changes {
      let start = max(shownUpTo, change - context)
      if start > shownUpTo { lines.append("…") }
      let end = min(rows.count, change + context + 1)
      for row in rows[start..<max(start, end)] { lines.append(row.marked) }
      shownUpTo = max(shownUpTo, end)
    }
    return lines
  }

  /// The comparison for a terminal.
  package func text(for terminal: Terminal) -> String {
    let title = terminal.paint("From \(earlier) to \(later): \(added) lines of code added, \(removed) removed", .bold)
    let painted = lines.map { line in
      line.hasPrefix("+") ? terminal.paint(line, .green) : line.hasPrefix("-") ? terminal.paint(line, .red) : line
    }
    return ([title, ""] + painted).joined(separator: "\n")
  }
}
