extension String {
  /// A text that was written for a wide terminal, on one of this width.
  ///
  /// Paragraphs, items of lists, and options with their explanations are wrapped anew if they do not fit. Other
  /// indented lines are commands, code or charts, and stay as they are.
  package func reflowed(to width: Int) -> String {
    var passages: [Passage] = []
    for line in lines {
      if passages.last?.goesOn(in: line) == true {
        passages[passages.count - 1].lines.append(line)
      } else {
        passages.append(Passage(beginningWith: line))
      }
    }
    return passages.map { $0.text(within: width) }.joined(separator: "\n")
  }
}

/// Lines that are wrapped together.
private struct Passage {
  /// What stands before its words, such as a dash or an option; nil if the lines stay as they are.
  private let lead: Substring?
  var lines: [Substring]

  init(beginningWith line: Substring) {
    let item = #/ *(?:- |\d+\. )|  --\S.*?  +|Next: |swift run lab \w+ /#
    lead = line.prefixMatch(of: item)?.0 ?? (line.first?.isWhitespace == false ? "" : nil)
    lines = [line]
  }

  func goesOn(in line: Substring) -> Bool {
    guard let lead, !line.isEmpty else { return false }
    return lead.isEmpty ? Passage(beginningWith: line).lead == "" : line.indentation.count >= lead.count
  }

  func text(within width: Int) -> String {
    guard let lead, lines.contains(where: { $0.count > width }) else { return lines.joined(separator: "\n") }
    // A command at the end has a line of its own, so that it can be copied.
    let words = lines.joined(separator: " ").dropFirst(lead.count)
    let command = lead.hasSuffix("- ") ? words.firstMatch(of: #/: (swift run .*)/#)?.1 : nil
    let rest = command.map { "\n" + "".padded(to: lead.count) + $0 } ?? ""
    return String(words.dropLast(command?.count ?? 0)).wrapped(to: width, after: String(lead)) + rest
  }
}
