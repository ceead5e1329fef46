import Console
import Course

/// A Swift file split into passages, each paired with the comment that explains it.
struct AnnotatedFile {
  struct Hole: Equatable {
    let number: String
    /// The position of the solution in its passage's `code`.
    let lines: Range<Int>
  }

  struct Passage {
    /// The text of the `// MARK:` that precedes the passage, if any.
    var title: String?
    /// The lines of the comment, without their slashes.
    var comment: [String] = []
    var code: [String] = []
    /// The line number at which the code begins, starting at 1.
    var line = 0
    /// The holes whose solutions are in the code.
    var holes: [Hole] = []
    /// The declarations that begin in the code, except for extensions and for those in a hole's solution.
    var declarations: [Declaration] = []

    /// The lines that the code occupies in the file, including its hole markers.
    var lines: Range<Int> { line..<(line + code.count + 2 * holes.count) }
    /// The name of the first declaration in the code.
    var declaration: String? { declarations.first?.name }
    var isTest: Bool { code.contains { $0.containsBytes("@Test") } }
  }

  /// Relative to the package.
  let path: String
  private(set) var passages = [Passage()]

  var name: String { String(path.split(separator: "/").last ?? "") }

  init(path: String, text: String) {
    self.path = path
    let markedHoles = HoleMarkers(in: text).holes
    let lines = text.lines.map { String($0) }
    let declarations = Declaration.cached(in: text).filter { $0.keyword != "extension" }
    let declarationsByLine = Dictionary(grouping: declarations, by: \.lines.lowerBound)
    for (number, line) in lines.enumerated() {
      if let markedHole = markedHoles.first(where: { $0.lines.lowerBound == number }) {
        passages[passages.count - 1].add(lines[markedHole.lines].dropFirst().dropLast(), asSolutionOf: markedHole.hole)
      } else if !markedHoles.contains(where: { $0.lines.contains(number) }) {
        read(line, at: number + 1, declaring: declarationsByLine[number + 1] ?? [])
      }
    }
    passages = passages.map { $0.withoutTrailingBlankLines }.filter { !$0.onlyImports }
  }

  /// Returns the passages that declare a name such as `Log`, `Log.store` or `Suite/test`, with properties last.
  /// `handle(request)` selects the overloads with that parameter.
  func passages(declaring name: String) -> [Passage] {
    let parts = name.split { "():".contains($0) }
    guard let base = parts.first?.split(whereSeparator: "./".contains).last.map(String.init) else { return [] }
    let matches = passages.compactMap { passage -> (passage: Passage, isProperty: Bool)? in
      guard let declaration = passage.declarations.first(where: { $0.name == base }) else { return nil }
      let signature = passage.code.joined().prefix { $0 != "{" }
      return parts.dropFirst().allSatisfy { signature.contains($0) } ? (passage, declaration.isProperty) : nil
    }
    return (matches.filter { !$0.isProperty } + matches.filter(\.isProperty)).map(\.passage)
  }

  private mutating func read(_ line: String, at number: Int, declaring declarations: [Declaration]) {
    let trimmed = line.trimmed
    if trimmed.hasPrefix("// MARK:") {
      passages.append(Passage(title: trimmed.dropFirst("// MARK:".count).trimmed))
    } else if trimmed.hasPrefix("///") || line.hasPrefix("//") {
      if !passages[passages.count - 1].code.isEmpty { passages.append(Passage()) }
      let comment = trimmed.drop { $0 == "/" }
      passages[passages.count - 1].comment.append(String(comment.first == " " ? comment.dropFirst() : comment))
    } else {
      // A function without a comment has a passage too, so that it can be linked to.
      let previous = passages[passages.count - 1].code.last
      let beginsFunction = previous == "" && line.indentation.count <= 2 && declarations.first?.keyword == "func"
      if beginsFunction || trimmed.hasPrefix("@Test(") && previous != nil { passages.append(Passage()) }
      guard !trimmed.isEmpty || !passages[passages.count - 1].code.isEmpty else { return }
      if passages[passages.count - 1].code.isEmpty { passages[passages.count - 1].line = number }
      passages[passages.count - 1].code.append(line)
      passages[passages.count - 1].declarations += declarations
    }
  }
}

extension AnnotatedFile.Passage {
  /// Appends a solution. Its comments stay in the code, so that they are folded with it.
  fileprivate mutating func add(_ solution: ArraySlice<String>, asSolutionOf hole: String) {
    holes.append(AnnotatedFile.Hole(number: hole, lines: code.count..<(code.count + solution.count)))
    code += solution
  }

  /// Whether the passage contains nothing but imports.
  fileprivate var onlyImports: Bool { comment.isEmpty && code.allSatisfy { $0.isEmpty || $0.contains("import ") } }

  fileprivate var withoutTrailingBlankLines: Self {
    var passage = self
    while passage.code.last?.isEmpty == true { passage.code.removeLast() }
    return passage
  }
}
