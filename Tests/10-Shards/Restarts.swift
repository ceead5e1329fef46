import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests that slots and maps are replicated state, with scripted requests.
///
/// The helpers in Cluster+Script.swift act on shard 1, which contains the key "a", and `at:` is a group's number. The
/// rule `.handoff` requires a shard to keep its exact contents when it moves or its group restarts.
@Suite("Restarts")
struct Restarts {
  /// Restarts all servers from snapshots. The first server of each group is down in between, so it must install its
  /// leader's snapshot.
  private func restartFromSnapshots(_ cluster: inout Cluster) throws {
    try cluster.run(for: .milliseconds(100))
    try cluster.compactAll()
    try cluster.startAll()
    try cluster.run(for: .milliseconds(300))
    for id in cluster.servers { try cluster.crash(id) }
    try cluster.startAll(except: [1, 4, 7])
  }

  @Test("Slots keep their states, versions and contents in snapshots at each stage of a move", .graded("lesson 10"))
  func slots() {
    replicatedLab.examine(servers: 9, absent: [1, 4, 7], covering: .installedSnapshot) { cluster in
      try cluster.install(version: 1, at: 1)
      try cluster.append("x", as: callID(1, 1), at: 1)
      try restartFromSnapshots(&cluster)
      try cluster.expectValue("x", at: 1, .handoff, "The group has restarted from a snapshot")
      try cluster.expectWrongGroup(at: 2, "The group has restarted without any shard")

      try cluster.freeze(version: 2, at: 1)
      try restartFromSnapshots(&cluster)
      try cluster.expectWrongGroup(at: 1, "The group has restarted with a frozen shard")

      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.append("y", as: callID(2, 1), at: 2)
      try restartFromSnapshots(&cluster)
      try cluster.send(.install(shard: 1, version: 1, contents: []), toGroup: 1)
      try cluster.expectWrongGroup(at: 1, "The group has deleted the shard, restarted, and received an old install")
      try cluster.append("x", as: callID(1, 1), at: 2)
      try cluster.expectValue("xy", at: 2, .exactlyOnce, "The group has restarted, and call 1.1 was repeated")
      // A repeated freeze of the deleted shard must still let the move continue.
      try cluster.expectMoved(version: 2, at: 1)
    }
  }

  @Test("The directory keeps its maps, callers and calls in a snapshot", .graded("lesson 10"))
  func directory() {
    lab.examine(servers: 1) { cluster in
      let firstMap = shardMap(version: 1, owners: "111111111111")
      let secondMap = shardMap(version: 2, owners: "111111222222")
      // Register issues a caller number, Begin makes a map pending, and Finish makes it current.
      let caller = try cluster.register()
      try cluster.expect(.begin(firstMap, callID(1, 1)), at: directoryGroup, .version(1))
      try cluster.finishMap(1)
      try cluster.expect(.begin(secondMap, callID(1, 2)), at: directoryGroup, .version(2))

      try cluster.compact(1)
      try cluster.restart(1)

      let maps = ShardReply.maps(DirectoryMaps(current: firstMap, pending: secondMap))
      try cluster.expect(
        .query, at: directoryGroup, maps, .safety(.oneMap), "The directory has restarted from a snapshot",
        advice: "Does the directory's snapshot restore both of its maps?")
      try require(
        cluster.register() != caller, .safety(.exactlyOnce),
        "After a restart, the directory issued a caller number again.",
        advice: "Does the directory's snapshot include the last caller number?")
      try cluster.expectRepeatedBegin(of: secondMap, as: callID(1, 2), "The directory has restarted from a snapshot")
    }
  }
}
