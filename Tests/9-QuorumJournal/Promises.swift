import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests how one node grants epochs and fences older writers. A node's promise is the lowest epoch that it accepts. A
/// segment is identified by its first index, and `in:` gives an epoch.
@Suite("Promises")
struct Promises {
  @Test("A node grants each epoch once, and only if it is above its promise", .graded("HDFS-3077"))
  func granted() {
    lab.enforcing(.oneWriter, .fencing).examine(servers: 1) { cluster in
      try cluster.send(.newEpoch(2), expecting: .granted(lastSegment: nil))
      try cluster.send(.newEpoch(2), from: 2, expecting: .fenced(by: 2), .oneWriter)
      try cluster.send(.newEpoch(1), from: 2, expecting: .fenced(by: 2), .fencing)
      try cluster.send(.newEpoch(5), from: 2, expecting: .granted(lastSegment: nil))
      try cluster.send(.lastPromise, expecting: .promise(5), .fencing)
      try cluster.restart(1)
      try cluster.send(.newEpoch(5), expecting: .fenced(by: 5), .oneWriter)
    }
  }

  @Test("A node refuses every operation from an epoch below its promise, even after a restart", .graded("HDFS-3077"))
  func fenced() {
    lab.enforcing(.fencing).examine(servers: 1) { cluster in
      try cluster.send(.newEpoch(3), from: 2, expecting: .granted(lastSegment: nil))
      let operations: [SegmentOperation] = [
        .start, .append(edits("a"), at: 1), .finalize(end: 2), .prepare, .accept(edits("a")),
      ]
      for operation in operations {
        try cluster.send(.segment(1, operation, in: 2), expecting: .fenced(by: 3), .fencing)
        try cluster.restart(1)
      }
      // The node has stored nothing.
      try cluster.expectSegments(rule: .fencing)
    }
  }

  @Test("An operation from a newer epoch raises the promise of a node that missed NewEpoch", .graded("HDFS-3077"))
  func raised() {
    lab.examine(servers: 1) { cluster in
      try cluster.send(.newEpoch(1), expecting: .granted(lastSegment: nil))
      try cluster.send(.segment(1, .start, in: 3), from: 2, expecting: .done)
      try cluster.restart(1)
      try cluster.send(.segment(1, .start, in: 1), expecting: .fenced(by: 3), .fencing)
      try cluster.send(.newEpoch(3), expecting: .fenced(by: 3), .fencing)
    }
  }

  @Test("A grant names the last segment that has edits, even if an empty one follows it", .graded("HDFS-3077"))
  func lastSegment() {
    lab.examine(servers: 1) { cluster in
      try cluster.startSegment(1, with: "", in: 1)
      try cluster.send(.newEpoch(2), expecting: .granted(lastSegment: nil), .segmentRecovery)
      try cluster.startSegment(1, with: "a", in: 2)
      try cluster.startSegment(2, with: "b c", in: 2)
      try cluster.send(.newEpoch(3), expecting: .granted(lastSegment: 2), .segmentRecovery)
      try cluster.startSegment(4, with: "", in: 3)
      try cluster.send(.newEpoch(4), expecting: .granted(lastSegment: 2), .segmentRecovery)
    }
  }
}
