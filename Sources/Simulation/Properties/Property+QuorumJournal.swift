/// The quorum journal. The JournalRules module checks these rules.
extension Property {
  /// No two writers share an epoch.
  public static let oneWriter = Property(
    "One writer per epoch", "HDFS-3077", kind: .safety,
    meaning: """
      A journal node grants an epoch at most once, and a writer uses an epoch only after a majority has granted it to \
      that writer.
      """
  ).of("the quorum journal")

  /// A node keeps its promise.
  public static let fencing = Property(
    "Fencing", "HDFS-3077", kind: .safety,
    meaning: """
      Once a journal node has granted an epoch or executed a request from it, the node never executes a request from \
      an older epoch, even after a crash.
      """
  ).of("the quorum journal")

  /// Finalized copies are equal.
  public static let finalizedSegments = Property(
    "Finalized segments", "HDFS-3077", kind: .safety,
    meaning:
      "All finalized copies of a segment are equal, a finalized copy never changes, and no two segments overlap."
  ).of("the quorum journal")

  /// Acknowledged edits are never lost.
  public static let acknowledgedEdits = Property(
    "Acknowledged edits", "HDFS-3077", kind: .safety,
    meaning: """
      An edit that a writer has acknowledged is stored on a majority of the journal nodes. Every copy of its segment \
      that is finalized or from a later epoch contains it, so it survives every later recovery.
      """
  ).of("the quorum journal")

  /// Recovery is a round of Paxos.
  public static let segmentRecovery = Property(
    "Segment recovery", "HDFS-3077", kind: .safety,
    meaning: """
      A new writer recovers the last segment that has edits. Among a majority's copies it prefers a finalized one, \
      then the one from the latest epoch, and then the longest. Nodes accept that copy atomically, and the next segment \
      starts only after a majority has finalized it.
      """
  ).of("the quorum journal")

  /// A reader sees every acknowledged edit.
  public static let journalReads = Property(
    "Journal reads", "HDFS-3077", kind: .safety,
    meaning: """
      A read returns consecutive segments from index 1, of which only the last may be unfinalized. They contain every \
      edit that was acknowledged before the read began.
      """
  ).of("the quorum journal")

  /// A node replies as the protocol specifies.
  public static let nodeReplies = Property(
    "Journal node replies", "HDFS-3077", kind: .courseChoice,
    meaning: """
      A journal node executes a request that fits its copy of the segment, and otherwise replies that it is out of \
      sync. A duplicate request changes nothing.
      """,
    remark: "Most of these checks also protect safety. Hadoop detects late requests with serial numbers instead."
  ).of("the quorum journal")

  /// A writer needs only a majority.
  public static let writerProgress = Property(
    "Writer progress", "HDFS-3077", kind: .courseChoice,
    meaning: """
      The newest writer's commands succeed while a majority responds and is in sync. A node that missed a batch \
      gets no more batches until the next segment. A writer that loses its majority stops.
      """
  ).of("the quorum journal")
}
