import Checkers
import Vocabulary

extension CheckedCluster where Server: CompactedLog {
  /// Checks that nothing keeps these servers from compacting their logs once the cluster is idle.
  package mutating func expectCompaction(by group: ServerSet) throws {
    var pending = group
    // Each delayed InstallSnapshot reply postpones compaction again.
    for _ in 1...10 where !pending.isEmpty {
      try run(for: .seconds(1))
      for id in pending {
        try compact(id)
        if status(id)?.base.index ?? .zero >= simulation.world.applied(by: id) { pending.remove(id) }
      }
    }
    try require(
      pending.isEmpty, .progress(.compaction),
      """
      Expected \(pending) to compact the log through the last applied index within ten seconds without commands, but \
      the log's base stayed below that index after each snapshot.
      """,
      advice: """
        Check that a snapshot moves the base to its last index. Only a leader postpones compaction, and only for a few \
        heartbeats after an InstallSnapshot reply.
        """)
  }
}
