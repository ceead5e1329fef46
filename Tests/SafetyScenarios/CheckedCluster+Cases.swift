import Checkers
import LabSuite
import Simulator
import Vocabulary

/// Helpers for generated cases, which leave most of the judging to the checkers.
extension CheckedCluster {
  /// Runs one case on a copy of the cluster. A design that cannot follow this case still gets the next one.
  package mutating func explore(_ script: (inout CheckedCluster) throws -> Void) throws {
    try branch { cluster in try ignoringUnlessUnsafe { try script(&cluster) } }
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
