import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests a client's gets and writes while the test moves shard 1 from group 1 to group 2.
///
/// C2 is the client under test, and the key "a" is in shard 1. S1 is the directory, S2 is group 1, and S3 is group 2.
@Suite("Clients")
struct Clients {
  /// Gives shard 1 to group 1 and shard 2 to group 2, and has C2 write to shard 1. `beginMap` makes a map pending in
  /// which `owner` has shard 1, and `finishMap` makes it current. `at:` is a group's number.
  private func setUp(_ cluster: inout Cluster) throws {
    try cluster.addClients()
    try cluster.beginMap(1, owner: 1)
    try cluster.install(version: 1, at: 1)
    try cluster.install(shard: 2, version: 1, at: 2)
    try cluster.finishMap(1)
    try cluster.perform(.put("a", bytes("x")))
  }

  /// Moves shard 1 from group 1 to group 2, as map 2.
  private func moveToGroup2(_ cluster: inout Cluster) throws {
    try cluster.beginMap(2, owner: 2)
    try cluster.transfer(from: 1, to: 2, version: 2)
    try cluster.finishMap(2)
  }

  /// Has C2 append to `a`, and cuts it off after the append was executed but before it has the result. Returns
  /// the index of that call.
  private func loseResponse(in cluster: inout Cluster) throws -> Int {
    let callIndex = cluster.submit(.append("a", bytes("y")))
    _ = try cluster.intercept(in: callIndex) { $0.reply == .done }
    cluster.connect(2, to: [])
    return callIndex
  }

  @Test("A client with an old map finds the shard at every stage of a move", .graded("lesson 10"))
  func follows() {
    lab.examineAlone {
      try expectEndlessRetries(
        of: .store(StoreCommand.put("a", []).bytes), answering: .done(ShardReply.wrongGroup.bytes))
    }

    lab.examine(servers: 3) { cluster in
      try setUp(&cluster)
      /// Has C2 write to the shard, on a copy of the cluster.
      func expectWriteSucceeds(_ cluster: inout Cluster) throws {
        try cluster.runOnCopy { cluster in
          try cluster.perform(.append("a", bytes("y")))
          try cluster.expectNothingLost()
        }
      }

      try cluster.beginMap(2, owner: 2)
      try expectWriteSucceeds(&cluster)

      // A write to the frozen shard waits for the install.
      let contents = try cluster.freeze(version: 2, at: 1)
      try cluster.runOnCopy { cluster in
        let callIndex = cluster.submit(.append("a", bytes("y")))
        try cluster.run(for: .seconds(3))
        try cluster.install(contents, version: 2, at: 2)
        try cluster.result(of: callIndex)
        try cluster.expectNothingLost()
      }

      try cluster.install(contents, version: 2, at: 2)
      try expectWriteSucceeds(&cluster)

      try cluster.delete(version: 2, at: 1)
      try cluster.finishMap(2)
      try expectWriteSucceeds(&cluster)
    }
  }

  @Test(
    "A write whose response is lost takes effect once, although its retry goes to another group", .graded("lesson 10"))
  func lostResponse() {
    lab.examine(servers: 3) { cluster in
      try setUp(&cluster)
      let callIndex = try loseResponse(in: &cluster)
      try moveToGroup2(&cluster)

      // For a while, C2 can reach only the directory. That does not show that its first attempt has failed.
      cluster.connect(2, to: [1])
      try cluster.run(for: .seconds(10))

      cluster.connect(2, to: [1, 3])
      try cluster.outcome(of: callIndex)
      try cluster.expectNothingLost()
      try cluster.result(of: callIndex)
    }
  }

  @Test(
    "A client stops depending on a group that has left and was shut down", .graded("lesson 10"),
    arguments: [false, true])
  func leftGroup(sawPendingMap: Bool) {
    lab.enforcing(.cost).examine(servers: 3) { cluster in
      try setUp(&cluster)
      try cluster.beginMap(2, owner: 2)
      try cluster.transfer(from: 1, to: 2, version: 2)
      if sawPendingMap { try cluster.perform(.get("a")) }
      try cluster.finishMap(2)

      try cluster.crash(2)
      try cluster.perform(.append("a", bytes("y")))

      let requestsToGroup1 = cluster.simulation.world.traffic(ofRequestsFrom: 2, to: 2).messages
      for _ in 1...3 { try cluster.perform(.append("a", bytes("z"))) }
      try cluster.expectNothingLost()
      try cluster.conventions.require(
        cluster.simulation.world.traffic(ofRequestsFrom: 2, to: 2).messages == requestsToGroup1, .convention(.cost),
        "Expected C2 to go straight to group 2 once that group had served it, but it asked group 1 again.",
        advice: "What does the client remember from one call to the next?")
    }
  }

  @Test("A client finds a shard whose return to its former owner is pending, but has not started", .graded("lesson 10"))
  func stalledReturn() {
    lab.examine(servers: 3) { cluster in
      try setUp(&cluster)
      try moveToGroup2(&cluster)
      try cluster.perform(.append("a", bytes("y")))
      try cluster.beginMap(3, owner: 1)
      try cluster.transfer(from: 2, to: 1, version: 3)
      try cluster.finishMap(3)

      try cluster.beginMap(4, owner: 2)
      try cluster.perform(.append("a", bytes("z")))
      try cluster.expectNothingLost()
    }
  }

