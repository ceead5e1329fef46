import Console

/// The statement in a test that called the student's code, and the values of the variables that it uses.
struct TestCall: Equatable {
  /// The statement's lines, preceded by the declarations of its variables.
  var lines: [String] = []
  /// The values of the test's loop variables, such as `index = 3`.
  var values: [String] = []

  var text: String {
    func block(_ lines: [String]) -> String { lines.map { "  \($0)" }.joined(separator: "\n") }
    return block(lines) + (values.isEmpty ? "" : "\nwith\n\(block(values))")
  }
}

extension TestCall {
  private static let maxValueLength = 240

  /// Extracts the call that starts at a 1-based line of a source file.
  ///
  /// - Parameters:
  ///   - cases: the loop values that the suite recorded with `tracked`, or its alias `noted`.
  ///   - read: returns the contents of a file that `cases` refers to.
  init(at line: Int, in text: String, cases: [String], read: (String) -> String?) {
    let all = text.lines.map(String.init)
    guard all.indices.contains(line - 1) else {
      self.init()
      return
    }
    let statement = Self.statement(in: all[(line - 1)...])
    let names = Set(statement.flatMap(Self.names))
    let functionStart = all[..<(line - 1)].lastIndex { $0.hasPrefix("  func ") } ?? line - 1
    let precedingLines = functionStart..<(line - 1)
    let declarations = names.compactMap { name in
      precedingLines.last { index in
        let firstWords = Array(Self.names(in: all[index]).prefix(2))
        return firstWords == ["let", name] || firstWords == ["var", name]
      }
    }
    self.init(
      lines: declarations.sorted().flatMap { Self.statement(in: all[$0...]) + ["…"] } + statement,
      values: cases.flatMap { Self.values(of: $0, read) })
  }

  /// The first line, and any further lines up to the end of its brackets.
  private static func statement(in lines: ArraySlice<String>) -> [String] {
    var statement: [String] = []
    var depth = 0
    for line in lines.prefix(4) {
      statement.append((statement.isEmpty ? "" : "  ") + line.trimmed)
      depth += line.count { "([".contains($0) } - line.count { ")]".contains($0) }
      if depth <= 0 { break }
    }
    return statement
  }

  private static func names(in code: String) -> [String] {
    code.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init)
  }

  /// Pairs the values that the suite recorded for a loop with the variable names in the loop's source line.
  private static func values(of record: String, _ read: (String) -> String?) -> [String] {
    let fields = record.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
    guard fields.count >= 3, let line = Int(fields[1]), line > 0,
      let pattern = read(fields[0])?.lines.dropFirst(line - 1).first?.firstMatch(
        of: /for (.+?)(?::.*)? in (?:tracked|noted)/)?.1
    else { return [] }
    let names = names(in: String(pattern))
    let parts = fields.dropFirst(3)
    let pairs = names.count == parts.count ? Array(zip(names, parts)) : [(String(pattern), fields[2])]
    return pairs.filter { name, _ in name != "_" }.map { "\($0) = \($1.shortened(to: maxValueLength))" }
  }
}
