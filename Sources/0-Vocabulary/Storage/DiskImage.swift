/// The contents of a server's disk at startup: everything that survived the last crash.
public struct DiskImage: Hashable, Sendable {
  /// The state saved by the host, if the server does not write to disk itself (lessons 1 and 2).
  public var savedState: PersistentState
  /// The files that the server wrote, keyed by name (lesson 3 and later).
  public var files: [String: [UInt8]]

  /// Creates a disk image. The default is the empty disk of a new server.
  public init(savedState: PersistentState = PersistentState(), files: [String: [UInt8]] = [:]) {
    self.savedState = savedState
    self.files = files
  }
}

/// Figure 2's "persistent state on all servers".
public struct PersistentState: Hashable, Sendable {
  /// The latest term the server has seen: the paper's `currentTerm`.
  public var term: Term
  /// The candidate that the server voted for in this term: the paper's `votedFor`.
  public var vote: ServerID?
  /// The snapshot that replaces the compacted prefix of the log, if any (lesson 4 and later).
  public var snapshot: Snapshot?
  /// The log entries that follow `base`.
  public var entries: [Entry]

  /// Creates a persistent state. The default is the state of a new server.
  public init(term: Term = .zero, vote: ServerID? = nil, snapshot: Snapshot? = nil, entries: [Entry] = []) {
    self.term = term
    self.vote = vote
    self.snapshot = snapshot
    self.entries = entries
  }

  /// The position just before the first element of `entries`.
  public var base: LogPosition { snapshot?.last ?? .origin }
}

extension PersistentState: CustomStringConvertible {
  /// A short description of the state.
  public var description: String {
    let log = entries.isEmpty ? "an empty log" : "a log with terms \(entries.map { $0.term })"
    let beginning = snapshot.map { " after a snapshot through \($0.last)" } ?? ""
    return "term \(term), \(vote.map { "a vote for \($0)" } ?? "no vote"), and \(log)\(beginning)"
  }
}
