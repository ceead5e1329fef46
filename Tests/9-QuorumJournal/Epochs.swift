import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests how a writer obtains its epoch when it takes over, or becomes the writer.
@Suite("Epochs")
struct Epochs {
  @Test(
    "A writer asks for the epoch after the highest promise that a majority reports", .graded("HDFS-3077"),
    arguments: [3, 5])
  func highest(servers: Int) {
    lab.examine(servers: servers, link: fifoLink) { cluster in
      cluster.addClients()
      // Another client, C9, has obtained epoch 7 from S1.
      try cluster.send(.newEpoch(7), from: 9, expecting: .granted(lastSegment: nil))
      cluster.connect(1, to: cluster.majorities[0])

      var requestedEpochs: [Epoch] = []
      // No node receives the request, so this test does not depend on the rest of a takeover.
      try cluster.attempt(.takeOver, by: 1) { request, _ in
        guard case .newEpoch(let epoch) = request else { return true }
        requestedEpochs.append(epoch)
        return false
      }

      try require(
        !requestedEpochs.isEmpty && requestedEpochs.allSatisfy { $0 == 8 },
        .convention(.oneWriter),
        """
        S1 has promised epoch 7 and the other nodes nothing. Expected C1 to ask for epoch 8, but it asked for \
        \(requestedEpochs).
        """,
        advice: "Which promises did the majority report, and how does the writer derive its epoch from them?")
    }
  }

  @Test("Writers that take over at the same time never share an epoch", .graded("HDFS-3077"), arguments: [3, 4])
  func race(servers: Int) {
    lab.enforcing(.oneWriter).alwaysRunning(seeds: 11).examine(servers: servers, seeds: 15, covering: .duplicateMessage)
    { cluster in
      cluster.addClients()
      cluster.world { $0.network.changeAll { $0.duplication = 0.3 } }
      for client in cluster.clients {
        cluster.submit(.takeOver, by: client)
        cluster.submit(.write(edits("\(client)")), by: client)
      }

      try cluster.finishCalls()
      // Once the faults have healed, C1 must be able to take over and write.
      try cluster.expectRecovery(by: 1)
    }
  }

  @Test("A writer that has been replaced gets no further batch acknowledged, and stops", .graded("HDFS-3077"))
  func oldWriter() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.write("a", by: 1)

      // S1 receives nothing from the new writer, and still stores the old writer's batch.
      try cluster.takeOver(by: 2, through: [2, 3])
      try cluster.perform(.write(edits("x")), by: 1, expecting: .unknown, .fencing)
      try cluster.expectRefusal(of: .write(edits("y")), by: 1)

      try cluster.write("b", by: 2)
      try cluster.takeOver(by: 1, through: [1, 2])
      try cluster.expectLog("a b", rule: .acknowledgedEdits)
    }
  }

  @Test("A writer goes on if only a minority has promised a newer epoch", .graded("HDFS-3077"))
  func minorityRefuses() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      try cluster.send(.newEpoch(5), from: 9, expecting: .granted(lastSegment: nil))
      // S1's refusal arrives first.
      for node in [2, 3] as ServerSet { cluster.world { $0.pause(node, for: .milliseconds(20)) } }

      let outcome = try cluster.attempt(.write(edits("a")), by: 1)
      try require(
        outcome.flatMap { JournalResult($0) } != nil, .convention(.writerProgress),
        "Only S1 has promised a newer epoch. Expected C1's write to succeed, but it did not.")
    }
  }
}
