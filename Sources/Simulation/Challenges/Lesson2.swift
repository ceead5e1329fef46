import LogReplication
import Vocabulary

extension Flaw {
  static var lesson2: [Flaw] {
    let lesson = Lesson(correct: Correct.erased)
    return [
      Flaw("2-longest-log", LongestLog.self, in: lesson), Flaw("2-truncation", EagerTruncation.self, in: lesson),
      Flaw("2-figure-8", ReplicaCounting.self, in: lesson),
    ]
  }
}

private struct Correct: ServerWrapper { var server: ReplicatingServer }

/// Compares a candidate's log with its own by length alone.
private struct LongestLog: ServerWrapper {
  var server: PermissiveServer

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    guard case .requestVote(let request) = message else { return server.receive(message, from: sender) }
    let last = LogPosition(term: status.last.term, index: request.last.index)
    return server.receive(.requestVote(RequestVote(term: request.term, last: last)), from: sender)
  }
}

/// Deletes whatever follows the entries of a request, even if nothing conflicts.
private struct EagerTruncation: ServerWrapper {
  var server: PermissiveServer

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    if case .appendEntries(let request) = message, server.accepts(request), request.lastIndex < status.last.index {
      server.truncate(after: request.lastIndex)
    }
    return server.receive(message, from: sender)
  }
}

/// As leader, commits any entry that a majority stores, whatever the entry's term.
struct ReplicaCounting: ServerWrapper {
  var server: PermissiveServer

  mutating func altering(_ effects: [Effect]) -> [Effect] {
    guard status.isLeader else { return effects }
    let stored = (status.followers.map { $0.matchIndex } + [status.last.index]).sorted()
    let applied = server.commit(through: stored[(stored.count - 1) / 2])
    return applied + effects.map(announcingCommitIndex)
  }

  private func announcingCommitIndex(_ effect: Effect) -> Effect {
    guard case .send(.appendEntries(let old), let follower) = effect else { return effect }
    let request = AppendEntries(
      term: old.term, number: old.number, previous: old.previous, entries: old.entries, commitIndex: status.commitIndex)
    return .send(.appendEntries(request), to: follower)
  }
}
