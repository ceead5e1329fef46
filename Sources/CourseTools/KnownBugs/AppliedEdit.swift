import Console
import Course

/// A file with one edit of a known bug applied.
///
/// Comments play no part in matching, so rewording one cannot invalidate a bug. They stay in the file, where a gap
/// would give the bug away in `lab hunt`. Only a deleted line takes its comments with it.
struct AppliedEdit {
  private(set) var text = ""
  /// The 1-based line of the first change in the original file.
  private(set) var originalLine = 1
  /// The 1-based lines of `text` that are new, or the position of the missing ones.
  private(set) var changedLines = 1...1

  /// Throws unless the text to find occurs exactly once.
  init(_ edit: Bug.Edit, in source: String) throws {
    var code = UncommentedCode(source)
    var places = code.text.byteRanges(of: UncommentedCode(edit.find).text)
    var replacement = UncommentedCode(edit.replacement).text
    // An instructor's own bug may depend on a comment to identify its place.
    if places.count != 1, source.byteRanges(of: edit.find).count == 1 {
      code = UncommentedCode(verbatim: source)
      places = source.byteRanges(of: edit.find)
      replacement = edit.replacement
    }
    guard places.count == 1 else {
      let line = edit.find.trimmed.lines.first ?? ""
      throw CommandError.failed(
        "\"\(line)\" … occurs \(counted(places.count, "time")) in \(edit.file); it must occur exactly once")
    }
    var edited = code.text
    edited.replaceSubrange(places[0], with: replacement)
    merge((edited + "\n").lines, withCommentsOf: code)
  }

  private mutating func merge(_ new: [Substring], withCommentsOf code: UncommentedCode) {
    let old = (code.text + "\n").lines
    let start = zip(old, new).prefix { $0 == $1 }.count
    let rest = zip(old[start...].reversed(), new[start...].reversed()).prefix { $0 == $1 }.count
    let changed = Self.origins(of: new[start...].dropLast(rest), in: old[start...].dropLast(rest))
    let origins: [Int?] =
      old.indices.prefix(start).map(Optional.some) + changed + old.indices.suffix(rest).map(Optional.some)
    let lines = zip(new, origins).map { line, origin in origin.map { code.commenting(line, like: $0) } ?? String(line) }
    text = lines.joined(separator: "\n")

    func lineCount(ofFirst count: Int) -> Int { (lines.prefix(count).joined(separator: "\n") + "\n").lines.count }
    let unchanged = start == 0 ? 0 : lineCount(ofFirst: start)
    originalLine = unchanged + code.leadingComments[start, default: ""].lines.count + 1
    changedLines =
      changed.isEmpty
      ? unchanged + 1...unchanged + 1 : lineCount(ofFirst: start + 1)...lineCount(ofFirst: start + changed.count)
  }

  /// For each new line, the index of the old line that it equals or replaces; nil if it is inserted.
  private static func origins(of new: ArraySlice<Substring>, in old: ArraySlice<Substring>) -> [Int?] {
    var origins: [Int?] = []
    var removed = old.startIndex..<old.startIndex
    for row in Alignment(old.map { $0.trimmed }, new.map { $0.trimmed }).rows {
      let next = removed.upperBound
      if row.isSame {
        origins.append(next)
        removed = next + 1..<next + 1
      } else if row.right == nil {
        removed = removed.lowerBound..<next + 1
      } else {
        origins.append(removed.popFirst())
      }
    }
    return origins
  }
}
