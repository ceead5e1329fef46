import Vocabulary

/// Lesson 4's server: its log does not grow without bound. A snapshot of the state machine replaces the log's beginning
/// (§7). How it does so is yours to design.
///
/// It elects and replicates as lesson 2's server does. If you have written that one in open form, copy what you need
/// from it. Lesson 3 saves what `persistent` says, with the snapshot.
public struct CompactingServer: CompactedLog {
  /// Starts a server, for the first time or again. `disk.kept` is what `persistent` was before the crash.
  ///
  /// If there is a snapshot, the state machine is restored first: `.restore`.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (CompactingServer, [Effect]) {
    (CompactingServer(), [])
  }

  /// What a server must not lose in a crash: the term, the vote, the latest snapshot, and the entries after it.
  public var persistent: PersistentState { PersistentState() }

  /// What Figure 2 says about the server. As long as a follower needs the snapshot, its `nextIndex` is that of an entry
  /// which the log no longer holds.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// The position before the first entry that the server still holds: that of its snapshot, or `.origin`.
  public var base: LogPosition { .origin }

  /// Handles a message: those of lesson 2, InstallSnapshot, and the reply to it (Figure 13).
  ///
  /// A leader sends its snapshot to a follower whose next entry it no longer holds: one chunk of
  /// `settings.snapshots.chunkSize` bytes (at least one) after the other, each when the one before is acknowledged. A
  /// chunk without a reply is sent again after two heartbeats, then ever more rarely. The leader finishes with the
  /// snapshot that it has begun to send, also if it has a newer one by then.
  ///
  /// A follower takes the chunks of one snapshot and one term in their order, each once; a chunk that is out of order
  /// adds nothing, and another snapshot begins anew. It drops them as soon as it adopts a newer term. One that holds
  /// the snapshot's last entry needs none of it, and keeps the entries after it. A request that begins before a
  /// follower's base is no conflict.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles the timeout of a timer that the server armed: `.election` or `.heartbeat`.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// Appends a command to the log, if the server leads, and replicates it at once.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  ///
  /// The server asks for a snapshot by `.takeSnapshot` when as many bytes of entries were committed since it last did
  /// as `settings.snapshots.interval` says, or as the latest snapshot has, if these are more. The host may also call
  /// this unasked. A leader postpones it for ten heartbeats after each reply of a follower to InstallSnapshot, also
  /// after the last one, unless the log has grown to `settings.snapshots.largestLog` bytes.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: base), [])
  }
}
