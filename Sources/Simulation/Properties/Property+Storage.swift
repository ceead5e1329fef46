/// Persistence.
extension Property {
  /// State is synced before any message depends on it.
  public static let persistBeforeReply = Property(
    "Persistent before responding", "Figure 2 (persistent state)", kind: .safety,
    meaning: "A server writes and syncs its term, vote and entries before it sends a message that depends on them.")

  /// The journal is read back completely.
  public static let recovery = Property(
    "Recovery", "Figure 2 (persistent state), Notes/reference/journal-format.md", kind: .safety,
    meaning: """
      Recovery reads back exactly what the server wrote to its journal. It truncates an incomplete write at the end, \
      and reports any other damage as an error instead of dropping data.
      """,
    remark: "The journal format is specific to this course.")
}

/// Snapshots.
extension Property {
  /// A snapshot replaces exactly the entries that it covers.
  public static let compaction = Property(
    "Log compaction", "§7, Figure 12", kind: .safety,
    meaning: """
      A snapshot replaces the committed entries that the state machine had applied when it took the snapshot. Later \
      entries and the configuration are kept, and the log's base never moves backward. A snapshot is due when the log \
      has grown by the configured amount.
      """,
    remark: "The policy for when to take a snapshot is specific to this course.")

  /// A snapshot is installed exactly as it was sent.
  public static let installation = Property(
    "InstallSnapshot", "§7, Figure 13", kind: .safety,
    meaning: """
      A leader sends its snapshot from the first byte to the last. A follower assembles chunks from one snapshot and \
      one leader, in order and without duplicates. The complete snapshot replaces the follower's log, unless that log \
      already contains the snapshot's last entry.
      """,
    remark: "This course sends snapshots in chunks, whereas etcd's raft sends a snapshot as one message.")

  /// When a leader sends its snapshot.
  public static let snapshotSending = Property(
    "When a snapshot is sent", "§7", kind: .courseChoice,
    meaning: """
      A leader sends its snapshot to a follower if and only if the follower's next entry has been compacted. \
      Heartbeats and other transfers continue meanwhile. The leader temporarily keeps the entries that follow the \
      snapshot, and sends them afterward.
      """)

  /// A snapshot is sent at the follower's pace.
  public static let chunkPacing = Property(
    "One chunk at a time", "§7, Figure 13", kind: .courseChoice,
    meaning: """
      At most one chunk of a snapshot is in flight. The leader sends the next chunk when the follower reports how \
      many bytes it has, and retries with backoff if there is no reply. A late or duplicate reply has no effect.
      """)
}
