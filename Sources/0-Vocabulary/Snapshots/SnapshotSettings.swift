/// Settings for log compaction and snapshot transfer (§7).
public struct SnapshotSettings: Hashable, Sendable {
  /// The server requests a snapshot after this many bytes of committed entries, measured by `Entry.size`. If nil, it
  /// never requests one.
  public var interval: Int?
  /// The maximum number of snapshot bytes in one InstallSnapshot request. Keep it small enough that a chunk does not
  /// delay the heartbeats behind it. Values below 1 are treated as 1.
  public var chunkSize: Int
  /// The log size, in bytes, at which a leader stops postponing compaction for a follower that is receiving a snapshot.
  /// That follower may then need another. A large snapshot or `interval` raises the limit (see `logLimit`). Reaching
  /// this size does not itself trigger a snapshot.
  public var maxLogSize: Int

  /// Creates snapshot settings. The defaults are a snapshot every 4 MiB, 64 KiB chunks, and a log limit of 256 MiB.
  public init(interval: Int? = 1 << 22, chunkSize: Int = 1 << 16, maxLogSize: Int = 1 << 28) {
    self.interval = interval
    self.chunkSize = chunkSize
    self.maxLogSize = maxLogSize
  }

  /// Returns the log size, in bytes, at which a leader with a snapshot of this size stops postponing compaction.
  ///
  /// A snapshot is not even due until the log is as large as `interval` and as the latest snapshot. A fixed limit would
  /// therefore never help with a large state, so the log may grow to four times that size, or to `maxLogSize` if that is
  /// more.
  public func logLimit(snapshotSize: Int) -> Int {
    let dueSize = max(interval ?? 0, snapshotSize)
    return max(maxLogSize, dueSize > .max / 4 ? .max : 4 * dueSize)
  }
}
