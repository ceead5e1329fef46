import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Shards
import Simulator
import Testing
import Vocabulary

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite.
///
/// S1 is the directory, S2 is group 1, and S3 is group 2. The key "a" is in shard 1.
@Suite("Safety")
struct Safety {
  @Test("Every kind of write runs once, across snapshots and moves", .graded("lesson 10"))
  func retries() {
    let writes: [StoreCommand] = [.delete("a"), .put("a", []), .append("a", [1]), .compareAndSwap("a", nil, [1])]
    lab.checkingOnlySafety.examine(servers: 3) { cluster in
      try setUp(&cluster)
      for write in writes {
        for next in [StoreCommand.delete("a"), .put("a", [2])] {
          try cluster.runOnCopy { cluster in
            let callIndex = try loseResponse(to: write, in: &cluster)
            for command in [.get("a"), next] { try cluster.perform(command, by: 3) }
            try moveThroughSnapshots(&cluster)
            try retry(callIndex, in: &cluster)
          }
        }
      }
    }
  }

  /// Gives shard 1 to group 1.
  private func setUp(_ cluster: inout Cluster) throws {
    try cluster.setUp(withGroups: 1, 2)
    if try cluster.maps().current.owners[1] != 1 { try cluster.perform(.move(shard: 1, to: 1)) }
  }

  /// Cuts C2 off after its write has been executed, but before it has the result. Returns the index of that call.
  private func loseResponse(to write: StoreCommand, in cluster: inout Cluster) throws -> Int {
    let callIndex = cluster.submit(write)
    _ = try cluster.intercept(in: callIndex) { if case .result? = $0.reply { true } else { false } }
    cluster.connect(2, to: [])
    return callIndex
  }

  /// Moves shard 1 to group 2. The first mover fails after the freeze, and all groups restart from snapshots both then
  /// and at the end.
  private func moveThroughSnapshots(_ cluster: inout Cluster) throws {
    let move = cluster.submit(.move(shard: 1, to: 2))
    _ = try cluster.intercept(in: move) { if case .contents? = $0.reply { true } else { false } }
    cluster.connect(1, to: [])
    try restartFromSnapshots(&cluster)
    try cluster.perform(.resume, by: 4)
    try restartFromSnapshots(&cluster)
  }

  private func restartFromSnapshots(_ cluster: inout Cluster) throws {
    try cluster.compactAll()
    for id in cluster.servers { try cluster.restart(id) }
  }

  /// Lets C2 continue its call. For a while it reaches only the directory, and then only the shard's new owner too.
  private func retry(_ callIndex: Int, in cluster: inout Cluster) throws {
    cluster.connect(2, to: [1])
    try cluster.run(for: .seconds(10))
    cluster.connect(2, to: [1, 3])
    try cluster.outcome(of: callIndex)
    // New clients must not get the caller numbers of old ones.
    try cluster.addClients(2)
    for client in cluster.simulation.clients.ids.suffix(2) { try cluster.perform(.append("a", [3]), by: client) }
    try cluster.expectNothingLost()
  }

  @Test("A move may stall before any request, which may arrive after the shard has returned", .graded("lesson 10"))
  func stalledMoves() {
    lab.checkingOnlySafety.examine(servers: 3) { cluster in
      try setUp(&cluster)
      try cluster.perform(.put("a", [1]))
      let move = cluster.submit(.move(shard: 1, to: 2))
      for _ in 1...12 {
        guard let request = try cluster.intercept(in: move, where: { $0.request != nil }) else { return }
        try cluster.runOnCopy { cluster in
          cluster.connect(1, to: [])
          try restartFromSnapshots(&cluster)
          // C3 learns the pending map, whereas C2 still has the old one.
          for (command, client): (StoreCommand, ClientID) in [(.get("a"), 3), (.append("a", [2]), 3), (.get("a"), 2)] {
            cluster.submit(command, by: client)
            try cluster.run(for: .milliseconds(300))
          }
          try cluster.perform(.resume, by: 4)
          try cluster.outcome(of: cluster.submit(.move(shard: 1, to: 1), by: 4))
          try cluster.deliver(request)
          try cluster.expectNothingLost()
        }
        try cluster.deliver(request)
      }
    }
  }

  @Test("No call runs again after the duplicate table has overflowed", .graded("lesson 10"))
  func fullTables() {
    lab.checkingOnlySafety.examine(servers: 3) { cluster in
      try setUp(&cluster)
      let callIndex = try loseResponse(to: .append("a", [1]), in: &cluster)
      // The key "m" is in shard 1 too. Its writers evict exactly C2's entry.
      try cluster.addClients(CallID.maxCallers)
      for number in 5..<5 + CallID.maxCallers { try cluster.perform(.delete("m"), by: ClientID(number)) }
      try moveThroughSnapshots(&cluster)
      try retry(callIndex, in: &cluster)
    }

    lab.examineAlone {
      try expectEndlessRetries(of: .admin(.move(shard: 1, to: 2)), answering: .done(ShardReply.expired.bytes))
    }
  }

  @Test("Replicas agree on whether a write fits, even if one has restored a snapshot", .graded("lesson 10"))
  func sizeLimit() {
    lab.inspect {
      // The keys a and m are in shard 1, and two of these values fill it exactly.
      let value = [UInt8](repeating: 7, count: ShardRequest.maxShardSize / 2 - 9)
      let writes = [("a", 1), ("m", 2)].map { StoreCommand.put($0, value).request(as: callID(1, $1)).bytes }
      var machine = ShardMachine()
      _ = machine.apply([ShardRequest.install(shard: 1, version: 1, contents: []).bytes, writes[0]])
      guard var restored = try? ShardMachine(serialized: machine.serialized) else { return }
      try require(
        restored.apply([writes[1]]) == machine.apply([writes[1]]), .safety(.stateMachineSafety),
        "Expected the same result for a write that fills a shard, before and after restoring a snapshot, but it differs.",
        advice: "A restored shard must count its size exactly like one that has executed the writes.")
    }
  }

  @Test("A response from before an outage is never taken for the answer to a later request", .graded("lesson 10"))
  func oldResponses() {
    lab.examine(servers: 2) { cluster in
      try cluster.setUp(withGroups: 1)
      var earlierResponses: [ClientEnvelope] = []
      for command in [.get("a"), .put("a", [1]), .get("a"), .put("a", [2])] as [StoreCommand] {
        _ = try cluster.intercept(in: cluster.submit(command)) { envelope in
          if envelope.reply != nil { earlierResponses.append(envelope) }
          return false
        }
      }

      // For ten seconds, C2 can reach only the directory.
      cluster.connect(2, to: [1])
      let callIndex = cluster.submit(.get("a"))
      try cluster.run(for: .seconds(10))

      cluster.connect(2, to: cluster.servers)
      for _ in 1...5 {
        guard let request = try cluster.intercept(in: callIndex, where: { $0.request != nil }) else { break }
        for response in earlierResponses { try cluster.deliver(response) }
        try cluster.deliver(request)
      }
      try cluster.expectNothingLost()
    }
  }

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("Figure 3"))
  func adversary() { lab.attack([3: 8]) }
}
