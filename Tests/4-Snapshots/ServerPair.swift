import Checkers
import LabSuite
import Snapshots
import Vocabulary

/// A leader and its only follower. They have no host, so the test decides what to do with a snapshot request.
struct ServerPair {
  var leader: Submitted<CompactingServer>
  private var follower: Submitted<CompactingServer>

  init(settings: Settings) throws {
    leader = try lab.start(1, in: Configuration(voters: [1, 2]), settings: settings).server
    follower = try lab.start(2, in: Configuration(voters: [1, 2]), settings: settings).server
    _ = deliver(leader.timerFired(.election))
    try require(leader.status.isLeader, .progress(.liveness), "Expected S1 to win an election, but it did not.")
  }

  /// Commits a command, and returns all of the leader's effects on the way.
  mutating func commit(_ command: [UInt8]) throws -> [Effect] {
    var effects = deliver(leader.propose(command).1)
    for _ in 1...5 where !isCommitted { effects += deliver(leader.timerFired(.heartbeat)) }
    try require(isCommitted, .progress(.replication), "Expected S1 and S2 to commit a command, but they did not.")
    return effects
  }

  private var isCommitted: Bool { leader.status.commitIndex == leader.status.last.index }

  /// Delivers the leader's requests and their replies. Returns its effects, followed by those that they cause.
  private mutating func deliver(_ effects: [Effect]) -> [Effect] {
    var effects = effects
    // The limit ends an endless exchange.
    for place in 0..<200 {
      guard place < effects.count else { break }
      guard case .send(let request, _) = effects[place] else { continue }
      for case .send(let reply, _) in follower.receive(request, from: 1) { effects += leader.receive(reply, from: 2) }
    }
    return effects
  }
}
