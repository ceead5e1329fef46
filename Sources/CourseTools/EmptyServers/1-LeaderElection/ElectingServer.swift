import Vocabulary

/// Lesson 1's server: it elects a leader, and keeps it (§5.2). How it does so is yours to design.
///
/// There is no log yet. Every log ends at `.origin`, and nothing is ever committed.
public struct ElectingServer: RaftServer {
  /// Starts a server, for the first time or again. `disk.kept` is what `persistent` was before the crash.
  ///
  /// A server starts as a follower that waits for a leader. One that is a quorum by itself leads at once.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ElectingServer, [Effect]) {
    (ElectingServer(), [])
  }

  /// What a server must not lose in a crash (Figure 2, persistent state). The host keeps it after each event.
  public var persistent: PersistentState { PersistentState() }

  /// What Figure 2 says about the server.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// Handles a message: RequestVote, AppendEntries as a heartbeat, and the replies to both (Figure 2).
  ///
  /// A heartbeat is an `AppendEntries` without entries, after `.origin`, with commit index `.zero`. The reply to the
  /// leader of the server's own term is `.matched(through: .zero)`, and to any other `.refused`. `request.reply` makes
  /// the reply to a request. All other messages belong to later lessons: of those only the term counts.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the timeout of a timer that the server armed.
  ///
  /// The timer `.election` runs for `settings.election.timeout` while the server does not lead, and no other range. It
  /// restarts when the server receives a message of its leader, grants a vote, starts an election, or steps down, and
  /// on no other occasion. A candidate stays one until there is a leader or a newer term. The timer `.heartbeat` runs
  /// for `settings.election.heartbeatInterval` while the server leads. Stop a timer that is not needed. A leader sends
  /// its first heartbeats as soon as it is elected.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }
}
