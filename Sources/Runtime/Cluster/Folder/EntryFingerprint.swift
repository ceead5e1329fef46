import Persistence
import Vocabulary

/// A checksum of a committed entry, used at startup to detect a journal from another cluster or group.
struct EntryFingerprint: Equatable {
  let index: Index
  let checksum: UInt32

  init(index: Index, checksum: UInt32) {
    self.index = index
    self.checksum = checksum
  }

  /// The fingerprint of an entry, or nil if the entry is not in the log, for example after compaction.
  init?(at index: Index, in state: PersistentState) {
    let offset = state.base.index.distance(to: index) - 1
    guard state.entries.indices.contains(offset) else { return nil }
    var checksum = Checksum()
    checksum.add(state.entries[offset].term.number)
    // A command begins with a timestamp, a session and a call number, so a prefix is enough to identify it.
    if case .command(let command) = state.entries[offset].content { checksum.add(command.prefix(1024)) }
    self.init(index: index, checksum: checksum.value)
  }
}
