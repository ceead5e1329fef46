import Checkers
import LabSuite
import Simulator
import Vocabulary

/// Helpers for scenarios that loop over many cases. They have no assertions of their own, because the cluster checks
/// the rules after every event.
extension CheckedCluster {
  /// Runs one case on a copy of the cluster. Only a broken rule is thrown, so an implementation that cannot
  /// complete this case is still tested with the next one.
  package mutating func checkSafetyOnCopy(_ script: (inout CheckedCluster) throws -> Void) throws {
    try runOnCopy { cluster in try ignoringUnlessUnsafe { try script(&cluster) } }
  }

  /// Delivers the messages within a group, including those that they cause. Time does not advance.
  package mutating func deliverMessages(within group: ServerSet) throws {
    for _ in 1...50 {
      let envelopes = simulation.world.inFlight.filter { group.contains($0.sender) && group.contains($0.receiver) }
      if envelopes.isEmpty { return }
      for envelope in envelopes {
        if let step = simulation.deliver(envelope) { try check(step) }
      }
    }
  }
}
