import Availability
import Checkers
import KeyValue
import LabSuite
import LogReplication
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Code that was written for earlier releases uses these names, which are aliases of the current ones.
@Suite("Former names of public API", .deadline)
struct FormerNameTests {
  /// CI treats warnings as errors, so this also checks that these names cause none.
  @Test("the names in students' solutions set and return the same values")
  func students() {
    var settings = Settings(
      snapshots: SnapshotSettings(largestLog: 1), membership: MembershipSettings(patience: 2),
      service: ServiceSettings(longestRetry: .seconds(3)), reads: ReadSettings(way: ReadSettings.Way.lease))
    #expect(settings.snapshots.maxLogSize == 1 && settings.membership.timeoutHeartbeats == 2)
    #expect(settings.service.maxRetryTimeout == .seconds(3) && settings.reads.mode == .lease)
    settings.snapshots.largestLog = SnapshotSettings().largestLog
    settings.membership.patience = MembershipSettings().patience
    settings.service.longestRetry = ServiceSettings().longestRetry
    settings.reads.way = ReadSettings().way
    #expect(settings == Settings())
    #expect(DiskImage(kept: PersistentState(term: 4)).kept.term == 4 && Index(5).place == 5)
    #expect(StoreCommand.longestKey == 1 << 10 && StoreCommand.longestValue == 1 << 20)
    #expect(Compaction.largestSnapshot == Compaction.maxSnapshotSize && Tenure.self == LeaderState.self)
  }

  /// CI treats warnings as errors, so this also checks that these names cause none.
  @Test("a student's test can still drive a cluster with the former names of the test helpers")
  func testHelpers() throws {
    var cluster = CheckedCluster<ReplicatingServer>(of: 3, link: inOrder, seed: 1)
    try cluster.startAll()
    try cluster.elect(1, with: [2])

    try cluster.store(1, from: 1, at: 2)
    _ = try cluster.converse(1, with: 3)
    for follower in noted([2, 3] as [ServerID]) { #expect(cluster.terms(follower) == [1]) }

    let step = try cluster.inject(cluster.request(of: 2, last: .origin), from: 3, to: 2)
    #expect(step.verdict == "refused")
  }

  @Test("the simulator's former methods still act on the cluster")
  @available(*, deprecated)
  func simulator() throws {
    var cluster = CheckedCluster<KeyValueServer>(of: 3, seed: 1)
    try cluster.startAll()
    cluster.isolate(1)
    cluster.world { $0.mend(from: [1], to: [2]) }
    #expect(!cluster.simulation.world.network[1, 2].isCut && cluster.simulation.world.network[2, 1].isCut)
    cluster.add([Client(of: [1, 2, 3])])
    let plan: CallPlan = { _, count, _ in count == 0 ? StoreCommand.get("a").bytes : nil }
    cluster.setPlan(plan)
    #expect(cluster.calls.count == 1)
  }
}
