import Bytes
import Checkers
import KeyValue
import LabSuite
import Vocabulary

/// A register implemented as a state machine. Each command replaces the value and returns the previous one. The initial
/// value is [0].
struct Register: StateMachine {
  private(set) var value: [UInt8] = [0]
  private(set) var events: [ServerEvent] = []
  /// The size of each batch that was executed.
  private(set) var batches: [Int] = []

  init() {}

  /// A value that `init(serialized:)` rejects, for testing unreadable snapshots.
  static let unreadable: [UInt8] = [13]

  init(serialized bytes: [UInt8]) throws(Undecodable) {
    guard bytes != Self.unreadable else { throw Undecodable("\(bytes) is not a valid register snapshot") }
    value = bytes
  }

  var serialized: [UInt8] { value }

  mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    batches.append(commands.count)
    return commands.map { command in
      defer { value = command }
      return value
    }
  }

  mutating func observe(_ event: ServerEvent) { events.append(event) }
}

/// A fake server that ignores Raft's rules, for testing that the service works with any server.
///
/// - A vote reply makes it the leader, and AppendEntries makes it a follower.
/// - An AppendEntries reply commits the log through the matched index.
/// - A compaction, a membership change, `resetPeers` or an empty proposal commits the whole log.
/// - `resetPeers`, which forces a new set of voters, takes effect immediately.
/// - A snapshot commits the whole log and then replaces it.
/// - After TimeoutNow, the message of a leadership transfer, it postpones every command instead of appending it.
struct ScriptedServer: Reconfigurable {
  private(set) var persistent = PersistentState()
  private(set) var role = Role.follower(of: nil)
  private(set) var commitIndex = Index.zero
  private(set) var configuration: Configuration
  private var postponement: Postponement?

  static var writesToDisk: Bool { true }

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ScriptedServer, [Effect]) {
    (ScriptedServer(configuration: configuration), [])
  }

  private init(configuration: Configuration) { self.configuration = configuration }

  var base: LogPosition { persistent.base }

  var configurationIndex: Index { base.index }

  private var lastIndex: Index { base.index.advanced(by: persistent.entries.count) }

  var status: Status {
    let last = LogPosition(term: persistent.entries.last?.term ?? base.term, index: lastIndex)
    return Status(term: persistent.term, vote: nil, role: role, last: last, commitIndex: commitIndex)
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    persistent.term = message.term
    switch message {
    case .requestVoteReply:
      role = .leader
      return []
    case .appendEntries(let request):
      role = .follower(of: sender)
      persistent.entries += request.entries
      return commit(through: request.commitIndex)
    case .appendEntriesReply(let reply):
      guard case .matched(let index) = reply.outcome else { return [] }
      return commit(through: index)
    case .installSnapshot(let chunk):
      role = .follower(of: sender)
      let effects = commit(through: lastIndex)
      let snapshot = Snapshot(chunk.snapshot, data: chunk.data)
      persistent.snapshot = snapshot
      persistent.entries = []
      commitIndex = snapshot.last.index
      return effects + [.restore(snapshot)]
    case .timeoutNow:
      postponement = .leadershipTransfer(to: sender)
      return []
    default:
      return []
    }
  }

  private mutating func commit(through index: Index) -> [Effect] {
    var effects: [Effect] = []
    while commitIndex < min(index, lastIndex) {
      let offset = base.index.distance(to: commitIndex)
      commitIndex = commitIndex.next
      effects.append(.apply(persistent.entries[offset], at: commitIndex))
    }
    return effects
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] {
    guard timer == .election else { return [] }
    role = .leader
    return [.disarm(.election)]
  }

  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard role == .leader else { return (.refused(leader: role.followed), []) }
    if let postponement { return (.postponed(postponement), []) }
    persistent.entries.append(Entry(term: persistent.term, .command(command)))
    return (.accepted(at: status.last), command.isEmpty ? commit(through: lastIndex) : [])
  }

  mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: base), commit(through: lastIndex))
  }

  mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    (.refused(.anotherChange), commit(through: lastIndex))
  }

  mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    configuration = Configuration(voters: voters)
    return (.refused(.notMember(1)), commit(through: lastIndex))
  }
}

/// A service that wraps a scripted server.
typealias ScriptedService = ServiceServer<Register, ScriptedServer>

extension ScriptedService {
  /// Returns S1 as the leader of a two-server cluster.
  static func leader(in term: Term = 3) throws -> ScriptedService {
    var (server, _) = try boot(1, in: Configuration(voters: [1, 2]), settings: Settings(), from: DiskImage())
    _ = server.receive(.requestVoteReply(RequestVote.Reply(term: term, granted: true)), from: 2)
    return server
  }

  /// Commits the log through `index` by delivering an acknowledgment from S2.
  mutating func commit(through index: Index) -> [Effect] {
    receive(.appendEntriesReply(AppendEntries.Reply(term: persistent.term, outcome: .matched(through: index))), from: 2)
  }

  /// Returns the entries that a leader in `term` appends for C1's requests, in the format of the service under test.
  static func log(for requests: [Request], in term: Term) throws -> [Entry] {
    var leader = try leader(in: term)
    for request in tracked(requests) { _ = leader.receive(request, from: 1) }
    return leader.persistent.entries
  }

  /// Returns a snapshot in which the register contains `value` and C1 has a session.
  static func snapshot(of value: [UInt8]) throws -> [UInt8] {
    var leader = try leader(in: 1)
    _ = leader.receive(Request(number: 1, .open), from: 1)
    if case .opened(let session)? = leader.commit(through: 1).responses.first?.response.answer {
      _ = leader.receive(Request(number: 2, .command(value, in: session)), from: 1)
      _ = leader.commit(through: 2)
    }
    try require(
      leader.machine.value == value, .progress(.callsComplete),
      "Expected the leader to open a session and store \(value), but its register contains \(leader.machine.value).")
    return leader.stateMachineSnapshot?.data ?? []
  }
}
