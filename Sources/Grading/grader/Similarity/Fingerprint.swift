import Course

/// What two texts have in common although names, comments, spaces and the order of functions differ: hashes of short
/// rows of words, a few of each stretch of the text (Schleimer, Wilkerson and Aiken, "Winnowing", 2003).
struct Fingerprint {
  private(set) var marks: Set<UInt64> = []

  /// How many words in a row make a mark.
  private static let rowLength = 16
  /// Of so many rows one after the other, one leaves a mark. So a common stretch of both lengths together is seen for
  /// certain.
  private static let window = 8

  init(of text: String) {
    let words = Self.words(of: text)
    guard words.count >= Self.rowLength else { return }
    let rows = (0...words.count - Self.rowLength).map { start in
      words[start..<start + Self.rowLength].reduce(14_695_981_039_346_656_037) { ($0 ^ $1) &* 1_099_511_628_211 }
    }
    for start in 0...max(0, rows.count - Self.window) {
      if let least = rows[start..<min(rows.count, start + Self.window)].min() { marks.insert(least) }
    }
  }

  init(of texts: some Sequence<String>) {
    for text in texts { marks.formUnion(Fingerprint(of: text).marks) }
  }

  /// The words of Swift code, as numbers: signs and keywords stand for themselves, and all names, numbers and texts for
  /// one word each.
  private static func words(of text: String) -> [UInt64] {
    var words: [UInt64] = []
    for match in text.matches(of: /\/\/.*|"[^"\n]*"|[0-9][0-9a-zA-Z_.]*|[A-Za-z_][A-Za-z0-9_]*|[^\s\w]/) {
      let word = match.0
      guard !word.hasPrefix("//"), let first = word.utf8.first else { continue }
      let isName = word.first?.isLetter == true || first == UInt8(ascii: "_")
      switch first {
      case _ where isName && !keywords.contains(word): words.append(1)
      case UInt8(ascii: "0")...UInt8(ascii: "9"): words.append(2)
      default: words.append(word.utf8.reduce(3) { $0 &* 257 &+ UInt64($1) })
      }
    }
    return words
  }

  private static let keywords: Set<Substring> = [
    "case", "default", "else", "for", "func", "guard", "if", "in", "init", "let", "mutating", "nil", "return", "self",
    "struct", "switch", "throw", "try", "var", "where", "while",
  ]
}
