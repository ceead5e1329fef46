import Console

@testable import Course
@testable import author

/// Finds code that repeats a solution with some names changed, which `LeakCheck` misses because it compares lines.
///
/// A near copy is a sequence of tokens that has the solution's punctuation and most of its names. It must include a
/// comparison, because a solution that only calls an API resembles every other caller. This is a heuristic, so only
/// tests use it, and it never stops an instructor from generating a student repository (a `Handout`).
struct NearCopyCheck {
  /// A near copy covers three quarters of a solution's tokens, clamped to `minLength...sufficientLength`.
  private static let minLength = 7
  private static let sufficientLength = 24
  /// A single comparison of at most this many tokens, such as `term(at: index) == term`, is a common idiom.
  private static let maxIdiomLength = 8

  /// The comparisons in the solutions, indexed by each of their operands.
  private var comparisons: [String: [(hole: String, solution: [Token], index: Int)]] = [:]

  /// Collects the solutions between the hole markers in `sources`.
  init(of sources: [String]) {
    for source in sources {
      let lines = source.lines
      for markedHole in HoleMarkers(in: source).holes {
        let solution = Token.all(in: lines[markedHole.lines].joined(separator: "\n"))
        guard solution.count > Self.maxIdiomLength || solution.count(where: { $0.kind == .comparison }) > 1 else {
          continue
        }
        for (key, index) in Self.comparisons(in: solution) {
          comparisons[key, default: []].append((markedHole.hole, solution, index))
        }
      }
    }
  }

  /// Returns the first near copy of each solution in a file.
  func copies(in file: Handout.File) -> [LeakCheck.Leak] {
    let tokens = Token.all(in: file.text)
    var copies: [LeakCheck.Leak] = []
    for (key, index) in Self.comparisons(in: tokens) {
      for (hole, solution, solutionIndex) in comparisons[key, default: []] {
        guard Self.isCopy(tokens, at: index, of: solution, at: solutionIndex),
          !copies.contains(where: { $0.hole == hole })
        else { continue }
        let line = tokens[index].line
        copies.append(.init(path: file.path, line: line, hole: hole, quotation: file.text.lines[line - 1].trimmed))
      }
    }
    return copies
  }

  /// Returns each comparison twice: keyed by its operator with the token before it, and with the token after it.
  private static func comparisons(in tokens: [Token]) -> [(key: String, index: Int)] {
    tokens.indices.dropFirst().dropLast().filter { tokens[$0].kind == .comparison }.flatMap { index in
      let leftKey: String = tokens[index - 1].text + tokens[index].text
      let rightKey: String = tokens[index].text + tokens[index + 1].text
      return [(key: leftKey, index: index), (key: rightKey, index: index)]
    }
  }

  /// Aligns two comparisons and extends the match in both directions.
  private static func isCopy(_ tokens: [Token], at index: Int, of solution: [Token], at solutionIndex: Int) -> Bool {
    let matchesBefore = zip(tokens[..<index].reversed(), solution[..<solutionIndex].reversed()).prefix {
      $0.resembles($1)
    }
    let matchesAfter = zip(tokens[index...], solution[solutionIndex...]).prefix { $0.resembles($1) }
    guard matchesBefore.count + matchesAfter.count >= max(minLength, min(solution.count * 3 / 4, sufficientLength))
    else {
      return false
    }
    let names = (matchesBefore + matchesAfter).filter { $0.0.kind == .name }
    return 2 * names.count { $0.text == $1.text } > names.count
  }
}

/// A name, a comparison operator or other punctuation. A path such as `log.last.index` counts as its last name.
private struct Token {
  enum Kind { case name, comparison, punctuation, space }

  let kind: Kind
  let text: String
  /// The line, counted from 1.
  let line: Int

  private static let kinds: [Kind] = (UInt8.min...UInt8.max).map { byte in
    switch Unicode.Scalar(byte) {
    case "a"..."z", "A"..."Z", "0"..."9", "_", "$": .name
    case "<", ">", "=", "!": .comparison
    case "!"..."~": .punctuation
    default: .space
    }
  }

  func resembles(_ other: Token) -> Bool { kind == .name ? other.kind == .name : text == other.text }

  /// Splits a text into tokens and skips line comments. It scans bytes, for speed.
  static func all(in text: String) -> [Token] {
    let newline = UInt8(ascii: "\n")
    let slash = UInt8(ascii: "/")
    let dot = UInt8(ascii: ".")
    return (Array(text.utf8) + [newline]).withUnsafeBufferPointer { [kinds] bytes in
      var tokens: [Token] = []
      var end = 0
      var line = 1
      while end < bytes.count {
        let start = end
        let kind = kinds[Int(bytes[end])]
        end += 1
        switch kind {
        case .space:
          if bytes[start] == newline { line += 1 }
          continue
        case .punctuation where bytes[start] == slash && bytes[end] == slash:
          while bytes[end] != newline { end += 1 }
          continue
        case .punctuation: break
        case .comparison: while case .comparison = kinds[Int(bytes[end])] { end += 1 }
        case .name: while case .name = kinds[Int(bytes[end])] { end += 1 }
        }
        if case .name = kind, bytes[end] == dot, case .name = kinds[Int(bytes[end + 1])] {
          end += 1
          continue
        }
        let text = String(decoding: UnsafeBufferPointer(rebasing: bytes[start..<end]), as: UTF8.self)
        tokens.append(Token(kind: text == "=" || text == "!" ? .punctuation : kind, text: text, line: line))
      }
      return tokens
    }
  }
}
