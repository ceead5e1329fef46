/// The state of a state machine after it applied a committed entry. It replaces the log through that entry (§7).
public struct Snapshot: Hashable, Sendable {
  /// The position of the snapshot's last entry, and the configuration as of that entry.
  public let metadata: SnapshotMetadata
  /// The serialized state. Its format is opaque to Raft.
  public let data: [UInt8]

  /// Creates a snapshot.
  public init(_ metadata: SnapshotMetadata, data: [UInt8]) {
    self.metadata = metadata
    self.data = data
  }

  /// The last entry that the snapshot replaces.
  public var last: LogPosition { metadata.last }
}

/// Identifies the log prefix that a snapshot replaces (§7, Figure 12).
public struct SnapshotMetadata: Hashable, Sendable {
  /// The last entry that the snapshot replaces: the paper's `lastIncludedTerm` and `lastIncludedIndex`.
  public let last: LogPosition
  /// The configuration as of that entry.
  public let configuration: Configuration

  /// Creates the metadata of a snapshot that replaces the log through `last`.
  public init(last: LogPosition, configuration: Configuration) {
    self.last = last
    self.configuration = configuration
  }
}
