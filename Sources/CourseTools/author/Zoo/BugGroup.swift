import KnownBugs

/// A set of bugs whose edits do not overlap, so that they can be compiled together.
///
/// If a group compiles, each of its bugs is assumed to compile. Otherwise, the group is bisected.
struct BugGroup: Sendable {
  private(set) var entries: [Zoo.Entry] = []
  /// The contents of the edited files, with all of the group's bugs applied.
  private(set) var texts: [String: String] = [:]

  /// Groups bugs greedily: each joins the first group that it does not conflict with. Invalid entries are skipped.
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

  /// Adds a bug, unless the group has already changed the lines that it edits.
  private mutating func add(_ entry: Zoo.Entry, _ bug: Bug, in zoo: Zoo) -> Bool {
    guard let texts = try? zoo.edited(bug, after: texts) else { return false }
    self.texts = texts
    entries.append(entry)
    return true
  }
}
