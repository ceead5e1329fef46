/// A server that compacts its log by replacing a prefix with a snapshot of the state machine (§7; lesson 4 and later).
public protocol CompactedLog: ReplicatedLog {
  /// Replaces the log through `index` with a snapshot of the state machine.
  ///
  /// The host calls this method in response to `Effect.takeSnapshot`, or on its own initiative. Each server compacts
  /// its log independently, whether it is the leader or a follower.
  ///
  /// - Parameters:
  ///   - index: the index of the last entry that the snapshot includes.
  ///   - data: the snapshot.
  mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect])
}

extension CompactedLog {
  /// Always true for a server that conforms to this protocol.
  public static var compactsLog: Bool { true }
}

/// The outcome of a compaction.
public enum Compaction: Hashable, Sendable {
  /// The snapshot replaces the log up to this position.
  case done(through: LogPosition)
  /// The log is unchanged, because a follower is receiving a snapshot and will need the entries after it. Try again
  /// later.
  case postponed
  /// The log is unchanged, because the existing snapshot, which ends at this position, is at least as recent.
  case outdated(by: LogPosition)
  /// The log is unchanged, because the snapshot extends beyond this commit index. A state machine cannot have applied
  /// uncommitted entries.
  case beyondCommitted(Index)
  /// The log is unchanged, because the snapshot exceeds `Compaction.maxSnapshotSize` bytes.
  case tooLarge

  /// The maximum size of a snapshot in bytes. The limit comes from the 32-bit length field of a journal record.
  public static let maxSnapshotSize = Int(clamping: UInt32.max - 4096)
}

extension Compaction: CustomStringConvertible {
  /// A short description of the outcome.
  public var description: String {
    switch self {
    case .done(let position): "compacted through \(position)"
    case .postponed: "postponed, a follower is receiving a snapshot"
    case .outdated(let position): "outdated, the server has a snapshot through \(position)"
    case .beyondCommitted(let index): "refused, only entries up to \(index) are known to be committed"
    case .tooLarge: "refused, the snapshot is larger than \(Self.maxSnapshotSize) bytes"
    }
  }
}
