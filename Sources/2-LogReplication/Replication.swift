import LeaderElection
import Vocabulary

/// A leadership: the leader brings its log to all followers, and knows what is committed (§5.3, §5.4.2).
///
/// It exists while the server leads. A later leadership starts without any of it, because the followers' logs have
/// changed since.
public struct Replication: Hashable, Sendable {
  /// The server that leads.
  public let leader: ServerID
  /// The term that it leads.
  public let term: Term
  /// What it knows of every follower's log, in the order of their identifiers.
  public private(set) var followers: [Progress]
  /// The number of the next request.
  private var nextNumber = RequestNumber.zero
  private let settings: ReplicationSettings

  /// The beginning of a leadership, with a log that ends at `last`.
  public init(
    by leader: ServerID, in term: Term, to others: ServerSet, after last: LogPosition, settings: ReplicationSettings
  ) {
    self.leader = leader
    self.term = term
    self.settings = settings
    followers = []
    setFollowers(others, after: last)
  }

  /// Replicates to exactly these servers from now on. What is known of those that stay is kept; with the others it
  /// starts after `last`, the end of the log.
  public mutating func setFollowers(_ others: ServerSet, after last: LogPosition) {
    followers = others.map { id in
      followers.first { $0.follower == id } ?? Progress(of: id, after: last, next: nextNumber)
    }
  }

  /// The servers that the leader replicates to.
  public var servers: ServerSet { followers.reduce(into: []) { $0.insert($1.follower) } }

  // MARK: Sending

  /// Sends every follower the entries that can be sent now, and commits those that can be committed: at once, if the
  /// leader is a quorum by itself.
  public mutating func replicate(_ log: inout Log, in configuration: Configuration, into effects: inout Effects) {
    for place in followers.indices { sendEntries(toFollowerAt: place, from: log, into: &effects) }
    log.commit(through: commitIndex(of: log, in: configuration), into: &effects)
  }

  private mutating func sendEntries(toFollowerAt place: Int, from log: Log, into effects: inout Effects) {
    while let request = followers[place].nextRequest(in: term, number: nextNumber, of: log, settings) {
      nextNumber = nextNumber.next
      effects.send(.appendEntries(request), to: followers[place].follower)
    }
  }

  /// Sends every follower a heartbeat.
  public mutating func sendHeartbeats(from log: Log, into effects: inout Effects) {
    for progress in followers {
      let heartbeat = progress.heartbeat(in: term, number: takeNumber(), of: log)
      effects.send(.appendEntries(heartbeat), to: progress.follower)
    }
  }

  /// Takes the number of the next request.
  public mutating func takeNumber() -> RequestNumber {
    defer { nextNumber = nextNumber.next }
    return nextNumber
  }

  // MARK: Replies

  /// Handles a follower's reply: it may commit entries, and may allow more to be sent to that follower.
  ///
  /// A reply of another term belongs to another leadership, even if that was this server's own. A server that the
  /// leader does not replicate to is ignored.
  public mutating func receive(
    _ reply: AppendEntries.Reply, from follower: ServerID, _ log: inout Log, in configuration: Configuration,
    into effects: inout Effects
  ) {
    // hole 2.12
    guard reply.term == term, let place = followers.firstIndex(where: { $0.follower == follower }) else { return }
    followers[place].receive(reply, log, next: nextNumber)
    log.commit(through: commitIndex(of: log, in: configuration), into: &effects)
    sendEntries(toFollowerAt: place, from: log, into: &effects)
    // end of hole 2.12
  }

  // MARK: What is committed

  /// The highest index that is committed: a quorum holds the entry there, *and it is of this term* (§5.4.2).
  ///
  /// That a quorum holds an entry of an earlier term does not commit it: a server without it can still be elected,
  /// since its log may be more up-to-date (Figure 8). Once a quorum holds an entry of the leader's own term, no such
  /// server can be elected, and all entries before it are committed too.
  public func commitIndex(of log: Log, in configuration: Configuration) -> Index {
    // hole 2.11: return log.commitIndex
    var highest = log.commitIndex
    if isCommitted(log.last.index, log, configuration) { highest = log.last.index }
    for progress in followers where progress.matchIndex > highest {
      if isCommitted(progress.matchIndex, log, configuration) { highest = progress.matchIndex }
    }
    return highest
    // end of hole 2.11
  }

  /// Whether a quorum holds the entry at `index`, and it is of this term.
  private func isCommitted(_ index: Index, _ log: Log, _ configuration: Configuration) -> Bool {
    guard log.term(at: index) == term else { return false }
    // The leader holds every entry that it can send.
    var holders = ServerSet([leader])
    for progress in followers where progress.matchIndex >= index { holders.insert(progress.follower) }
    return configuration.hasQuorum(holders)
  }

  /// What the server shows of its followers.
  public var status: [Status.Follower] {
    followers.map { Status.Follower(id: $0.follower, matchIndex: $0.matchIndex, nextIndex: $0.nextIndex) }
  }
}
