import Checkers
import LabSuite
import LeaderElection
import Testing
import Vocabulary

/// `Election` alone: terms, votes and roles, without timers and messages.
@Suite("The rules of terms and votes")
struct Rules {
  private let cluster = Configuration(voters: [1, 2, 3, 4, 5])

  private func server(_ id: ServerID, term: Term = .zero, vote: ServerID? = nil) -> Election {
    Election(id, recovering: PersistentState(term: term, vote: vote))
  }

  private func request(
    _ election: inout Election, from candidate: ServerID, term: Term, log: LogPosition = .origin,
    own: LogPosition = .origin
  ) -> RequestVote.Reply {
    election.observe(term)
    return election.receiveRequestVote(RequestVote(term: term, last: log), from: candidate, last: own)
  }

  private func vote(_ election: inout Election, of voters: [ServerID], term: Term, granted: Bool = true) {
    for voter in noted(voters) {
      election.receiveRequestVoteReply(RequestVote.Reply(term: term, granted: granted), from: voter, in: cluster)
    }
  }

  @Test(
    "Figure 2, All Servers: a newer term is adopted, without a vote; an older one changes nothing", .graded("§5.1"))
  func newerTerm() {
    lab.inspect {
      var election = server(1, term: 3, vote: 2)
      for older in noted([0, 2, 3] as [Term]) {
        election.observe(older)
        try require(
          election.term == 3 && election.vote == 2, election.term == 3 ? .oneVote : .monotonicTerms,
          """
          A server in term 3 that voted for S2 observes term \(older): expected no change, got term \(election.term) \
          and \(election.vote.map { "a vote for \($0)" } ?? "no vote").
          """)
      }
      election.observe(7)
      try require(
        election.term == 7, .termRule, "A server in term 3 observes term 7: expected term 7, got \(election.term).")
      try require(
        election.vote == nil, .oneVote,
        "The server voted in term 3, and observes term 7. Expected: it has no vote. It has one.",
        advice: "What becomes of the vote when the term changes?")
    }
  }

  @Test("Figure 2, Candidates: an election starts in a new term, with the candidate's own vote", .graded("§5.2"))
  func starts() {
    lab.inspect {
      var election = server(3, term: 4, vote: 2)
      for term in noted([5, 6] as [Term]) {
        election.start(in: cluster)
        try require(
          election.term == term, .roles,
          "S3 starts an election: expected term \(term), got \(election.term).",
          advice: "By how much does an election raise the term?")
        try require(election.vote == 3, .oneVote, "A candidate votes for itself, and S3 has not.")
        try require(
          election.role == .candidate(votes: [3]), .roles,
          "S3 has one vote, its own: expected a candidate with votes of {S3}, got \(election.role).")
      }
      var alone = server(1)
      alone.start(in: Configuration(voters: [1]))
      try require(
        alone.isLeader && alone.term == 1, .liveness,
        """
        S1 is the only voter, so its own vote is a quorum: expected the leader of term 1, got \(alone.role) in term \
        \(alone.term).
        """,
        advice: "Is the candidate's own vote counted when the election starts?")
    }
  }

  @Test("Figure 2, All Servers: in a newer term every server is a follower without a leader", .graded("§5.1"))
  func stepsDown() {
    lab.inspect {
      var candidate = server(1)
      candidate.start(in: cluster)
      var leader = server(1)
      leader.start(in: Configuration(voters: [1]))
      for (name, server) in noted([("candidate", candidate), ("leader", leader)]) {
        var election = server
        for unchanged in noted([0, 1] as [Term]) {
          election.observe(unchanged)
          try require(
            election == server, .roles,
            """
            A \(name) of term 1 observes term \(unchanged): expected no change, got \(election.role) in term \
            \(election.term) with \(election.vote.map { "a vote for \($0)" } ?? "no vote").
            """)
        }
        election.observe(2)
        try require(
          election.role == .follower(of: nil), .termRule,
          "A \(name) of term 1 observes term 2: expected a follower that knows no leader, got \(election.role).")
      }
    }
  }

