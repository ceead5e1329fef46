import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Testing
import Vocabulary

/// A component test for the node's part in the proof that no acknowledged edit is lost. The suites `Segments` and
/// `Acceptors` award the points for the same behavior.
@Suite("Nodes")
struct Nodes {
  /// Runs checks on a node that has these copies. Only a broken rule fails them.
  private func withNode(_ copies: Segment..., checks: (inout Cluster) throws -> Void) throws {
    var cluster = Cluster(journalOf: 1, settings: Settings(), link: fifoLink, seed: 1, trace: nil)
    cluster.conventions = .ignored
    try ignoringUnlessUnsafe {
      try cluster.startAll()
      try cluster.store(copies)
      try checks(&cluster)
    }
  }

  @Test("A node confirms only what its copy holds, and reports all of it", .graded("HDFS-3077"))
  func confirmations() {
    let open = segment(1, "a", .open, in: 1)
    let finalized = segment(1, "a", .finalized, in: 1)
    let misfits: [JournalRequest] = [
      .segment(2, .append(edits("b"), at: 2), in: 1), .segment(1, .append(edits("x"), at: 1), in: 2),
      .segment(1, .append(edits("y"), at: 2), in: 2), .segment(1, .finalize(end: 2), in: 2),
    ]
    lab.inspect {
      for copy in [open, segment(1, "a", .accepted, in: 1)] {
        for request in misfits { try withNode(copy) { try $0.send(request, expecting: .outOfSync) } }
        try withNode(copy) { node in
          try node.send(.segment(1, .accept(copy.edits), in: 2), expecting: .done)
          try node.expectSegments(segment(1, "a", .accepted, in: 2), rule: .segmentRecovery)
        }
      }
      try withNode(finalized, segment(2, "b", .open, in: 1)) { node in
        try node.send(.segment(1, .prepare, in: 2), expecting: .prepared(finalized), .segmentRecovery)
      }
      try withNode(open) { node in
        let request = JournalRequest.segment(1, .append(edits("b c"), at: 2), in: 1)
        try node.crashAtEveryPoint(of: request) { node, _ in
          try node.send(request, expecting: .done)
          try node.expectSegments(segment(1, "a b c", .open, in: 1), rule: .acknowledgedEdits)
        }
      }
    }
  }
}
