import Checkers
import LabSuite
import LeaderElection
import Testing
import Vocabulary

/// Component tests for `Election`: terms, votes and roles, without timers or messages.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Terms, votes and roles")
struct Rules {
  private let fiveVoters = Configuration(voters: [1, 2, 3, 4, 5])

  /// Returns a server that has just started with the given persistent state.
  private func server(_ id: ServerID, term: Term = .zero, vote: ServerID? = nil) -> Election {
    Election(id, recovering: PersistentState(term: term, vote: vote))
  }

  /// Returns S1 as a candidate in the term after `term`.
  private func candidate(after term: Term = .zero) -> Election {
    var election = server(1, term: term)
    election.start(in: fiveVoters)
    checkElection(election, is: .candidate(votes: [1]), in: term.next, after: "`start`")
    return election
  }

  /// Returns S1 as the leader of term 1.
  private func leader() -> Election {
    var election = server(1)
    election.start(in: Configuration(voters: [1]))
    checkElection(election, is: .leader, in: 1, after: "`start` as the only voter")
    return election
  }

  /// Passes the term of a vote request to `observe`, which adopts a higher term, and then handles the request, as a
  /// server does. `candidateLast` and `voterLast` are the last positions of the two logs.
  private func deliverRequest(
    to election: inout Election, from candidate: ServerID, term: Term, candidateLast: LogPosition = .origin,
    voterLast: LogPosition = .origin
  ) -> RequestVote.Reply {
    let expected = max(election.term, term)
    election.observe(term)
    checkSetup(
      election.term == expected,
      "Expected S1 to be in term \(expected) after `observe(\(term))`, but it is in term \(election.term).")
    return election.receiveRequestVote(RequestVote(term: term, last: candidateLast), from: candidate, last: voterLast)
  }

  /// Delivers a RequestVote reply from each of the voters.
  private func deliverReplies(to election: inout Election, from voters: [ServerID], term: Term, granted: Bool = true) {
    for voter in tracked(voters) {
      election.receiveRequestVoteReply(RequestVote.Reply(term: term, granted: granted), from: voter, in: fiveVoters)
    }
  }

  @Test(
    "Figure 2, All Servers: only a higher term is adopted, and it clears the vote", .graded("§5.1"))
  func newerTerm() {
    lab.inspect {
      var election = server(1, term: 3, vote: 2)
      for term in tracked([0, 2, 3] as [Term]) {
        election.observe(term)
        let check: Check =
          if election.term == 3 {
            .safety(.oneVote)
          } else if election.term < 3 {
            .safety(.monotonicTerms)
          } else {
            .progress(.monotonicTerms)
          }
        try require(
          election.term == 3 && election.vote == 2, check,
          """
          S1 voted for S2 in term 3 and then observed term \(term). Expected no change, but it is in term \
          \(election.term) with \(election.vote.map { "a vote for \($0)" } ?? "no vote").
          """)
      }

      election.observe(7)
      try require(
        election.term == 7, .progress(.termRule),
        "Expected S1 to move from term 3 to term 7 after observing term 7, but it is in term \(election.term).")
      try require(
        election.vote == nil, .progress(.oneVote),
        "Expected S1 to have no vote after adopting term 7, but it still has one.",
        advice: "Check that the vote is cleared when the term changes.")
    }
  }

  @Test("Figure 2, Candidates: a candidate increments its term and votes for itself", .graded("§5.2"))
  func starts() {
    lab.inspect {
      var election = server(3, term: 4, vote: 2)
      for term in tracked([5, 6] as [Term]) {
        election.start(in: fiveVoters)
        try require(
          election.term == term, .convention(.roles),
          "Expected S3 to be in term \(term) after starting an election, but it is in term \(election.term).",
          advice: "Check that each election increments the term by exactly one.")
        try require(
          election.vote == 3, .safety(.oneVote),
          "Expected S3 to vote for itself when it started an election, but it did not.")
        try require(
          election.role == .candidate(votes: [3]), election.isLeader ? .safety(.roles) : .convention(.roles),
          "Expected S3 to be a candidate with only its own vote, but it is \(election.role).")
      }

      var soleVoter = server(1)
      soleVoter.start(in: Configuration(voters: [1]))
      try require(
        soleVoter.isLeader && soleVoter.term == 1, .progress(.liveness),
        """
        Expected S1, the only voter, to become leader in term 1 with its own vote, but it is \(soleVoter.role) in term \
        \(soleVoter.term).
        """,
        advice: "Check that the candidate counts its own vote when the election starts.")
    }
  }