  @Test(
    "Figure 2, RequestVote 2: a vote goes to the first candidate that requests it, and to no other", .graded("§5.2"))
  func oneVote() {
    lab.inspect {
      var election = server(1)
      try require(
        request(&election, from: 2, term: 1).granted, .voteRule, "S1 has not voted in term 1, and refuses S2.")
      try require(election.vote == 2, .oneVote, "S1 granted S2 its vote, and does not remember it.")
      try require(
        election.role == .follower(of: nil), .roles,
        "S1 granted S2 its vote: expected a follower that knows no leader, got \(election.role).",
        advice: "A candidate may lose. By which message does a follower learn of a leader?")
      try require(
        !request(&election, from: 3, term: 1).granted, .oneVote,
        "S1 voted for S2 in term 1, and grants S3 its vote too.")
      try require(
        request(&election, from: 2, term: 1).granted, .voteRule,
        "S2 requests the vote again, since the reply was lost, and S1, which voted for S2, refuses.")
      try require(
        request(&election, from: 3, term: 2).granted, .voteRule,
        "S1 has not voted in term 2, and refuses S3.",
        advice: "What becomes of the vote when the term changes?")
    }
  }

  @Test(
    "Figure 2, RequestVote 1: a candidate of an older term is refused; the reply has the voter's term",
    .graded("§5.1"))
  func repliesWithTerm() {
    lab.inspect {
      var election = server(1, term: 5)
      let late = request(&election, from: 2, term: 3)
      try require(!late.granted, .staleTerm, "A server in term 5 grants a candidate of term 3 its vote.")
      try require(election.vote == nil, .oneVote, "A refused candidate of term 3 has taken S1's vote in term 5.")
      try require(late.term == 5, .currentTerm, "The refusal's term: expected the voter's, 5, got \(late.term).")
      let granted = request(&election, from: 2, term: 8)
      try require(granted.term == 8, .currentTerm, "A vote in term 8: the reply's term is \(granted.term).")
      let old = request(&election, from: 2, term: 7)
      try require(!old.granted, .staleTerm, "S1 voted for S2 in term 8, and grants a late request of S2, of term 7.")
    }
  }

  @Test(
    "§5.4.1: a vote is only for a log that is at least as up-to-date", .graded("§5.4.1"))
  func upToDate() {
    lab.inspect {
      let cases: [(LogPosition, Bool)] = [
        (LogPosition(term: 2, index: 5), true), (LogPosition(term: 2, index: 6), true),
        (LogPosition(term: 3, index: 1), true), (LogPosition(term: 2, index: 4), false),
        (LogPosition(term: 1, index: 9), false), (LogPosition.origin, false),
      ]
      for (log, isGranted) in noted(cases) {
        var election = server(1)
        let own = LogPosition(term: 2, index: 5)
        let reply = request(&election, from: 2, term: 4, log: log, own: own)
        try require(
          reply.granted == isGranted, .voteRule,
          """
          The voter's log ends at \(own), the candidate's at \(log): expected \
          \(isGranted ? "a vote, got a refusal" : "a refusal, got a vote").
          """)
        try require(
          isGranted || election.vote == nil, .oneVote, "A refused candidate has taken the vote from other candidates.")
        let longer = LogPosition(term: 4, index: 9)
        let late = request(&election, from: 2, term: 4, log: log, own: longer)
        try require(
          !late.granted, .voteRule,
          "The candidate's request arrives again. The voter's log now ends at \(longer), and the vote is granted.")
      }
    }
  }