  @Test(
    "A client that knows a shard's owner does not need the directory, even after the owner was down",
    .graded("lesson 10"))
  func directoryDown() {
    lab.examine(servers: 3) { cluster in
      try setUp(&cluster)
      try cluster.crash(1)
      try cluster.perform(.append("a", bytes("y")))

      try cluster.crash(2)
      let callIndex = cluster.submit(.append("a", bytes("z")))
      try cluster.run(for: .seconds(10))
      try cluster.start(2)
      try cluster.result(of: callIndex)
      try cluster.perform(.get("a"))
      try cluster.expectLinearizable()
    }
  }

  @Test("An old response, from any group, is never taken for the answer to another request", .graded("lesson 10"))
  func oldResponses() {
    lab.examine(servers: 3) { cluster in
      try setUp(&cluster)
      var responses: [ClientEnvelope] = []
      for (round, key) in ["a", "a", "a", "b", "b", "b", "b", "a"].enumerated() {
        for command in [.append(key, bytes("\(round)")), .get(key)] as [StoreCommand] {
          let callIndex = cluster.submit(command)
          let earlierResponses = responses
          for response in earlierResponses.reversed() { try cluster.deliver(response) }
          _ = try cluster.intercept(in: callIndex) { envelope in
            if case .response = envelope.content { responses.append(envelope) }
            return false
          }
        }
      }
      try cluster.expectNothingLost()
    }
  }

  @Test(
    "A client that a shard has forgotten does not repeat its write, and can write again afterward", .graded("lesson 10")
  )
  func forgotten() {
    lab.examine(servers: 3) { cluster in
      try setUp(&cluster)
      let callIndex = try loseResponse(in: &cluster)

      // Other callers fill the shard's duplicate table, which evicts C2's entry.
      for _ in 1...CallID.maxCallers {
        guard case .registered(let caller) = try cluster.send(.register, toGroup: directoryGroup) else { continue }
        try cluster.append("", as: callID(caller, 1), at: 1)
      }
      try moveToGroup2(&cluster)

      cluster.connect(2, to: [1, 3])
      try cluster.outcome(of: callIndex)
      try cluster.expectNothingLost()
      try cluster.perform(.append("a", bytes("z")))
      try cluster.expectNothingLost()
    }
  }

  @Test("Queued calls run in order, and only the invalid ones are refused", .graded("lesson 10"))
  func queued() {
    lab.examine(servers: 3) { cluster in
      try setUp(&cluster)
      try cluster.runOnCopy { cluster in
        let invalidCommands = [
          [0xFF], ShardCommand.store([0xFF]).bytes,
          ShardCommand.store(StoreCommand.get(String(repeating: "a", count: 2000)).bytes).bytes,
        ]
        for callIndex in invalidCommands.map({ cluster.call($0, by: 2) }) {
          if case .refused = try cluster.outcome(of: callIndex) { continue }
          throw Violation(
            .progress(.callsComplete), "Expected \(cluster.describeCall(at: callIndex)) to be refused, but it was not.",
            advice: "A client must validate a command before it sends it, and report an invalid one as refused.")
        }
        try cluster.perform(.get("a"))
      }

      let commands: [StoreCommand] = [.append("a", bytes("1")), .put("b", []), .append("a", bytes("2")), .get("a")]
      let replies = try commands.map { cluster.submit($0) }.map { try cluster.result(of: $0) }
      try require(
        replies.last == .value("x12"), .safety(.linearizability),
        "Expected the queued get to read \"x12\", but the replies are \(replies.map(describe)).",
        advice: "Does each call start only after the previous one has ended?")
    }
  }

  @Test("A client backs off while a shard is frozen or no group has joined", .graded("lesson 10"))
  func backsOff() {
    lab.enforcing(.cost).examine(servers: 3) { cluster in
      func expectFewRequests(_ cluster: inout Cluster, _ situation: String) throws {
        func requestCount() -> Int {
          cluster.servers.reduce(0) { $0 + cluster.simulation.world.traffic(ofRequestsFrom: 2, to: $1).messages }
        }
        let initialCount = requestCount()
        cluster.submit(.get("a"))
        try cluster.run(for: .seconds(3))
        try cluster.conventions.require(
          requestCount() - initialCount < 300, .convention(.cost),
          """
          \(situation). Expected C2 to send fewer than 300 requests in 3 seconds, but it sent \
          \(requestCount() - initialCount).
          """,
          advice: "What does the client do after a round in which no group served the shard?")
      }

      try cluster.runOnCopy { cluster in
        try cluster.addClients()
        try expectFewRequests(&cluster, "No group has joined")
        try cluster.beginMap(1, owner: 1)
        try cluster.install(version: 1, at: 1)
        // The get is the first call.
        try cluster.result(of: 0)
      }

      try setUp(&cluster)
      try cluster.beginMap(2, owner: 2)
      try cluster.freeze(version: 2, at: 1)
      try expectFewRequests(&cluster, "The shard is frozen")
    }
  }
}
