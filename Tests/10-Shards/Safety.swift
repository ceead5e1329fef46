import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Safety checks that earn no points. Like any safety violation, a failure here limits the lab's grade.
///
/// The helpers in Cluster+Script.swift act on shard 1, which contains the key "a", and `at:` is a group's number. The
/// rule `.handoff` requires a shard to keep its exact contents when it moves.
@Suite("Safety")
struct Safety {
  @Test("Any write on any value runs once, across snapshots and moves", .graded("lesson 10"))
  func retries() {
    let values: [[UInt8]?] = [nil, [], [1]]
    let writes: [StoreCommand] =
      [.delete("a"), .put("a", []), .put("a", [1]), .append("a", [1])] + values.map { .compareAndSwap("a", $0, [1]) }
    func commandToStore(_ value: [UInt8]?) -> StoreCommand { value.map { .put("a", $0) } ?? .delete("a") }

    lab.examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      var executed: [(request: ShardRequest, reply: ShardReply)] = []
      // Caller 1 sets up each value, and a new caller executes each write.
      let cases = values.flatMap { value in writes.map { (value, $0) } }
      for (caller, (value, write)) in zip(2..., cases) {
        try cluster.expect(commandToStore(value).request(as: callID(1, caller)), at: 1, .done)
        let request = write.request(as: callID(caller, 1 << 20))
        executed.append((request, try cluster.send(request, toGroup: 1)))
      }

      // Move the shard back and forth with each value, and repeat all the writes after each move.
      for (version, value) in zip(2..., values) {
        let source = version.isMultiple(of: 2) ? 1 : 2
        let destination = source == 1 ? 2 : 1
        try cluster.expect(commandToStore(value).request(as: callID(1, 100 + version)), at: source, .done)
        try moveThroughSnapshots(from: source, to: destination, version: version, in: &cluster)
        let stored = ShardReply.result(StoreResult.value(value).bytes)
        try cluster.expect(.getA, at: destination, stored, .safety(.handoff), "The shard has moved")
        for (request, reply) in executed where !reply.isRefusal {
          try cluster.expect(
            request, at: destination, reply, .safety(.exactlyOnce), "The call has been executed before")
          try cluster.expect(
            .getA, at: destination, stored, .safety(.exactlyOnce), "`\(describe(request))` was repeated")
        }
      }
    }
  }

  /// Moves shard 1. Each group restarts from a snapshot after each of its steps.
  private func moveThroughSnapshots(from source: Int, to destination: Int, version: Int, in cluster: inout Cluster)
    throws
  {
    func restart(_ id: Int) throws {
      try cluster.compact(ServerID(id + 1))
      try cluster.restart(ServerID(id + 1))
    }
    try cluster.freeze(version: version, at: source)
    try restart(source)
    try cluster.transfer(from: source, to: destination, version: version)
    for id in [source, destination] { try restart(id) }
  }

  @Test("No call runs again after the duplicate tables have overflowed, in any order of callers", .graded("lesson 10"))
  func fullTables() {
    lab.examine(servers: 2) { cluster in
      // The callers are a permutation of 1 to 112, more than a duplicate table can record.
      let calls = (1...112).map { callID($0 * 37 % 113, 1) }
      let writes = calls.map { StoreCommand.append("a", [120]).request(as: $0) }
      var acceptedMaps: [(map: ShardMap, call: CallID)] = []

      try cluster.install(version: 1, at: 1)
      _ = try cluster.answers(to: writes.map(\.bytes), at: 1)

      // The directory has a duplicate table too, for Begin, the request that makes a map pending.
      for _ in calls { _ = try cluster.register() }
      for call in calls {
        let nextMap = shardMap(version: acceptedMaps.count + 1, owners: "111111111111")
        guard try cluster.send(.begin(nextMap, call), toGroup: directoryGroup) == .version(nextMap.version) else {
          continue
        }
        try cluster.finishMap(nextMap.version)
        acceptedMaps.append((nextMap, call))
      }

      let value = try cluster.send(.getA, toGroup: 1)
      try cluster.compactAll()
      for id in cluster.servers { try cluster.restart(id) }
      _ = try cluster.answers(to: writes.map(\.bytes), at: 1)
      try cluster.expect(.getA, at: 1, value, .safety(.exactlyOnce), "112 callers repeated a write after a restart")
      for (map, call) in acceptedMaps where try cluster.send(.begin(map, call), toGroup: directoryGroup) != .expired {
        try cluster.expectRepeatedBegin(of: map, as: call, "The directory's table has overflowed")
      }
    }

    lab.examine(servers: 1) { _ in
      try expectEndlessRetries(of: .admin(.move(shard: 1, to: 2)), answering: .done(ShardReply.expired.bytes))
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
}
