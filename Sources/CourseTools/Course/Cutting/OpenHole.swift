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

  /// Whether a student fills one hole before another: by lesson, and there the leading holes before the others.
  package static func precedes(_ one: String, _ other: String) -> Bool {
    func rank(of hole: String) -> [Int] {
      let numbers = hole.split(separator: ".").compactMap { Int($0) }
      let leading = Lesson.all.first { $0.number == numbers.first }?.leadingHoles ?? []
      return numbers.prefix(1) + [leading.firstIndex { $0 == numbers.last } ?? leading.count] + numbers.suffix(1)
    }
    return rank(of: one).lexicographicallyPrecedes(rank(of: other))
  }
}

extension Lesson {
  /// Whether a hole, such as `3.1`, has become given code.
  package func hasRetired(_ hole: String) -> Bool { retiredHoles.contains { hole == "\(number).\($0)" } }

  /// The hole that a student fills just before the first of this lesson's `open` ones, if there is one.
  package func hole(before open: [OpenHole]) -> String? {
    guard let next = open.map(\.number).first(where: { $0.hasPrefix("\(number).") }) else { return nil }
    let lower = 1..<max(1, Int(next.trimmingPrefix("\(number).")) ?? 1)
    return (leadingHoles + lower).map { "\(number).\($0)" }
      .filter { !hasRetired($0) && OpenHole.precedes($0, next) }.max(by: OpenHole.precedes)
  }
}

extension Checkout {
  /// The holes of a lesson that are still to be filled, in the order in which a student fills them.
  ///
  /// - Parameter originals: the edited files as they were handed out, by path.
  package func openHoles(of lesson: Lesson, originals: [String: String] = [:]) throws -> [OpenHole] {
    try swiftFiles(in: lesson.labFolder).flatMap {
      let path = "\(lesson.labFolder)/\($0)"
      let text = try text(of: path)
      var holes = OpenHole.holes(in: text, of: path, original: originals[path])
      // A lab that was begun in an earlier version of the course has that version's code around its holes.
      for starter in holes.contains(where: \.isLeftOver) ? try committedStarters(path, of: lesson) : [] {
        for (index, hole) in OpenHole.holes(in: text, of: path, original: starter).enumerated()
        where !hole.isLeftOver && starter.contains("hole(\"\(hole.number)\"") {
          holes[index] = hole
        }
      }
      return holes
    }.sorted { OpenHole.precedes($0.number, $1.number) }
  }

  /// A lab file as it was in each commit that changed the lesson's solution or updated a student repository.
  private func committedStarters(_ path: String, of lesson: Lesson) throws -> [String] {
    guard let git = Git(of: self) else { return [] }
    let commits = try git.fields(of: ["log", "-z", "--format=%H", "--", lesson.sourceFolder, HandoutRecord.file])
    return try (commits ?? []).compactMap { try git.output(of: ["show", "\($0):./\(path)"]) }
  }

  /// The total number of holes in a lesson, counted from the rows of its handout's table. Nil if there is no handout.
  package func holeCount(of lesson: Lesson) throws -> Int? {
    let handout = "\(lesson.labFolder)/README.md"
    guard exists(handout) else { return nil }
    return try text(of: handout).lines.count { $0.hasPrefix("| ") && $0.prefixMatch(of: /\| \d+\.\d+ \|/) != nil }
  }
}
