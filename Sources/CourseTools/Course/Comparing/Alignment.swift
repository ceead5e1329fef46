/// Two lists of lines, aligned so that as many equal lines as possible stand side by side.
package struct Alignment: Equatable {
  /// A line of one list, of the other, or of both.
  package struct Row: Equatable {
    package let left: String?
    package let right: String?

    package var isSame: Bool { left == right }

    /// The line, after a `-` if the other list lacks it, and after a `+` if only the other has it.
    package var marked: String {
      switch (left, right) {
      case (let line?, nil): "- \(line)"
      case (nil, let line?): "+ \(line)"
      case (_, let line): "  \(line ?? "")"
      }
    }
  }

  package private(set) var rows: [Row] = []

  /// Of all such alignments, the one in which equal lines come earliest. It takes time and memory in proportion to the
  /// product of the lengths; a lesson's files are short.
  package init(_ left: [String], _ right: [String]) {
    let likes = Self.likes(left, right)
    var (line, other) = (0, 0)
    while line < left.count || other < right.count {
      if line < left.count, other < right.count, left[line] == right[other] {
        rows.append(Row(left: left[line], right: right[other]))
        (line, other) = (line + 1, other + 1)
      } else if other == right.count || (line < left.count && likes[line + 1][other] >= likes[line][other + 1]) {
        rows.append(Row(left: left[line], right: nil))
        line += 1
      } else {
        rows.append(Row(left: nil, right: right[other]))
        other += 1
      }
    }
  }

  /// For every pair of places: how many equal lines can be aligned from there on.
  private static func likes(_ left: [String], _ right: [String]) -> [[Int]] {
    var likes = Array(repeating: Array(repeating: 0, count: right.count + 1), count: left.count + 1)
    for line in left.indices.reversed() {
      for other in right.indices.reversed() {
        likes[line][other] =
          left[line] == right[other]
          ? likes[line + 1][other + 1] + 1 : max(likes[line + 1][other], likes[line][other + 1])
      }
    }
    return likes
  }
}
