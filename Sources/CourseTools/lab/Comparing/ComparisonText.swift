import Console
import Course

/// Formats a comparison side by side on a wide terminal, and as a unified diff otherwise.
struct ComparisonText {
  let comparison: SolutionComparison
  let terminal: Terminal

  /// The minimum terminal width for the side-by-side format.
  private static let minSideBySideWidth = 120

  var text: String { comparison.passages.map(text(of:)).joined(separator: "\n\n") }

  private func text(of hunk: DiffHunk) -> String {
    let title = terminal.styled("\(name(of: hunk)), \(hunk.file):\(hunk.line)", .bold)
    let rows = Alignment(hunk.own, hunk.solution).rows
    let lines = terminal.columns >= Self.minSideBySideWidth ? sideBySide(rows) : unified(rows)
    return ([title] + lines).joined(separator: "\n")
  }

  private func name(of hunk: DiffHunk) -> String {
    guard !hunk.holes.isEmpty else { return "Outside the holes" }
    return "Hole\(hunk.holes.count == 1 ? "" : "s") \(listed(hunk.holes))"
  }

  private func unified(_ rows: [Alignment.Row]) -> [String] {
    blocks(of: rows).flatMap { block in
      block.isSame
        ? block.left.map { $0.isEmpty ? "" : "  \($0)" }
        : prefixed(block.left, "-", .red) + prefixed(block.right, "+", .green)
    }
  }

  private func prefixed(_ lines: [String], _ sign: String, _ style: Terminal.Style) -> [String] {
    lines.map { terminal.styled($0.isEmpty ? sign : "\(sign) \($0)", style) }
  }

  /// Puts the student's lines on the left and the solution's on the right. Long lines are wrapped.
  private func sideBySide(_ rows: [Alignment.Row]) -> [String] {
    let width = (terminal.columns - 3) / 2
    let heading = terminal.styled("yours".padded(to: width) + " │ reference solution", .faint)
    return [heading] + blocks(of: rows).flatMap { pairs(in: $0, width: width) }
  }

  private func pairs(in block: Block, width: Int) -> [String] {
    let left = block.left.flatMap { $0.folded(to: width) }
    let right = block.right.flatMap { $0.folded(to: width) }
    return (0..<max(left.count, right.count)).map { number in
      let studentLine = (number < left.count ? left[number] : "").padded(to: width)
      let solution = number < right.count && !right[number].isEmpty ? " \(right[number])" : ""
      guard !block.isSame else { return "\(studentLine) │\(solution)" }
      return terminal.styled(studentLine, .red) + " │" + terminal.styled(solution, .green)
    }
  }

  /// Either one unchanged row, or a sequence of consecutive changed rows.
  private struct Block {
    var left: [String] = []
    var right: [String] = []

    var isSame: Bool { left == right }
  }

  private func blocks(of rows: [Alignment.Row]) -> [Block] {
    var blocks: [Block] = []
    var wasSame = true
    for row in rows {
      if row.isSame || wasSame { blocks.append(Block()) }
      if let left = row.left { blocks[blocks.count - 1].left.append(left) }
      if let right = row.right { blocks[blocks.count - 1].right.append(right) }
      wasSame = row.isSame
    }
    return blocks
  }
}

extension String {
  /// Splits the text into pieces of at most `width` columns.
  fileprivate func folded(to width: Int) -> [String] {
    guard count > width else { return [self] }
    return [String(prefix(width))] + String(dropFirst(width)).folded(to: width)
  }
}
