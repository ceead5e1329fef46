import Console

/// A Swift file and its tokens.
package struct TokenizedFile {
  package let text: String
  let tokens: [Token]
  /// The checksum of the tokens, which is independent of comments and white space.
  let checksum: UInt32
  let lines: [Substring]

  init(_ text: String) {
    self.text = text
    tokens = Tokenizer.tokens(of: text)
    checksum = CRC32.of(Array(tokens.map(\.text).joined(separator: " ").utf8))
    lines = text.lines
  }

  /// Returns the index of the first token that starts at or after a 1-based line and a 1-based column in UTF-8 bytes.
  func firstToken(atLine line: Int, column: Int = 1) -> Int {
    guard lines.indices.contains(line - 1) else { return tokens.count }
    let position = text.utf8.index(lines[line - 1].startIndex, offsetBy: column - 1, limitedBy: text.endIndex)
    return tokens.partitioningIndex { $0.range.lowerBound >= position ?? text.endIndex }
  }

  /// Returns the 1-based line on which a token starts.
  func line(ofToken index: Int) -> Int { lines.partitioningIndex { $0.startIndex > tokens[index].range.lowerBound } }

  /// Returns the name of the type or extension of the function that is declared on a 1-based line.
  func typeName(atLine line: Int) -> String? {
    Declaration.cached(in: text).function(containing: line...line)?.owners.last
  }
}

/// The files of a checkout. Each is tokenized when it is first needed.
package final class TokenizedFiles {
  private let checkout: Checkout
  private var files: [String: TokenizedFile] = [:]

  package init(in checkout: Checkout) { self.checkout = checkout }

  /// The file at a path relative to the checkout, or nil if it cannot be read.
  package subscript(path: String) -> TokenizedFile? {
    if files[path] == nil { files[path] = (try? checkout.text(of: path)).map(TokenizedFile.init) }
    return files[path]
  }
}

extension Array {
  /// Finds the first element that satisfies a predicate by binary search. All later elements must satisfy it too.
  func partitioningIndex(where isInSecondPart: (Element) -> Bool) -> Int {
    var range = indices
    while !range.isEmpty {
      let middle = range.lowerBound + range.count / 2
      range = isInSecondPart(self[middle]) ? range.lowerBound..<middle : middle + 1..<range.upperBound
    }
    return range.lowerBound
  }
}
