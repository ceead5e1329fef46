import Persistence
import Vocabulary

#if !WITHOUT_LESSON_7
  import Availability
#endif

// Only the guided form has the components that can prepare a journal in the background.
#if !OPEN_LESSON_3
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
#endif
