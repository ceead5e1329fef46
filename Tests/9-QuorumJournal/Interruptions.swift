import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Systematically interrupts a recovery.
@Suite("Interruptions")
struct Interruptions {
  /// Leaves a finalized segment, and copies of the next segment with one, two and three edits.
  private func diverge(_ cluster: inout Cluster) throws {
    try cluster.begin()
    try cluster.write("a", by: 1)
    try cluster.perform(.roll, by: 1)
    try cluster.write("b", by: 1)
    cluster.connect(1, to: [2, 3])
    try cluster.write("c", by: 1)
    try cluster.failToWrite("d", to: [3], by: 1)
  }

  /// Returns the number of requests that reach these nodes in an undisturbed takeover.
  private func requests(in cluster: inout Cluster, through nodes: ServerSet) throws -> Int {
    var count = 0
    try cluster.branch { cluster in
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
    lab.examine(servers: 3, link: orderly) { cluster in
      try diverge(&cluster)
      for first in cluster.majorities {
        for count in 0...(try requests(in: &cluster, through: first)) {
          for second in cluster.majorities {
            try cluster.branch { cluster in
              var left = count
              cluster.connect(2, to: first)
              try cluster.attempt(.takeOver, by: 2) { _, _ in
                left -= 1
                return left >= 0
              }
              try cluster.expectRecovery(by: 3, through: second)
            }
          }
        }
      }
    }
  }

  @Test("Any two requests of a recovery can be lost", .graded("HDFS-3077"))
  func everyPair() {
    lab.examine(servers: 3, link: orderly) { cluster in
      try diverge(&cluster)
      let count = try requests(in: &cluster, through: cluster.servers)
      for one in 0..<count {
        for other in one + 1..<count {
          try cluster.branch { cluster in
            var number = -1
            try cluster.attempt(.takeOver, by: 2) { _, _ in
              number += 1
              return number != one && number != other
            }
            try cluster.attempt(.write(edits("f")), by: 2)
            try cluster.expectRecovery(by: 3, through: cluster.majorities[(one + other) % 3])
          }
        }
      }
    }
  }

  @Test("A node can crash after any effect of a recovery or a write", .graded("HDFS-3077"))
  func everyEffect() {
    lab.enforcing(.persistBeforeReply, .durability).examine(servers: 3, link: orderly) { cluster in
      try diverge(&cluster)
      var faults = MemoryDisk.Faults()
      faults.tearsWrites = true
      faults.syncTime = .microseconds(100) ... .microseconds(100)
      for victim in cluster.servers {
        // The writer depends on the victim, and the next writer depends on what the victim has kept.
        let majorities = cluster.majorities.filter { $0.contains(victim) }
        var (effects, hasCrashed) = (0, true)
        while hasCrashed, effects < 200 {
          try cluster.branch { cluster in
            cluster.world { $0.setDiskFaults(faults, of: victim) }
            cluster.world { $0.crash(victim, afterEffects: effects) }
            cluster.connect(2, to: majorities[0])
            for command in [.takeOver, .write(edits("f")), .roll] as [JournalCommand] {
              try cluster.attempt(command, by: 2)
            }
            hasCrashed = !cluster.running.contains(victim)
            try cluster.expectRecovery(by: 3, through: majorities[1])
          }
          effects += 1
        }
      }
    }
  }
}
