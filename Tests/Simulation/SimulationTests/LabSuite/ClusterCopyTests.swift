import Checkers
import LabSuite
import LeaderElection
import Simulator
import TestTraits
import Testing

/// `runOnCopy` runs part of a scenario on a copy of the cluster.
@Suite("Copies of a cluster", .deadline)
struct ClusterCopyTests {
  @Test("a traced cluster can be copied in a build without code coverage, and is not changed by the copy")
  func withoutCounters() throws {
    var cluster = CheckedCluster<ElectingServer>(of: 3, seed: 1, trace: Trace(servers: 3))
    try cluster.runOnCopy { try $0.startAll() }
    #expect(cluster.running.isEmpty)
  }
}
