import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests clusters that mix two versions: servers with even IDs run lesson 5's code, which does not implement PreVote.
@Suite("Mixed clusters")
struct MixedClusters {
  private let lab = Lab<MixedServer>(lesson: 7)

  @Test("A cluster elects leaders during a rolling upgrade", .graded("Thesis §9.6"), arguments: [3, 4, 5])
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
    "The only viable candidate is elected even if its PreVote is ignored",
    .graded("Mixed clusters"))
  func onlyCandidate() {
    lab.examine(servers: 4, voters: [1, 2, 4], seeds: 10, covering: .preVote, .election) { cluster in
      try cluster.awaitReadyLeader()

      // S1 implements PreVote, but S2 and S4 do not. Only S1 and S4 store the last command, and then S4 crashes.
      cluster.isolate(2)
      try cluster.commit(command("precious"), by: [1, 4])
      try cluster.crash(4)
      cluster.reconnect()

      let isElected = try cluster.run(until: { $0.leads(1) }, within: .seconds(5))
      try require(
        isElected, .progress(.liveness),
        """
        Only S1 and S2 of three voters are running. S2 lacks an entry and does not implement PreVote. Expected S1 to \
        become leader, but the state is: \(cluster.summary(of: [1, 2])).
        """,
        advice:
          "S2 never replies to PreVote. After refusing S2's RequestVote, S1 must skip PreVote for its next election.")
      try cluster.commit(command("end"), by: [1, 2])
    }
  }
}
