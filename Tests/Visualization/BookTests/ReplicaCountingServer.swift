import LogReplication
import Vocabulary

/// Lesson 2's server without the rule of §5.4.2: as leader, it commits any entry that a majority stores, whatever the
/// entry's term. It produces the recording of Figure 8 without the rule.
struct ReplicaCountingServer: ReplicatedLog {
  private var server: ReplicatingServer
  private var commitIndex = Index.zero

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (Self, [Effect]) {
    let (server, effects) = ReplicatingServer.boot(id, in: configuration, settings: settings, from: disk)
    return (Self(server: server), effects)
  }

  var persistent: PersistentState { server.persistent }

  var status: Status {
    var status = server.status
    status.commitIndex = commitIndex
    return status
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    committing(after: server.receive(message, from: sender))
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { committing(after: server.timerFired(timer)) }

  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    let (answer, effects) = server.propose(command)
    return (answer, committing(after: effects))
  }

  /// Replaces the wrapped server's commit decisions with those of a leader that only counts replicas.
  private mutating func committing(after effects: [Effect]) -> [Effect] {
    let status = server.status
    let stored = (status.followers.map(\.matchIndex) + [status.last.index]).sorted()
    let decided = status.isLeader ? stored[(stored.count - 1) / 2] : status.commitIndex
    var result: [Effect] = []
    while commitIndex < decided {
      commitIndex = commitIndex.next
      result.append(.apply(persistent.entries[Int(commitIndex.number) - 1], at: commitIndex))
    }
    return result + effects.compactMap(adjusted)
  }

  private func adjusted(_ effect: Effect) -> Effect? {
    switch effect {
    case .apply: nil
    case .send(.appendEntries(let old), let follower):
      .send(
        .appendEntries(
          AppendEntries(
            term: old.term, number: old.number, previous: old.previous, entries: old.entries, commitIndex: commitIndex)),
        to: follower)
    default: effect
    }
  }
}
