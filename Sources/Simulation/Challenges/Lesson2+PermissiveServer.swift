import LogReplication
import Vocabulary

/// Lesson 2's server, with a log and a commit index that a flaw can change.
///
/// It also lets a leader overwrite a committed entry, where the lesson's server would fail an assertion.
struct PermissiveServer: ReplicatedLog {
  private var server: ReplicatingServer
  private var commitIndex = Index.zero
  private let id: ServerID
  private let configuration: Configuration
  private let settings: Settings

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (Self, [Effect]) {
    let (server, effects) = ReplicatingServer.boot(id, in: configuration, settings: settings, from: disk)
    return (Self(server: server, id: id, configuration: configuration, settings: settings), effects)
  }

  var persistent: PersistentState { server.persistent }

  var status: Status {
    var status = server.status
    status.commitIndex = commitIndex
    return status
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    if case .appendEntries(let request) = message, accepts(request) {
      let committed = persistent.entries.prefix(Int(commitIndex.number)).dropFirst(Int(request.previous.index.number))
      if zip(committed, request.entries).contains(where: !=) { truncate(after: request.previous.index) }
    }
    return applyingOnce(server.receive(message, from: sender))
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { applyingOnce(server.timerFired(timer)) }

  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    let (answer, effects) = server.propose(command)
    return (answer, applyingOnce(effects))
  }

  /// Returns whether a request passes the checks of its term and its previous entry.
  func accepts(_ request: AppendEntries) -> Bool {
    let previous = Int(request.previous.index.number)
    let previousTerm = previous == 0 ? .zero : persistent.entries.dropFirst(previous - 1).first?.term
    return request.term >= status.term && previousTerm == request.previous.term
  }

  /// Restarts the wrapped server with a shorter log. Call it only just before a request that the server accepts.
  mutating func truncate(after index: Index) {
    var disk = DiskImage(savedState: persistent)
    disk.savedState.entries.removeSubrange(Int(index.number)...)
    (server, _) = ReplicatingServer.boot(id, in: configuration, settings: settings, from: disk)
    commitIndex = min(commitIndex, index)
  }

  /// Raises the commit index, and returns the effects that apply the entries up to it.
  mutating func commit(through index: Index) -> [Effect] {
    guard index > commitIndex else { return [] }
    defer { commitIndex = index }
    return (commitIndex.next...index).map { .apply(persistent.entries[Int($0.number) - 1], at: $0) }
  }

  /// Drops the effects that apply an entry again, because the wrapped server's commit index was behind.
  private mutating func applyingOnce(_ effects: [Effect]) -> [Effect] {
    effects.flatMap { if case .apply(_, let index) = $0 { commit(through: index) } else { [$0] } }
  }
}
