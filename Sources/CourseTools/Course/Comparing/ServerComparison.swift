import Console

/// Compares the server types of two lessons, to show what the later lesson adds (`Notes/development/architecture.md`).
///
/// Only code is compared. Comments, blank lines and hole markers are ignored.
package struct ServerComparison: Encodable {
  /// The earlier server's file, relative to the package.
  package let earlier: String
  /// The later server's file.
  package let later: String
  /// The number of lines of code that the later server adds.
  package let added: Int
  /// The number of lines of code that the later server removes.
  package let removed: Int
  /// The changed lines, marked with - and +, and their context.
  package let lines: [String]

  /// How many unchanged lines are shown around a change.
  private static let contextLines = 2

  package init(from earlier: Lesson, to later: Lesson, in checkout: Checkout) throws {
    self.earlier = try Self.serverFile(of: earlier, in: checkout)
    self.later = try Self.serverFile(of: later, in: checkout)
    let rows = Alignment(
      Self.code(in: try checkout.text(of: self.earlier)), Self.code(in: try checkout.text(of: self.later))
    ).rows
    added = rows.count { $0.left == nil }
    removed = rows.count { $0.right == nil }
    lines = Self.lines(of: rows)
  }

  /// The lesson's only file whose name ends in "Server". It comes from the reference solution if the checkout has one,
  /// and from the student's files otherwise.
  private static func serverFile(of lesson: Lesson, in checkout: Checkout) throws -> String {
    let folder = checkout.exists(lesson.sourceFolder) ? lesson.sourceFolder : lesson.labFolder
    let serverFiles = checkout.files(in: folder, endingIn: "Server.swift")
    guard let serverFile = serverFiles.first, serverFiles.count == 1 else {
      throw CommandError.usage("\(folder) does not define its own server type, so it cannot be compared")
    }
    return "\(folder)/\(serverFile)"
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
      let start = max(shownUpTo, change - contextLines)
      if start > shownUpTo { lines.append("…") }
      let end = min(rows.count, change + contextLines + 1)
      for row in rows[start..<max(start, end)] { lines.append(row.diffLine) }
      shownUpTo = max(shownUpTo, end)
    }
    return lines
  }

  /// The comparison for a terminal.
  package func text(for terminal: Terminal) -> String {
    let title = terminal.styled("From \(earlier) to \(later): \(added) lines of code added, \(removed) removed", .bold)
    let styledLines = lines.map { line in
      if line.hasPrefix("+") { return terminal.styled(line, .green) }
      return line.hasPrefix("-") ? terminal.styled(line, .red) : line
    }
    return ([title, ""] + styledLines).joined(separator: "\n")
  }
}
