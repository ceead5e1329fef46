extension String {
  /// Rewraps text that was written for a wide terminal to the given width.
  ///
  /// Paragraphs, list items and option descriptions are rewrapped if they do not fit. Other indented lines are
  /// commands, code or diagrams, and are left unchanged.
  package func reflowed(to width: Int) -> String {
    var passages: [WrappedBlock] = []
    for line in lines {
      if passages.last?.goesOn(in: line) == true {
        passages[passages.count - 1].lines.append(line)
      } else {
        passages.append(WrappedBlock(beginningWith: line))
      }
    }
    return passages.map { $0.text(within: width) }.joined(separator: "\n")
  }
}

/// Lines that are wrapped together.
private struct WrappedBlock {
  /// The prefix of the first line, such as a dash or an option; nil if the lines must not be rewrapped.
  private let lead: Substring?
  var lines: [Substring]

  init(beginningWith line: Substring) {
    let item = #/ *(?:- |\d+\. )|  --\S.*?  +|Next: |swift run lab \w+ /#
    lead = line.prefixMatch(of: item)?.0 ?? (line.first?.isWhitespace == false ? "" : nil)
    lines = [line]
  }

  func goesOn(in line: Substring) -> Bool {
    guard let lead, !line.isEmpty else { return false }
    return lead.isEmpty ? WrappedBlock(beginningWith: line).lead == "" : line.indentation.count >= lead.count
  }

  func text(within width: Int) -> String {
    guard let lead, lines.contains(where: { $0.count > width }) else { return lines.joined(separator: "\n") }
    // A trailing command goes on its own line, so that it is easy to copy.
    let words = lines.joined(separator: " ").dropFirst(lead.count)
    let command = lead.hasSuffix("- ") ? words.firstMatch(of: #/: (swift run .*)/#)?.1 : nil
    let rest = command.map { "\n" + "".padded(to: lead.count) + $0 } ?? ""
    return String(words.dropLast(command?.count ?? 0)).wrapped(to: width, after: String(lead)) + rest
  }
}
