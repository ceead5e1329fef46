import Vocabulary

/// A snapshot that a leader sends to this server, chunk by chunk (Figure 13, Receiver implementation, 2 to 4).
///
/// Chunks belong together if they are of the same snapshot and the same term: a term has one leader. They are taken in
/// order, each once: a chunk that is already there, or that comes too early, changes nothing. So a duplicate, late,
/// or lost chunk does no harm.
public struct IncomingSnapshot: Hashable, Sendable {
  /// The term of the leader that sends the snapshot, or nil before the first chunk.
  public private(set) var term: Term?
  private var metadata: SnapshotMetadata?
  private var data: [UInt8] = []

  /// A snapshot of which no chunk has arrived.
  public init() {}

  /// The last entry that the snapshot replaces, or nil before the first chunk.
  public var last: LogPosition? { metadata?.last }

  /// How many bytes of the snapshot have arrived.
  public var count: Int { data.count }

  /// Takes a chunk, and returns the snapshot if it was the last one missing.
  ///
  /// A chunk of another snapshot, or of another leader's, begins anew: the bytes before it are dropped, because the
  /// snapshots of two servers need not be equal even if they replace the same entries. It does so wherever it begins:
  /// after a chunk from the middle of another snapshot there are no bytes.
  ///
  /// A snapshot that is complete is done. The next one is received by another value.
  public mutating func receive(_ chunk: InstallSnapshot) -> Snapshot? {
    // hole 4.4: return nil
    if chunk.term != term || chunk.snapshot != metadata {
      term = chunk.term
      metadata = chunk.snapshot
      data = []
    }
    guard chunk.offset == data.count else { return nil }
    data += chunk.data
    return chunk.isLast ? Snapshot(chunk.snapshot, data: data) : nil
    // end of hole 4.4
  }
}
