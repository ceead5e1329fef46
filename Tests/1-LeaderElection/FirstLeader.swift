import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

@Suite("The first leader")
struct FirstLeader {
  @Test("A cluster of any size elects a leader", .graded("§5.2"), arguments: [1, 2, 3, 4, 5, 7])
  func isElected(servers: Int) {
    lab.examine(servers: servers, seeds: 20, covering: .election, .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.run(for: .seconds(1))
      try require(
        cluster.agree(cluster.servers), .stability,
        "A second after they followed \(leader), the servers do not agree: \(cluster.summary(of: cluster.servers)).")
    }
  }

  @Test("The only server of a cluster leads within one election timeout", .graded("§5.2"))
  func alone() {
    lab.examine(servers: 1, covering: .electedLeader) { cluster in
      try cluster.awaitLeader(within: cluster.simulation.settings.election.timeout.upperBound)
      try require(
        cluster.term(1) == 1, .stability,
        "S1 is the only server: expected the leader of term 1, got that of term \(cluster.term(1)).",
        advice: "How many elections does S1 start, and by how much does each raise the term?")
    }
  }

  @Test("The election timer starts an election, and every other server's vote is requested", .graded("§5.2"))
  func requestsVotes() {
    lab.examine(servers: 5) { cluster in
      for term: Term in [1, 2] {
        let receivers = try cluster.campaign(1).receivers(of: .requestVote)
        try require(
          receivers == [2, 3, 4, 5], .liveness,
          """
          S1 starts an election of five servers. Expected: it requests the votes of S2, S3, S4, S5. It requests those \
          of \(receivers).
          """,
          advice: "To which servers does a candidate send its RequestVote?")
        try require(
          cluster.term(1) == term, .roles,
          "S1 starts election number \(term): expected term \(term), got \(cluster.term(1)).",
          advice: "By how much does an election raise the term?")
      }
    }
  }

  @Test("A candidate leads with the votes of a majority", .graded("§5.2"), arguments: [2, 3, 4, 5, 7])
  func needsMajority(servers: Int) {
    lab.examine(servers: servers, covering: .electedLeader) { cluster in
      try cluster.campaign(1)
      let needed = servers / 2
      for (votes, voter) in cluster.servers.subtracting([1]).enumerated() where votes < needed {
        try require(!cluster.leads(1), .electionSafety, "S1 leads with \(votes + 1) of \(servers) votes.")
        try cluster.exchange(.requestVote, from: 1, to: voter)
      }
      try require(cluster.leads(1), .liveness, "S1 has \(needed + 1) votes of \(servers), and does not lead.")
    }
  }

  @Test("A new leader sends heartbeats at once, to every other server", .graded("§5.2"), arguments: [3, 5])
  func sendsAtOnce(servers: Int) {
    lab.examine(servers: servers, covering: .electedLeader) { cluster in
      try expectHeartbeatsAtOnce(&cluster)
      // A newer term ends S1's leadership, and S1 is elected again.
      try cluster.hand(cluster.vote(false, of: 5), from: 2, to: 1)
      cluster.dropAll()
      try expectHeartbeatsAtOnce(&cluster)
    }
  }

  /// S1 is elected, and its first heartbeats are among the effects of the decisive vote.
  private func expectHeartbeatsAtOnce(_ cluster: inout Cluster) throws {
    let others = cluster.servers.subtracting([1])
    try cluster.campaign(1)
    for voter in others {
      let step = try cluster.exchange(.requestVote, from: 1, to: voter)
      guard cluster.leads(1) else { continue }
      let receivers = step.receivers(of: .appendEntries)
      try require(
        receivers == others, .stability,
        """
        S1 was elected in term \(cluster.term(1)): expected heartbeats to \(others) at once, got heartbeats to \
        \(receivers).
        """)
      for case (.appendEntries(let heartbeat), _) in step.sent {
        try require(
          heartbeat.previous == .origin && heartbeat.entries.isEmpty && heartbeat.commitIndex == .zero, .roles,
          """
          A heartbeat of this lesson has no entries, the origin as previous position, and commit index 0: \
          \(heartbeat).
          """,
          advice: "With which values is a heartbeat created?")
      }
      return
    }
    throw Violation(.liveness, "S1 has all votes, and does not lead.")
  }

  @Test("No server starts another election before the first heartbeat arrives", .graded("§5.2"))
  func slowHeartbeats() {
    let rare = Settings(election: ElectionSettings(heartbeatInterval: .milliseconds(140)))
    lab.examine(servers: 5, seeds: 20, settings: rare, covering: .electedLeader) { cluster in
      let elected = try cluster.run(until: { $0.leader != nil }, within: .seconds(5))
      try require(elected, .liveness, "After 5 seconds no server leads.")
      // The replies of the election and the first heartbeats take at most 5 ms each.
      try cluster.run(for: .milliseconds(20))
      try cluster.expectNoElection(for: .seconds(2))
    }
  }

  @Test(
    "An election costs a request, a reply and a heartbeat for each other server", .graded("§5.2"),
    arguments: [3, 5, 7])
  func cost(servers: Int) {
    lab.examine(servers: servers, covering: .electedLeader) { cluster in
      try cluster.campaign(1)
      try cluster.deliverAll(.requestVote)
      try cluster.deliverAll(.requestVoteReply)
      try require(cluster.leads(1), .liveness, "S1 has all votes, and does not lead.")
      let expected = 3 * (servers - 1)
      try require(
        cluster.coverage[.message] == expected, cluster.coverage[.message] > expected ? .cost : .stability,
        "An election of \(servers) servers: expected \(expected) messages, got \(cluster.coverage[.message]).")
    }
  }
}
