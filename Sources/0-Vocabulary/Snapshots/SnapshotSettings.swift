/// Log compaction, and how snapshots are sent (§7).
public struct SnapshotSettings: Hashable, Sendable {
  /// After how many bytes of committed entries the server asks for a snapshot, as `Entry.size` counts them. Nil: never.
  public var interval: Int?
  /// How many bytes of a snapshot one InstallSnapshot carries: few enough that a heartbeat behind it is not late. Less
  /// than one would never complete the snapshot, and stands for one.
  public var chunkSize: Int
  /// How many bytes of entries a log may hold because a follower is receiving a snapshot. From there on it is compacted
  /// anyway, and the follower may need another snapshot.
  public var largestLog: Int

  /// A snapshot every `interval` bytes, sent in chunks of `chunkSize` bytes.
  public init(interval: Int? = 1 << 22, chunkSize: Int = 1 << 16, largestLog: Int = 1 << 28) {
    self.interval = interval
    self.chunkSize = chunkSize
    self.largestLog = largestLog
  }
}
