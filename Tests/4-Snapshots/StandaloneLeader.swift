import Checkers
import LabSuite
import Snapshots
import Vocabulary

/// A leader without a host, so that the test decides what to do with its snapshot requests.
///
/// It is the only voter, so the tests can pass before the student's server handles any message. If the server cannot
/// commit as a sole voter, it gets one follower, S2.
struct StandaloneLeader {
  var server: Submitted<CompactingServer>
  private var follower: Submitted<CompactingServer>?

  init(settings: Settings) throws {
    server = try lab.startSoleVoter(settings: settings)
    var copy = self
    if server.status.isLeader, (try? copy.commit([])) != nil { return }

    server = try lab.start(1, in: Configuration(voters: [1, 2]), settings: settings).server
    follower = try lab.start(2, in: Configuration(voters: [1, 2]), settings: settings).server
    _ = deliver(server.timerFired(.election))
    try require(server.status.isLeader, .progress(.liveness), "Expected S1 to win an election, but it did not.")
  }

  /// Commits a command, and returns all the effects that the leader emits until then.
  mutating func commit(_ command: [UInt8]) throws -> [Effect] {
    let (_, proposalEffects) = server.propose(command)
    var effects = deliver(proposalEffects)
    for _ in 1...5 where !isCommitted { effects += deliver(server.timerFired(.heartbeat)) }
    try require(isCommitted, .progress(.replication), "Expected S1 to commit a command, but it did not.")
    return effects
  }

  private var isCommitted: Bool { server.status.commitIndex == server.status.last.index }

  /// Delivers the leader's requests and their replies. Returns its effects, followed by those that they cause.
  private mutating func deliver(_ effects: [Effect]) -> [Effect] {
    var effects = effects
    // The limit ends an endless exchange.
    for offset in 0..<200 {
      guard offset < effects.count else { break }
      guard case .send(let request, _) = effects[offset] else { continue }
      for case .send(let reply, _) in follower?.receive(request, from: 1) ?? [] {
        effects += server.receive(reply, from: 2)
      }
    }
    return effects
  }
}
