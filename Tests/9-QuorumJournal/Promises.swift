import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests how one node grants epochs and fences older writers.
@Suite("Promises")
struct Promises {
  @Test("A node grants each epoch once, and only if it is above its promise", .graded("HDFS-3077"))
  func granted() {
    lab.enforcing(.oneWriter, .fencing).examine(servers: 1) { cluster in
      try cluster.ask(.newEpoch(2), expecting: .granted(lastSegment: nil))
      try cluster.ask(.newEpoch(2), from: 2, expecting: .fenced(by: 2), .oneWriter)
      try cluster.ask(.newEpoch(1), from: 2, expecting: .fenced(by: 2), .fencing)
      try cluster.ask(.newEpoch(5), from: 2, expecting: .granted(lastSegment: nil))
      try cluster.ask(.lastPromise, expecting: .promise(5), .fencing)
      try cluster.restart(1)
      try cluster.ask(.newEpoch(5), expecting: .fenced(by: 5), .oneWriter)
    }
  }

  @Test("A node refuses every operation from an epoch below its promise, even after a restart", .graded("HDFS-3077"))
  func fenced() {
    lab.enforcing(.fencing).examine(servers: 1) { cluster in
      try cluster.ask(.newEpoch(3), from: 2, expecting: .granted(lastSegment: nil))
      let operations: [SegmentOperation] = [
        .start, .append(edits("a"), at: 1), .finalize(end: 2), .prepare, .accept(edits("a")),
      ]
      for operation in operations {
        try cluster.ask(.segment(1, operation, in: 2), expecting: .fenced(by: 3), .fencing)
        try cluster.restart(1)
      }
      try cluster.expectSegments(or: .fencing)
    }
  }

  @Test("An operation from a newer epoch raises the promise of a node that missed NewEpoch", .graded("HDFS-3077"))
  func raised() {
    lab.examine(servers: 1) { cluster in
      try cluster.ask(.newEpoch(1), expecting: .granted(lastSegment: nil))
      try cluster.ask(.segment(1, .start, in: 3), from: 2, expecting: .done)
      try cluster.restart(1)
      try cluster.ask(.segment(1, .start, in: 1), expecting: .fenced(by: 3), .fencing)
      try cluster.ask(.newEpoch(3), expecting: .fenced(by: 3), .fencing)
    }
  }

  @Test("A grant names the last segment that has edits, even if an empty one follows it", .graded("HDFS-3077"))
  func lastSegment() {
    lab.examine(servers: 1) { cluster in
      try cluster.fill(1, with: "", in: 1)
      try cluster.ask(.newEpoch(2), expecting: .granted(lastSegment: nil), .segmentRecovery)
      try cluster.fill(1, with: "a", in: 2)
      try cluster.fill(2, with: "b c", in: 2)
      try cluster.ask(.newEpoch(3), expecting: .granted(lastSegment: 2), .segmentRecovery)
      try cluster.fill(4, with: "", in: 3)
      try cluster.ask(.newEpoch(4), expecting: .granted(lastSegment: 2), .segmentRecovery)
    }
  }
}