  @Test("Figure 2, All Servers: a higher term makes any server a follower with no known leader", .graded("§5.1"))
  func stepsDown() {
    lab.inspect {
      for (role, original) in tracked([("candidate", candidate()), ("leader", leader())]) {
        var election = original
        for term in tracked([0, 1] as [Term]) {
          election.observe(term)
          try require(
            election == original,
            election.term == 1 && election.vote != original.vote ? .safety(.roles) : .progress(.roles),
            """
            A \(role) in term 1 observed term \(term). Expected no change, but it is \(election.role) in term \
            \(election.term) with \(election.vote.map { "a vote for \($0)" } ?? "no vote").
            """)
        }

        election.observe(2)
        try require(
          election.role == .follower(of: nil),
          election.isLeader && election.term == 2 ? .safety(.termRule) : .convention(.termRule),
          """
          A \(role) in term 1 observed term 2. Expected it to become a follower with no known leader, but it is \
          \(election.role).
          """)
      }
    }
  }

  @Test(
    "Figure 2, RequestVote 2: a server votes only for the first candidate in a term", .graded("§5.2"))
  func oneVote() {
    lab.inspect {
      var election = server(1)
      try require(
        deliverRequest(to: &election, from: 2, term: 1).granted, .progress(.voteRule),
        "Expected S1 to vote for S2, since it has not voted in term 1, but it refused.")
      try require(election.vote == 2, .safety(.oneVote), "Expected S1 to record its vote for S2, but it did not.")
      try require(
        election.role == .follower(of: nil), .convention(.roles),
        "Expected S1 to be a follower with no known leader after voting for S2, but it is \(election.role).",
        advice: "The candidate may still lose. A follower learns who the leader is only from AppendEntries.")

      try require(
        !deliverRequest(to: &election, from: 3, term: 1).granted, .safety(.oneVote),
        "S1 voted for S2 in term 1. Expected it to refuse S3 in the same term, but it granted the vote.")
      try require(
        deliverRequest(to: &election, from: 2, term: 1).granted, .convention(.voteRule),
        "S1 voted for S2 in term 1. Expected it to grant S2's repeated request, but it refused.")

      try require(
        deliverRequest(to: &election, from: 3, term: 2).granted, .progress(.voteRule),
        "Expected S1 to vote for S3, since it has not voted in term 2, but it refused.",
        advice: "Check that the vote is cleared when the term changes.")
    }
  }

  @Test(
    "Figure 2, RequestVote 1: a stale candidate is refused, and replies carry the voter's term",
    .graded("§5.1"))
  func repliesWithTerm() {
    lab.inspect {
      var election = server(1, term: 5)
      let staleReply = deliverRequest(to: &election, from: 2, term: 3)
      try require(
        !staleReply.granted,
        staleReply.term == 5 && election.vote == nil ? .safety(.staleTerm) : .convention(.staleTerm),
        "Expected S1, which is in term 5, to refuse a candidate from term 3, but it granted the vote.")
      try require(
        election.vote == nil, .convention(.oneVote),
        "Expected S1 to have no vote in term 5 after refusing a candidate from term 3, but it recorded one.")
      try require(
        staleReply.term == 5, .progress(.currentTerm),
        "Expected S1's refusal to carry its own term, 5, but got term \(staleReply.term).")

      let currentReply = deliverRequest(to: &election, from: 2, term: 8)
      try require(
        currentReply.term == 8, .progress(.currentTerm),
        "Expected S1's reply in term 8 to carry that term, but got term \(currentReply.term).")
      checkSetup(
        election.vote == 2, "Expected `receiveRequestVote` to record S1's vote for S2 in term 8, but it did not.")

      let secondStaleReply = deliverRequest(to: &election, from: 2, term: 7)
      try require(
        !secondStaleReply.granted, .convention(.staleTerm),
        "S1 voted for S2 in term 8. Expected it to refuse S2's stale request from term 7, but it granted the vote.")
    }
  }

