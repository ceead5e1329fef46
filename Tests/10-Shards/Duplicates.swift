import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests exactly-once execution across groups, with scripted requests.
@Suite("Duplicates")
struct Duplicates {
  private func append(_ text: String, _ call: CallID) -> ShardRequest {
    StoreCommand.append("a", bytes(text)).request(as: call)
  }

  @Test("A write is recognized after its shard has moved, and after it has moved back", .graded("lesson 10"))
  func moved() {
    lab.examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      try cluster.append("x", as: call(1, 1), at: 1)
      try cluster.append("y", as: call(2, 1), at: 1)
      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.append("x", as: call(1, 1), at: 2)
      try cluster.expectValue("xy", at: 2, .exactlyOnce, "Call 1.1 was repeated at the shard's new owner")
      try cluster.append("z", as: call(1, 5), at: 2)
      try cluster.transfer(from: 2, to: 1, version: 3)
      try cluster.ask(append("x", call(1, 1)), at: 1)
      try cluster.append("z", as: call(1, 5), at: 1)
      try cluster.append("y", as: call(2, 1), at: 1)
      try cluster.expectValue("xyz", at: 1, .exactlyOnce, "All calls were repeated after the shard came back")
    }
  }

  @Test(
    "A repeated write gets its first result, even if it changed nothing or left the shard empty", .graded("lesson 10"))
  func results() {
    lab.examine(servers: 3) { cluster in
      let swap = StoreCommand.compareAndSwap("a", bytes("x"), bytes("y")).request(as: call(1, 1))
      let create = StoreCommand.compareAndSwap("a", nil, bytes("x")).request(as: call(2, 1))
      let delete = StoreCommand.delete("a").request(as: call(3, 1))
      let (failed, swapped) = (
        ShardReply.result(StoreResult.swapped(false).bytes), ShardReply.result(StoreResult.swapped(true).bytes)
      )
      try cluster.install(version: 1, at: 1)
      try cluster.expect(swap, at: 1, failed, .safety(.linearizability))
      try cluster.expect(create, at: 1, swapped, .safety(.linearizability))
      try cluster.expect(swap, at: 1, failed, .safety(.exactlyOnce), "The call has failed before")
      try cluster.expect(delete, at: 1, .done, .safety(.linearizability))
      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.expect(create, at: 2, swapped, .safety(.exactlyOnce), "The call has succeeded before")
      try cluster.expectValue(nil, at: 2, .exactlyOnce, "The key was deleted, and then an earlier call was repeated")
    }
  }

  @Test("A write that reaches a slot that is not serving leaves no trace", .graded("lesson 10"))
  func turnedAway() {
    lab.examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      try cluster.append("x", as: call(1, 1), at: 1)
      try cluster.freeze(version: 2, at: 1)
      for id in 1...2 { try cluster.expect(append("y", call(1, 2)), at: id, .wrongGroup, .safety(.singleOwner)) }
      // A second mover freezes the shard again, and the rules compare the contents.
      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.append("y", as: call(1, 2), at: 2)
      try cluster.expectValue("xy", at: 2, .exactlyOnce, "Call 1.2 was turned away twice, and then retried")
    }
  }

  @Test("A forgotten caller stays expired after a move, and no caller is forgotten early", .graded("lesson 10"))
  func overflow() {
    lab.enforcing(.shardReplies).examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      for caller in 2...CallID.maxCallers + 1 { try cluster.append("", as: call(caller, 1), at: 1) }
      try cluster.append("x", as: call(2, 2), at: 1)
      try cluster.append("y", as: call(3, 2), at: 1)
      try cluster.append("z", as: call(CallID.maxCallers + 2, 1), at: 1)
      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.ask(append("x", call(2, 2)), at: 2)
      try cluster.append("y", as: call(3, 2), at: 2)
      try cluster.expectValue("xyz", at: 2, .exactlyOnce, "The table overflowed, and then two calls were repeated")
      try cluster.expect(append("x", call(2, 2)), at: 2, .expired, .convention(.shardReplies), "Caller 2 is forgotten")
      try cluster.expect(append("", call(3, 1)), at: 2, .stale, .convention(.shardReplies), "Call 3.2 was executed")
    }
  }

  /// Checks that a replica that restarts from a snapshot considers a shard full at the same size as one that does not.
  private func expectSameLimit(afterRestoring cluster: inout Cluster, filledBy write: ShardRequest) throws {
    var other = cluster.tracing(nil)
    try cluster.compact(2)
    try cluster.restart(2)
    for request in [write, append("x", call(3, 1))] {
      let (reply, found) = (try other.ask(request, at: 1), try cluster.ask(request, at: 1))
      try require(
        found == reply, found.isHarmless ? .progress(.limits) : .safety(.stateMachineSafety),
        """
        One replica answered a write at the shard's size limit with "\(words.describe(reply))". Expected the same from \
        one that had restarted from a snapshot, but it answered "\(words.describe(found))".
        """, advice: "A restored shard must count its size exactly like one that has executed the writes.")
    }
  }

  @Test("A shard's size is limited wherever it is, and a deleted shard takes no space", .graded("lesson 10"))
  func size() {
    lab.enforcing(.limits).examine(servers: 3, settings: Settings(snapshots: SnapshotSettings(interval: nil))) {
      cluster in
      // The keys a, m and y are all in shard 1, and two of these values fill it exactly.
      let half = [UInt8](repeating: 7, count: ShardRequest.maxShardSize / 2 - 9)
      let tooLong = ShardReply.result(StoreResult.tooLong.bytes)
      func put(_ key: String, _ value: [UInt8], _ sequence: Int) -> ShardRequest {
        StoreCommand.put(key, value).request(as: call(1, sequence))
      }
      try cluster.install(version: 1, at: 1)
      try cluster.expect(put("a", half, 1), at: 1, .done)
      try cluster.branch { try expectSameLimit(afterRestoring: &$0, filledBy: put("m", half, 2)) }
      try cluster.expect(put("m", half, 2), at: 1, .done, .convention(.limits), "The write fills the shard exactly")
      try cluster.transfer(from: 1, to: 2, version: 2)
      let snapshot = cluster.simulation.server(2)?.stateMachineSnapshot?.data ?? []
      try cluster.conventions.require(
        snapshot.count < half.count, .convention(.limits),
        "Expected group 1's snapshot to shrink after it deleted the shard, but it has \(snapshot.count) bytes.",
        advice: "What does a slot still store after a delete?")
      for (key, sequence) in [("y", 3), ("a", 4)] {
        let (before, value) = (try cluster.ask(StoreCommand.get(key).request(as: call(1, 1)), at: 2), half + [1])
        let reply = try cluster.ask(put(key, key == "y" ? [] : value, sequence), at: 2)
        try cluster.conventions.require(
          reply == tooLong, .convention(.limits), "Expected a write to a full shard to be too long, but it was not.")
        guard reply == tooLong else { return }
        try cluster.expect(
          StoreCommand.get(key).request(as: call(1, 1)), at: 2, before, .safety(.linearizability),
          "A write was too long")
      }
      try cluster.expect(StoreCommand.delete("m").request(as: call(2, 1)), at: 2, .done)
      try cluster.expect(put("a", half + [1], 4), at: 2, tooLong, .safety(.exactlyOnce), "The call has failed before")
      try cluster.expect(put("y", half, 5), at: 2, .done, .convention(.limits), "A delete has made room")
    }
  }
}
