import Checkers
import Vocabulary

extension CheckedCluster where Server: CompactedLog {
  /// Checks that nothing keeps these servers from compacting their logs once the cluster has been idle for a second.
  package mutating func expectCompaction(by group: ServerSet) throws {
    try run(for: .seconds(1))
    for id in group where isResponsive(id) {
      try compact(id)
      let (base, applied) = (status(id)?.base.index ?? .zero, simulation.world.applied(by: id))
      try require(
        base >= applied, .compaction,
        """
        The cluster has been idle for a second. Expected \(id) to compact its log through index \(applied), given a \
        snapshot at that index, but its log still begins after index \(base).
        """, advice: "A leader postpones compaction only for a few heartbeats after an InstallSnapshot reply.")
    }
  }
}
