import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests that a reader gets every acknowledged edit. A string such as "a b" stands for one edit per word.
@Suite("Reading")
struct Reading {
  @Test("Every majority shows all acknowledged edits, although no node has them all", .graded("HDFS-3077"))
  func everyMajority() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      for (word, majority) in zip(["a", "b", "c"], cluster.majorities) {
        cluster.connect(1, to: cluster.servers)
        try cluster.perform(.roll, by: 1)
        cluster.connect(1, to: majority)
        try cluster.write(word, by: 1)
      }

      for majority in cluster.majorities { try cluster.expectLog("a b c", through: majority, rule: .journalReads) }
    }
  }

  @Test("A read fences no one, and a failed read does not stop the writer", .graded("HDFS-3077"))
  func harmless() {
    lab.enforcing(.journalReads).examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.expectLog("", rule: .journalReads)
      cluster.connect(1, to: [1])
      try cluster.perform(.read, by: 1, expecting: .unknown, .journalReads)
      cluster.connect(1, to: cluster.servers)
      try cluster.write("a", by: 1)
    }
  }
}
