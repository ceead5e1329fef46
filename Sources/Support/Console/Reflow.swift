extension String {
  /// Rewraps text that was written for a wide terminal to the given width.
  ///
  /// Paragraphs, list items and option descriptions are rewrapped if they do not fit. Other indented lines are
  /// commands, code or diagrams, and are left unchanged.
  package func reflowed(to width: Int) -> String {
    var blocks: [WrappedBlock] = []
    for line in lines {
      if blocks.last?.continues(in: line) == true {
        blocks[blocks.count - 1].lines.append(line)
      } else {
        blocks.append(WrappedBlock(beginningWith: line))
      }
    }
    return blocks.map { $0.text(within: width) }.joined(separator: "\n")
  }
}

/// Lines that are wrapped together.
private struct WrappedBlock {
  /// The prefix of the first line, such as a dash or an option; nil if the lines must not be rewrapped.
  private let linePrefix: Substring?
  var lines: [Substring]

  init(beginningWith line: Substring) {
    let item = #/ *(?:- |\d+\. )|  --\S.*?  +|Next: |swift run lab \w+ /#
    linePrefix = line.prefixMatch(of: item)?.0 ?? (line.first?.isWhitespace == false ? "" : nil)
    lines = [line]
  }

  func continues(in line: Substring) -> Bool {
    guard let linePrefix, !line.isEmpty else { return false }
    return linePrefix.isEmpty
      ? WrappedBlock(beginningWith: line).linePrefix == "" : line.indentation.count >= linePrefix.count
  }

  func text(within width: Int) -> String {
    guard let linePrefix, lines.contains(where: { $0.count > width }) else { return lines.joined(separator: "\n") }
    // A trailing command goes on its own line, so that it is easy to copy.
    let body = lines.joined(separator: " ").dropFirst(linePrefix.count)
    let command = linePrefix.hasSuffix("- ") ? body.firstMatch(of: #/: (swift run .*)/#)?.1 : nil
    let rest = command.map { "\n" + "".padded(to: linePrefix.count) + $0 } ?? ""
    return String(body.dropLast(command?.count ?? 0)).wrapped(to: width, after: String(linePrefix)) + rest
  }
}
