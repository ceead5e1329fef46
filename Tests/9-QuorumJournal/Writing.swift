import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests one writer, from the time that it takes over by obtaining an epoch. A string such as "a b" stands for one edit
/// per word.
@Suite("Writing")
struct Writing {
  @Test(
    "A writer numbers its edits consecutively across batches and segments", .graded("HDFS-3077"), arguments: [1, 3, 5])
  func inOrder(servers: Int) {
    lab.enforcing(.writerProgress).examine(servers: servers, link: fifoLink) { cluster in
      cluster.addClients()
      try cluster.expectRefusal(of: .write(edits("early")), by: 1)
      // `started` has the new segment's first index and its epoch.
      try cluster.perform(.takeOver, by: 1, expecting: JournalResult.started(1, in: 1).outcome)
      try cluster.perform(.write(edits("a b")), by: 1, expecting: JournalResult.written(at: 1).outcome)
      try cluster.perform(.write(edits("c")), by: 1, expecting: JournalResult.written(at: 3).outcome)
      try cluster.expectRefusal(of: .write([]), by: 1)
      // The second roll finds an empty segment.
      for _ in 1...2 { try cluster.perform(.roll, by: 1, expecting: JournalResult.started(4, in: 1).outcome) }
      try cluster.perform(.write(edits("d")), by: 1, expecting: JournalResult.written(at: 4).outcome)

      let expected = [segment(1, "a b c", .finalized, in: 1), segment(4, "d", .open, in: 1)]
      // `hiddenDifference` names a difference that the descriptions of the segments omit.
      let actual = try cluster.segments(of: 1) ?? []
      try require(
        actual == expected, .convention(.nodeReplies),
        "Expected S1 to have \(expected.inWords), but it has \(actual.inWords)."
          + actual.hiddenDifference(from: expected))
    }
  }

  @Test("One slow node does not delay a write", .graded("HDFS-3077"))
  func slowNode() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      cluster.world { $0.pause(3, for: .milliseconds(500)) }
      for word in ["a", "b", "c"] { cluster.submit(.write(edits(word)), by: 1) }
      try cluster.run(for: .milliseconds(30))

      let results = cluster.calls.suffix(3).compactMap { $0.outcome.flatMap { JournalResult($0) } }
      try require(
        results.count == 3, .convention(.writerProgress),
        "Expected three writes to succeed within 30 ms while only S3 is paused, but \(results.count) did.")
    }
  }

  @Test("A node that missed a batch gets no more batches, and rejoins at the next segment", .graded("HDFS-3077"))
  func rejoin() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      cluster.connect(1, to: [2, 3])
      try cluster.write("a", by: 1)
      cluster.connect(1, to: [1, 2, 3])

      // S1's refusal of this batch arrives after the other nodes have acknowledged it.
      cluster.world { $0.pause(1, for: .milliseconds(10)) }
      try cluster.write("b", by: 1)
      let requestCount = cluster.simulation.world.traffic(ofRequestsFrom: 1, to: 1).messages
      try cluster.write("c", by: 1)
      try require(
        cluster.simulation.world.traffic(ofRequestsFrom: 1, to: 1).messages == requestCount,
        .convention(.writerProgress),
        "S1 has replied that it is out of sync. Expected C1 to send it no more batches of this segment, but it did.")

      // S1 still counts toward a majority for other requests.
      for command in [JournalCommand.read, .takeOver] {
        try cluster.runOnCopy { cluster in
          try cluster.crash(3)
          try cluster.perform(command, by: 1)
        }
      }

      // Its refusal of Finalize arrives after the next segment has started, and does not apply to that segment.
      cluster.world { $0.pause(1, for: .milliseconds(15)) }
      try cluster.perform(.roll, by: 1)
      try cluster.crash(3)
      try cluster.write("d", by: 1)
    }
  }

  @Test("A writer that loses its majority stops until it takes over again", .graded("HDFS-3077"), arguments: [3, 4])
  func noMajority(servers: Int) {
    lab.examine(servers: servers, link: fifoLink) { cluster in
      try cluster.startFirstWriter()
      // Half of the nodes are not a majority, however often their replies arrive.
      cluster.world { $0.network.changeAll { $0.duplication = 1 } }
      try cluster.failToWrite("a", to: ServerSet(first: servers / 2), by: 1)

      // A command that is queued behind a failing one runs next.
      for _ in 1...2 { cluster.submit(.read, by: 1) }
      try cluster.finishCalls()

      try cluster.heal()
      try cluster.expectRefusal(of: .write(edits("b")), by: 1)
      try cluster.expectRefusal(of: .roll, by: 1)
      // C1 can take over again and write.
      try cluster.expectRecovery(by: 1)
    }
  }

  @Test("Replies to earlier requests do not count, even if they are from an earlier epoch", .graded("HDFS-3077"))
  func oldReplies() {
    lab.examine(servers: 3, link: fifoLink) { cluster in
      cluster.addClients()
      var responses: [ClientEnvelope] = []
      let writes = (1...8).map { JournalCommand.write(edits("e\($0)")) }
      for command in [.takeOver] + writes + [.takeOver] {
        cluster.submit(command, by: 1)
        responses += try cluster.deliverEverything { _, _ in true }.filter {
          if case .response = $0.content { true } else { false }
        }
      }

      // Only S1 receives the next batch. Then all earlier responses arrive again.
      cluster.connect(1, to: [1])
      cluster.submit(.write(edits("x")), by: 1)
      try cluster.run(for: .milliseconds(10))
      for response in responses { try cluster.deliver(response) }
      try cluster.finishCalls()
      try require(
        cluster.calls.last?.outcome == .unknown, .progress(.writerProgress),
        "Only S1 received the last batch. Expected C1 to report that its outcome is unknown, but it did not.")
    }
  }
}
