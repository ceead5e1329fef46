import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Interrupts a mover at each of its messages in turn. C1 and C4 are movers.
@Suite("Interruptions")
struct Interruptions {
  /// Leaves shards 1 and 2 at group 2, with a key in each, and all others at group 1.
  private func setUp(_ cluster: inout Cluster) throws {
    try cluster.setUp(withGroups: 1, 2)
    let owners = try cluster.maps().current.owners
    for shard in ShardMap.shards {
      let owner = (1...2).contains(shard) ? 2 : 1
      if owners[shard] != owner { try cluster.perform(.move(shard: shard, to: owner)) }
    }
    try write("x", in: &cluster)
  }

  /// Appends to one key in each of the shards 1 and 2.
  private func write(_ text: String, in cluster: inout Cluster) throws {
    for key in ["a", "b"] { try cluster.perform(.append(key, bytes(text))) }
  }

  /// Has C1 remove group 2, once for every message of that command that `matches`, each time on a copy of the cluster.
  /// Withholds that message, cuts C1 off and runs `continuation`. Then reconnects C1, and checks that exactly the
  /// current map's owners have its shards, with no write lost.
  private func interruptAtEach(
    _ matches: (ClientEnvelope) -> Bool, in cluster: inout Cluster,
    then continuation: (inout Cluster, _ withheld: ClientEnvelope) throws -> Void
  ) throws {
    try setUp(&cluster)
    var isInterrupted = true
    for number in 1...60 where isInterrupted {
      try cluster.runOnCopy { cluster in
        var matchCount = 0
        let callIndex = cluster.submit(.leave(group: 2))
        let message = try cluster.intercept(in: callIndex) { envelope in
          if matches(envelope) { matchCount += 1 }
          return matchCount == number
        }
        isInterrupted = message != nil
        if let message {
          cluster.connect(1, to: [])
          try continuation(&cluster, message)
          cluster.connect(1, to: cluster.servers)
        }
        try cluster.expectSettled()
      }
    }
  }

  @Test("A mover can stop before any request, another can take over, and the first can return", .graded("lesson 10"))
  func everyRequest() {
    lab.examine(servers: 3) { cluster in
      try interruptAtEach({ $0.request != nil }, in: &cluster) { cluster, request in
        // The second mover completes a pending map, and then brings the shards back.
        try cluster.outcome(of: cluster.submit(.join(group(2)), by: 4))
        try write("y", in: &cluster)
        for shard in 1...2 { try cluster.perform(.move(shard: shard, to: 2), by: 4) }
        try write("z", in: &cluster)
        try cluster.deliver(request)
        try write("!", in: &cluster)
      }
    }
  }

  @Test("Any request's group can be unreachable for a long time, while the other groups respond", .graded("lesson 10"))
  func everyOutage() {
    lab.examine(servers: 3) { cluster in
      try interruptAtEach({ $0.request != nil }, in: &cluster) { cluster, request in
        cluster.connect(1, to: cluster.servers.subtracting([request.server]))
        try cluster.run(for: .seconds(5))
      }
    }
  }

  @Test(
    "A mover can miss any response for a long time, with or without a successor", .graded("lesson 10"),
    arguments: [false, true])
  func everyResponse(hasSuccessor: Bool) {
    lab.examine(servers: 3) { cluster in
      try interruptAtEach({ $0.reply != nil }, in: &cluster) { cluster, _ in
        if hasSuccessor {
          // C4 takes over: `.resume` completes the pending map, if there is one.
          try cluster.perform(.resume, by: 4)
          let pending = try cluster.maps().pending
          try require(pending == nil, .progress(.callsComplete), "C4's resume has ended, but a map is still pending.")
          try write("y", in: &cluster)
        }
        try cluster.run(for: .seconds(2))
      }
    }
  }
}
