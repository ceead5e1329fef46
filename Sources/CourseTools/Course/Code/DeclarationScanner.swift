import Console

/// Finds the declarations in Swift code. Only braces determine nesting, so a syntax error has little effect.
struct DeclarationScanner {
  /// A declaration whose end has not been reached. The numbers are positions of tokens.
  private struct Start {
    let attributes: Int
    let modifiers: Int
    let keyword: Int
    let isDisabled: Bool
  }

  private static let keywords = Declaration.typeKeywords.union([
    "func", "init", "deinit", "subscript", "var", "let", "case", "typealias", "associatedtype", "import",
  ])
  private static let modifiers: Set<Substring> = [
    "open", "public", "package", "internal", "fileprivate", "private", "static", "class", "final", "override",
    "required", "convenience", "mutating", "nonmutating", "borrowing", "consuming", "nonisolated", "indirect", "lazy",
    "weak", "unowned", "prefix", "postfix",
  ]
  /// After these tokens, a keyword is an argument label, or part of a pattern or an import.
  private static let continuations: Set<Substring> = ["(", ",", "if", "guard", "while", "for", "case", "import"]
  /// Bounds the work for a submission that nests types to any depth.
  private static let maxDepth = 32

  private let tokens: [Token]
  private let lines: [Substring]
  private var found: [Declaration] = []
  /// The types whose bodies are being scanned, outermost first.
  private var types: [(start: Start, name: String)] = []
  private var current: Start?
  /// The position after the last declaration that has ended.
  private var lastEnd = 0
  private var conditions = CompilationConditions()

  var declarations: [Declaration] { found.sorted { $0.introducer.startIndex < $1.introducer.startIndex } }

  init(_ code: String) {
    tokens = Tokenizer.tokens(of: code)
    lines = code.lines
    var index = 0
    while index < tokens.count { index = scan(at: index) }
    finish(before: index)
    while !types.isEmpty { leaveType(before: index) }
  }

  /// Handles a token outside of any function, and returns the position of the next such token.
  private mutating func scan(at index: Int) -> Int {
    switch tokens[index].text {
    case "{": return enterBraces(at: index)
    case "}":
      finish(before: index)
      leaveType(before: index + 1)
    case "#if", "#elseif", "#else", "#endif":
      finish(before: index)
      let condition = tokens[(index + 1)...].prefix(3).prefix { line(of: $0) == line(of: tokens[index]) }
      conditions.apply(tokens[index].text, condition: condition.map(\.text).joined())
    case _ where startsDeclaration(at: index):
      let start = start(ofKeyword: index)
      finish(before: start.attributes)
      current = start
    default: break
    }
    return index + 1
  }

  /// Starts to scan the body of a type, or skips any other braces.
  private mutating func enterBraces(at index: Int) -> Int {
    var rest = tokens[(index + 1)...]
    if let start = current, Declaration.typeKeywords.contains(tokens[start.keyword].text), types.count < Self.maxDepth {
      types.append((start, declaration(start, endingBefore: index).name))
      current = nil
    } else {
      _ = rest.takeEnclosed(by: "{", "}")
    }
    return rest.startIndex
  }

  private mutating func leaveType(before end: Int) {
    current = types.popLast()?.start
    finish(before: end)
  }

  private mutating func finish(before end: Int) {
    guard let start = current else { return }
    if tokens[start.keyword] != "import" { found.append(declaration(start, endingBefore: end)) }
    current = nil
    lastEnd = end
  }

  private func declaration(_ start: Start, endingBefore end: Int) -> Declaration {
    Declaration(
      attributes: tokens[start.attributes..<start.modifiers], introducer: tokens[start.modifiers...start.keyword],
      tokens: tokens[(start.keyword + 1)..<end], owners: types.map(\.name),
      lines: line(of: tokens[start.keyword])...line(of: tokens[end - 1]), isDisabled: start.isDisabled)
  }

  private func line(of token: Token) -> Int { lines.partitioningIndex { $0.startIndex > token.range.lowerBound } }
}

// MARK: The start of a declaration

extension DeclarationScanner {
  private func startsDeclaration(at index: Int) -> Bool {
    guard Self.keywords.contains(tokens[index].text), index + 1 < tokens.count else { return false }
    let next = tokens[index + 1]
    guard next != ":", index == 0 || !Self.continuations.contains(tokens[index - 1].text) else { return false }
    switch tokens[index].text {
    // `class` is also a modifier, and `actor` also a name.
    case "class", "actor":
      return next.kind == .identifier && !next.isKeyword && !next.text.hasPrefix(".") && !next.text.hasPrefix("@")
        && !Self.modifiers.contains(next.text)
    default: return true
    }
  }

  private func start(ofKeyword keyword: Int) -> Start {
    let modifiers = position(before: keyword) { Self.modifiers.contains(tokens[$0].text) }
    let attributes = position(before: modifiers) { index in
      // The name of an attribute may be qualified, as in `@Testing.Test`.
      tokens[index].text.hasPrefix("@") || index > 0 && tokens[index - 1] == "@Testing"
    }
    return Start(attributes: attributes, modifiers: modifiers, keyword: keyword, isDisabled: conditions.areFalse)
  }

  /// Steps back over the words that satisfy a predicate, each of which may have arguments in parentheses.
  private func position(before end: Int, over isIncluded: (Int) -> Bool) -> Int {
    let limit = current.map { $0.keyword + 2 } ?? lastEnd
    var start = end
    while true {
      var word = start - 1
      var depth = 0
      while word >= limit, depth > 0 || tokens[word] == ")" {
        if tokens[word] == ")" { depth += 1 }
        if tokens[word] == "(" { depth -= 1 }
        word -= 1
      }
      guard word >= limit, isIncluded(word) else { return start }
      start = word
    }
  }
}

/// The `#if` directives around a position. Only the conditions `true` and `false` are evaluated.
private struct CompilationConditions {
  private var blocks: [(isFalse: Bool, hasTrueBranch: Bool)] = []

  var areFalse: Bool { blocks.last?.isFalse ?? false }

  mutating func apply(_ directive: Substring, condition: String) {
    let hasTrueBranch = directive != "#if" && blocks.popLast()?.hasTrueBranch == true
    guard directive != "#endif" else { return }
    let isFalse = areFalse || hasTrueBranch || ["false", "!true"].contains(condition)
    blocks.append((isFalse, hasTrueBranch || ["true", "!false"].contains(condition)))
  }
}
