import Vocabulary

/// Lesson 4's server, which bounds the size of its log by replacing old entries with a snapshot of the state machine
/// (§7). The design is up to you.
///
/// Election and replication work as in lesson 2. If you designed that server yourself, copy what you need from it.
/// Lesson 3's `Durable` saves the state that `persistent` returns, including the snapshot.
public struct CompactingServer: CompactedLog {
  /// Starts or restarts a server. `disk.kept` is the value that `persistent` had before the crash.
  ///
  /// If there is a snapshot, the first effect must be `.restore`, which loads it into the state machine.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (CompactingServer, [Effect]) {
    (CompactingServer(), [])
  }

  /// The state that must survive a crash: the term, the vote, the latest snapshot, and the entries after the snapshot.
  public var persistent: PersistentState { PersistentState() }

  /// The server's state, as defined in Figure 2. While a follower needs the snapshot, its `nextIndex` must refer to an
  /// entry that has been compacted.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// The position just before the first entry in the log: the snapshot's last entry, or `.origin` without a snapshot.
  public var base: LogPosition { .origin }

  /// Handles the messages of lesson 2, plus InstallSnapshot and its reply (Figure 13).
  ///
  /// If the next entry for a follower has been compacted, the leader sends its snapshot in chunks of
  /// `settings.snapshots.chunkSize` bytes (at least one). It sends each chunk when the previous one is acknowledged. It
  /// retransmits an unacknowledged chunk after two heartbeats, and then at increasing intervals. A transfer continues
  /// with its original snapshot, even if the leader takes a newer one.
  ///
  /// A follower accepts each chunk once, in order, and ignores out-of-order chunks. It discards a partial snapshot when
  /// it receives a chunk of a different snapshot, or as soon as it moves to a higher term. If its log contains the
  /// snapshot's last entry, it does not need the snapshot and keeps the entries that follow. An AppendEntries request
  /// that starts before the follower's base is not a conflict.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the expiry of a timer that the server armed: `.election` or `.heartbeat`.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// Appends a command to the log and starts replicating it immediately, if this server is the leader.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }

  /// Replaces the log through `index` with a snapshot of the state machine.
  ///
  /// The server requests a snapshot with `.takeSnapshot` when the total size of the entries committed since its last
  /// request reaches a threshold. The threshold is `settings.snapshots.interval` bytes or the size of the latest
  /// snapshot, whichever is larger. The host may also call this method without a request.
  ///
  /// A leader postpones compaction for ten heartbeats after every InstallSnapshot reply, including the last reply of a
  /// transfer, unless its log has reached `settings.snapshots.largestLog` bytes.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: base), [])
  }
}