  @Test(
    "§5.4.1: a candidate's log must be at least as up-to-date as the voter's", .graded("§5.4.1"))
  func upToDate() {
    lab.inspect {
      // The refusals come first, so that a comparison that errs in both directions is reported as unsafe.
      let cases: [(candidateLast: LogPosition, isGranted: Bool)] = [
        (LogPosition(term: 2, index: 4), false), (LogPosition(term: 1, index: 9), false), (LogPosition.origin, false),
        (LogPosition(term: 2, index: 5), true), (LogPosition(term: 2, index: 6), true),
        (LogPosition(term: 3, index: 1), true),
      ]
      for (candidateLast, isGranted) in tracked(cases) {
        var election = server(1)
        let voterLast = LogPosition(term: 2, index: 5)
        let reply = deliverRequest(to: &election, from: 2, term: 4, candidateLast: candidateLast, voterLast: voterLast)
        try require(
          reply.granted == isGranted, isGranted ? .progress(.voteRule) : .safety(.voteRule),
          """
          The voter's log ends at \(voterLast) and the candidate's at \(candidateLast) (term.index). Expected the \
          voter to \(isGranted ? "grant the vote, but it refused" : "refuse, but it granted the vote").
          """)
        try require(
          isGranted || election.vote == nil, .progress(.oneVote),
          "Expected the voter to have no vote after refusing the candidate, but it recorded one.")

        let newVoterLast = LogPosition(term: 4, index: 9)
        let secondReply = deliverRequest(
          to: &election, from: 2, term: 4, candidateLast: candidateLast, voterLast: newVoterLast)
        try require(
          !secondReply.granted, .convention(.voteRule),
          """
          The candidate repeated its request after the voter's log had grown to \(newVoterLast). Expected the voter to \
          refuse, but it granted the vote.
          """)
      }
    }
  }

  @Test("§5.2: a candidate needs votes from a majority of distinct voters", .graded("§5.2"))
  func counts() {
    lab.inspect {
      var election = candidate()
      // Duplicates, votes from outside the cluster and refusals do not count.
      deliverReplies(to: &election, from: [2, 2, 2, 1], term: 1)
      try require(
        !election.isLeader, .safety(.electionSafety),
        """
        Expected S1 to remain a candidate with two of five votes (its own and three copies of S2's), but it became \
        leader.
        """)
      deliverReplies(to: &election, from: [9], term: 1)
      try require(
        !election.isLeader, .safety(.electionSafety),
        "Expected S1 to ignore a vote from S9, which is not in the cluster, but it became leader.")
      deliverReplies(to: &election, from: [3], term: 1, granted: false)
      try require(
        !election.isLeader, .safety(.electionSafety),
        "Expected S1 to remain a candidate after a refusal from S3, but it became leader.")
      try require(
        election.role != .follower(of: nil), .convention(.roles),
        "Expected S1 to remain a candidate after a refusal from S3, but it became a follower.")

      // The third vote decides the election, and later replies change nothing.
      deliverReplies(to: &election, from: [4], term: 1)
      try require(
        election.isLeader, .progress(.liveness),
        "Expected S1 to become leader with three of five votes (S1, S2 and S4), but it did not.")
      deliverReplies(to: &election, from: [5], term: 1)
      try require(
        election.isLeader, .convention(.roles),
        "Expected S1 to remain the leader when a late vote arrived, but it did not."
      )
      deliverReplies(to: &election, from: [3], term: 1, granted: false)
      try require(
        election.isLeader, .convention(.roles),
        "Expected S1 to remain the leader when a late refusal arrived, but it did not.")

      try expectUsesConfiguration()

      var refusedCandidate = candidate()
      deliverReplies(to: &refusedCandidate, from: [2, 3, 4], term: 1, granted: false)
      try require(
        refusedCandidate.role == .candidate(votes: [1]), .convention(.roles),
        """
        A majority refused to vote for S1. Expected it to remain a candidate until it hears from a leader or times \
        out, but it is \(refusedCandidate.role).
        """)
    }
  }

  /// Checks that a candidate leaves the definition of a quorum to its configuration. Lessons 5 and 7 rely on this.
  private func expectUsesConfiguration() throws {
    // In each case, S1 wins with the last vote and no earlier.
    let cases: [(Configuration, voters: [ServerID])] = [
      (Configuration(groups: [[1, 2, 3], [3, 4, 5]]), [2, 4, 5]),
      (Configuration(voters: [1, 2, 3], learners: [4, 5]), [4, 5, 2]),
      (Configuration(voters: [2, 3, 4]), [2, 3]),
      (Configuration(voters: [2]), [2]),
    ]
    for (configuration, voters) in tracked(cases) {
      var election = server(1)
      election.start(in: configuration)
      for voteCount in 0...voters.count {
        if voteCount > 0 {
          election.receiveRequestVoteReply(
            .init(term: 1, granted: true), from: voters[voteCount - 1], in: configuration)
        }
        try require(
          election.isLeader == (voteCount == voters.count),
          election.isLeader ? .safety(.electionSafety) : .progress(.liveness),
          """
          S1 started an election in the configuration \(configuration), and got its own vote and those of \
          \(ServerSet(voters.prefix(voteCount))). Expected it \(election.isLeader ? "not " : "")to be the leader, but \
          it is \(election.role).
          """,
          advice: "Ask the configuration whether the votes are a quorum, instead of counting them.")
      }
    }
  }

