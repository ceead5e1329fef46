import Console
import Course

/// A range of lines in which the student's file differs from the solution.
struct DiffHunk: Equatable, Encodable {
  /// The student's file, relative to the package.
  let file: String
  /// The 1-based line in that file at which the hunk starts.
  let line: Int
  /// The holes that the hunk covers. It is empty outside the holes, and has several elements if the student removed
  /// the provided code between them.
  let holes: [String]
  let own: [String]
  let solution: [String]
}

extension DiffHunk {
  /// Finds the differences between a student's file and its solution, in file order.
  ///
  /// The provided lines that both files share serve as anchors. A hunk is the text between two consecutive anchors.
  static func hunks(in own: String, solution: String, file: String) -> [DiffHunk] {
    let marked = MarkedLines(solution)
    var builder = HunkBuilder(file: file, marked: marked)
    for row in Alignment(marked.given, own.lines.map(String.init)).rows {
      switch (row.left, row.right) {
      case (_?, _?): builder.consumeCommonLine()
      case (_?, nil): builder.consumeRemovedLine()
      case (nil, let line?): builder.consumeAddedLine(line)
      case (nil, nil): break
      }
    }
    return builder.finish()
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
  private(set) var holeSolutions: [Int: [HoleSolution]] = [:]

  init(_ text: String) {
    let lines = text.lines.map(String.init)
    var next = 0
    for markedHole in HoleMarkers(in: text).holes {
      given += lines[next..<markedHole.lines.lowerBound]
      let holeSolution = lines[markedHole.lines].dropFirst().dropLast()
      holeSolutions[given.count, default: []].append(HoleSolution(hole: markedHole.hole, lines: Array(holeSolution)))
      next = markedHole.lines.upperBound + 1
    }
    given += lines[next...]
  }
}

/// Walks through a file and its solution together, and collects the text between their common lines.
private struct HunkBuilder {
  let file: String
  let marked: MarkedLines

  private var hunks: [DiffHunk] = []
  private var holes: [String] = []
  private var solution: [String] = []
  private var own: [String] = []
  /// The indexes of the next provided line and of the next line in the student's file.
  private var given = 0
  private var line = 0

  init(file: String, marked: MarkedLines) {
    self.file = file
    self.marked = marked
  }

  /// Consumes a provided line that the student's file also contains.
  mutating func consumeCommonLine() {
    appendHoleSolutions()
    endHunk()
    given += 1
    line += 1
  }

  /// Consumes a provided line that is missing from the student's file.
  mutating func consumeRemovedLine() {
    appendHoleSolutions()
    solution.append(marked.given[given])
    given += 1
  }

  /// Consumes a line that the student wrote.
  mutating func consumeAddedLine(_ text: String) {
    own.append(text)
    line += 1
  }

  mutating func finish() -> [DiffHunk] {
    appendHoleSolutions()
    endHunk()
    return hunks
  }

  private mutating func appendHoleSolutions() {
    for holeSolution in marked.holeSolutions[given] ?? [] {
      holes.append(holeSolution.hole)
      solution += holeSolution.lines
    }
  }

  private mutating func endHunk() {
    if own != solution {
      hunks.append(
        DiffHunk(file: file, line: line - own.count + 1, holes: holes, own: own, solution: solution))
    }
    holes = []
    solution = []
    own = []
  }
}
