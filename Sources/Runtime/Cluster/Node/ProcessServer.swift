import Availability
import KeyValue
import Persistence
import Vocabulary

/// A server that can run in a process. Another thread takes its snapshots.
///
/// To rewrite a journal takes long if the state is large, and a server that waits for its disk sends no heartbeats. A
/// server is a value. So another thread rewrites the journal from a copy, into a file of its own, while the server goes
/// on and appends to the old journal. Then the server adds the records that the copy lacks, and the new file replaces
/// the old one.
public protocol ProcessServer: LeadershipTransferring {
  /// Compacts the log of a *copy* of a server, and returns the writes that this takes. They change nothing on which the
  /// server itself relies.
  mutating func prepareCompaction(through index: Index, _ data: [UInt8]) -> (Compaction, [DiskWrite])

  /// Discards the log up to the entry up to which `copy` has discarded its own. What the copy has prepared is on the
  /// disk.
  mutating func compact(like copy: Self) -> (Compaction, [Effect])
}

/// A server that does not write to its disk needs no preparation.
extension ProcessServer {
  /// Compacts the log of a copy, without any writes.
  public mutating func prepareCompaction(through index: Index, _ data: [UInt8]) -> (Compaction, [DiskWrite]) {
    (compact(through: index, data).0, [])
  }

  /// The server takes the copy's snapshot, as it takes any other one.
  public mutating func compact(like copy: Self) -> (Compaction, [Effect]) {
    guard let snapshot = copy.persistent.snapshot else { return (.outdated(by: base), []) }
    return compact(through: snapshot.last.index, snapshot.data)
  }
}

extension WithoutTransfers: ProcessServer {}
extension ServiceServer: ProcessServer where Server: LeadershipTransferring {}

extension Durable: ProcessServer where Server: LeadershipTransferring {
  /// Compacts the log of a copy, and returns the writes that make its journal.
  public mutating func prepareCompaction(through index: Index, _ data: [UInt8]) -> (Compaction, [DiskWrite]) {
    let (answer, _) = server.compact(through: index, data)
    guard case .done = answer else { return (answer, []) }
    let state = server.persistent
    (journal, saved) = (Journal(), SavedState(state))
    let write = journal.prepare(SavedState.allRecords(of: state))
    // A file that a crash left of an earlier attempt may be longer.
    return (answer, [.cut(Journal.preparedFile, to: 0)] + [write].compactMap(\.self))
  }

  /// Discards the log as the copy has done, and continues with the copy's journal.
  ///
  /// What has changed since the copy was made is on the disk in the old journal, and other servers may rely on it. So
  /// it is synced in the new file *before* that file replaces the old one.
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

  /// Appends records to that file.
  fileprivate mutating func prepare(_ records: [Record]) -> DiskWrite? {
    guard case .bytes(let bytes, _, let start)? = append(records) else { return nil }
    return .bytes(bytes, of: Self.preparedFile, at: start)
  }
}
