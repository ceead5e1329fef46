import Vocabulary

/// A log that is always the leader and commits every entry at once. It replaces Raft while `OwnFormat` writes or reads
/// a sample, so that the result depends only on the journal and the service.
struct SampleLog: Reconfigurable {
  private(set) var persistent: PersistentState
  let configuration: Configuration

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (SampleLog, [Effect]) {
    var state = disk.savedState
    if state == PersistentState() {
      state.term = 3
      state.vote = id
    }
    let restore = state.snapshot.map { [Effect.restore($0)] } ?? []
    let applies = zip(state.entries, state.base.index.next...).map { Effect.apply($0, at: $1) }
    return (SampleLog(persistent: state, configuration: configuration), restore + applies)
  }

  var base: LogPosition { persistent.base }
  var configurationIndex: Index { .zero }
  var membership: MembershipStatus? { MembershipStatus(configuration: configuration, index: .zero, isSticky: true) }
  var status: Status {
    let last = persistent.last
    return Status(term: persistent.term, vote: persistent.vote, role: .leader, last: last, commitIndex: last.index)
  }

  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    let effects = append(.command(command))
    return (.accepted(at: persistent.last), effects)
  }

  /// Appends the kinds of entries that clients cannot.
  mutating func timerFired(_ timer: Timer) -> [Effect] { append(.noop) + append(.configuration(configuration)) }

  /// Replaces the whole log with a snapshot.
  mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    persistent.snapshot = Snapshot(SnapshotMetadata(last: persistent.last, configuration: configuration), data: data)
    persistent.entries = []
    return (.done(through: base), [])
  }

  func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }
  func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { (.refused(.unchanged), []) }
  func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { (.refused(.unchanged), []) }

  private mutating func append(_ content: Entry.Content) -> [Effect] {
    let entry = Entry(term: persistent.term, content)
    persistent.entries.append(entry)
    return [.apply(entry, at: persistent.last.index)]
  }
}
