import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests that slots and maps are replicated state, with scripted requests.
@Suite("Restarts")
struct Restarts {
  /// Restarts all servers from snapshots. The first server of each group is down in between, so it must install its
  /// leader's snapshot.
  private func restart(_ cluster: inout Cluster) throws {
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
      try cluster.append("x", as: call(1, 1), at: 1)
      try restart(&cluster)
      try cluster.expectValue("x", at: 1, .handoff, "The group has restarted from a snapshot")
      try cluster.expectWrongGroup(at: 2, "The group has restarted without any shard")
      try cluster.freeze(version: 2, at: 1)
      try restart(&cluster)
      try cluster.expectWrongGroup(at: 1, "The group has restarted with a frozen shard")
      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.append("y", as: call(2, 1), at: 2)
      try restart(&cluster)
      try cluster.ask(.install(shard: 1, version: 1, contents: []), at: 1)
      try cluster.expectWrongGroup(at: 1, "The group has deleted the shard, restarted, and received an old install")
      try cluster.append("x", as: call(1, 1), at: 2)
      try cluster.expectValue("xy", at: 2, .exactlyOnce, "The group has restarted, and call 1.1 was repeated")
      try cluster.expectMoved(version: 2, at: 1)
    }
  }

  @Test("The directory keeps its maps, callers and calls in a snapshot", .graded("lesson 10"))
  func directory() {
    lab.examine(servers: 1) { cluster in
      let (first, second) = (map(1, "111111111111"), map(2, "111111222222"))
      let caller = try cluster.register()
      try cluster.expect(.begin(first, call(1, 1)), at: 0, .version(1))
      try cluster.finishMap(1)
      try cluster.expect(.begin(second, call(1, 2)), at: 0, .version(2))
      try cluster.compact(1)
      try cluster.restart(1)
      let maps = ShardReply.maps(DirectoryMaps(current: first, pending: second))
      try cluster.expect(
        .query, at: 0, maps, .safety(.oneMap), "The directory has restarted from a snapshot",
        advice: "Does the directory's snapshot restore both of its maps?")
      try require(
        cluster.register() != caller, .safety(.exactlyOnce),
        "After a restart, the directory issued a caller number again.",
        advice: "Does the directory's snapshot include the last caller number?")
      try cluster.expectRepeatedBegin(of: second, as: call(1, 2), "The directory has restarted from a snapshot")
    }
  }
}
