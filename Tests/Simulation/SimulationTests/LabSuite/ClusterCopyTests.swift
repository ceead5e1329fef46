import Checkers
import LabSuite
import LeaderElection
import Simulator
import TestTraits
import Testing

/// `runOnCopy` runs part of a scenario on a copy of the cluster.
@Suite("Branches of a scenario", .deadline)
struct ClusterCopyTests {
  @Test("a traced run can branch in a build without coverage counters, and is not changed by the branch")
  func withoutCounters() throws {
    var cluster = CheckedCluster<ElectingServer>(of: 3, seed: 1, trace: Trace(servers: 3))
    try cluster.runOnCopy { try $0.startAll() }
    #expect(cluster.running.isEmpty)
  }
}
