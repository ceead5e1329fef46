import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: clusters in which some servers do not know PreVote yet.
@Suite("Mixed clusters")
struct MixedClusters {
  private let lab = Lab<MixedServer>(lesson: 7)

  @Test("A cluster elects a leader while it is upgraded", .graded("Thesis §9.6"), arguments: [3, 4, 5])
  func elections(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .preVote, .crash) { cluster in
      for number in 1...3 {
        try cluster.commit(command(number))
        guard let leader = cluster.leader else { continue }
        try cluster.crash(leader)
        if servers > 2 { try cluster.commit(command("without \(leader)")) }
        try cluster.start(leader)
        try cluster.run(for: .milliseconds(300))
      }
    }
  }

  @Test(
    "The only server that can be elected is elected, although the other one ignores its question",
    .graded("Mixed clusters"))
  func onlyCandidate() {
    lab.examine(servers: 4, voters: [1, 2, 4], seeds: 10, covering: .preVote, .election) { cluster in
      try cluster.awaitReadiness()
      // S1 knows PreVote, and S2 and S4 do not. Only S1 and S4 hold the last command, and S4 crashes.
      cluster.isolate(2)
      try cluster.commit(command("precious"), by: [1, 4])
      try cluster.crash(4)
      cluster.reconnect()
      let isElected = try cluster.run(until: { $0.leads(1) }, within: .seconds(5))
      try require(
        isElected, .liveness,
        """
        S1 and S2 are two of three voters. Only S1 can be elected, and S2 does not know PreVote. Expected: S1 leads. \
        It does not: \(cluster.summary(of: [1, 2])).
        """,
        advice: "S2 never replies to a PreVote. What does S2's RequestVote show, and must S1 still ask then?")
      try cluster.commit(command("end"), by: [1, 2])
    }
  }
}
