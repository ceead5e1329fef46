import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

/// Tests the first election of a new cluster on a reliable network.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("The first leader")
struct FirstLeader {
  @Test("A cluster of any size elects a leader", .graded("§5.2"), arguments: [1, 2, 3, 4, 5, 7])
  func isElected(servers: Int) {
    // A design that does not support a single voter is excused here, because another test covers that case.
    lab.allowingSingleVoterStall.examine(servers: servers, seeds: 20, covering: .election, .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.run(for: .seconds(1))
      try require(
        cluster.agree(cluster.servers), .progress(.stability),
        """
        Expected all servers to still agree on a leader one second after electing \(leader), but \
        \(cluster.summary(of: cluster.servers)).
        """)
    }
  }

  @Test("A single server becomes leader within one election timeout", .graded("§5.2"))
  func alone() {
    lab.examine(servers: 1, covering: .electedLeader) { cluster in
      try cluster.awaitLeader(within: cluster.simulation.settings.election.timeout.upperBound)
      try require(
        cluster.term(1) == 1, .convention(.stability),
        "Expected S1, the only server, to become leader in term 1, but it is in term \(cluster.term(1)).",
        advice: "Check that S1 starts only one election, and that an election increments the term by exactly one.")
    }
  }

  @Test("A server whose election timer expires requests a vote from every other server", .graded("§5.2"))
  func requestsVotes() {
    lab.examine(servers: 5) { cluster in
      for term: Term in [1, 2] {
        // `campaign` fires the server's election timer, and returns what the server did in response.
        let receivers = try cluster.campaign(1).receivers(of: .requestVote)
        try require(
          receivers == [2, 3, 4, 5], .progress(.liveness),
          "Expected candidate S1 to request votes from {S2, S3, S4, S5}, but it sent requests to \(receivers).",
          advice: "Check which servers a candidate sends RequestVote to.")
        try require(
          cluster.term(1) == term, .convention(.roles),
          """
          Expected S1 to be in term \(term) after starting election number \(term), but it is in term \
          \(cluster.term(1)).
          """,
          advice: "Check that each election increments the term by exactly one.")
      }
    }
  }

  @Test("A candidate becomes leader with votes from a majority", .graded("§5.2"), arguments: [2, 3, 4, 5, 7])
  func needsMajority(servers: Int) {
    lab.examine(servers: servers, covering: .electedLeader) { cluster in
      try cluster.campaign(1)
      let votesNeededFromOthers = servers / 2
      for (votesReceived, voter) in cluster.servers.subtracting([1]).enumerated()
      where votesReceived < votesNeededFromOthers {
        try require(
          !cluster.leads(1), .safety(.electionSafety),
          "Expected S1 to remain a candidate with \(votesReceived + 1) of \(servers) votes, but it became leader.")
        try cluster.exchange(.requestVote, from: 1, to: voter)
      }
      try require(
        cluster.leads(1), .progress(.liveness),
        "Expected S1 to become leader with \(votesNeededFromOthers + 1) of \(servers) votes, but it did not.")
    }
  }

  @Test("A new leader immediately sends a heartbeat to every other server", .graded("§5.2"), arguments: [3, 5])
  func sendsAtOnce(servers: Int) {
    lab.examine(servers: servers, covering: .electedLeader) { cluster in
      try expectImmediateHeartbeats(&cluster)

      // A higher term deposes S1, which then wins another election.
      try cluster.inject(cluster.voteReply(granted: false, term: 5), from: 2, to: 1)
      cluster.dropAll()
      try expectImmediateHeartbeats(&cluster)
    }
  }

  /// Elects S1 and checks that it sends heartbeats while handling the deciding vote.
  private func expectImmediateHeartbeats(_ cluster: inout Cluster) throws {
    let others = cluster.servers.subtracting([1])
    try cluster.campaign(1)
    for voter in others {
      let step = try cluster.exchange(.requestVote, from: 1, to: voter)
      guard cluster.leads(1) else { continue }
      let receivers = step.receivers(of: .appendEntries)
      try require(
        receivers == others, .convention(.stability),
        """
        Expected S1 to send heartbeats to \(others) as soon as it won term \(cluster.term(1)), but it sent them to \
        \(receivers).
        """)
      // A server from a later lab has a log, and sends its first entry instead.
      for case (.appendEntries(let heartbeat), _) in step.sent where cluster.log(1).isEmpty {
        try require(
          heartbeat.previous == .origin && heartbeat.entries.isEmpty && heartbeat.commitIndex == .zero,
          .convention(.roles),
          """
          Expected a heartbeat with no entries, the origin as its previous position, and commit index 0, but got \
          "\(heartbeat)".
          """,
          advice: "Check the values that you pass when creating a heartbeat.")
      }
      return
    }
    throw Violation(.progress(.liveness), "Expected S1 to become leader after receiving every vote, but it did not.")
  }

  @Test("The first heartbeat arrives before another server starts an election", .graded("§5.2"))
  func slowHeartbeats() {
    // The interval is almost the minimum election timeout, so the leader cannot wait for its heartbeat timer.
    let settings = Settings(election: ElectionSettings(heartbeatInterval: .milliseconds(140)))
    lab.examine(servers: 5, seeds: 20, settings: settings, covering: .electedLeader) { cluster in
      let hasLeader = try cluster.run(until: { $0.leader != nil }, within: .seconds(5))
      try require(hasLeader, .progress(.liveness), "Expected a leader within 5 seconds, but none was elected.")
      // Vote replies and the first heartbeats each take at most 5 ms to arrive.
      try cluster.run(for: .milliseconds(20))
      try cluster.expectNoElection(for: .seconds(2))
    }
  }

  @Test(
    "An election takes one request, one reply and one heartbeat for each other server", .graded("§5.2"),
    arguments: [3, 5, 7])
  func cost(servers: Int) {
    lab.examine(servers: servers, covering: .electedLeader) { cluster in
      try cluster.campaign(1)
      try cluster.deliverAll(.requestVote)
      try cluster.deliverAll(.requestVoteReply)
      try require(
        cluster.leads(1), .progress(.liveness),
        "Expected S1 to become leader after receiving every vote, but it did not.")

      // `coverage` counts the events of the run. PreVote (lesson 7) adds one request for each other server, and the
      // grants of a majority.
      let preVoteMessages = cluster.coverage[.preVote] > 0 ? servers - 1 + servers / 2 : 0
      let expected = 3 * (servers - 1) + preVoteMessages
      let messageCount = cluster.coverage[.message]
      try require(
        messageCount == expected, .convention(messageCount > expected ? .cost : .stability),
        "Expected an election among \(servers) servers to take \(expected) messages, but it took \(messageCount).")
    }
  }
}
