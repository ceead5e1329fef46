import Console

/// A brace without a partner, located by the indentation of the code.
///
/// The compiler notices a missing brace only at the end of the file, after many errors about correct lines.
struct UnmatchedBrace {
  let line: Int
  let column: Int
  let isOpening: Bool
  /// The indentation of the brace's line.
  private let indentation: Int
  private let source: Substring

  /// Returns the brace that most likely lacks a partner, or nil if there are as many of each kind.
  static func find(in code: String) -> UnmatchedBrace? {
    let braces = Tokenizer.tokens(of: code).filter { $0 == "{" || $0 == "}" }.map { UnmatchedBrace($0, in: code) }
    let surplus = 2 * braces.count(where: \.isOpening) - braces.count
    guard surplus != 0 else { return nil }
    var open: [UnmatchedBrace] = []
    for brace in braces {
      guard !brace.isOpening else {
        open.append(brace)
        continue
      }
      guard let partner = open.popLast() else { return brace }
      if surplus < 0, brace.startsLine, brace.indentation > partner.indentation { return brace }
      // The last line of a wrapped condition is indented too, so the brace must also align with the enclosing block.
      let closesOuterBlock = brace.indentation < partner.indentation && brace.indentation <= open.last?.indentation ?? 0
      if surplus > 0, closesOuterBlock { return partner }
    }
    return open.last
  }

  /// Formats the brace as a compiler error.
  func error(in path: String) -> String {
    """
    \(path):\(line):\(column): error: \(isOpening ? "missing '}'" : "missing '{' or extra '}'")
    \(line) | \(source)
    Judging by the indentation, this '\(isOpening ? "{' is never closed" : "}' closes nothing").
    """
  }

  private var startsLine: Bool { column == source.indentation.count + 1 }

  private init(_ token: Token, in code: String) {
    let precedingCode = code[..<token.range.lowerBound]
    let start = precedingCode.lastIndex(where: \.isNewline).map(code.index(after:)) ?? code.startIndex
    line = precedingCode.utf8.count { $0 == UInt8(ascii: "\n") } + 1
    column = precedingCode[start...].count + 1
    isOpening = token == "{"
    source = code[start...].prefix { !$0.isNewline }
    indentation = source.indentation.reduce(0) { $0 + ($1 == "\t" ? 4 : 1) }
  }
}

extension CompilerOutput {
  /// Reduces the errors that are shown to one, if the compiler has found unbalanced braces.
  mutating func locateUnmatchedBrace(in checkout: Checkout) {
    // An unterminated string or comment hides braces, and a missing opening brace has a precise error of its own.
    let cause = errors.first { $0.starts(with: /.*: error: (unterminated |expected '\{')/) }
    guard let heading = headings.first(where: { $0.contains(/error: (expected|extraneous) '\}'/) }) else { return }
    let path = String(heading.prefix { $0 != ":" })
    braceError = cause ?? (try? checkout.text(of: path)).flatMap(UnmatchedBrace.find)?.error(in: path)
  }
}
