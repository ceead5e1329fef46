import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests how a new writer recovers its predecessors' segments when it takes over. A string such as "a b" stands for one
/// edit per word. The closure that `attempt` takes returns whether a request reaches a node.
@Suite("Recoveries")
struct Recoveries {
  @Test("With copies of 3, 4 and 5 edits, every majority recovers its longest copy", .graded("HDFS-3077"))
  func lengths() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.write("a b c", by: 1)
      cluster.connect(1, to: [2, 3])
      try cluster.write("d", by: 1)
      try cluster.failToWrite("e", to: [3], by: 1)

      for majority in cluster.majorities {
        try cluster.runOnCopy { cluster in
          try cluster.takeOver(by: 2, through: majority)
          try cluster.expectLog(majority.contains(3) ? "a b c d e" : "a b c d", rule: .segmentRecovery)
        }
      }
    }
  }

  @Test(
    "A writer recovers the latest segment, although one node of its majority is a segment behind", .graded("HDFS-3077"))
  func lastSegment() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.write("a", by: 1)
      cluster.connect(1, to: [1, 2])
      try cluster.perform(.roll, by: 1)
      try cluster.write("b", by: 1)

      cluster.connect(2, to: [2, 3])
      // The new writer starts a segment at index 3, in epoch 2.
      try cluster.perform(.takeOver, by: 2, expecting: JournalResult.started(3, in: 2).outcome, .segmentRecovery)
      try cluster.expectLog("a b", through: [1, 3], rule: .segmentRecovery)
    }
  }

  @Test("A writer that finds an empty last segment starts it again", .graded("HDFS-3077"))
  func emptySegment() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.write("a", by: 1)
      try cluster.perform(.roll, by: 1)
      try cluster.perform(.takeOver, by: 2, expecting: JournalResult.started(2, in: 2).outcome, .segmentRecovery)
      try cluster.write("b", by: 2)
      try cluster.expectLog("a b", rule: .segmentRecovery)
    }
  }

  @Test("A writer starts a segment again if no node that answers Prepare has it", .graded("HDFS-3077"))
  func vanishedSegment() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.write("a", by: 1)
      try cluster.perform(.roll, by: 1)
      try cluster.failToWrite("x", to: [1], by: 1)

      // S1 reports the segment when it grants the epoch, and is unreachable afterward.
      try cluster.attempt(.takeOver, by: 2) { request, node in
        if case .segment = request { node != 1 } else { node != 3 }
      }

      try cluster.perform(.write(edits("b")), by: 2, expecting: JournalResult.written(at: 2).outcome, .segmentRecovery)
      try cluster.takeOver(by: 3, through: [1, 2])
      try cluster.expectLog("a b", rule: .segmentRecovery)
    }
  }

  @Test("A shorter copy that a recovery has accepted beats a longer one from an older epoch", .graded("HDFS-3077"))
  func shorterAccepted() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.write("a", by: 1)
      try cluster.failToWrite("b", to: [3], by: 1)

      // S1 and S2 accept [a], and only S1 finalizes it.
      try cluster.attempt(.takeOver, by: 2) { request, node in
        if case .segment(_, .finalize, _) = request { node == 1 } else { node != 3 }
      }

      try cluster.takeOver(by: 3, through: [2, 3])
      try cluster.expectLog("a", through: [2, 3], rule: .segmentRecovery)
    }
  }

  @Test("A later writer's edits beat a copy that an earlier recovery had accepted (HDFS-3845)", .graded("HDFS-3077"))
  func laterWriter() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.failToWrite("x y", to: [1], by: 1)

      // Only S1 accepts the recovery of [x y].
      try cluster.attempt(.takeOver, by: 2) { request, node in
        if case .segment(_, .accept, _) = request { node == 1 } else { node != 3 }
      }

      try cluster.takeOver(by: 3, through: [2, 3])
      try cluster.write("a", by: 3)
      try cluster.takeOver(by: 1, through: [1, 2])
      try cluster.expectLog("a", rule: .acknowledgedEdits)
    }
  }

  @Test("Of two accepted copies the later one wins, whichever is reported first", .graded("HDFS-3077"))
  func twoAccepted() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.write("a", by: 1)
      for (firstAcceptor, finalizer) in [(1, 3), (3, 1)] as [(ServerID, ServerID)] {
        try cluster.runOnCopy { cluster in
          try cluster.failToWrite("b", to: [firstAcceptor], by: 1)
          // One node accepts [a b]. Then the other two accept [a], and one of them finalizes it.
          try cluster.attempt(.takeOver, by: 2) { request, node in
            if case .segment(_, .accept, _) = request { node == firstAcceptor } else { node != finalizer }
          }
          try cluster.attempt(.takeOver, by: 3) { request, node in
            if case .segment(_, .finalize, _) = request { node == finalizer } else { node != firstAcceptor }
          }

          try cluster.attempt(.takeOver, by: 2) { _, node in node != finalizer }
          try cluster.expectLog("a", through: [firstAcceptor, 2], rule: .segmentRecovery)
        }
      }
    }
  }

  @Test("A writer spreads a segment that only one node has finalized", .graded("HDFS-3077"))
  func finalizedOnce() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      cluster.connect(1, to: [1, 2])
      try cluster.write("a", by: 1)
      try cluster.attempt(.roll, by: 1) { _, node in node == 1 }

      try cluster.takeOver(by: 2, through: [1, 3])
      try cluster.write("b", by: 2)
      try cluster.expectLog("a b", through: [2, 3], rule: .segmentRecovery)
    }
  }
}
