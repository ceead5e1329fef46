import Persistence
import Vocabulary

/// Identifies a committed entry, so that a start can tell the folder's own journal from one of another cluster or group.
struct EntryFingerprint: Equatable {
  let index: Index
  let checksum: UInt32

  init(index: Index, checksum: UInt32) { (self.index, self.checksum) = (index, checksum) }

  /// The fingerprint of an entry. Nil if the log does not hold it, as after a snapshot.
  init?(at index: Index, in state: PersistentState) {
    let place = state.base.index.distance(to: index) - 1
    guard state.entries.indices.contains(place) else { return nil }
    var checksum = Checksum()
    checksum.add(state.entries[place].term.number)
    // A command begins with its leader's time, its session and its number, so the rest adds little.
    if case .command(let command) = state.entries[place].content { checksum.add(command.prefix(1024)) }
    self.init(index: index, checksum: checksum.value)
  }
}
