/// How a leader sends entries to its followers (§5.3; thesis §10.2.2 for batching and pipelining).
public struct ReplicationSettings: Hashable, Sendable {
  /// How much one AppendEntries may carry. An entry that is larger goes alone.
  public struct Batch: Hashable, Sendable {
    /// The maximum number of entries.
    public var entries: Int
    /// The maximum number of bytes, as `Entry.size` counts them.
    public var bytes: Int

    /// At most this many entries, and this many bytes.
    public init(entries: Int = 512, bytes: Int = 1 << 20) {
      self.entries = entries
      self.bytes = bytes
    }
  }

  /// How much one AppendEntries may carry.
  public var batch: Batch
  /// How many AppendEntries with entries a leader sends to a follower before the first of them is acknowledged.
  /// Entries that are appended meanwhile wait, and go with the next request.
  public var window: Int

  /// Requests of at most a mebibyte, of which four are in flight.
  public init(batch: Batch = Batch(), window: Int = 4) {
    self.batch = batch
    self.window = window
  }
}
