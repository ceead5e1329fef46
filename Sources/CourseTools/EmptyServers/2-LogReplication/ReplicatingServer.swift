import Vocabulary

/// The server for lesson 2. The leader accepts commands and replicates them to every log in the same order (§5.3,
/// §5.4). The design is up to you.
///
/// Leader election works as in lesson 1. If you designed your own lesson 1 server, copy the code you need
/// from it.
public struct ReplicatingServer: ReplicatedLog {
  /// Starts or restarts a server. After a crash, `disk.kept` contains the last value of `persistent`.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ReplicatingServer, [Effect]) {
    (ReplicatingServer(), [])
  }

  /// The state that must survive a crash: the term, the vote, and the log. The host saves it after every event.
  public var persistent: PersistentState { PersistentState() }

  /// The server's current state, as defined in Figure 2. A leader includes each follower's `matchIndex` and
  /// `nextIndex`.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// Handles RequestVote and AppendEntries requests, and the replies to both (Figure 2).
  ///
  /// As soon as a server learns that entries are committed, it returns one `.apply` effect for each, in log order.
  /// `AppendEntries.Reply.Outcome` documents a follower's possible replies. A conflict reply includes a hint that lets
  /// the leader skip a whole term at a time (§5.3).
  ///
  /// A heartbeat is an `AppendEntries` request with no entries. Its previous position is that of the last entry sent to
  /// the follower. If that entry was lost, the follower reports a conflict and the leader resends it.
  ///
  /// When a leader handles a reply, it must update its commit index before it sends further requests. A message may
  /// contain any index up to `Index(.max)`, so check bounds before doing arithmetic that could overflow.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles an expired `.election` or `.heartbeat` timer, as in lesson 1.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// If this server is the leader, appends a command to the log and starts replicating it immediately.
  ///
  /// A new leader first appends a `.noop` entry (§8) and sends it immediately, in place of the initial heartbeats.
  /// Followers learn the commit index from the next request or heartbeat; do not send a separate message when it
  /// advances. `settings.replication` limits the size of each request and the number of requests in flight to each
  /// follower.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }
}
