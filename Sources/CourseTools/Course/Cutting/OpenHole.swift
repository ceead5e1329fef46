import Console

/// A hole in the student's files that is not filled yet.
package struct OpenHole: Equatable {
  /// Its number, as in `1.3`.
  package let number: String
  /// The file, relative to the package.
  package let file: String
  package let line: Int
  /// Whether the student has written code for the hole, but has not deleted the call.
  package var isLeftOver = false

  package var location: String { "\(file):\(line)" }

  /// What the student has to do, as an imperative phrase.
  package var task: String {
    isLeftOver
      ? "delete the call to `hole` beside your code for \(number) (\(location))" : "fill hole \(number) (\(location))"
  }

  /// Finds the calls to `hole` in a source file.
  ///
  /// - Parameter original: the file as it was handed out, to recognize the calls that are left over.
  package static func holes(in text: String, of file: String, original: String? = nil) -> [OpenHole] {
    let holes = text.lines.enumerated().flatMap { number, line -> [OpenHole] in
      guard line.containsBytes("hole("), !line.trimmed.hasPrefix("//") else { return [] }
      return line.matches(of: /\bhole\("(\d+\.\d+)"/).map {
        OpenHole(number: String($0.1), file: file, line: number + 1)
      }
    }
    guard let original, !holes.isEmpty else { return holes }
    let originalTokens = Tokenizer.tokens(of: original)
    let currentTokens = Tokenizer.tokens(of: text)
    return holes.map { hole in
      var hole = hole
      hole.isLeftOver = hole.block(in: originalTokens).map { $0 != hole.block(in: currentTokens) } ?? false
      return hole
    }
  }

  /// Returns the innermost block around the call, after one opening brace for each level of nesting.
  private func block(in tokens: [Token]) -> [Substring]? {
    guard let call = tokens.firstIndex(where: { $0 == "\"\(number)\"" }) else { return nil }
    var braces: [Int] = []
    for index in 0..<call {
      if tokens[index] == "{" { braces.append(index) }
      if tokens[index] == "}" { _ = braces.popLast() }
    }
    var rest = tokens.dropFirst(braces.last.map { $0 + 1 } ?? 0)
    return (braces.map { tokens[$0] } + rest.takeEnclosed(by: "{", "}")).map(\.text)
  }

  /// Whether a number such as `1.9` comes before one such as `1.10`.
  package static func precedes(_ one: String, _ other: String) -> Bool {
    func numbers(in hole: String) -> [Int] { hole.split(separator: ".").compactMap { Int($0) } }
    return numbers(in: one).lexicographicallyPrecedes(numbers(in: other))
  }
}

extension Checkout {
  /// The holes of a lesson that are still to be filled, lowest number first.
  ///
  /// - Parameter originals: the edited files as they were handed out, by path.
  package func openHoles(of lesson: Lesson, originals: [String: String] = [:]) throws -> [OpenHole] {
    try swiftFiles(in: lesson.labFolder).flatMap {
      let path = "\(lesson.labFolder)/\($0)"
      return OpenHole.holes(in: try text(of: path), of: path, original: originals[path])
    }.sorted { OpenHole.precedes($0.number, $1.number) }
  }

  /// The total number of holes in a lesson, counted from the rows of its handout's table. Nil if there is no handout.
  package func holeCount(of lesson: Lesson) throws -> Int? {
    let handout = "\(lesson.labFolder)/README.md"
    guard exists(handout) else { return nil }
    return try text(of: handout).lines.count { $0.hasPrefix("| ") && $0.prefixMatch(of: /\| \d+\.\d+ \|/) != nil }
  }
}
