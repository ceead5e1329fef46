import KeyValue
import Vocabulary

/// A server that `Node` can run: one whose log can be compacted on a background thread.
///
/// Rewriting the journal is slow if the state is large, and a server that is blocked on its disk sends no heartbeats. A
/// background thread therefore writes a new journal from a copy of the server, while the original keeps appending to
/// the old journal. The original then appends the records that the copy lacks, and replaces the old file with the new
/// one.
public protocol ProcessServer: LeadershipTransferring {
  /// Compacts the log of a *copy* of the server and returns the necessary writes. They must not change any file that
  /// the original depends on.
  mutating func prepareCompaction(through index: Index, _ data: [UInt8]) -> (Compaction, [DiskWrite])

  /// Compacts the log to the same index as `copy`. The writes from the copy's `prepareCompaction` must be durable.
  mutating func compact(like copy: Self) -> (Compaction, [Effect])
}

/// Default implementations for servers that do not manage their own storage.
extension ProcessServer {
  /// Compacts the log of a copy, without any writes.
  public mutating func prepareCompaction(through index: Index, _ data: [UInt8]) -> (Compaction, [DiskWrite]) {
    (compact(through: index, data).0, [])
  }

  /// Compacts the log with the copy's snapshot.
  public mutating func compact(like copy: Self) -> (Compaction, [Effect]) {
    guard let snapshot = copy.persistent.snapshot else { return (.outdated(by: base), []) }
    return compact(through: snapshot.last.index, snapshot.data)
  }
}

/// A server with the course's journal, which the host can write in bounded steps and without copying a snapshot.
protocol PreparesJournal {
  /// Delivers a snapshot's last chunk to a copy of the server. Returns the writes that create its new journal and the
  /// effects that must follow them, or nil if it did not install the snapshot.
  mutating func prepareInstallation(
    _ chunk: InstallSnapshot, from sender: ServerID
  ) -> (writes: [DiskWrite], rest: [Effect])?

  /// Returns the write that makes a compacted copy's journal match the original's state through `index`.
  mutating func extendJournal(through index: Index, of original: PersistentState) -> DiskWrite?
}

extension WithoutTransfers: ProcessServer {}
extension ServiceServer: ProcessServer where Server: LeadershipTransferring {}
