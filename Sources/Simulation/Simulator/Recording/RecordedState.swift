import Vocabulary

/// The last recorded state of a server. A recording compares against it to write only the changes.
struct RecordedState: Hashable, Sendable {
  let view: ServerView
  let entries: [Entry]
  let details: [Presentation.Field]

  private var firstIndex: Int { min(view.base.index.intValue, .max / 2) + 1 }

  /// Returns a line with the changes since `earlier`, or nil if there are none.
  func line(for id: ServerID, since earlier: RecordedState?, _ presentation: Presentation?) -> JSONLine? {
    guard self != earlier else { return nil }
    let before = earlier?.view
    var line = JSONLine("state", by: id)
    if view.term != before?.term { line = line.with("term", view.term.number) }
    if before == nil || view.vote != before?.vote { line = line.with("vote", view.vote) }
    if view.role != before?.role { line = Self.line(line, with: view.role) }
    if view.commitIndex != before?.commitIndex { line = line.with("commit", view.commitIndex.number) }
    if view.followers != before?.followers {
      line = line.with("followers") { line in
        for follower in view.followers {
          line.list {
            $0.name(.server(follower.id))
            $0.number(follower.matchIndex.number)
            $0.number(follower.nextIndex.number)
          }
        }
      }
    }
    if view.configuration != before?.configuration, let configuration = view.configuration {
      line = line.with("configuration", configuration.description)
        .with("voters") { line in for group in configuration.groups { line.list { $0.names(of: group) } } }
        .with("learners") { $0.names(of: configuration.learners) }
    }
    if view.isSticky != before?.isSticky ?? false { line = line.with("sticky", view.isSticky) }
    if view.base != before?.base {
      line = line.with("base") {
        $0.number(view.base.index.number)
        $0.number(view.base.term.number)
      }
    }
    if details != earlier?.details ?? [] {
      line = line.with("details", details.map { [$0.label, $0.text] })
    }
    if entries == earlier?.entries, view.base == before?.base { return line }
    return self.line(line, withLogSince: earlier, presentation)
  }

  private static func line(_ line: consuming JSONLine, with role: Role) -> JSONLine {
    switch role {
    case .follower(let leader): line.with("role", "follower").with("leader", leader)
    case .candidate(let votes):
      line.with("role", "candidate").with("votes") { $0.names(of: votes) }
    case .leader: line.with("role", "leader")
    }
  }

  /// Adds the last index of the unchanged log prefix, and the term, content and label of each entry after it.
  private func line(_ line: consuming JSONLine, withLogSince earlier: RecordedState?, _ presentation: Presentation?)
    -> JSONLine
  {
    let kept = lastCommonIndex(with: earlier)
    let added = entries[(kept + 1 - firstIndex)...]
    let contents = zip(added, (kept + 1)...).map { Self.contents(of: $0, at: $1) }
    return line.with("kept", kept).with("contents", contents).with("added") { line in
      for entry in added {
        line.list {
          $0.number(entry.term.number)
          $0.string(entry.content.description)
          if let label = presentation?.entryLabel(entry) { $0.string(label) }
        }
      }
    }
  }

  /// The entry's kind, followed by its command if that is short text.
  private static func contents(of entry: Entry, at index: Int) -> [String] {
    switch entry.content {
    case .noop: return ["noop"]
    case .configuration(let configuration): return [configuration.isJoint ? "joint" : "configuration"]
    case .command(let bytes):
      // An entry of a prepared log contains its own position, which its cell already shows.
      guard let label = bytes.label, label != "\(entry.term).\(index)" else { return ["command"] }
      return ["command", label]
    }
  }

  private func lastCommonIndex(with earlier: RecordedState?) -> Int {
    guard let earlier else { return firstIndex - 1 }
    var index = max(firstIndex, earlier.firstIndex)
    let end = min(firstIndex + entries.count, earlier.firstIndex + earlier.entries.count)
    guard index <= end else { return firstIndex - 1 }
    while index < end, entries[index - firstIndex] == earlier.entries[index - earlier.firstIndex] { index += 1 }
    return index - 1
  }
}
