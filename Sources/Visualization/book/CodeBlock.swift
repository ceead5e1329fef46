import Console
import Course

/// Consecutive passages that are shown as one listing.
///
/// A type's or a function's comment is set as prose above its code. Properties are too small for that, so they stay
/// together, with their comments in the code.
struct CodeBlock {
  private(set) var passages: [AnnotatedFile.Passage]

  var first: AnnotatedFile.Passage { passages[0] }

  /// The comment to show above the listing.
  var prose: [String] { first.isProperty && passages.count > 1 ? [] : first.comment }

  /// The text of each passage in the listing.
  var texts: [String] {
    passages.indices.map { i in
      let passage = passages[i]
      let comment = i == 0 && !prose.isEmpty ? [] : passage.comment
      let followsBlankLine = i > 0 && passages[i - 1].lines.upperBound + comment.count < passage.line
      let lines = comment.map { "\(passage.code[0].indentation)/// \($0)" } + passage.code
      return (followsBlankLine ? "\n" : "") + lines.joined(separator: "\n")
    }
  }

  /// Groups passages. One that the lesson's note explains begins a block, and one with a hole is a block by itself.
  static func all(in passages: ArraySlice<AnnotatedFile.Passage>, isExplained: (AnnotatedFile.Passage) -> Bool)
    -> [Self]
  {
    passages.reduce(into: []) { blocks, passage in
      if blocks.last?.accepts(passage) == true, !isExplained(passage) {
        blocks[blocks.count - 1].passages.append(passage)
      } else {
        blocks.append(CodeBlock(passages: [passage]))
      }
    }
  }

  private func accepts(_ next: AnnotatedFile.Passage) -> Bool {
    guard next.title == nil, next.holes.isEmpty, first.holes.isEmpty, !first.code.isEmpty else { return false }
    if next.comment.isEmpty { return !next.isTest }
    let isFunction = first.isTest || first.opening.map { !$0.isType && !$0.isProperty } == true
    return !isFunction && (next.isProperty || next.opening.map { $0.isType && !$0.owners.isEmpty } == true)
  }
}

extension AnnotatedFile.Passage {
  /// The declaration with which the code begins.
  fileprivate var opening: Declaration? {
    let attributeLines = code.prefix { $0.trimmed.hasPrefix("@") }.count
    return declarations.first { $0.lines.lowerBound <= line + attributeLines }
  }
  var isProperty: Bool { opening?.isProperty == true }
}
