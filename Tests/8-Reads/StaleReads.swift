import Checkers
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: reads that may be old, because the client says so.
@Suite("Stale reads")
struct StaleReads {
  @Test("Every server answers a stale read at once, also one that is cut off", .graded("Thesis §6.4"))
  func atOnce() {
    lab.examine(servers: 3, seeds: 2, covering: .partition, .immediateAnswer) { cluster in
      let leader = try cluster.begin()
      let follower = ServerID(leader.number % 3 + 1)
      try cluster.run(for: .milliseconds(200))
      cluster.isolate(follower)
      try cluster.write("new")
      for (number, server, value) in [(1, follower, "old"), (2, leader, "new")] as [(UInt64, ServerID, String)] {
        let step = try cluster.read(as: number, at: server, .stale)
        try require(
          step.effects.count == 1 && step.responses.count == 1, .followerReads,
          """
          A stale read arrives at \(server). Expected: it answers at once, and does nothing else. Its effects: \
          \(step.effects).
          """,
          advice: "A stale read is the exception: it needs no leader and no index. Is the consistency checked first?")
        try cluster.expect(
          value, as: number, at: server, .followerReads, within: .milliseconds(20),
          "\"new\" was stored while \(follower) was cut off, and the read may be stale")
      }
    }
  }
}
