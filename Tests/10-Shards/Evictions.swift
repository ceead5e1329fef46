import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests that the provided parts of `ShardClient` do not mistake a lost session or result for an unreachable group.
///
/// A *probe* is the Status request with which an admin command checks a group before it changes the map.
@Suite("Evicted sessions", .ungraded)
struct Evictions {
  /// Returns settings under which a probe goes through the log, and so needs a session.
  private func settings(_ limits: SessionLimits) -> Settings {
    Settings(service: ServiceSettings(sessions: limits), reads: ReadSettings(mode: .log))
  }

  @Test(
    "An admin command succeeds after other clients have evicted its sessions", .graded("lesson 10"),
    arguments: [AdminCommand.move(shard: 0, to: 2), .leave(group: 1), .join(group(3))])
  func evicted(command: AdminCommand) {
    lab.examine(servers: 4, settings: settings(SessionLimits(count: 3))) { cluster in
      try cluster.addClients(5)
      for id in 1...2 { try cluster.perform(.join(group(id))) }
      for client in 2...5 { try cluster.writeAllShards("x", by: ClientID(client)) }
      try cluster.perform(command)
      // Exactly the current map's owners must have its shards, and no write may be lost.
      try cluster.expectSettled()
    }
  }

  @Test("A move finishes although each of its requests first finds its session evicted", .graded("lesson 10"))
  func everyRequest() {
    lab.examine(servers: 3, settings: settings(SessionLimits(count: 1))) { cluster in
      try cluster.setUp(withGroups: 1, 2)
      // Group 1 has this shard.
      let callIndex = cluster.submit(.move(shard: 0, to: 2))

      var previousRequest: ShardRequest?
      while let envelope = try cluster.intercept(in: callIndex, where: { $0.request != nil }) {
        if envelope.request != previousRequest { try cluster.evictSession(at: envelope.server) }
        previousRequest = envelope.request
        try cluster.deliver(envelope)
      }

      let reply = try cluster.result(of: callIndex)
      try require(
        reply == .version(3), .progress(.callsComplete),
        "Expected the move to create map 3, but its reply is \(describe(reply)).")
    }
  }

  @Test("A probe is repeated if its response is lost and the group has not kept the result", .graded("lesson 10"))
  func resultNotKept() {
    lab.examine(servers: 3, settings: settings(SessionLimits(resultSize: 0))) { cluster in
      try cluster.setUp(withGroups: 1)
      for command in [AdminCommand.join(group(2)), .move(shard: 0, to: 2)] {
        let callIndex = cluster.submit(command)
        let lostResponse = try cluster.intercept(in: callIndex) { if case .slots? = $0.reply { true } else { false } }
        guard try cluster.reached(lostResponse != nil, "a response to a probe") else { return }
        try cluster.result(of: callIndex)
      }
      try cluster.expectSettled()
    }
  }
}

extension Cluster {
  /// Has another client open a session, which replaces the only one that a server may have.
  fileprivate mutating func evictSession(at server: ServerID) throws {
    // The number of events so far serves as an unused request number.
    try send(Request(number: UInt64(coverage.events), .open), from: 9, to: server)
  }
}
