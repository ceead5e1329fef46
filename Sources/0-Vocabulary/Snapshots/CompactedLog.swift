/// A server that compacts its log: a snapshot of the state machine replaces the beginning of the log (§7, from lesson 4
/// on).
public protocol CompactedLog: ReplicatedLog {
  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  ///
  /// The host calls this when it decides to, or after `Effect.takeSnapshot`. Leaders and followers alike compact their
  /// own logs.
  ///
  /// - Parameters:
  ///   - index: the last entry that the state machine had applied when it took the snapshot.
  ///   - data: the snapshot.
  mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect])
}

extension CompactedLog {
  /// The log is compacted.
  public static var compactsLog: Bool { true }
}

/// The outcome of a compaction.
public enum Compaction: Hashable, Sendable {
  /// The snapshot replaces the log up to this position.
  case done(through: LogPosition)
  /// A follower is receiving a snapshot, and needs the entries after it. Nothing changes. Try again later.
  case postponed
  /// The server already has a snapshot that goes as far or further, up to this position. Nothing changes.
  case outdated(by: LogPosition)
  /// No entry after this index is known to be committed, so no state machine can have applied one. Nothing changes.
  case beyondCommitted(Index)
  /// The snapshot has more than `Compaction.largestSnapshot` bytes. Nothing changes.
  case tooLarge

  /// The maximum size of a snapshot in bytes: a record of the journal holds its length in 32 bits.
  public static let largestSnapshot = Int(clamping: UInt32.max - 4096)
}

extension Compaction: CustomStringConvertible {
  /// The outcome in a few words.
  public var description: String {
    switch self {
    case .done(let position): "compacted through \(position)"
    case .postponed: "postponed, a follower is receiving a snapshot"
    case .outdated(let position): "outdated, the server has a snapshot through \(position)"
    case .beyondCommitted(let index): "refused, only entries up to \(index) are known to be committed"
    case .tooLarge: "refused, the snapshot is larger than \(Self.largestSnapshot) bytes"
    }
  }
}
