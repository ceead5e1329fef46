import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

@Suite("Votes on an unreliable network")
struct Votes {
  @Test("A duplicated vote counts once", .graded("§5.2"))
  func duplicated() {
    lab.examine(servers: 5, covering: .duplicateMessage) { cluster in
      try cluster.campaign(1)
      try cluster.deliver(.requestVote, from: 1, to: 2)
      let reply = try cluster.intercept(.requestVoteReply, from: 2, to: 1)
      for _ in 1...3 { try cluster.deliver(reply) }
      try require(
        !cluster.leads(1), .safety(.electionSafety),
        """
        Expected S1 to remain a candidate with two of five votes (its own and a duplicated vote from S2), but it \
        became leader.
        """)
      try cluster.elect(3, with: [4, 5])
      try cluster.awaitLeader()
    }
  }

  @Test("A duplicated request gets the same reply and yields one vote", .graded("§5.2"))
  func requestedTwice() {
    lab.examine(servers: 5, covering: .duplicateMessage) { cluster in
      try cluster.campaign(1)
      let request = try cluster.intercept(.requestVote, from: 1, to: 2)
      for _ in 1...3 {
        let reply = try cluster.deliver(request).vote
        try require(
          reply?.granted == true, .convention(.voteRule),
          "Expected S2 to grant every copy of the request from S1, the only candidate, but it did not.")
        try cluster.deliver(.requestVoteReply, from: 2, to: 1)
      }
      try require(
        !cluster.leads(1), .safety(.electionSafety),
        """
        Expected S1 to remain a candidate with two of five votes (its own and a repeated vote from S2), but it became \
        leader.
        """)
      try cluster.exchange(.requestVote, from: 1, to: 3)
      try require(
        cluster.leads(1), .progress(.liveness),
        "Expected S1 to become leader with votes from S1, S2 and S3, but it did not.")
    }
  }

  @Test("A vote from an earlier election does not count", .graded("§5.2"))
  func late() {
    lab.examine(servers: 3) { cluster in
      try cluster.campaign(1)
      try cluster.deliver(.requestVote, from: 1, to: 2)
      let late = try cluster.intercept(.requestVoteReply, from: 2, to: 1)
      try cluster.campaign(1)
      try cluster.deliver(late)
      try require(
        !cluster.leads(1), .safety(.electionSafety),
        "Expected S1 to ignore a vote from term 1, but it counted the vote and became leader in term 2.")
      try cluster.campaign(2)
      cluster.drop(.requestVote, of: [1])
      try cluster.exchange(.requestVote, from: 2, to: 3)
      try require(
        cluster.leads(2), .progress(.liveness),
        "Expected S2 to become leader in term 2 with votes from S2 and S3, but it did not."
      )
    }
  }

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
      let sent = cluster.coverage[.message]
      for reply in replies + replies { try cluster.deliver(reply) }
      try require(
        cluster.leads(1), .progress(.roles),
        "Expected S1 to remain the leader when more votes arrived after the election, but it did not.")
      try require(
        cluster.coverage[.message] == sent, .convention(.cost),
        """
        Expected S1 to send no messages in response to votes that arrived after the election, but it sent \
        \(cluster.coverage[.message] - sent).
        """)
      // Deliver two heartbeats out of order.
      let early = try cluster.intercept(.appendEntries, from: 1, to: 2)
      try cluster.replicate(from: 1, to: [2], expecting: "S1 to send S2 another heartbeat") {
        $0.inFlight(.appendEntries).contains { $0.receiver == 2 }
      }
      try cluster.deliver(.appendEntries, from: 1, to: 2)
      try cluster.deliver(early)
      try require(
        cluster.role(2) == .follower(of: 1), .progress(.roles),
        "Expected S2 to follow S1 after receiving its heartbeats out of order, but \(cluster.summary(of: [2])).")
    }
  }

  @Test("A server votes for only one of two candidates in a term", .graded("§5.2"))
  func contested() {
    lab.enforcing(.oneVote, .roles).examine(servers: 3, covering: .refusedVote) { cluster in
      try cluster.campaign(1)
      try cluster.campaign(2)
      try cluster.exchange(.requestVote, from: 1, to: 3)
      let second = try cluster.deliver(.requestVote, from: 2, to: 3)
      try cluster.expectVote(
        false, in: second, by: .oneVote,
        "S3 has voted for S1. Expected it to refuse S2 in the same term, but it \(second.verdict).")
      let crossed = try cluster.deliver(.requestVote, from: 1, to: 2)
      try cluster.expectVote(
        false, in: crossed, by: .oneVote,
        "S2 has voted for itself. Expected it to refuse S1 in the same term, but it \(crossed.verdict).")
      try require(
        cluster.leads(1), .progress(.liveness),
        "Expected S1 to become leader with votes from S1 and S3, but it did not.")
    }
  }

  @Test("A message from the leader does not clear the vote", .graded("§5.2"))
  func remembered() {
    lab.examine(servers: 5) { cluster in
      try cluster.campaign(4)
      let late = try [2, 3].map { try cluster.intercept(.requestVote, from: 4, to: $0) }
      cluster.dropAll()
      try cluster.elect(1, with: [2, 3])
      try cluster.deliverAll(.appendEntries)
      for request in late {
        let step = try cluster.deliver(request)
        try cluster.expectVote(
          false, in: step, by: .oneVote,
          """
          \(request.receiver) voted for S1 in term 1 and then received a heartbeat from S1. Expected it to refuse S4 \
          in the same term, but it \(step.verdict).
          """)
      }
    }
  }

  @Test("A stale candidate is refused, and the reply carries the newer term", .graded("§5.1"))
  func outdated() {
    lab.examine(servers: 3, absent: [2, 3], covering: .refusedVote) { cluster in
      try cluster.inject(cluster.heartbeat(of: 5), from: 2, to: 1)
      let reply = try cluster.inject(cluster.request(of: 3), from: 3, to: 1).vote
      try require(
        reply?.granted == false, .convention(.staleTerm),
        "Expected S1, which is in term 5, to refuse a candidate from term 3, but it sent no refusal.")
      try require(
        reply?.term == 5, .convention(.currentTerm),
        "Expected S1's refusal to carry its own term, 5, but got term \(reply?.term ?? 0).")
      let next = try cluster.inject(cluster.request(of: 6), from: 3, to: 1).vote
      try require(
        next?.granted == true, .progress(.voteRule),
        "Expected S1 to vote for S3, the only candidate in term 6, but it did not.")
      try require(
        next?.term == 6, .progress(.currentTerm),
        "Expected S1's vote to carry term 6, but got term \(next?.term ?? 0).")
      let late = try cluster.inject(cluster.request(of: 3), from: 3, to: 1).vote
      try require(
        late?.granted == false, .convention(.staleTerm),
        "S1 voted for S3 in term 6. Expected it to refuse S3's stale request from term 3, but it sent no refusal.")
    }
  }

  @Test("A candidate whose requests are dropped starts another election", .graded("§5.2"), arguments: [2, 3, 5])
  func lost(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .lostMessage) { cluster in
      for round: Term in [1, 2, 3] {
        try cluster.campaign(1)
        cluster.dropAll()
        try require(
          cluster.term(1) == round, .convention(.roles),
          """
          Expected S1 to be in term \(round) after starting election number \(round), but it is in term \
          \(cluster.term(1)).
          """,
          advice: "Check that each election increments the term by exactly one.")
      }
      try cluster.awaitLeader()
    }
  }
}
