import Checkers
import Simulator
import Vocabulary

/// A design that counts votes and copies only when a reply arrives does not work with a single voter.
extension CheckedCluster {
  /// Runs a script. If it fails where such a design has a single voter, only a safety violation is thrown.
  mutating func excusingSoleVoter(_ script: (inout CheckedCluster) throws -> Void) throws {
    do {
      try script(&self)
    } catch {
      guard Violation(error).category != .safety, isStuckWithSoleVoter else { throw error }
    }
  }

  private var isStuckWithSoleVoter: Bool {
    if simulation.configuration.voters.count == 1 { return !hasStarted }
    guard running.contains(where: { status($0)?.configuration?.voters.count == 1 }) else { return false }
    var single = CheckedCluster(of: 1, seed: 1)
    single.conventions = .ignored
    withoutCoverage {
      try? single.startAll()
      try? single.run(for: .seconds(1))
    }
    return !single.hasStarted
  }

  /// Whether a leader was elected, and the first entry, if there is one, was committed.
  private var hasStarted: Bool {
    coverage[.electedLeader] > 0 && (!committed.isEmpty || servers.allSatisfy { log($0).isEmpty })
  }
}
