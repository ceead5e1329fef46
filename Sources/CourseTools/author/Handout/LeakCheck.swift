import Console
import Course

/// Searches the files of a student repository for withheld solutions.
///
/// Short lines occur everywhere and reveal little. A leak is therefore one long line of a solution, or consecutive
/// lines whose total length exceeds a limit. Lines that also appear in the starter files do not count.
struct LeakCheck {
  /// A location that reveals part of a solution.
  struct Leak: Equatable, Encodable {
    let path: String
    /// The line, counted from 1.
    let line: Int
    /// The hole that it solves, as in `1.3`.
    let hole: String
    let quotation: String

    var message: String { "\(path):\(line): reveals the solution to hole \(hole): \(quotation)" }
  }

  /// The maximum number of characters that a single line may quote from a solution.
  private static let maxLineLength = 59
  /// The maximum number of characters that consecutive lines may quote together.
  private static let maxTotalLength = 39

  /// The solutions, hole by hole.
  private let solutions: [(hole: String, lines: [String])]
  /// The lines that students are given anyway.
  private let starterLines: Set<String>
  /// The positions at which each line occurs in the solutions.
  private let positions: [String: [SolutionPosition]]

  private struct SolutionPosition {
    let solution: Int
    let line: Int
  }

  /// Collects the solutions between the hole markers in `sources`. Lines in the starter files `labs` are not leaks.
  init(of sources: [String], given labs: [Handout.File]) {
    solutions = sources.flatMap(Self.solutions)
    starterLines = Set(labs.flatMap { Quotation.all(in: $0.text).map(\.code) })
    var positions: [String: [SolutionPosition]] = [:]
    for (solution, (_, lines)) in solutions.enumerated() {
      for (line, code) in lines.enumerated() {
        positions[code, default: []].append(SolutionPosition(solution: solution, line: line))
      }
    }
    self.positions = positions
  }

  private static func solutions(in text: String) -> [(hole: String, lines: [String])] {
    let lines = text.lines
    return HoleMarkers(in: text).holes.map { markedHole in
      let solution = lines[markedHole.lines].dropFirst().dropLast().joined(separator: "\n")
      return (markedHole.hole, Quotation.all(in: solution).filter { !$0.isComment }.map(\.code))
    }
  }

  /// Finds the leaks in one file.
  func leaks(in file: Handout.File) -> [Leak] {
    // A comment does not interrupt a quotation, unless it is itself a line of a solution.
    let quotations = Quotation.all(in: file.text).filter { !$0.isComment || positions[$0.code] != nil }
    return quotations.indices.flatMap { start in
      positions[quotations[start].code, default: []].compactMap { position -> Leak? in
        let lines = solutions[position.solution].lines
        guard start == 0 || position.line == 0 || quotations[start - 1].code != lines[position.line - 1] else {
          return nil
        }
        var count = 1
        while start + count < quotations.count, position.line + count < lines.count,
          quotations[start + count].code == lines[position.line + count]
        {
          count += 1
        }
        guard count > 1 || lines[position.line].count > Self.maxLineLength else { return nil }
        let run = Array(lines[position.line..<position.line + count])
        guard isLeak(run) else { return nil }
        return Leak(
          path: file.path, line: quotations[start].line, hole: solutions[position.solution].hole, quotation: run[0])
      }
    }
  }

  /// Whether these consecutive lines of a solution are long enough to be a leak.
  private func isLeak(_ run: [String]) -> Bool {
    let new = run.filter { !starterLines.contains($0) }.map(\.count)
    return new.contains { $0 > Self.maxLineLength } || (run.count > 1 && new.reduce(0, +) > Self.maxTotalLength)
  }
}

/// A fragment of text that may quote code: a line without its comment or list marker, or an inline code span.
private struct Quotation {
  /// The line, counted from 1.
  let line: Int
  /// The code, with single spaces between its words.
  let code: String
  /// Whether the fragment is in a comment.
  let isComment: Bool

  /// The words that make a line a comment, a list item, a block quote or a table row.
  private static let markers: Set = ["//", "///", "-", "*", ">", "|"]

  /// Splits a text at line ends and backticks. It makes a single pass, because every file of a handout is checked.
  static func all(in text: String) -> [Quotation] {
    var quotations: [Quotation] = []
    var line = 1
    var code = ""
    var word = ""
    var isComment: Bool?
    for scalar in (text + "\n").unicodeScalars {
      let endsPart = scalar == "\n" || scalar == "`"
      guard endsPart || scalar.properties.isWhitespace else {
        word.unicodeScalars.append(scalar)
        continue
      }
      if !word.isEmpty {
        if isComment == nil { isComment = word.hasPrefix("//") }
        if !code.isEmpty { code += " " + word } else if !markers.contains(word) { code = word }
        word = ""
      }
      guard endsPart else { continue }
      if !code.isEmpty { quotations.append(Quotation(line: line, code: code, isComment: isComment == true)) }
      code = ""
      isComment = nil
      if scalar == "\n" { line += 1 }
    }
    return quotations
  }
}
