import Checkers
import Simulator
import Testing
import Vocabulary

/// Lesson 1's scenarios for votes.
extension Scenarios {
  /// A duplicated vote counts once.
  package func duplicatedVote() {
    lab.examine(servers: 5, covering: .duplicateMessage) { cluster in
      // `campaign` makes a server start an election, and `intercept` takes a message off the network.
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

  /// A duplicated request gets the same reply and yields one vote.
  package func duplicatedVoteRequest() {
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

  /// A vote from an earlier election does not count.
  package func lateVote() {
    lab.examine(servers: 3) { cluster in
      try cluster.campaign(1)
      try cluster.deliver(.requestVote, from: 1, to: 2)
      let lateVote = try cluster.intercept(.requestVoteReply, from: 2, to: 1)
      try cluster.campaign(1)
      try cluster.deliver(lateVote)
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

  /// A server votes for only one of two candidates in a term.
  package func twoCandidates() {
    lab.enforcing(.oneVote, .roles).examine(servers: 3, covering: .refusedVote) { cluster in
      try cluster.campaign(1)
      try cluster.campaign(2)
      try cluster.exchange(.requestVote, from: 1, to: 3)

      let voterStep = try cluster.deliver(.requestVote, from: 2, to: 3)
      try cluster.expectVote(
        false, in: voterStep, by: .oneVote,
        "S3 has voted for S1. Expected it to refuse S2 in the same term, but it \(voterStep.voteOutcome).")

      let candidateStep = try cluster.deliver(.requestVote, from: 1, to: 2)
      try cluster.expectVote(
        false, in: candidateStep, by: .oneVote,
        "S2 has voted for itself. Expected it to refuse S1 in the same term, but it \(candidateStep.voteOutcome).")
      try require(
        cluster.leads(1), .progress(.liveness),
        "Expected S1 to become leader with votes from S1 and S3, but it did not.")
    }
  }

  /// A message from the leader does not clear the vote.
  package func voteAfterHeartbeat() {
    lab.examine(servers: 5) { cluster in
      // S2 leads term 1, and copies of its requests are delayed.
      try cluster.elect(2, with: [3, 5])
      let oldRequests = cluster.simulation.world.inFlight.filter { $0.receiver == 1 }
      try cluster.deliverAll(.appendEntries)
      try cluster.restart(2)
      cluster.dropAll()

      try cluster.campaign(4)
      let lateRequests = try [2, 3].map { try cluster.intercept(.requestVote, from: 4, to: $0) }
      cluster.dropAll()
      try cluster.elect(1, with: [2, 3])
      try cluster.deliverAll(.appendEntries)

      // The refusals of those requests carry term 2. They must not clear the vote either.
      for request in oldRequests { try cluster.deliver(request) }
      for kind in [Message.Kind.appendEntriesReply, .requestVoteReply] { try cluster.deliverAll(kind) }

      for request in lateRequests {
        let step = try cluster.deliver(request)
        try cluster.expectVote(
          false, in: step, by: .oneVote,
          """
          \(request.receiver) voted for S1 in term 2 and then received a heartbeat from S1. Expected it to refuse S4 \
          in the same term, but it \(step.voteOutcome).
          """)
      }
    }
  }

  /// A restarted server does not vote twice in the same term.
  package func restartedVoter() {
    lab.examine(servers: 5, covering: .crash, .restart) { cluster in
      try cluster.campaign(1)
      try cluster.campaign(5)
      try cluster.deliver(.requestVote, from: 1, to: 3)
      try cluster.restart(3)
      let step = try cluster.deliver(.requestVote, from: 5, to: 3)
      try cluster.expectVote(
        false, in: step, by: .oneVote,
        """
        S3 voted for S1 in term 1 and then restarted. Expected it to refuse S5 in the same term, but it \
        \(step.voteOutcome).
        """)
    }
  }

  /// A candidate's vote for itself survives a restart.
  package func restartedCandidate() {
    lab.examine(servers: 3, covering: .crash) { cluster in
      try cluster.campaign(1)
      try cluster.campaign(2)
      try cluster.restart(1)
      let step = try cluster.deliver(.requestVote, from: 2, to: 1)
      try cluster.expectVote(
        false, in: step, by: .oneVote,
        """
        S1 voted for itself in term 1 and then restarted. Expected it to refuse S2 in the same term, but it \
        \(step.voteOutcome).
        """)
      try require(
        cluster.term(1) >= 1, .safety(.monotonicTerms),
        "Expected S1 to still be in term 1 after its restart, but it is in term \(cluster.term(1)).")
    }
  }

  /// A leader restarts as a follower in the same term.
  package func restartedLeader() {
    lab.examine(servers: 3, seeds: 5, covering: .crash) { cluster in
      let leader = try cluster.awaitLeader()
      let term = cluster.term(leader)
      try cluster.restart(leader)
      try require(
        !cluster.leads(leader), .safety(.roles),
        "Expected \(leader) to restart as a follower, but it is the leader without a new election.")
      try require(
        cluster.term(leader) >= term, .safety(.monotonicTerms),
        "Expected \(leader) to restart in term \(term), but it is in term \(cluster.term(leader)).")
      try cluster.awaitLeader()
    }
  }
}
