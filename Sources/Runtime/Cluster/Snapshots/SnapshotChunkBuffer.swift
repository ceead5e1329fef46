import Vocabulary

/// The chunks of a leader's snapshot, which the host keeps until all have arrived.
///
/// A server would append them to a growing array, which occasionally copies all of them on the event loop. Instead, it
/// receives an empty stand-in for each chunk, and the host corrects its reply. The background thread joins them.
struct SnapshotChunkBuffer: Sendable {
  let sender: ServerID
  /// An empty first chunk.
  private let header: InstallSnapshot
  /// Consecutive chunks, from the start of the snapshot.
  private var chunks: [InstallSnapshot] = []

  /// Prepares for the snapshot to which a chunk belongs.
  init(like chunk: InstallSnapshot, from sender: ServerID) {
    header = chunk.withoutData
    self.sender = sender
  }

  /// The number of bytes that have arrived.
  var count: Int { chunks.last.map { $0.offset + $0.data.count } ?? 0 }
  var isComplete: Bool { chunks.last?.isLast == true }

  /// All chunks as one, with the number of the last.
  var joined: InstallSnapshot? {
    guard let last = chunks.last else { return nil }
    var data: [UInt8] = []
    data.reserveLargeCapacity(count)
    for chunk in chunks { data += chunk.data }
    return InstallSnapshot(
      term: last.term, number: last.number, snapshot: last.snapshot, offset: 0, data: data, isLast: last.isLast)
  }

  /// Whether a chunk belongs to this snapshot.
  func includes(_ chunk: InstallSnapshot) -> Bool { (chunk.term, chunk.snapshot) == (header.term, header.snapshot) }

  /// Whether a server with this status can still use the snapshot.
  func isUseful(to status: Status) -> Bool {
    status.term == header.term && status.commitIndex < header.snapshot.last.index
  }

  /// Keeps a chunk if it is the next one.
  mutating func add(_ chunk: InstallSnapshot) {
    precondition(includes(chunk), "the chunks of two snapshots must not be mixed")
    if chunk.offset == count, !isComplete { chunks.append(chunk) }
  }
}

extension InstallSnapshot {
  /// The same request without data. It lets a server check the term, restart its election timer, and report whether it
  /// needs the snapshot.
  var withoutData: InstallSnapshot {
    InstallSnapshot(term: term, number: number, snapshot: snapshot, offset: 0, data: [], isLast: false)
  }
}
