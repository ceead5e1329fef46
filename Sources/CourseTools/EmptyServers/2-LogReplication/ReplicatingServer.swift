import Vocabulary

/// Lesson 2's server: its leader takes commands, and replicates them to all logs in the same order (§5.3, §5.4). How it
/// does so is yours to design.
///
/// It elects a leader as lesson 1's server does. If you have written that one in open form, copy what you need from it.
public struct ReplicatingServer: ReplicatedLog {
  /// Starts a server, for the first time or again. `disk.kept` is what `persistent` was before the crash.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ReplicatingServer, [Effect]) {
    (ReplicatingServer(), [])
  }

  /// What a server must not lose in a crash: the term, the vote, and the entries. The host keeps it after each event.
  public var persistent: PersistentState { PersistentState() }

  /// What Figure 2 says about the server. A leader also lists what it knows of its followers' logs.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// Handles a message: RequestVote, AppendEntries, and the replies to both (Figure 2).
  ///
  /// A follower applies each entry once, in order, as soon as it knows it to be committed: `.apply`. `Reply.Outcome` of
  /// `AppendEntries` says what a follower replies. A conflict comes with a hint, so that the leader skips a whole term
  /// at a time (§5.3).
  ///
  /// A heartbeat is an `AppendEntries` without entries, after the last entry that was sent to the follower. If that
  /// entry was lost, the reply is a conflict, and so the leader learns that it has to send it again.
  ///
  /// What a leader sends after it has handled a reply carries the commit index that follows from the reply. A message
  /// may name any index, up to `Index(.max)`: compare before you calculate.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the timeout of a timer that the server armed: `.election` or `.heartbeat`, as in lesson 1.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// Appends a command to the log, if the server leads, and replicates it at once.
  ///
  /// A new leader begins with an entry without a command, `.noop` (§8), and sends it at once, in the place of empty
  /// heartbeats. Followers learn what is committed with the next entries or the next heartbeat: a commitment causes no
  /// message of its own. `settings.replication` says how many entries go into a message, and how many messages may be
  /// on their way to a follower.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }
}
