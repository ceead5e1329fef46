import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Safety checks that earn no points. A violation caps the mark like any other.
@Suite("Safety")
struct Safety {
  @Test("Any write on any value runs once, across snapshots and moves", .graded("lesson 10"))
  func retries() {
    let values: [[UInt8]?] = [nil, [], [1]]
    let writes: [StoreCommand] =
      [.delete("a"), .put("a", []), .put("a", [1]), .append("a", [1])] + values.map { .compareAndSwap("a", $0, [1]) }
    func setting(_ value: [UInt8]?) -> StoreCommand { value.map { .put("a", $0) } ?? .delete("a") }
    lab.examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      var executed: [(request: ShardRequest, reply: ShardReply)] = []
      for (caller, (value, write)) in zip(2..., values.flatMap { value in writes.map { (value, $0) } }) {
        try cluster.expect(setting(value).request(as: call(1, caller)), at: 1, .done)
        let request = write.request(as: call(caller, 1 << 20))
        executed.append((request, try cluster.ask(request, at: 1)))
      }
      for (version, value) in zip(2..., values) {
        let (source, destination) = version.isMultiple(of: 2) ? (1, 2) : (2, 1)
        try cluster.expect(setting(value).request(as: call(1, 100 + version)), at: source, .done)
        try moveThroughSnapshots(from: source, to: destination, version: version, in: &cluster)
        let stored = ShardReply.result(StoreResult.value(value).bytes)
        try cluster.expect(.getA, at: destination, stored, .safety(.handoff), "The shard has moved")
        for (request, reply) in executed where !reply.isHarmless {
          try cluster.expect(
            request, at: destination, reply, .safety(.exactlyOnce), "The call has been executed before")
          try cluster.expect(
            .getA, at: destination, stored, .safety(.exactlyOnce), "`\(words.describe(request))` was repeated")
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
      // A permutation of 1 to 112.
      let calls = (1...112).map { call($0 * 37 % 113, 1) }
      let writes = calls.map { StoreCommand.append("a", [120]).request(as: $0) }
      var begun: [(map: ShardMap, call: CallID)] = []
      try cluster.install(version: 1, at: 1)
      _ = try cluster.answers(to: writes.map(\.bytes), at: 1)
      for _ in calls { _ = try cluster.register() }
      for call in calls {
        let next = map(begun.count + 1, "111111111111")
        guard try cluster.ask(.begin(next, call), at: 0) == .version(next.version) else { continue }
        try cluster.finishMap(next.version)
        begun.append((next, call))
      }
      let value = try cluster.ask(.getA, at: 1)
      try cluster.compactAll()
      for id in cluster.servers { try cluster.restart(id) }
      _ = try cluster.answers(to: writes.map(\.bytes), at: 1)
      try cluster.expect(.getA, at: 1, value, .safety(.exactlyOnce), "112 callers repeated a write after a restart")
      for (map, call) in begun where try cluster.ask(.begin(map, call), at: 0) != .expired {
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
      try cluster.start(with: 1)
      var old: [ClientEnvelope] = []
      for command in [.get("a"), .put("a", [1]), .get("a"), .put("a", [2])] as [StoreCommand] {
        _ = try cluster.intercept(in: cluster.submit(command)) { envelope in
          if envelope.reply != nil { old.append(envelope) }
          return false
        }
      }
      cluster.connect(2, to: [1])
      let place = cluster.submit(.get("a"))
      try cluster.run(for: .seconds(10))
      cluster.connect(2, to: cluster.servers)
      for _ in 1...5 {
        guard let request = try cluster.intercept(in: place, where: { $0.request != nil }) else { break }
        for response in old { try cluster.deliver(response) }
        try cluster.deliver(request)
      }
      try cluster.expectNothingLost()
    }
  }
}
