import LeaderElection
import Vocabulary

/// The leader's state for one term. It replicates the log to the followers and decides which entries are committed
/// (§5.3, §5.4.2).
///
/// A server discards this state when it steps down. If it is elected again, it starts from scratch, because the
/// followers' logs may have changed in the meantime.
public struct Replication: Hashable, Sendable {
  /// The leader's ID.
  public let leader: ServerID
  /// The leader's term.
  public let term: Term
  /// The progress of each follower, sorted by server ID.
  public private(set) var followers: [Progress]
  /// The number of the next request.
  private var nextNumber = RequestNumber.zero
  private let settings: ReplicationSettings

  /// Creates the state for a newly elected leader whose log ends at `last`.
  public init(
    by leader: ServerID, in term: Term, to others: ServerSet, after last: LogPosition, settings: ReplicationSettings
  ) {
    self.leader = leader
    self.term = term
    self.settings = settings
    followers = []
    setFollowers(others, after: last)
  }

  // MARK: Commitment

  /// Returns the highest index that the leader may declare committed, which is never below the log's commit index.
  ///
  /// No future leader can lack a committed entry, whichever servers crash or win elections from now on (Leader
  /// Completeness). §5.4.2 explains when a leader can be sure of that. Follow its rule without exceptions, even where a
  /// less conservative one would be safe.
  ///
  /// `configuration` decides what a quorum is. In later lessons, that is not always a simple majority, and some
  /// followers or even the leader may not be voters.
  public func commitIndex(of log: Log, in configuration: Configuration) -> Index {
    // hole 2.11: return log.commitIndex
    func isCommitted(_ index: Index) -> Bool {
      // An entry from an earlier term is not safe just because a quorum stores it: a server without the entry may have
      // a more up-to-date log, and can still be elected (Figure 8). Once a quorum stores an entry from the leader's own
      // term, no such server can win, so all preceding entries are committed too.
      guard log.term(at: index) == term else { return false }
      // The leader always has the entry in its own log.
      var replicas = ServerSet([leader])
      for progress in followers {
        if progress.matchIndex >= index { replicas.insert(progress.follower) }
      }
      return configuration.hasQuorum(replicas)
    }
    // The set of replicas changes only at the end of the leader's log and at each follower's `matchIndex`, so no other
    // index needs to be checked.
    var highest = log.commitIndex
    if isCommitted(log.last.index) { highest = log.last.index }
    for progress in followers {
      if progress.matchIndex > highest && isCommitted(progress.matchIndex) { highest = progress.matchIndex }
    }
    return highest
    // end of hole 2.11
  }

  // MARK: Sending

  /// Sends each follower as many new entries as its window allows, then advances the commit index. A leader that is a
  /// quorum by itself commits its entries immediately.
  public mutating func replicate(_ log: inout Log, in configuration: Configuration, into effects: inout Effects) {
    for i in followers.indices { sendEntries(toFollowerAt: i, from: log, into: &effects) }
    log.commit(through: commitIndex(of: log, in: configuration), into: &effects)
  }

  private mutating func sendEntries(toFollowerAt i: Int, from log: Log, into effects: inout Effects) {
    while let request = followers[i].nextRequest(in: term, number: nextNumber, of: log, settings) {
      nextNumber = nextNumber.next
      effects.send(.appendEntries(request), to: followers[i].follower)
    }
  }

  /// Sends every follower a heartbeat.
  public mutating func sendHeartbeats(from log: Log, into effects: inout Effects) {
    for progress in followers {
      let heartbeat = progress.heartbeat(in: term, number: takeNumber(), of: log)
      effects.send(.appendEntries(heartbeat), to: progress.follower)
    }
  }

  // MARK: Replies

  /// Handles a follower's reply to an AppendEntries request (Figure 2, Leaders).
  ///
  /// Only a reply in the leader's term, from one of `followers`, has any effect. After such a reply, whatever its
  /// outcome, the follower's progress and the log's commit index reflect everything that the leader knows.
  ///
  /// That follower, and no other, is also sent every request that is due. Those requests carry the up-to-date commit
  /// index, and follow any `.apply` effects.
  public mutating func receive(
    _ reply: AppendEntries.Reply, from follower: ServerID, _ log: inout Log, in configuration: Configuration,
    into effects: inout Effects
  ) {
    // hole 2.12
    // This server may also have led an earlier term. A reply from that term says nothing about the logs as they are
    // now, and its number could be mistaken for that of a current request.
    guard reply.term == term, let i = followers.firstIndex(where: { $0.follower == follower }) else { return }
    followers[i].receive(reply, log, next: nextNumber)
    log.commit(through: commitIndex(of: log, in: configuration), into: &effects)
    // The reply may have made room in the window, or called for a probe. Sending last lets the requests carry the new
    // commit index. The other followers learn it from their next request or heartbeat.
    sendEntries(toFollowerAt: i, from: log, into: &effects)
    // end of hole 2.12
  }

  // MARK: Followers

  /// Replaces the set of followers. Existing followers keep their progress. For a new follower, `nextIndex` starts just
  /// after `last`, the end of the leader's log.
  public mutating func setFollowers(_ others: ServerSet, after last: LogPosition) {
    followers = others.map { id in
      followers.first { $0.follower == id } ?? Progress(of: id, after: last, next: nextNumber)
    }
  }

  /// The servers that the leader replicates to.
  public var servers: ServerSet { followers.reduce(into: []) { $0.insert($1.follower) } }

  /// Returns the next request number and increments the counter.
  public mutating func takeNumber() -> RequestNumber {
    defer { nextNumber = nextNumber.next }
    return nextNumber
  }

  /// Each follower's `matchIndex` and `nextIndex`, as reported in the server's status.
  public var status: [Status.Follower] {
    followers.map { Status.Follower(id: $0.follower, matchIndex: $0.matchIndex, nextIndex: $0.nextIndex) }
  }
}
