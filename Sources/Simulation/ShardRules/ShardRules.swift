// The ShardRules module checks the invariants that relate the Raft groups of lesson 10's sharded store. It imports no
// lesson, and uses only the requests that servers receive and the responses that they send, so it works for any design
// that follows the ShardProtocol module.
//
// `ShardRules` is the `RuleSet`. It pairs each response with its request, and passes both to `OwnerRules`, which checks
// the gets and writes, and to `MoveRules`, which checks the maps and the movers.
//
// Harm is a history that is not linearizable, or two maps with one version. All other checks use
// `conventions.require`, so that a search for harm can pass them.
//
// Start with `check(_:in:)` below.

import Checkers
import ShardProtocol
import Simulator
import Vocabulary

/// The invariants of a sharded store, apart from those of Raft in each group.
public struct ShardRules: RuleSet {
  /// Identifies a request. A client numbers its requests separately for each group.
  private struct RequestID: Hashable {
    let client: ClientID
    let group: Int
    let number: UInt64
  }

  private struct Received {
    let request: ShardRequest
    /// Set if the request is a get or a write that first arrived while its group could not be serving the shard.
    let arrival: OwnerRules.ClosedArrival?
  }

  /// The servers of each group. The first is the directory.
  private let groups: [ServerSet]
  private var received: [RequestID: Received] = [:]
  private var owners = OwnerRules()
  private var moves = MoveRules()

  /// Creates the rules for these groups, of which the first is the directory.
  public init(groups: [ServerSet]) { self.groups = groups }

  /// Sets the conventions to enforce.
  public mutating func enforce(_ conventions: Conventions) {
    owners.conventions = conventions
    moves.conventions = conventions
  }

  /// Checks a server's event.
  public mutating func check<Server>(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {
    guard let group = groups.firstIndex(where: { $0.contains(step.server) }) else { return }
    if case .request(let request, let client) = step.event {
      let id = RequestID(client: client, group: group, number: request.number)
      try receive(request, id, at: step.server, isScripted: simulation.client(client) == nil)
    }
    for case .respond(let response, let client) in step.effects {
      guard case .done(let bytes) = response.answer, let reply = ShardReply(bytes: bytes),
        let received = received[RequestID(client: client, group: group, number: response.number)]
      else { continue }
      try owners.check(reply, to: received.request, received.arrival, by: step.server, of: group)
      try moves.check(reply, to: received.request, by: step.server, isDirectory: group == 0)
    }
  }

  private mutating func receive(
    _ message: Request, _ id: RequestID, at server: ServerID, isScripted: Bool
  ) throws(Violation) {
    guard case .command(let bytes, _) = message.call, let request = ShardRequest(bytes: bytes) else { return }
    // Only a request's first arrival counts. A session may answer a later copy from its cache, long after a freeze.
    if let earlier = received[id] {
      guard earlier.request != request else { return }
      try moves.conventions.require(
        isScripted, .safety(.clientRequests),
        "\(id.client) sent two different requests with the number #\(id.number) to the group of \(server).",
        advice: "A delayed response to the first would be taken for the second. Was the group's `Client` replaced?")
    }
    // A test's own requests are out of order on purpose.
    if !isScripted { try moves.check(request, from: id.client, to: groups[id.group], isDirectory: id.group == 0) }
    let arrival = owners.record(request, at: id.group)
    received[id] = Received(request: request, arrival: message.consistency == .stale ? nil : arrival)
  }
}
