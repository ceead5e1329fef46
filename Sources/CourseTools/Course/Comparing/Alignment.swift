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

  /// Aligns two texts. Of equal lines, such as closing braces, it matches the earliest.
  package init(_ left: [String], _ right: [String]) {
    var common = left
    for case .remove(let offset, _, _) in right.difference(from: left) { common.remove(at: offset) }
    var left = left[...]
    var right = right[...]
    // The final nil takes the lines after the last common one.
    for line: String? in common + [nil] {
      while left.first != line { rows.append(Row(left: left.removeFirst(), right: nil)) }
      while right.first != line { rows.append(Row(left: nil, right: right.removeFirst())) }
      if line != nil { rows.append(Row(left: left.removeFirst(), right: right.removeFirst())) }
    }
  }
}
