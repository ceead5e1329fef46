/// Settings for batching and pipelining entries to followers (§5.3; thesis §10.2.2).
public struct ReplicationSettings: Hashable, Sendable {
  /// The size limits of one AppendEntries request. An entry that exceeds the byte limit is sent by itself.
  public struct Batch: Hashable, Sendable {
    /// The maximum number of entries.
    public var entries: Int
    /// The maximum number of bytes, measured by `Entry.size`.
    public var bytes: Int

    /// Creates batch limits. The defaults are 512 entries and 1 MiB.
    public init(entries: Int = 512, bytes: Int = 1 << 20) {
      self.entries = entries
      self.bytes = bytes
    }
  }

  /// The size limits of one AppendEntries request.
  public var batch: Batch
  /// The maximum number of unacknowledged AppendEntries requests per follower, not counting heartbeats. While the
  /// window is full, new entries wait for the next request.
  public var window: Int

  /// Creates replication settings. By default, up to four requests of at most 1 MiB each can be in flight.
  public init(batch: Batch = Batch(), window: Int = 4) {
    self.batch = batch
    self.window = window
  }
}
