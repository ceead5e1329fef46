import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests how one node starts, extends and finalizes its copies of segments. It answers `.outOfSync` to a request that
/// does not fit its copy. A segment is identified by its first index, and `in:` gives an epoch. A string such as "a b"
/// stands for one edit per word.
@Suite("Segments")
struct Segments {
  @Test("A node appends consecutive batches, ignores duplicates, and refuses a gap", .graded("HDFS-3077"))
  func appended() {
    lab.examine(servers: 1) { cluster in
      try cluster.startSegment(1, with: "a b", in: 1)
      try cluster.send(.segment(1, .append(edits("d"), at: 4), in: 1), expecting: .outOfSync)
      try cluster.send(.segment(1, .append(edits("c"), at: 3), in: 1), expecting: .done)
      try cluster.send(.segment(1, .append(edits("a b"), at: 1), in: 1), expecting: .done)
      try cluster.restart(1)
      try cluster.send(.segment(1, .append(edits("d"), at: 4), in: 1), expecting: .done)
      try cluster.expectSegments(segment(1, "a b c d", .open, in: 1))
    }
  }

  @Test("A late duplicate of Start does not erase the edits that followed it", .graded("HDFS-3077"))
  func lateStart() {
    lab.examine(servers: 1) { cluster in
      try cluster.startSegment(1, with: "a", in: 1)
      try cluster.restart(1)
      try cluster.send(.segment(1, .start, in: 1), expecting: .done)
      try cluster.expectSegments(segment(1, "a", .open, in: 1), rule: .acknowledgedEdits)
    }
  }

  @Test("A new writer cannot extend an old writer's copy, but it can start the segment again", .graded("HDFS-3077"))
  func otherEpoch() {
    lab.examine(servers: 1) { cluster in
      try cluster.startSegment(1, with: "a", in: 1)
      try cluster.send(.segment(1, .append(edits("y"), at: 2), in: 2), from: 2, expecting: .outOfSync)
      try cluster.startSegment(1, with: "x", in: 2)
      try cluster.expectSegments(segment(1, "x", .open, in: 2))
    }
  }

  @Test(
    "A node that missed a Finalize and a Start does not add the next batch to the old segment", .graded("HDFS-3077"))
  func missedRoll() {
    lab.examine(servers: 1) { cluster in
      try cluster.startSegment(1, with: "a b", in: 1)
      try cluster.send(.segment(3, .append(edits("c"), at: 3), in: 1), expecting: .outOfSync)
      try cluster.startSegment(4, with: "d", in: 1)
      try cluster.expectSegments(segment(1, "a b", .open, in: 1), segment(4, "d", .open, in: 1))
    }
  }

  @Test("A finalized copy never changes, and can be finalized again", .graded("HDFS-3077"))
  func finalized() {
    lab.examine(servers: 1) { cluster in
      try cluster.startSegment(1, with: "a b", in: 1)
      try cluster.send(.segment(1, .finalize(end: 3), in: 1), expecting: .done)
      try cluster.restart(1)
      try cluster.runOnCopy { try $0.send(.segment(1, .finalize(end: 3), in: 2), expecting: .done) }
      try cluster.send(.segment(1, .append(edits("c"), at: 3), in: 1), expecting: .outOfSync, .finalizedSegments)
      try cluster.send(.segment(1, .start, in: 2), expecting: .outOfSync, .finalizedSegments)
      try cluster.send(.segment(1, .finalize(end: 4), in: 2), expecting: .outOfSync, .finalizedSegments)
      try cluster.expectSegments(segment(1, "a b", .finalized, in: 1), rule: .finalizedSegments)
    }
  }

  @Test(
    "A node does not finalize a copy that is missing, empty, of another length, or from another epoch",
    .graded("HDFS-3077"))
  func wrongCopy() {
    lab.examine(servers: 1) { cluster in
      try cluster.send(.segment(1, .finalize(end: 3), in: 1), expecting: .outOfSync)
      try cluster.startSegment(1, with: "", in: 1)
      try cluster.runOnCopy { try $0.send(.segment(1, .finalize(end: 1), in: 1), expecting: .outOfSync) }
      try cluster.startSegment(1, with: "a b", in: 1)
      for (end, epoch) in [(4, 1), (3, 2), (2, 1)] as [(Index, Epoch)] {
        try cluster.runOnCopy { cluster in
          try cluster.send(.segment(1, .finalize(end: end), in: epoch), expecting: .outOfSync, .finalizedSegments)
          try cluster.expectSegments(segment(1, "a b", .open, in: 1), rule: .finalizedSegments)
        }
      }
    }
  }

  @Test("After a crash at any point of Append, a duplicate of the request leaves the whole batch", .graded("HDFS-3077"))
  func tornBatch() {
    lab.examine(servers: 1) { cluster in
      try cluster.startSegment(1, with: "a", in: 1)
      let request = JournalRequest.segment(1, .append(edits("b c d"), at: 2), in: 1)
      try cluster.crashAtEveryPoint(of: request) { cluster, _ in
        try cluster.send(request, expecting: .done)
        try cluster.expectSegments(segment(1, "a b c d", .open, in: 1), rule: .acknowledgedEdits)
      }
    }
  }
}
