import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests of clients in a partitioned or unreliable network. The rule `.routes` requires clients to find the leader.
@Suite("Partitions")
struct Partitions {
  @Test(
    "Only the majority serves calls, and every call completes after the partition heals",
    .graded("§8"))
  func minority() {
    lab.examine(servers: 5, seeds: 5, covering: .completedCall, .partition) { cluster in
      cluster.addClients(2)
      _ = try cluster.result(of: .put("a", bytes("old")), by: 1)
      _ = try cluster.result(of: .get("a"), by: 2)

      let oldLeader = try cluster.awaitLeader()
      let minority: ServerSet = [oldLeader, ServerID(oldLeader.number % 5 + 1)]
      let majority = cluster.servers.subtracting(minority)
      cluster.partition(minority, from: majority)
      // C1 can reach only the minority, and C2 only the majority.
      cluster.world { $0.cutOff(1, from: majority) }
      cluster.world { $0.cutOff(2, from: minority) }

      let call = cluster.call(.put("a", bytes("lost?")), by: 1)
      try cluster.awaitLeader(of: majority)
      try cluster.expect(.done, of: .put("a", bytes("new")), by: 2, .callsComplete)
      try cluster.expect(.value(bytes("new")), of: .get("a"), by: 2, .linearizability)
      try cluster.run(for: .seconds(2))
      let outcome = cluster.calls[call].outcome
      try require(
        outcome == nil, outcome == .unknown ? .convention(.callsComplete) : .safety(.linearizability),
        """
        Expected C1's call to stay pending while C1 can reach only the minority, but its outcome is \
        \(cluster.wording.outcome(outcome ?? .unknown)).
        """)

      try cluster.heal()
      try cluster.awaitEnd(of: [call])
      _ = try cluster.result(of: .get("a"), by: 2)
      try cluster.expectLinearizable()
    }
  }

  @Test(
    "A client that can reach only a follower completes its call after the network heals",
    .graded("thesis §6.2"))
  func oneServer() {
    lab.examine(servers: 3, seeds: 3, covering: .completedCall, .redirect) { cluster in
      cluster.addClients(1)
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      cluster.world { $0.cutOff(1, from: $0.servers.subtracting([follower])) }

      let call = cluster.call(.put("a", [1]), by: 1)
      try cluster.run(for: .seconds(3))
      try require(
        cluster.calls[call].outcome == nil, .convention(.routes),
        """
        Expected C1's call to stay pending while C1 can reach only a follower, but its outcome is \
        \(cluster.wording.outcome(cluster.calls[call].outcome ?? .unknown)).
        """)

      try cluster.heal()
      try cluster.awaitEnd(of: [call], within: .seconds(3))
    }
  }

  @Test(
    "Redirects to an unreachable leader do not stall a client", .graded("thesis §6.2"), arguments: [5, 7])
  func unreachableLeader(servers: Int) {
    lab.examine(servers: servers, seeds: 4, covering: .completedCall, .redirect, .partition) { cluster in
      cluster.addClients(1)
      let oldLeader = try cluster.awaitLeader()
      // The rest of the minority is adjacent to the old leader in the order in which the client tries servers.
      var minority: ServerSet = [oldLeader, ServerID(oldLeader.number % servers + 1)]
      if servers == 7 { minority.insert(ServerID((oldLeader.number + servers - 2) % servers + 1)) }
      let majority = cluster.servers.subtracting(minority)
      _ = try cluster.result(of: .put("a", [1]))

      cluster.partition(minority, from: majority)
      cluster.world { $0.cutOff(1, from: [oldLeader]) }
      try cluster.awaitLeader(of: majority)
      let call = cluster.call(.put("a", [2]), by: 1)
      try cluster.awaitEnd(of: [call], within: .seconds(8))
    }
  }

  @Test("A retry after a lost response does not execute the command again", .graded("§8"))
  func lostResponses() {
    lab.examine(servers: 3, seeds: 3, covering: .completedCall, .retry) { cluster in
      cluster.addClients(1)
      _ = try cluster.result(of: .put("a", []))
      for number in 1...10 {
        for server in cluster.servers { cluster.world { $0.network[responsesOf: server, to: 1].isCut = true } }
        let call = cluster.call(.append("a", bytes("\(number) ")), by: 1)
        try cluster.run(for: .milliseconds(500))
        try require(
          cluster.calls[call].outcome == nil, .progress(.coverage),
          "Expected the call to stay pending while all responses were dropped, but it finished.",
          advice: "Why did the client report an outcome without a response? Its attempts are unlimited.")
        for server in cluster.servers { cluster.world { $0.network[responsesOf: server, to: 1].isCut = false } }
        try cluster.awaitEnd(of: [call], within: .seconds(5))
      }
      let expectedValue = (1...10).map { "\($0) " }.joined()
      try cluster.expect(.value(bytes(expectedValue)), of: .get("a"), .exactlyOnce)
    }
  }

  @Test("Calls are linearizable while leaders are isolated repeatedly", .graded("§8"))
  func churn() {
    lab.examine(servers: 5, seeds: 3, covering: .completedCall, .partition, .retry, .redirect) { cluster in
      cluster.addClients(3)
      cluster.setWorkload(randomWorkload(keys: 2))

      for _ in 1...5 {
        try cluster.run(for: .milliseconds(cluster.simulation.world.random.number(in: 100...300)))
        if let leader = cluster.leader { cluster.isolate(leader) }
        try cluster.run(for: .milliseconds(cluster.simulation.world.random.number(in: 100...500)))
        cluster.reconnect()
      }

      cluster.setWorkload(nil)
      try cluster.heal()
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }

  @Test("Calls are linearizable when messages are lost, duplicated and delayed", .graded("§8"), arguments: [3, 5])
  func unreliable(servers: Int) {
    lab.examine(
      servers: servers, seeds: 5, covering: .completedCall, .retry, .duplicateMessage, .lostMessage, .reorderedMessage
    ) { cluster in
      cluster.addClients(5)
      cluster.world { world in
        world.network.changeAll { link in
          link.loss = 0.1
          link.duplication = 0.3
          link.delay = 0.2
        }
      }

      cluster.setWorkload(randomWorkload(keys: 3))
      try cluster.run(for: .seconds(2))

      cluster.setWorkload(nil)
      try cluster.heal()
      try cluster.awaitEnd()
      try cluster.expectLinearizable()
    }
  }
}
