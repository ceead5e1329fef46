import KnownBugs

/// Bugs whose edits are in different places of the sources, so that they can be compiled together.
///
/// Hundreds of bugs make a dozen groups. If a group compiles, each of its bugs does; if not, its halves are compiled.
struct BugGroup: Sendable {
  private(set) var entries: [Zoo.Entry] = []
  /// The files that the bugs change, with their text when it has all of them.
  private(set) var texts: [String: String] = [:]

  /// Distributes bugs among as few groups as a simple search finds: each joins the first that has room for its edits.
  /// Files that hold no bug are left out.
  static func groups(of entries: [Zoo.Entry], in zoo: Zoo) -> [BugGroup] {
    var groups: [BugGroup] = []
    for entry in entries {
      guard let bug = try? entry.bug.get() else { continue }
      if groups.indices.contains(where: { groups[$0].add(entry, bug, in: zoo) }) { continue }
      var group = BugGroup()
      if group.add(entry, bug, in: zoo) { groups.append(group) }
    }
    return groups
  }

  /// Adds a bug, unless the others have changed the lines that it is to change.
  private mutating func add(_ entry: Zoo.Entry, _ bug: Bug, in zoo: Zoo) -> Bool {
    guard let texts = try? zoo.edited(bug, after: texts) else { return false }
    self.texts = texts
    entries.append(entry)
    return true
  }
}
