import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests exactly-once execution across groups, with scripted requests.
///
/// The helpers in Cluster+Script.swift act on shard 1, which contains the key "a", and `at:` is a group's number. A
/// duplicate table records a limited number of callers, and replies "expired" to one that it has forgotten.
@Suite("Duplicates")
struct Duplicates {
  private func appendRequest(_ text: String, as call: CallID) -> ShardRequest {
    StoreCommand.append("a", bytes(text)).request(as: call)
  }

  @Test("A write is recognized after its shard has moved, and after it has moved back", .graded("lesson 10"))
  func moved() {
    lab.examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      try cluster.append("x", as: callID(1, 1), at: 1)
      try cluster.append("y", as: callID(2, 1), at: 1)

      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.append("x", as: callID(1, 1), at: 2)
      try cluster.expectValue("xy", at: 2, .exactlyOnce, "Call 1.1 was repeated at the shard's new owner")
      try cluster.append("z", as: callID(1, 5), at: 2)

      try cluster.transfer(from: 2, to: 1, version: 3)
      try cluster.send(appendRequest("x", as: callID(1, 1)), toGroup: 1)
      try cluster.append("z", as: callID(1, 5), at: 1)
      try cluster.append("y", as: callID(2, 1), at: 1)
      try cluster.expectValue("xyz", at: 1, .exactlyOnce, "All calls were repeated after the shard came back")
    }
  }

  @Test(
    "A repeated write gets its first result, even if it changed nothing or left the shard empty", .graded("lesson 10"))
  func results() {
    lab.examine(servers: 3) { cluster in
      let swap = StoreCommand.compareAndSwap("a", bytes("x"), bytes("y")).request(as: callID(1, 1))
      let create = StoreCommand.compareAndSwap("a", nil, bytes("x")).request(as: callID(2, 1))
      let delete = StoreCommand.delete("a").request(as: callID(3, 1))
      let failed = ShardReply.result(StoreResult.swapped(false).bytes)
      let swapped = ShardReply.result(StoreResult.swapped(true).bytes)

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
      try cluster.append("x", as: callID(1, 1), at: 1)
      try cluster.freeze(version: 2, at: 1)
      for id in 1...2 {
        try cluster.expect(appendRequest("y", as: callID(1, 2)), at: id, .wrongGroup, .safety(.singleOwner))
      }

      // The transfer freezes the shard again, and the cluster's invariants check that its contents have not changed.
      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.append("y", as: callID(1, 2), at: 2)
      try cluster.expectValue("xy", at: 2, .exactlyOnce, "Call 1.2 was turned away twice, and then retried")
    }
  }

  @Test("A forgotten caller stays expired after a move, and no caller is forgotten early", .graded("lesson 10"))
  func overflow() {
    lab.enforcing(.shardReplies).examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      for caller in 2...CallID.maxCallers + 1 { try cluster.append("", as: callID(caller, 1), at: 1) }
      try cluster.append("x", as: callID(2, 2), at: 1)
      try cluster.append("y", as: callID(3, 2), at: 1)
      // One more caller overflows the table, which evicts caller 2.
      try cluster.append("z", as: callID(CallID.maxCallers + 2, 1), at: 1)

      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.send(appendRequest("x", as: callID(2, 2)), toGroup: 2)
      try cluster.append("y", as: callID(3, 2), at: 2)
      try cluster.expectValue("xyz", at: 2, .exactlyOnce, "The table overflowed, and then two calls were repeated")
      try cluster.expect(
        appendRequest("x", as: callID(2, 2)), at: 2, .expired, .convention(.shardReplies), "Caller 2 is forgotten")
      try cluster.expect(
        appendRequest("", as: callID(3, 1)), at: 2, .stale, .convention(.shardReplies), "Call 3.2 was executed")
    }
  }

  /// Checks that a replica that restarts from a snapshot considers a shard full at the same size as one that does not.
  private func expectSameLimit(afterRestoring cluster: inout Cluster, filledBy write: ShardRequest) throws {
    var original = cluster.tracing(nil)
    try cluster.compact(2)
    try cluster.restart(2)
    for request in [write, appendRequest("x", as: callID(3, 1))] {
      let expected = try original.send(request, toGroup: 1)
      let found = try cluster.send(request, toGroup: 1)
      try require(
        found == expected, .convention(.stateMachineSafety),
        """
        One replica answered a write at the shard's size limit with "\(describe(expected))". Expected the same from \
        one that had restarted from a snapshot, but it answered "\(describe(found))".
        """, advice: "A restored shard must count its size exactly like one that has executed the writes.")
    }
  }

  @Test("A shard's size is limited wherever it is, and a deleted shard takes no space", .graded("lesson 10"))
  func size() {
    lab.enforcing(.limits).examine(servers: 3, settings: Settings(snapshots: SnapshotSettings(interval: nil))) {
      cluster in
      // The keys a, m and y are all in shard 1, and two of these values fill it exactly. Each key takes 9 bytes more.
      let halfShard = [UInt8](repeating: 7, count: ShardRequest.maxShardSize / 2 - 9)
      let tooLong = ShardReply.result(StoreResult.tooLong.bytes)
      func put(_ key: String, _ value: [UInt8], _ sequence: Int) -> ShardRequest {
        StoreCommand.put(key, value).request(as: callID(1, sequence))
      }

      try cluster.install(version: 1, at: 1)
      try cluster.expect(put("a", halfShard, 1), at: 1, .done)
      try cluster.runOnCopy { try expectSameLimit(afterRestoring: &$0, filledBy: put("m", halfShard, 2)) }
      try cluster.expect(
        put("m", halfShard, 2), at: 1, .done, .convention(.limits), "The write fills the shard exactly")

      try cluster.transfer(from: 1, to: 2, version: 2)
      let snapshot = cluster.simulation.server(2)?.stateMachineSnapshot?.data ?? []
      try cluster.conventions.require(
        snapshot.count < halfShard.count, .convention(.limits),
        "Expected group 1's snapshot to shrink after it deleted the shard, but it has \(snapshot.count) bytes.",
        advice: "What does a slot still store after a delete?")

      // Neither a new key nor a longer value fits.
      for (key, sequence) in [("y", 3), ("a", 4)] {
        let get = StoreCommand.get(key).request(as: callID(1, 1))
        let valueBeforeWrite = try cluster.send(get, toGroup: 2)
        let reply = try cluster.send(put(key, key == "y" ? [] : halfShard + [1], sequence), toGroup: 2)
        try cluster.conventions.require(
          reply == tooLong, .convention(.limits), "Expected a write to a full shard to be too long, but it was not.")
        guard reply == tooLong else { return }
        try cluster.expect(get, at: 2, valueBeforeWrite, .safety(.linearizability), "A write was too long")
      }

      try cluster.expect(StoreCommand.delete("m").request(as: callID(2, 1)), at: 2, .done)
      try cluster.expect(
        put("a", halfShard + [1], 4), at: 2, tooLong, .safety(.exactlyOnce), "The call has failed before")
      try cluster.expect(put("y", halfShard, 5), at: 2, .done, .convention(.limits), "A delete has made room")
    }
  }
}
