import LabSuite
import Vocabulary

/// An event that changes the persistent state of a later lab's server.
enum LaterEvent: String, CaseIterable {
  case vote = "voted in a new term"
  case lead = "elected itself as the only voter"
  case receiveCommands = "stored commands"
  case receiveConfigurations = "stored configurations"
  case overwrite = "replaced its last entry"
  case serveClient = "answered a client as the only voter"
  case commitLater = "appended a command without any effect, and applied it in a later event"
  case changeMembers = "changed the members as the only voter"
  case compactSome = "compacted a part of its log"
  case compactAll = "compacted its whole log into an empty snapshot"
  case install = "replaced its log with a leader's snapshot"
}

/// A server's persistent state, together with the entries that its snapshots stand for.
struct LaterState {
  private(set) var persistent = PersistentState(term: 1)
  /// Every snapshot so far, with the entries that it covers.
  private var covered: [Snapshot: [Entry]] = [:]

  private static let configurations = [
    Configuration(voters: [1, 2, 64], learners: [4, 33]),
    Configuration(groups: [[1, 2, 64], [1, 5]], learners: [4, 64]),
  ]

  /// Whether the state has a snapshot or a configuration entry.
  var isBeyondLab2: Bool {
    persistent.snapshot != nil
      || persistent.entries.contains { if case .configuration = $0.content { true } else { false } }
  }

  /// Returns the whole log that a state stands for, or nil if its snapshot was never taken.
  func log(of state: PersistentState) -> [Entry]? {
    guard let snapshot = state.snapshot else { return state.entries }
    return covered[snapshot].map { $0 + state.entries }
  }

  /// Continues from a state that a crash has left.
  mutating func recover(_ state: PersistentState) { persistent = state }

  mutating func apply(_ event: LaterEvent) {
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

  mutating func compact(keeping count: Int, data: [UInt8]) {
    guard count < persistent.entries.count, let log = log(of: persistent)?.dropLast(count), let last = log.last else {
      return
    }
    let metadata = SnapshotMetadata(
      last: at(last.term, Index(UInt64(log.count))), configuration: Self.configurations[1])
    let snapshot = Snapshot(metadata, data: data)
    covered[snapshot] = Array(log)
    (persistent.snapshot, persistent.entries) = (snapshot, persistent.entries.suffix(count))
  }

  private mutating func enterNextTerm(voting vote: ServerID?) {
    (persistent.term, persistent.vote) = (persistent.term.next, vote)
  }

  private mutating func append(_ content: Entry.Content) {
    persistent.entries.append(Entry(term: persistent.term, content))
  }
}

/// Stands in for the servers of later labs. Whatever its next event is, it takes the state and returns the effects that
/// the test has prepared. Only a proposal has no effects, like one at a leader whose windows are full.
struct LaterServer: CompactedLog {
  private(set) var persistent: PersistentState
  var nextState = PersistentState()
  var nextEffects: [Effect] = []
  /// Whether the next event sends heartbeats and changes nothing.
  var isIdleLeader = false

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (LaterServer, [Effect]) {
    (LaterServer(persistent: disk.savedState), [])
  }

  var base: LogPosition { persistent.base }

  var status: Status {
    Status(
      term: persistent.term, vote: persistent.vote, role: isIdleLeader ? .leader : .follower(of: nil),
      last: persistent.lastPosition,
      commitIndex: base.index)
  }

  mutating func advance() -> [Effect] {
    persistent = nextState
    return nextEffects
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { advance() }
  mutating func receive(_ request: Request, from client: ClientID) -> [Effect] { advance() }
  mutating func timerFired(_ timer: Timer) -> [Effect] { advance() }
  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    persistent = nextState
    return (.accepted(at: persistent.lastPosition), [])
  }

  mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.done(through: nextState.base), advance())
  }
}

extension PersistentState {
  var lastPosition: LogPosition { at(entries.last?.term ?? base.term, base.index.advanced(by: entries.count)) }
}
