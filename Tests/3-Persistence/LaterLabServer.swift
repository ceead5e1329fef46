import Vocabulary

/// A stub for the servers of later labs, which can compact their logs. On any event, it adopts `nextState` and returns
/// `nextEffects`, which the test has prepared. The exception is a proposal, which returns no effects, as at a leader
/// whose windows to all followers are full.
struct LaterLabServer: CompactedLog {
  private(set) var persistent: PersistentState
  var nextState = PersistentState()
  var nextEffects: [Effect] = []
  /// Whether the next event sends heartbeats and changes nothing.
  var isIdleLeader = false

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (LaterLabServer, [Effect]) {
    (LaterLabServer(persistent: disk.savedState), [])
  }

  var base: LogPosition { persistent.base }

  var status: Status {
    Status(
      term: persistent.term, vote: persistent.vote, role: isIdleLeader ? .leader : .follower(of: nil),
      last: persistent.lastPosition,
      commitIndex: base.index)
  }

  /// Adopts the prepared state and returns the prepared effects.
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
