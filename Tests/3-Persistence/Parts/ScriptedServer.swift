import Vocabulary

/// A stub server that supports the features of every lesson. Each event increments its term and returns one effect. The
/// other results are arbitrary constants, with which a test can check that a wrapper forwards them.
struct ScriptedServer: ReplicatedLog {
  var persistent: PersistentState

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ScriptedServer, [Effect]) {
    (ScriptedServer(persistent: disk.savedState), [])
  }

  private mutating func advance() -> [Effect] {
    persistent.term = persistent.term.next
    persistent.vote = nil
    return [.disarm(.heartbeat)]
  }

  // MARK: Events

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { advance() }
  mutating func timerFired(_ timer: Timer) -> [Effect] { advance() }
  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: 2), advance()) }
  mutating func receive(_ request: Request, from client: ClientID) -> [Effect] { advance() }
  mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.beyondCommitted(index), advance())
  }

  // MARK: Observable state

  static var compactsLog: Bool { true }
  /// Whether the server runs its state machine itself, instead of leaving that to the host.
  static var holdsStateMachine: Bool { true }
  var base: LogPosition { LogPosition(term: 2, index: 3) }
  var stateMachineSnapshot: (last: Index, data: [UInt8])? { (5, [6]) }
  /// The configuration, the index of its entry, and whether leader stickiness is in effect.
  var membership: MembershipStatus? {
    MembershipStatus(configuration: Configuration(voters: [1, 2]), index: 4, isSticky: true)
  }
  var status: Status {
    Status(term: persistent.term, vote: persistent.vote, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }
}
