import Checkers
import KeyValue
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Tests of reads for which the client accepts a stale value.
@Suite("Stale reads")
struct StaleReads {
  @Test("Every server answers a stale read immediately, even when isolated", .graded("Thesis §6.4"))
  func atOnce() {
    lab.examine(servers: 3, seeds: 2, covering: .partition, .immediateAnswer) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(200))
      cluster.isolate(follower)
      try cluster.write("new")

      for (number, server, value) in [(1, follower, "old"), (2, leader, "new")] as [(UInt64, ServerID, String)] {
        let step = try cluster.sendRead(number: number, at: server, .stale)
        try require(
          step.effects.count == 1 && step.responses.count == 1, .convention(.followerReads),
          """
          Expected \(server) to answer a stale read immediately and do nothing else, but its effects were \
          \(step.effects).
          """,
          advice: "Check for `.stale` first. A stale read needs neither a leader nor a read index.")
        let answer = step.responses.first?.response.answer
        try require(
          answer == .done(StoreResult.value(bytes(value)).bytes), .convention(.followerReads),
          "Expected a stale read to return \(server)'s own value, \"\(value)\", but got \(describe(answer)).")
      }
    }

    // A stale read is served even if the limit on waiting reads has been reached.
    lab.examine(servers: 3, settings: Settings(service: ServiceSettings(pendingRequests: 1))) { cluster in
      _ = try cluster.writeOldValueAndAwaitLeader()
      try cluster.run(for: .milliseconds(100))
      for server in cluster.servers {
        try cluster.sendRead(number: UInt64(server.number), at: server)
        let answer = try cluster.sendRead(number: 9, at: server, .stale).responses.first?.response.answer
        try require(
          answer?.isResult == true, .convention(.followerReads),
          """
          \(server) has no room for another waiting read. Expected it to serve a stale one, but got \(describe(answer)).
          """,
          advice: "Check for `.stale` first. A stale read never waits, so the limit does not apply to it.")
      }
    }
  }
}
