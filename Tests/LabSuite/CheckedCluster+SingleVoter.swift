import Checkers
import Simulator
import Vocabulary

/// A server that counts votes and replicas only when a reply arrives stalls if it is the only voter.
extension CheckedCluster {
  /// Runs a scenario. If it fails because of such a stall, the failure is ignored unless it is a broken rule.
  mutating func allowingSingleVoterStall(_ scenario: (inout CheckedCluster) throws -> Void) throws {
    do {
      try scenario(&self)
    } catch {
      guard Violation(error).category != .safety, isStalledWithSingleVoter else { throw error }
    }
  }

  /// Whether the cluster has a single voter, and the code under test makes no progress in such a cluster.
  private var isStalledWithSingleVoter: Bool {
    if simulation.configuration.voters.count == 1 { return !hasMadeProgress }
    guard running.contains(where: { status($0)?.configuration?.voters.count == 1 }) else { return false }
    var singleServerCluster = CheckedCluster(of: 1, seed: 1)
    singleServerCluster.conventions = .ignored
    try? singleServerCluster.startAll()
    try? singleServerCluster.run(for: .seconds(1))
    return !singleServerCluster.hasMadeProgress
  }

  /// Whether a leader was elected, and the first entry, if there is one, was committed.
  private var hasMadeProgress: Bool {
    coverage[.electedLeader] > 0 && (!committed.isEmpty || servers.allSatisfy { log($0).isEmpty })
  }
}
