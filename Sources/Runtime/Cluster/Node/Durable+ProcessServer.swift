import Bytes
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
      return (answer, prepareJournal())
    }

    /// Compacts the log to the same index as `copy` and switches to the copy's journal.
    ///
    /// The records that the copy lacks are durable in the old journal, and other servers may rely on them. They are
    /// therefore synced to the new file *before* it replaces the old one.
    public mutating func compact(like copy: Durable) -> (Compaction, [Effect]) {
      guard let snapshot = copy.persistent.snapshot else { return (.outdated(by: base), []) }
      let (answer, effects) = server.compact(through: snapshot.last.index, snapshot.data)
      guard case .done = answer else { return (answer, effects) }
      journal = copy.journal
      saved = copy.saved
      var replacement: [Effect] = []
      if let write = journal.prepare(saved.records(for: server.persistent)) { replacement = [.write(write), .sync] }
      replacement += [.write(.rename(Journal.preparedFile, to: Journal.file)), .sync]
      return (answer, replacement + effects)
    }
  }

  extension Durable: PreparesJournal {
    mutating func prepareInstallation(
      _ chunk: InstallSnapshot, from sender: ServerID
    ) -> (writes: [DiskWrite], rest: [Effect])? {
      let effects = server.receive(.installSnapshot(chunk), from: sender)
      guard base != saved.base else { return nil }
      var writes = prepareJournal()
      if let entries = journal.prepare(saved.records(for: persistent)) { writes.append(entries) }
      return (writes, [.write(.rename(Journal.preparedFile, to: Journal.file)), .sync] + effects)
    }

    mutating func extendJournal(through index: Index, of original: PersistentState) -> DiskWrite? {
      let entries = Array(original.entries(after: base.index, through: index))
      let state = PersistentState(
        term: original.term, vote: original.vote, snapshot: persistent.snapshot, entries: entries)
      return journal.prepare(saved.records(for: state))
    }

    /// Switches to a new journal with the term, the vote and the snapshot, and returns the writes that create it.
    private mutating func prepareJournal() -> [DiskWrite] {
      var state = server.persistent
      state.entries = []
      journal = Journal()
      saved = SavedState(state)
      var writes = [journal.prepare([.term(state.term, vote: state.vote)])].compactMap(\.self)
      if let snapshot = state.snapshot { writes += journal.prepare(snapshot) }
      // Truncate first: a crash during an earlier attempt may have left a longer file.
      return [.cut(Journal.preparedFile, to: 0)] + writes
    }
  }

  extension Journal {
    fileprivate static let preparedFile = CourseJournal.preparedFile

    /// Returns the write that appends records to `preparedFile`.
    fileprivate mutating func prepare(_ records: [Record]) -> DiskWrite? {
      guard case .bytes(let bytes, _, let start)? = append(records) else { return nil }
      return .bytes(bytes, of: Self.preparedFile, at: start)
    }

    /// Returns the writes that append a snapshot's frame. They have the same bytes as the write from `append`, but
    /// share the snapshot's storage instead of copying it.
    fileprivate mutating func prepare(_ snapshot: Snapshot) -> [DiskWrite] {
      let withoutData = Record.snapshot(Snapshot(snapshot.metadata, data: []))
      guard case .bytes(let frame, let file, let start)? = prepare([withoutData]) else { return [] }
      self = Journal(length: length + snapshot.data.count)

      func checksum(_ addContents: (inout Checksum) -> Void) -> UInt32 {
        var checksum = Checksum()
        checksum.add(UInt64(start))
        addContents(&checksum)
        return checksum.value | 0xC000_0000
      }
      let metadata = frame.dropFirst(8).dropLast(4)
      let recordLength = metadata.count + snapshot.data.count
      var head: [UInt8] = []
      var tail: [UInt8] = []
      head.append(number: UInt32(recordLength))
      head.append(number: checksum { $0.add(UInt64(recordLength)) })
      head += metadata
      tail.append(number: checksum { for part in [metadata, snapshot.data[...]] { $0.add(part) } })
      return [
        .bytes(head, of: file, at: start), .bytes(snapshot.data, of: file, at: start + head.count),
        .bytes(tail, of: file, at: length - tail.count),
      ]
    }
  }
#endif
