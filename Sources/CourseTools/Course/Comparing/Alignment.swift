/// A line-by-line alignment of two texts, based on their longest common subsequence.
package struct Alignment: Equatable {
  /// A line that occurs in one text or in both.
  package struct Row: Equatable {
    package let left: String?
    package let right: String?

    package var isSame: Bool { left == right }

    /// The line in diff format: `-` if only the left text has it, and `+` if only the right text does.
    package var diffLine: String {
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
    let commonLengths = Self.commonLengths(left, right)
    var leftIndex = 0
    var rightIndex = 0
    while leftIndex < left.count || rightIndex < right.count {
      if leftIndex < left.count, rightIndex < right.count, left[leftIndex] == right[rightIndex] {
        rows.append(Row(left: left[leftIndex], right: right[rightIndex]))
        leftIndex += 1
        rightIndex += 1
      } else if rightIndex == right.count
        || (leftIndex < left.count
          && commonLengths[leftIndex + 1][rightIndex] >= commonLengths[leftIndex][rightIndex + 1])
      {
        rows.append(Row(left: left[leftIndex], right: nil))
        leftIndex += 1
      } else {
        rows.append(Row(left: nil, right: right[rightIndex]))
        rightIndex += 1
      }
    }
  }

  /// For each pair of positions, the length of the longest common subsequence of the remaining lines.
  private static func commonLengths(_ left: [String], _ right: [String]) -> [[Int]] {
    var commonLengths = Array(repeating: Array(repeating: 0, count: right.count + 1), count: left.count + 1)
    for leftIndex in left.indices.reversed() {
      for rightIndex in right.indices.reversed() {
        commonLengths[leftIndex][rightIndex] =
          left[leftIndex] == right[rightIndex]
          ? commonLengths[leftIndex + 1][rightIndex + 1] + 1
          : max(commonLengths[leftIndex + 1][rightIndex], commonLengths[leftIndex][rightIndex + 1])
      }
    }
    return commonLengths
  }
}
