import Checkers
import JournalProtocol
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite.
@Suite("Safety")
struct Safety {
  @Test("A node that missed a takeover is not misled by late requests", .graded("HDFS-3950"))
  func lateRequests() {
    for restarts in [false, true] {
      lab.checkingOnlySafety.examine(servers: 3) { cluster in
        cluster.addClients()
        var old = try cluster.attempt(.takeOver, by: 1) { _, _ in true }
        for _ in 1...2 { old += try cluster.attempt(.takeOver, by: 2) { _, node in node != 1 } }
        // S1 learns of C3's epoch only from its segment, and is then needed for a majority.
        old += try cluster.attempt(.takeOver, by: 3) { request, node in
          if case .segment = request { node != 3 } else { node != 1 }
        }
        try cluster.attempt(.write(edits("a")), by: 3) { _, node in node != 3 }
        if restarts { try cluster.restart(1) }

        for envelope in old where envelope.server == 1 { try cluster.deliver(envelope) }
        _ = try cluster.read(through: [1, 3])
      }
    }
  }

  @Test("A writer does not count the responses from its earlier epoch", .graded("HDFS-3077"))
  func lateResponses() {
    lab.checkingOnlySafety.examine(servers: 3) { cluster in
      cluster.addClients()
      var old: [ClientEnvelope] = []
      for command in [JournalCommand.takeOver] + ["a", "b", "c", "d", "e"].map({ .write(edits($0)) }) + [.takeOver] {
        old += try cluster.attempt(command, by: 1) { _, _ in true }
      }
      cluster.connect(1, to: [1])
      cluster.submit(.write(edits("f")), by: 1)
      for envelope in old { if case .response = envelope.content { try cluster.deliver(envelope) } }
      try cluster.finishCalls()
      _ = try cluster.read(through: [2, 3])
    }
  }

  @Test("A node that missed a recovery never finalizes its own copy of the segment", .graded("HDFS-3077"))
  func rivalCopies() {
    for isAccepted in [false, true] {
      lab.checkingOnlySafety.examine(servers: 3) { cluster in
        try cluster.startFirstWriter()
        try cluster.attempt(.write(edits("a")), by: 1) { _, node in node == 1 }
        if isAccepted {
          try cluster.attempt(.takeOver, by: 2) { request, node in
            if case .segment(_, .accept, _) = request { node == 1 } else { node != 3 }
          }
        }
        // The others get a segment of the same length, and S1 only the request to finalize it.
        for command in [JournalCommand.takeOver, .write(edits("b"))] {
          try cluster.attempt(command, by: 3) { _, node in node != 1 }
        }
        try cluster.attempt(.roll, by: 3) { _, _ in true }
      }
    }
  }

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("HDFS-3077"))
  func adversary() { lab.attack([3: 20]) }
}
