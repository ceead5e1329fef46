import Console
import Course

/// A range of lines in which the student's file differs from the solution.
struct DiffHunk: Equatable, Encodable {
  /// The student's file, relative to the package.
  let file: String
  /// The 1-based line in that file at which the passage starts.
  let line: Int
  /// The holes that the passage covers. It is empty outside the holes, and has several elements if the student removed
  /// the provided code between them.
  let holes: [String]
  let own: [String]
  let solution: [String]
}

extension DiffHunk {
  /// Finds the differences between a student's file and its solution, in file order.
  ///
  /// The provided lines that both files share serve as anchors. A passage is the text between two consecutive anchors.
  static func passages(in own: String, solution: String, file: String) -> [DiffHunk] {
    let marked = MarkedLines(solution)
    var comparison = HunkBuilder(file: file, marked: marked)
    for row in Alignment(marked.given, own.lines.map(String.init)).rows {
      switch (row.left, row.right) {
      case (_?, _?): comparison.meet()
      case (_?, nil): comparison.passGiven()
      case (nil, let line?): comparison.passOwn(line)
      case (nil, nil): break
      }
    }
    return comparison.finish()
  }
}

/// A solution split at its hole markers into the provided lines and the solution of each hole.
private struct MarkedLines {
  /// The solution of one hole.
  struct HoleSolution {
    let hole: String
    let lines: [String]
  }

  private(set) var given: [String] = []
  /// The solutions of the holes, keyed by the index of the provided line that follows them.
  private(set) var fillings: [Int: [HoleSolution]] = [:]

  init(_ text: String) {
    let lines = text.lines.map(String.init)
    var next = 0
    for mark in HoleMarkers(in: text).marks {
      given += lines[next..<mark.lines.lowerBound]
      let filling = lines[mark.lines].dropFirst().dropLast()
      fillings[given.count, default: []].append(HoleSolution(hole: mark.hole, lines: Array(filling)))
      next = mark.lines.upperBound + 1
    }
    given += lines[next...]
  }
}

/// Walks through a file and its solution together, and collects the text between their common lines.
private struct HunkBuilder {
  let file: String
  let marked: MarkedLines

  private var passages: [DiffHunk] = []
  private var holes: [String] = []
  private var solution: [String] = []
  private var own: [String] = []
  /// The indexes of the next provided line and of the next line in the student's file.
  private var (given, line) = (0, 0)

  init(file: String, marked: MarkedLines) {
    self.file = file
    self.marked = marked
  }

  /// Consumes a provided line that the student's file also contains.
  mutating func meet() {
    fill()
    close()
    given += 1
    line += 1
  }

  /// Consumes a provided line that is missing from the student's file.
  mutating func passGiven() {
    fill()
    solution.append(marked.given[given])
    given += 1
  }

  /// Consumes a line that the student wrote.
  mutating func passOwn(_ text: String) {
    own.append(text)
    line += 1
  }

  mutating func finish() -> [DiffHunk] {
    fill()
    close()
    return passages
  }

  private mutating func fill() {
    for filling in marked.fillings[given] ?? [] {
      holes.append(filling.hole)
      solution += filling.lines
    }
  }

  private mutating func close() {
    if own != solution {
      passages.append(
        DiffHunk(file: file, line: line - own.count + 1, holes: holes, own: own, solution: solution))
    }
    (holes, solution, own) = ([], [], [])
  }
}
