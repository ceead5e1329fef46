import Console
import Course

/// A file with one edit of a known bug applied.
///
/// Comments play no part in matching, so rewording one cannot invalidate a bug. They stay in the file, where a gap
/// would give the bug away in `lab hunt`. Only a deleted line takes its comments with it.
struct AppliedEdit {
  private typealias Line = UncommentedCode.Line

  let text: String
  /// The 1-based line of the first change in the original file.
  let originalLine: Int
  /// The 1-based lines of `text` that are new, or the position of the missing ones.
  let changedLines: ClosedRange<Int>

  /// Throws unless the text to find occurs exactly once.
  init(_ edit: Bug.Edit, in source: String) throws {
    let code = UncommentedCode.cached(source)
    let matches = code.text.byteRanges(of: UncommentedCode(edit.find).text)
    if matches.count == 1 {
      self.init(replacing: matches[0], in: code, with: UncommentedCode(edit.replacement).text)
      return
    }
    // An instructor's own bug may depend on a comment to identify its place.
    guard source.byteRanges(of: edit.find).count == 1, case let verbatim = UncommentedCode(source, isVerbatim: true),
      let match = verbatim.text.byteRanges(of: edit.find).first
    else {
      let line = edit.find.trimmed.lines.first ?? ""
      throw CommandError.failed(
        "\"\(line)\" … occurs \(counted(matches.count, "time")) in \(edit.file); it must occur exactly once")
    }
    self.init(replacing: match, in: verbatim, with: edit.replacement)
  }

  private init(replacing match: Range<String.Index>, in code: UncommentedCode, with replacement: String) {
    // The match is widened to whole lines.
    let first = code.lineIndex(at: match.lowerBound)
    let old = Array(code.lines[first...].prefix("\(code.text[match])\n".lines.count))
    let linePrefix = String(code.text[..<match.lowerBound].reversed().prefix { $0 != "\n" }.reversed())
    let lineSuffix = code.text[match.upperBound...].prefix { $0 != "\n" }
    let new = "\(linePrefix)\(replacement)\(lineSuffix)\n".lines

    let commented = Self.restoringComments(of: old, in: new)
    let head = code.source[..<old[0].leadingComments.startIndex]
    let tail = code.source[old[old.count - 1].trailingComment.endIndex...].dropLast()
    text = "\(head)\(commented.joined(separator: "\n"))\(tail)"

    let commonPrefix = zip(old, new).prefix { $0.code == $1 }.count
    let commonSuffix = zip(old[commonPrefix...].reversed(), new[commonPrefix...].reversed()).prefix { $0.code == $1 }
      .count
    originalLine = old[min(commonPrefix, old.count - 1)].number
    let linesAbove = first == 0 ? 0 : code.lines[first - 1].number
    func lastLine(ofFirst count: Int) -> Int {
      commented.prefix(count).reduce(linesAbove) { $0 + "\($1)\n".lines.count }
    }
    let start =
      commonPrefix + commonSuffix == new.count
      ? lastLine(ofFirst: commonPrefix) + 1 : lastLine(ofFirst: commonPrefix + 1)
    changedLines = start...max(start, lastLine(ofFirst: new.count - commonSuffix))
  }

  /// Gives each new line the comments of the old line that it equals or replaces.
  private static func restoringComments(of old: [Line], in new: [Substring]) -> [String] {
    var origins: [Line?] = []
    var remaining = old[...]
    var removed: ArraySlice<Line> = []
    for row in Alignment(old.map(\.code.trimmed), new.map(\.trimmed)).rows {
      if row.isSame {
        origins.append(remaining.removeFirst())
        removed = []
      } else if row.right == nil {
        removed.append(remaining.removeFirst())
      } else {
        origins.append(removed.popFirst())
      }
    }
    return zip(new, origins).map { line, origin in
      guard let origin, line == origin.code || !line.trimmed.isEmpty else { return String(line) }
      return "\(origin.leadingComments)\(line)\(origin.trailingComment)"
    }
  }
}
