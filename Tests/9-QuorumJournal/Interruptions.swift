import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Systematically interrupts a recovery, in which a client that takes over as the writer makes the nodes agree on the
/// last segment. `expectRecovery` then checks that another client can take over and write without losing an edit.
@Suite("Interruptions")
struct Interruptions {
  /// Leaves a finalized segment, and copies of the next segment with one, two and three edits.
  private func createDivergentCopies(in cluster: inout Cluster) throws {
    try cluster.startFirstWriter()
    try cluster.write("a", by: 1)
    try cluster.perform(.roll, by: 1)
    try cluster.write("b", by: 1)
    cluster.connect(1, to: [2, 3])
    try cluster.write("c", by: 1)
    try cluster.failToWrite("d", to: [3], by: 1)
  }

  /// Returns the number of requests that reach these nodes in an undisturbed takeover.
  private func countRequests(in cluster: inout Cluster, through nodes: ServerSet) throws -> Int {
    var count = 0
    try cluster.runOnCopy { cluster in
      cluster.connect(2, to: nodes)
      try cluster.attempt(.takeOver, by: 2) { _, _ in
        count += 1
        return true
      }
      try cluster.write("e", by: 2)
    }
    return count
  }

  @Test("A recovery can stop after any request, and any majority can then finish it", .graded("HDFS-3077"))
  func everyRequest() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try createDivergentCopies(in: &cluster)
      for firstMajority in cluster.majorities {
        for deliveredCount in 0...(try countRequests(in: &cluster, through: firstMajority)) {
          for secondMajority in cluster.majorities {
            try cluster.runOnCopy { cluster in
              var remaining = deliveredCount
              cluster.connect(2, to: firstMajority)
              try cluster.attempt(.takeOver, by: 2) { _, _ in
                remaining -= 1
                return remaining >= 0
              }
              try cluster.expectRecovery(by: 3, through: secondMajority)
            }
          }
        }
      }
    }
  }

  @Test("Any two requests of a recovery can be lost", .graded("HDFS-3077"))
  func everyPair() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try createDivergentCopies(in: &cluster)
      let requestCount = try countRequests(in: &cluster, through: cluster.servers)
      for firstLost in 0..<requestCount {
        for secondLost in firstLost + 1..<requestCount {
          try cluster.runOnCopy { cluster in
            var requestIndex = -1
            try cluster.attempt(.takeOver, by: 2) { _, _ in
              requestIndex += 1
              return requestIndex != firstLost && requestIndex != secondLost
            }
            try cluster.attempt(.write(edits("f")), by: 2)
            try cluster.expectRecovery(by: 3, through: cluster.majorities[(firstLost + secondLost) % 3])
          }
        }
      }
    }
  }

  @Test("A node can crash after any effect of a recovery or a write", .graded("HDFS-3077"))
  func everyEffect() {
    lab.enforcing(.persistBeforeReply, .durability).examine(servers: 3, link: fifoLink) { cluster in
      try createDivergentCopies(in: &cluster)

      var faults = MemoryDisk.Faults()
      faults.tearsWrites = true
      faults.syncTime = .microseconds(100) ... .microseconds(100)

      for node in cluster.servers {
        // The writer needs the node that crashes, and the next writer needs what that node has kept.
        let majorities = cluster.majorities.filter { $0.contains(node) }
        var effectCount = 0
        var hasCrashed = true
        while hasCrashed, effectCount < 200 {
          try cluster.runOnCopy { cluster in
            cluster.world { $0.setDiskFaults(faults, of: node) }
            cluster.world { $0.crash(node, afterEffects: effectCount) }
            cluster.connect(2, to: majorities[0])
            for command in [.takeOver, .write(edits("f")), .roll] as [JournalCommand] {
              try cluster.attempt(command, by: 2)
            }
            hasCrashed = !cluster.running.contains(node)
            try cluster.expectRecovery(by: 3, through: majorities[1])
          }
          effectCount += 1
        }
      }
    }
  }
}
