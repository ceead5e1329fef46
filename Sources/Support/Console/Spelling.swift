/// Suggests corrections for misspelled names.
package enum Spelling {
  /// A "did you mean" suffix for an error message; empty if no name is similar enough.
  package static func suggestion(for word: String, among names: [String]) -> String {
    nearest(to: word, among: names).map { "; did you mean \($0)?" } ?? ""
  }

  /// The name most similar to `word`; nil if none is similar enough.
  package static func nearest(to word: String, among names: [String]) -> String? {
    nearest(to: word, spelled: names.map { (spelling: $0, name: $0) })
  }

  /// Like `nearest(to:among:)`, for names that have several spellings.
  package static func nearest(to word: String, spelled names: [(spelling: String, name: String)]) -> String? {
    let word = word.lowercased()
    let near = names.compactMap { candidate -> (distance: Int, name: String)? in
      let distance = distance(from: word, to: candidate.spelling.lowercased())
      let limit = max(1, min(word.count, candidate.spelling.count) / 3)
      return distance <= limit ? (distance, candidate.name) : nil
    }
    return near.min { $0.distance < $1.distance }?.name
  }

  /// The edit distance, counting insertions, deletions, substitutions and transpositions of adjacent letters.
  static func distance(from one: String, to other: String) -> Int {
    let one = Array(one)
    let other = Array(other)
    var rows = [Array(0...other.count)]
    for (line, letter) in one.enumerated() {
      var row = [line + 1]
      for (column, wanted) in other.enumerated() {
        let above = rows[line]
        var best = min(above[column] + (letter == wanted ? 0 : 1), above[column + 1] + 1, row[column] + 1)
        if line > 0, column > 0, letter == other[column - 1], one[line - 1] == wanted {
          best = min(best, rows[line - 1][column - 1] + 1)
        }
        row.append(best)
      }
      rows.append(row)
    }
    return rows[one.count][other.count]
  }
}