  @Test("§5.2: the votes of a majority of different voters make a leader", .graded("§5.2"))
  func counts() {
    lab.inspect {
      var election = server(1)
      election.start(in: cluster)
      vote(&election, of: [2, 2, 2, 1], term: 1)
      try require(
        !election.isLeader, .electionSafety,
        "S1 leads five servers with two votes: its own, and S2's, received 3 times.")
      vote(&election, of: [9], term: 1)
      try require(
        !election.isLeader, .electionSafety, "S1 leads five servers with two votes of members; S9 is no member.")
      vote(&election, of: [3], term: 1, granted: false)
      try require(!election.isLeader, .electionSafety, "S1 counts a refusal of S3 as a vote.")
      try require(
        election.role != .follower(of: nil), .roles, "S3 refuses its vote, and S1 is no candidate any more.")
      vote(&election, of: [4], term: 1)
      try require(election.isLeader, .liveness, "S1 has the votes of S1, S2 and S4, and does not lead five servers.")
      vote(&election, of: [5], term: 1)
      try require(election.isLeader, .roles, "S1 led when another vote arrived, and does not lead any more.")
      vote(&election, of: [3], term: 1, granted: false)
      try require(election.isLeader, .roles, "S1 led when a refusal of its term arrived, and does not lead any more.")

      var refused = server(1)
      refused.start(in: cluster)
      vote(&refused, of: [2, 3, 4], term: 1, granted: false)
      try require(
        refused.role == .candidate(votes: [1]), .roles,
        "A majority refuses S1: expected a candidate that waits for a leader or its timer, got \(refused.role).")
    }
  }

  @Test("§5.2: only a candidate counts votes, and only those of its own term", .graded("§5.2"))
  func countsNoOthers() {
    lab.inspect {
      var election = server(1)
      election.start(in: cluster)
      election.start(in: cluster)
      vote(&election, of: [2, 3, 4, 5], term: 1)
      try require(!election.isLeader, .electionSafety, "S1 leads term 2 with votes of term 1.")

      election.observe(3)
      vote(&election, of: [2, 3, 4, 5], term: 3)
      try require(
        election.role == .follower(of: nil), .roles,
        "A follower receives votes of its own term: expected a follower, got \(election.role).")
    }
  }

  @Test("Figure 2, Candidates: the leader of the own term is followed, a former leader is not", .graded("§5.2"))
  func follows() {
    lab.inspect {
      var election = server(1, term: 2)
      election.start(in: cluster)
      try require(!election.follow(4, in: 2), .staleTerm, "A candidate of term 3 follows the leader of term 2.")
      try require(
        election.role == .candidate(votes: [1]), .staleTerm,
        "A message of the leader of term 2 made a candidate of term 3 \(election.role).")
      try require(election.follow(4, in: 3), .roles, "A candidate of term 3 does not follow the leader of term 3.")
      try require(
        election.role == .follower(of: 4), .roles, "Expected a follower of S4, got \(election.role).")
      try require(
        election.vote == 1, .oneVote, "S1 voted for itself in term 3. After it followed S4 in term 3, the vote is gone."
      )
      election.observe(4)
      try require(
        election.role == .follower(of: nil), .termRule,
        "S1 followed the leader of term 3. In term 4 it knows no leader yet: expected so, got \(election.role).")
    }
  }

  @Test("§5.2: a leader follows no server in its own term", .graded("§5.2"))
  func leads() {
    lab.inspect {
      var election = server(1)
      election.start(in: Configuration(voters: [1]))
      try require(
        !election.follow(2, in: 1), .roles,
        "S1 leads term 1, and is asked to follow S2 in term 1: expected false, got true.")
      try require(
        election.isLeader, .roles,
        "S1 refuses to follow S2 in term 1: expected a leader, got \(election.role).")
    }
  }

  @Test(
    "Figure 2, Persistent state: a restarted server has its term and its vote, and is a follower", .graded("§5.2"))
  func recovers() {
    lab.inspect {
      var election = server(1, term: 6, vote: 4)
      try require(
        election.term == 6, .monotonicTerms,
        "The server was in term 6. After its restart it is in term \(election.term).")
      try require(
        election.role == .follower(of: nil), .roles, "A restarted server is a follower, not \(election.role).")
      try require(
        !request(&election, from: 2, term: 6).granted, .oneVote,
        "S1 voted for S4 in term 6. After a restart it votes for S2 in term 6.")
    }
  }
}
