import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

/// Tests vote requests and replies that are duplicated, delayed, reordered or dropped. The `scenarios` that later labs
/// run too are in Tests/LabSuite.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Votes on an unreliable network")
struct Votes {
  @Test("A duplicated vote counts once", .graded("§5.2"))
  func duplicated() { scenarios.duplicatedVote() }

  @Test("A duplicated request gets the same reply and yields one vote", .graded("§5.2"))
  func requestedTwice() { scenarios.duplicatedVoteRequest() }

  @Test("A vote from an earlier election does not count", .graded("§5.2"))
  func late() { scenarios.lateVote() }

  @Test("Votes can arrive in any order, even after the election is won", .graded("§5.2"))
  func reordered() {
    lab.examine(servers: 5, covering: .reorderedMessage) { cluster in
      try cluster.campaign(1)
      let requests = try [2, 3, 4, 5].map { try cluster.intercept(.requestVote, from: 1, to: $0) }
      for request in requests.reversed() { try cluster.deliver(request) }
      let replies = try [2, 3, 4, 5].map { try cluster.intercept(.requestVoteReply, from: $0, to: 1) }
      for reply in replies.reversed() { try cluster.deliver(reply) }
      try require(
        cluster.leads(1), .progress(.liveness),
        "Expected S1 to become leader after receiving every vote, but it did not.")

      // Deliver every vote twice more.
      let countAfterElection = cluster.coverage[.message]
      for reply in replies + replies { try cluster.deliver(reply) }
      try require(
        cluster.leads(1), .progress(.roles),
        "Expected S1 to remain the leader when more votes arrived after the election, but it did not.")
      try require(
        cluster.coverage[.message] == countAfterElection, .convention(.cost),
        """
        Expected S1 to send no messages in response to votes that arrived after the election, but it sent \
        \(cluster.coverage[.message] - countAfterElection).
        """)

      // Deliver two heartbeats out of order.
      let firstHeartbeat = try cluster.intercept(.appendEntries, from: 1, to: 2)
      try cluster.replicate(from: 1, to: [2], expecting: "S1 to send S2 another heartbeat") {
        $0.inFlight(.appendEntries).contains { $0.receiver == 2 }
      }
      try cluster.deliver(.appendEntries, from: 1, to: 2)
      try cluster.deliver(firstHeartbeat)
      try require(
        cluster.follows(2, 1), .progress(.roles),
        "Expected S2 to follow S1 after receiving its heartbeats out of order, but \(cluster.summary(of: [2])).")
    }
  }

  @Test("A server votes for only one of two candidates in a term", .graded("§5.2"))
  func contested() { scenarios.twoCandidates() }

  @Test("A message from the leader does not clear the vote", .graded("§5.2"))
  func remembered() { scenarios.voteAfterHeartbeat() }

  @Test("A stale candidate is refused, and the reply carries the newer term", .graded("§5.1"))
  func outdated() {
    lab.examine(servers: 3, absent: [2, 3], covering: .refusedVote) { cluster in
      try cluster.inject(cluster.heartbeat(term: 5), from: 2, to: 1)
      // From lab 5 on, a server ignores candidates for a while after a heartbeat (leader stickiness, §6). Skip that
      // period.
      try cluster.endStickiness()

      // A step's `vote` is the RequestVote reply that the server sent.
      let staleReply = try cluster.inject(cluster.voteRequest(term: 3), from: 3, to: 1).vote
      try require(
        staleReply?.granted == false, .convention(.staleTerm),
        "Expected S1, which is in term 5, to refuse a candidate from term 3, but it sent no refusal.")
      try require(
        staleReply?.term == 5, .convention(.currentTerm),
        "Expected S1's refusal to carry its own term, 5, but got term \(staleReply?.term ?? 0).")

      let currentReply = try cluster.inject(cluster.voteRequest(term: 6), from: 3, to: 1).vote
      try require(
        currentReply?.granted == true, .progress(.voteRule),
        "Expected S1 to vote for S3, the only candidate in term 6, but it did not.")
      try require(
        currentReply?.term == 6, .progress(.currentTerm),
        "Expected S1's vote to carry term 6, but got term \(currentReply?.term ?? 0).")

      let secondStaleReply = try cluster.inject(cluster.voteRequest(term: 3), from: 3, to: 1).vote
      try require(
        secondStaleReply?.granted == false, .convention(.staleTerm),
        "S1 voted for S3 in term 6. Expected it to refuse S3's stale request from term 3, but it sent no refusal.")
    }
  }

  @Test("A candidate whose requests are dropped starts another election", .graded("§5.2"), arguments: [2, 3, 5])
  func lost(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .lostMessage) { cluster in
      for term: Term in [1, 2, 3] {
        try cluster.campaign(1)
        cluster.dropAll()
        try require(
          cluster.term(1) == term, .convention(.roles),
          """
          Expected S1 to be in term \(term) after starting election number \(term), but it is in term \
          \(cluster.term(1)).
          """,
          advice: "Check that each election increments the term by exactly one.")
      }
      try cluster.awaitLeader()
    }
  }
}
