import Availability
import KeyValue
import Persistence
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

extension WithoutTransfers: ProcessServer {}
extension ServiceServer: ProcessServer where Server: LeadershipTransferring {}

extension Durable: ProcessServer where Server: LeadershipTransferring {
  /// Compacts the log of a copy and returns the writes that create its new journal.
  public mutating func prepareCompaction(through index: Index, _ data: [UInt8]) -> (Compaction, [DiskWrite]) {
    let (answer, _) = server.compact(through: index, data)
    guard case .done = answer else { return (answer, []) }
    let state = server.persistent
    (journal, saved) = (Journal(), SavedState(state))
    let write = journal.prepare(SavedState.allRecords(of: state))
    // Truncate first: a crash during an earlier attempt may have left a longer file.
    return (answer, [.cut(Journal.preparedFile, to: 0)] + [write].compactMap(\.self))
  }

  /// Compacts the log to the same index as `copy` and switches to the copy's journal.
  ///
  /// Changes since the copy was made are durable in the old journal, and other servers may rely on them. They are
  /// therefore synced to the new file *before* it replaces the old one.
  public mutating func compact(like copy: Durable) -> (Compaction, [Effect]) {
    guard let snapshot = copy.persistent.snapshot else { return (.outdated(by: base), []) }
    let (answer, effects) = server.compact(through: snapshot.last.index, snapshot.data)
    guard case .done = answer else { return (answer, effects) }
    (journal, saved) = (copy.journal, copy.saved)
    var replacement: [Effect] = []
    if let write = journal.prepare(saved.records(for: server.persistent)) { replacement = [.write(write), .sync] }
    replacement += [.write(.rename(Journal.preparedFile, to: Journal.file)), .sync]
    return (answer, replacement + effects)
  }
}

extension Journal {
  /// The name of a journal that was written from a copy of the server.
  fileprivate static let preparedFile = "journal.prepared"

  /// Returns the write that appends records to `preparedFile`.
  fileprivate mutating func prepare(_ records: [Record]) -> DiskWrite? {
    guard case .bytes(let bytes, _, let start)? = append(records) else { return nil }
    return .bytes(bytes, of: Self.preparedFile, at: start)
  }
}