  @Test("§5.2: only a candidate counts votes, and only from its own term", .graded("§5.2"))
  func countsNoOthers() {
    lab.inspect {
      var election = candidate()
      election.start(in: fiveVoters)
      checkElection(election, is: .candidate(votes: [1]), in: 2, after: "a second `start`")
      deliverReplies(to: &election, from: [2, 3, 4, 5], term: 1)
      try require(
        !election.isLeader, election.term > 1 ? .safety(.electionSafety) : .progress(.roles),
        "Expected S1 to ignore votes from term 1, but it counted them and became leader in term \(election.term).")

      election.observe(3)
      checkElection(election, is: .follower(of: nil), in: 3, after: "`observe(3)`")
      deliverReplies(to: &election, from: [2, 3, 4, 5], term: 3)
      try require(
        election.role == .follower(of: nil), .convention(.roles),
        "Expected a follower to ignore votes from its own term, but it is now \(election.role).")
    }
  }

  @Test("Figure 2, Candidates: a candidate follows the current leader but not a stale one", .graded("§5.2"))
  func follows() {
    lab.inspect {
      var voter = server(1, term: 3, vote: 4)
      _ = voter.follow(4, in: 3)
      try require(
        voter.vote == 4, .safety(.oneVote),
        "Expected S1 to keep its vote for S4 after following S4 in the same term, but the vote changed.")

      var election = candidate(after: 2)
      try require(
        !election.follow(4, in: 2), .safety(.staleTerm),
        """
        S1 is a candidate in term 3. Expected `follow` to return false for a leader from term 2, but it returned true.
        """)
      try require(
        election.vote == 1, .safety(.oneVote),
        "Expected S1 to have its own vote in term 3 after a message from the leader of term 2, but it does not.")
      try require(
        election.role == .candidate(votes: [1]), .convention(.staleTerm),
        """
        Expected S1 to remain a candidate in term 3 after a message from the leader of term 2, but it is \
        \(election.role).
        """)

      try require(
        election.follow(4, in: 3), .progress(.roles),
        """
        S1 is a candidate in term 3. Expected `follow` to return true for the leader of term 3, but it returned false.
        """)
      try require(
        election.role == .follower(of: 4), .convention(.roles),
        "Expected S1 to be a follower of S4, but it is \(election.role).")
      // S1 has lost this term, so no quorum depends on its vote.
      try require(
        election.vote == 1, .convention(.oneVote),
        "Expected S1 to keep its vote for itself after following S4 in the same term, but the vote changed."
      )

      election.observe(4)
      try require(
        election.role == .follower(of: nil), .convention(.termRule),
        "Expected S1 to forget the leader of term 3 when it observed term 4, but it is \(election.role).")

      try ExhaustiveChecks.election()
    } whileOpen: {
      // These checks run instead if the ones above reach a hole that the student has not filled yet.
      try ExhaustiveChecks.election()
    }
  }

  @Test("§5.2: a leader does not follow another server in its own term", .graded("§5.2"))
  func leads() {
    lab.inspect {
      var election = leader()
      try require(
        !election.follow(2, in: 1), .convention(.roles),
        "S1 is the leader of term 1. Expected `follow` to return false for S2 in the same term, but it returned true.")
      try require(
        election.isLeader, .convention(.roles),
        "Expected S1 to remain the leader after refusing to follow S2, but it is \(election.role).")
    }
  }

  @Test(
    "Figure 2, Persistent state: a server restarts as a follower with its term and vote", .graded("§5.2"))
  func recovers() {
    lab.inspect {
      var election = server(1, term: 6, vote: 4)
      try require(
        election.term == 6, election.term < 6 ? .safety(.monotonicTerms) : .convention(.monotonicTerms),
        "Expected S1 to restart in term 6, but it is in term \(election.term).")
      try require(
        election.role == .follower(of: nil), election.isLeader ? .safety(.roles) : .convention(.roles),
        "Expected S1 to restart as a follower with no known leader, but it is \(election.role).")
      try require(
        !deliverRequest(to: &election, from: 2, term: 6).granted, .safety(.oneVote),
        """
        S1 voted for S4 in term 6 and then restarted. Expected it to refuse S2 in the same term, but it granted the \
        vote.
        """)
    }
  }
}
