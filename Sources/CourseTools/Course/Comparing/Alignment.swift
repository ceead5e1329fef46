/// A line-by-line alignment of two texts, based on their longest common subsequence.
package struct Alignment: Equatable {
  /// A line that occurs in one text or in both.
  package struct Row: Equatable {
    package let left: String?
    package let right: String?

    package var isSame: Bool { left == right }

    /// The line in diff format: `-` if only the left text has it, and `+` if only the right text does.
    package var marked: String {
      switch (left, right) {
      case (let line?, nil): "- \(line)"
      case (nil, let line?): "+ \(line)"
      case (_, let line): "  \(line ?? "")"
      }
    }
  }

  package private(set) var rows: [Row] = []

  /// Computes the optimal alignment that matches equal lines earliest. Time and memory are proportional to the product
  /// of the lengths, which is acceptable for a lesson's short files.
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

  /// For each pair of positions, the length of the longest common subsequence of the remaining lines.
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
