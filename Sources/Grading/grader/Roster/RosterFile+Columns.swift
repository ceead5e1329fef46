import Console

extension RosterFile {
  /// The column that the settings name.
  func column(_ heading: String) throws -> Int {
    let exact = headings.indices.filter { headings[$0].trimmed == heading.trimmed }
    let found = exact.isEmpty ? headings.indices.filter { headings[$0].key == heading.key } : exact
    guard let column = found.first else { throw missing(heading) }
    guard found.count == 1 else {
      throw CommandError.usage("\(name) has \(found.count) columns named \(heading.quoted)")
    }
    return column
  }

  func missing(_ heading: String) -> CommandError {
    .usage(
      "the settings name the column \(heading.quoted), but \(name) only has \(listed(headings.map(\.quoted)))"
        + Spelling.suggestion(for: heading, among: headings).singleLine)
  }

  /// The column whose heading fits a role, if there is one. Several are refused.
  func onlyColumn(for role: String, where fits: (String) -> Bool) throws -> Int? {
    let found = headings.indices.filter { fits(headings[$0]) }
    guard found.count <= 1 else { throw ambiguity(of: found.map { headings[$0] }, for: role) }
    return found.first
  }

  /// The error for headings that may or may not fit a role.
  func ambiguity(of candidates: [String], for role: String) -> CommandError {
    .usage(
      "\(name): \(candidates.map(\.quoted).joined(separator: " or ")) may be the \(role) column. Name it in the"
        + " settings, as in { \"columns\": { \"\(role)\": \(candidates[0].quoted) } }, or use null if there is none"
    )
  }
}
