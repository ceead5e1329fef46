import LabSuite
import Vocabulary

/// A server's persistent state, together with the entries that its snapshots replace.
struct LaterLabState {
  private(set) var persistent = PersistentState(term: 1)
  /// Every snapshot so far, with the entries that it covers.
  private var entriesBySnapshot: [Snapshot: [Entry]] = [:]

  /// An ordinary and a joint configuration. S64 has the highest possible server number.
  private static let configurations = [
    Configuration(voters: [1, 2, 64], learners: [4, 33]),
    Configuration(groups: [[1, 2, 64], [1, 5]], learners: [4, 64]),
  ]

  /// Whether the state has a snapshot or a configuration entry.
  var isBeyondLab2: Bool {
    persistent.snapshot != nil
      || persistent.entries.contains { if case .configuration = $0.content { true } else { false } }
  }

  /// Returns a state's whole log, including the compacted entries, or nil if its snapshot was never taken.
  func log(of state: PersistentState) -> [Entry]? {
    guard let snapshot = state.snapshot else { return state.entries }
    return entriesBySnapshot[snapshot].map { $0 + state.entries }
  }

  /// Continues from a state that a crash has left.
  mutating func recover(_ state: PersistentState) { persistent = state }

  /// Changes the state as the event would. A server votes for S64, or for itself, S1, when it becomes leader.
  mutating func apply(_ event: LaterLabEvent) {
    switch event {
    case .vote: enterNextTerm(voting: 64)
    case .lead:
      enterNextTerm(voting: 1)
      append(.noop)
    case .receiveCommands: for bytes: [UInt8] in [[], [255], [0, 0], [0, 0]] { append(.command(bytes)) }
    case .receiveConfigurations: for configuration in Self.configurations { append(.configuration(configuration)) }
    case .overwrite:
      enterNextTerm(voting: nil)
      append(persistent.entries.popLast()?.content ?? .noop)
    case .serveClient, .commitLater: append(.command([1]))
    case .changeMembers: append(.configuration(Configuration(voters: [1], learners: [2])))
    case .compactSome: compact(keeping: persistent.entries.count / 2, data: [1, 2, 0])
    case .compactAll: compact(keeping: 0, data: [])
    case .install:
      enterNextTerm(voting: nil)
      persistent.entries = [Entry(term: persistent.term, .noop)]
      compact(keeping: 0, data: [1, 2, 0])
    }
  }

  /// Installs a snapshot from the current leader, which is one entry ahead.
  mutating func installWithinTerm() {
    append(.noop)
    compact(keeping: 0, data: [1, 2, 0])
  }

  /// Adds values that overflow a number of one, two or four bytes.
  mutating func addLargeValues() {
    persistent.term = Term(1 << 33)
    for _ in 1...260 { append(.noop) }
    append(.command(Array(repeating: 7, count: 66_000)))
  }

  /// Replaces all but the last `count` entries with a snapshot that contains `data`.
  mutating func compact(keeping count: Int, data: [UInt8]) {
    guard count < persistent.entries.count, let log = log(of: persistent)?.dropLast(count), let last = log.last else {
      return
    }
    let metadata = SnapshotMetadata(
      last: at(last.term, Index(UInt64(log.count))), configuration: Self.configurations[1])
    let snapshot = Snapshot(metadata, data: data)
    entriesBySnapshot[snapshot] = Array(log)
    persistent.snapshot = snapshot
    persistent.entries = persistent.entries.suffix(count)
  }

  private mutating func enterNextTerm(voting vote: ServerID?) {
    persistent.term = persistent.term.next
    persistent.vote = vote
  }

  private mutating func append(_ content: Entry.Content) {
    persistent.entries.append(Entry(term: persistent.term, content))
  }
}

extension PersistentState {
  /// The term and index of the log's last entry, or of the snapshot if no entries follow it.
  var lastPosition: LogPosition { at(entries.last?.term ?? base.term, base.index.advanced(by: entries.count)) }
}
