import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

@Suite("Votes on an unreliable network")
struct Votes {
  @Test("A vote that arrives twice is one vote", .graded("§5.2"))
  func duplicated() {
    lab.examine(servers: 5, covering: .duplicateMessage) { cluster in
      try cluster.campaign(1)
      try cluster.deliver(.requestVote, from: 1, to: 2)
      let reply = try cluster.intercept(.requestVoteReply, from: 2, to: 1)
      for _ in 1...3 { try cluster.deliver(reply) }
      try require(!cluster.leads(1), .electionSafety, "S1 leads five servers with the votes of S1 and S2.")
      try cluster.elect(3, with: [4, 5])
      try cluster.awaitLeader()
    }
  }

  @Test("A request that arrives twice receives the same reply, and is one vote", .graded("§5.2"))
  func requestedTwice() {
    lab.examine(servers: 5, covering: .duplicateMessage) { cluster in
      try cluster.campaign(1)
      let request = try cluster.intercept(.requestVote, from: 1, to: 2)
      for _ in 1...3 {
        let reply = try cluster.deliver(request).vote
        try require(
          reply?.granted == true, .voteRule,
          "S1 is the only candidate. Expected: S2 grants its request each time that it arrives. It does not.")
        try cluster.deliver(.requestVoteReply, from: 2, to: 1)
      }
      try require(!cluster.leads(1), .electionSafety, "S1 leads five servers with the votes of S1 and S2.")
      try cluster.exchange(.requestVote, from: 1, to: 3)
      try require(cluster.leads(1), .liveness, "S1 has the votes of S1, S2 and S3, and does not lead.")
    }
  }

  @Test("A vote of an earlier election does not count in this one", .graded("§5.2"))
  func late() {
    lab.examine(servers: 3) { cluster in
      try cluster.campaign(1)
      try cluster.deliver(.requestVote, from: 1, to: 2)
      let late = try cluster.intercept(.requestVoteReply, from: 2, to: 1)
      try cluster.campaign(1)
      try cluster.deliver(late)
      try require(!cluster.leads(1), .electionSafety, "S1 leads term 2 with a vote of term 1.")
      try cluster.campaign(2)
      cluster.drop(.requestVote, of: [1])
      try cluster.exchange(.requestVote, from: 2, to: 3)
      try require(cluster.leads(2), .liveness, "S2 has the votes of S2 and S3 in term 2, and does not lead.")
    }
  }

  @Test("Votes may arrive in any order, and after the election", .graded("§5.2"))
  func reordered() {
    lab.examine(servers: 5, covering: .reorderedMessage) { cluster in
      try cluster.campaign(1)
      let requests = try [2, 3, 4, 5].map { try cluster.intercept(.requestVote, from: 1, to: $0) }
      for request in requests.reversed() { try cluster.deliver(request) }
      let replies = try [2, 3, 4, 5].map { try cluster.intercept(.requestVoteReply, from: $0, to: 1) }
      for reply in replies.reversed() { try cluster.deliver(reply) }
      try require(cluster.leads(1), .liveness, "S1 has all votes, and does not lead.")
      let sent = cluster.coverage[.message]
      for reply in replies + replies { try cluster.deliver(reply) }
      try require(cluster.leads(1), .roles, "Votes arrive after the election. Expected: S1 leads on. It does not.")
      try require(
        cluster.coverage[.message] == sent, .cost,
        "Votes arrive after the election: expected no message, got \(cluster.coverage[.message] - sent).")
      // A heartbeat overtakes the one before it.
      let early = try cluster.intercept(.appendEntries, from: 1, to: 2)
      try cluster.fire(.heartbeat, of: 1)
      try cluster.deliver(.appendEntries, from: 1, to: 2)
      try cluster.deliver(early)
      try require(
        cluster.role(2) == .follower(of: 1), .roles,
        "S2 receives heartbeats of S1 out of order: \(cluster.summary(of: [2])).")
    }
  }

  @Test("Two candidates of a term do not share a voter", .graded("§5.2"))
  func contested() {
    lab.examine(servers: 3, covering: .refusedVote) { cluster in
      try cluster.campaign(1)
      try cluster.campaign(2)
      try cluster.exchange(.requestVote, from: 1, to: 3)
      let second = try cluster.deliver(.requestVote, from: 2, to: 3)
      try require(
        second.vote?.granted == false, .oneVote,
        "S3 voted for S1, and S2 requests its vote in the same term. Expected: it refuses. It \(second.verdict).")
      let crossed = try cluster.deliver(.requestVote, from: 1, to: 2)
      try require(
        crossed.vote?.granted == false, .oneVote,
        "S2 is a candidate, and S1 requests its vote in the same term. Expected: it refuses. It \(crossed.verdict).")
      try require(cluster.leads(1), .liveness, "S1 has the votes of S1 and S3, and does not lead.")
    }
  }

  @Test("A message of the leader does not clear the vote", .graded("§5.2"))
  func remembered() {
    lab.examine(servers: 5) { cluster in
      try cluster.campaign(4)
      let late = try [2, 3].map { try cluster.intercept(.requestVote, from: 4, to: $0) }
      cluster.dropAll()
      try cluster.elect(1, with: [2, 3])
      try cluster.deliverAll(.appendEntries)
      for request in late {
        let step = try cluster.deliver(request)
        try require(
          step.vote?.granted == false, .oneVote,
          """
          \(request.receiver) voted for S1 in term 1, and received its heartbeat. S4 requests its vote in term 1. \
          Expected: it refuses. It \(step.verdict).
          """)
      }
    }
  }

  @Test("A candidate of an older term is refused, and learns the newer term from the reply", .graded("§5.1"))
  func outdated() {
    lab.examine(servers: 3, absent: [2, 3], covering: .refusedVote) { cluster in
      try cluster.hand(cluster.heartbeat(of: 5), from: 2, to: 1)
      let reply = try cluster.hand(cluster.request(of: 3), from: 3, to: 1).vote
      try require(reply?.granted == false, .staleTerm, "S1 is in term 5, and does not refuse a candidate of term 3.")
      try require(
        reply?.term == 5, .currentTerm, "The refusal's term should be the voter's, 5, and is \(reply?.term ?? 0).")
      let next = try cluster.hand(cluster.request(of: 6), from: 3, to: 1).vote
      try require(next?.granted == true, .voteRule, "S1 does not grant the only candidate of term 6 its vote.")
      try require(
        next?.term == 6, .currentTerm,
        "S1 votes in term 6: expected a reply of term 6, got \(next?.term ?? 0).")
      let late = try cluster.hand(cluster.request(of: 3), from: 3, to: 1).vote
      try require(
        late?.granted == false, .staleTerm,
        "S1 has voted for S3 in term 6, and receives S3's old request of term 3 again. Expected: a refusal.")
    }
  }

  @Test("Another election makes up for lost requests", .graded("§5.2"), arguments: [2, 3, 5])
  func lost(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .lostMessage) { cluster in
      for round: Term in [1, 2, 3] {
        try cluster.campaign(1)
        cluster.dropAll()
        try require(
          cluster.term(1) == round, .roles,
          "S1 starts election number \(round): expected term \(round), got \(cluster.term(1)).",
          advice: "By how much does an election raise the term?")
      }
      try cluster.awaitLeader()
    }
  }
}
