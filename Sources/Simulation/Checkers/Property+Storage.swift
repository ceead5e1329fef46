/// Persistence.
extension Property {
  /// Writes and syncs come before the messages that rely on them.
  public static let persistBeforeReply = Property(
    "Persistent before responding", "Figure 2 (persistent state)",
    meaning: """
      The term, the vote and the entries are written and synced before a message is sent that depends on them.
      """,
    advice: "Read the effects from the first to the last. What would be true if the server crashed after each of them?")

  /// The journal is read back.
  public static let recovery = Property(
    "Recovery", "Figure 2 (persistent state), Notes/reference/journal-format.md",
    meaning: """
      A server reads from its journal what it has written. A write that is incomplete at the end is cut off. \
      Everything else that does not fit is an error, and nothing is lost without one.
      """,
    advice: """
      Notes/reference/journal-format.md says what each byte means, which record may follow which, and what an \
      incomplete file is.
      """)
}

/// Snapshots.
extension Property {
  /// A snapshot replaces the entries that it was made of, and no others.
  public static let compaction = Property(
    "Log compaction", "§7, Figure 12",
    meaning: """
      A snapshot replaces the committed entries that the state machine had applied when it took the snapshot. The \
      entries after them stay, and so does the configuration. The base of a log never goes back. A snapshot is due \
      when the log has grown as much as the settings say.
      """,
    advice: """
      Up to which entry had the state machine applied the log, which entries does the snapshot replace, and what has \
      grown since?
      """)

  /// A snapshot is installed as it was sent.
  public static let installation = Property(
    "InstallSnapshot", "§7, Figure 13",
    meaning: """
      A leader sends its snapshot from the first byte to the last. A follower assembles the chunks of one snapshot of \
      one leader, in order and each once. The complete snapshot replaces its log, unless the log holds the snapshot's \
      last entry.
      """,
    advice: """
      Which chunk is this, and of which snapshot? Figure 13 says what a leader puts into a chunk, and lists the \
      receiver's eight steps.
      """)

  /// When a leader sends its snapshot.
  public static let snapshotSending = Property(
    "When a snapshot is sent", "§7",
    meaning: """
      A leader sends its snapshot to a follower if, and only if, its log no longer holds the follower's next entry. \
      Heartbeats and other transfers go on meanwhile. After the snapshot it sends entries again. It keeps the entries \
      that the follower needs then, for a while.
      """,
    advice: """
      Which followers lag, by nextIndex and by the base of the leader's log? To which is a snapshot being sent, and \
      what happened to its last chunk?
      """)

  /// A snapshot is sent at the follower's pace.
  public static let chunkPacing = Property(
    "One chunk at a time", "§7, Figure 13",
    meaning: """
      One chunk of a snapshot is in flight. The leader sends the next one when the follower reports how much it holds, \
      and the same one again when there is no reply, after longer and longer times. A late or duplicate reply changes \
      nothing.
      """,
    advice: "After this reply or heartbeat, where does the next chunk begin, and how long does the leader wait?")
}
