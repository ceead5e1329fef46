import Checkers
import LabSuite
import LeaderElection
import Testing
import Vocabulary

/// Component tests for `Elector`, which adds timers and messages to an election.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Election timers and messages")
struct Electors {
  private let threeVotersAndLearner = Configuration(voters: [1, 2, 3], learners: [4])
  private let soleVoter = Configuration(voters: [1])
  private let settings = ElectionSettings(
    timeout: .milliseconds(200) ... .milliseconds(350), heartbeatInterval: .milliseconds(60))

  private var armedForElection: TimerChange { .restarted(settings.timeout) }
  private var armedForHeartbeat: TimerChange { .restarted(settings.heartbeatInterval...settings.heartbeatInterval) }

  /// Returns the elector of S1, with the given persistent state.
  private func elector(term: Term = .zero, vote: ServerID? = nil) -> Elector {
    Elector(1, recovering: PersistentState(term: term, vote: vote), settings: settings)
  }

  /// Returns an elector that has won term 1 as the only voter.
  private func leader() -> Elector {
    var elector = elector()
    var effects = Effects()
    // `last` is the last position of S1's log, which is empty.
    elector.startElection(in: soleVoter, last: .origin, into: &effects)
    checkElection(elector.election, is: .leader, in: 1, after: "`startElection` as the only voter")
    return elector
  }

  /// Returns an elector that is a candidate in the term after `term`.
  private func candidate(in configuration: Configuration, after term: Term = .zero) -> Elector {
    var elector = elector(term: term)
    _ = collectEffects { elector.startElection(in: configuration, last: .origin, into: &$0) }
    checkElection(elector.election, is: .candidate(votes: [1]), in: term.next, after: "`startElection`")
    return elector
  }

  /// Returns the effects that `body` emits.
  private func collectEffects(_ body: (inout Effects) -> Void) -> Effects {
    var effects = Effects()
    body(&effects)
    return effects
  }

  private func grantsVote(_ effects: Effects) -> Bool {
    effects.sent.contains { message, _ in
      guard case .requestVoteReply(let reply) = message else { return false }
      return reply.granted
    }
  }

  /// Checks how the effects change the election and heartbeat timers. By default, neither may change.
  private func expectTimers(
    _ effects: Effects, _ context: String, election: TimerChange = .none, heartbeat: TimerChange = .none
  ) throws {
    for (timer, expected) in [(Timer.election, election), (.heartbeat, heartbeat)] {
      let change = effects.change(of: timer)
      // Canceling a heartbeat timer that is not running is harmless.
      let isAcceptable = change == expected || (expected == .none && timer == .heartbeat && change == .stopped)
      let rule: Property =
        switch (timer, expected) {
        case (.election, _): .electionTimer
        case (_, .stopped): .roles
        default: .stability
        }
      try require(
        isAcceptable, .convention(rule),
        "\(context). Expected the \(timer) timer to be \(expected), but it was \(change).",
        advice: "Check every place that arms or cancels the \(timer) timer.")
    }
  }

  @Test("§5.2: a server arms its election timer at startup", .graded("§5.2"))
  func waits() {
    lab.inspect {
      var elector = elector(term: 4, vote: 2)
      let effects = collectEffects { elector.start(in: threeVotersAndLearner, last: .origin, into: &$0) }
      try expectTimers(effects, "S1 booted in a cluster with three voters", election: armedForElection)
      try require(
        elector.election.role == .follower(of: nil) && elector.term == 4,
        elector.isLeader || elector.term < 4 ? .safety(.roles) : .convention(.roles),
        """
        Expected S1 to boot as a follower with no known leader in term 4, but it is \(elector.election.role) in term \
        \(elector.term).
        """)
      try require(
        effects.sent.isEmpty, .convention(.roles),
        "Expected S1 to send no messages when it boots as a follower, but it sent \(effects.sent.count).")
    }
  }

  @Test(
    "Figure 2, Candidates: a candidate requests votes and restarts its election timer", .graded("§5.2"))
  func requestsVotes() {
    lab.inspect {
      var elector = elector(term: 4, vote: 2)
      let last = LogPosition(term: 3, index: 7)
      for term in tracked([5, 6] as [Term]) {
        let effects = collectEffects { elector.startElection(in: threeVotersAndLearner, last: last, into: &$0) }
        try expectTimers(effects, "S1 started an election", election: armedForElection)
        let check: Check =
          if elector.isLeader {
            .safety(.roles)
          } else if elector.term < term {
            .progress(.roles)
          } else {
            .convention(.roles)
          }
        try require(
          elector.election.role == .candidate(votes: [1]) && elector.term == term, check,
          """
          S1 started an election. Expected it to be a candidate with only its own vote in term \(term), but it is \
          \(elector.election.role) in term \(elector.term).
          """
        )

        let receivers = effects.sent.map(\.receiver)
        try require(
          receivers.sorted() == [2, 3], .convention(.cost),
          """
          Expected vote requests to [S2, S3] only, since S4 is a learner, but got requests to \
          \(receivers).
          """,
          advice: "Check which servers a candidate sends RequestVote to.")
        for (message, receiver) in effects.sent {
          let overstatesLog = if case .requestVote(let request) = message { request.last > last } else { false }
          try require(
            message == .requestVote(RequestVote(term: term, last: last)),
            overstatesLog ? .safety(.voteRule) : .progress(.voteRule),
            """
            Expected S1 to send \(receiver) a RequestVote with term \(term) and last log position 3.7, but it sent \
            "\(message)".
            """)
        }
      }
    }
  }

  @Test("§5.2: a server that is a quorum by itself becomes leader at startup", .graded("§5.2"))
  func leadsAlone() {
    lab.inspect {
      var elector = elector(term: 4)
      let effects = collectEffects { elector.start(in: soleVoter, last: .origin, into: &$0) }
      try require(
        elector.isLeader && elector.term == 5, .convention(.liveness),
        """
        S1 is the only voter and booted in term 4. Expected it to become leader in term 5, but it is \
        \(elector.election.role) in term \(elector.term).
        """)
      try require(
        effects.change(of: .heartbeat) == armedForHeartbeat, .progress(.stability),
        """
        S1 became leader. Expected the heartbeat timer to be \(armedForHeartbeat), but it was \
        \(effects.change(of: .heartbeat)).
        """,
        advice: "Check every place that arms or cancels the heartbeat timer.")
      try require(
        effects.change(of: .election) != armedForElection, .convention(.electionTimer),
        "Expected no election timer on S1 after it became leader, but the timer is armed.")
      try require(
        effects.sent.isEmpty, .convention(.cost),
        "Expected S1, the only server, to send no messages, but it sent \(effects.sent.count).")
    }
  }

  @Test("Figure 2, Candidates: a leader does not start an election", .graded("§5.2"))
  func leaderStartsNone() {
    lab.inspect {
      var elector = leader()
      let effects = collectEffects { elector.startElection(in: threeVotersAndLearner, last: .origin, into: &$0) }
      let context = "`startElection` was called on the leader of term 1"
      try require(
        elector.isLeader && elector.term == 1, .convention(.stability),
        "\(context). Expected no change, but it is \(elector.election.role) in term \(elector.term).",
        advice: "Check that only followers and candidates start elections.")
      try require(
        effects.list.isEmpty, .convention(.stability),
        "\(context). Expected no effects, but got \(effects.list.count).",
        advice: "Check the role before emitting any effect.")
    }
  }

  @Test("§5.1: a leader that steps down cancels its heartbeat timer and arms its election timer", .graded("§5.1"))
  func stepsDown() {
    lab.inspect {
      var elector = leader()
      let effects = collectEffects { elector.stepDown(into: &$0) }
      try expectTimers(effects, "The leader stepped down", election: armedForElection, heartbeat: .stopped)
      try require(
        elector.election.role == .follower(of: nil) && elector.term == 1,
        .convention(.roles),
        """
        The leader of term 1 stepped down. Expected it to be a follower with no known leader in term 1, but it is \
        \(elector.election.role) in term \(elector.term).
        """)
      try require(
        elector.election.vote == 1, .safety(.oneVote),
        """
        Expected S1 to keep its vote for itself when it stepped down within its term, but it has \
        \(elector.election.vote.map { "a vote for \($0)" } ?? "no vote").
        """)
    }
  }

  @Test("§5.1: only a higher term makes a leader step down", .graded("§5.1"))
  func observes() {
    lab.inspect {
      var elector = leader()
      for term in tracked([0, 1] as [Term]) {
        // A server calls `observe` with the term of each message that it receives.
        let effects = collectEffects { elector.observe(term, into: &$0) }
        try require(
          elector.isLeader, .progress(.roles),
          """
          Expected the leader of term 1 to remain the leader after observing term \(term), but it is \
          \(elector.election.role).
          """)
        try require(
          effects.list.isEmpty, .convention(.roles),
          "Expected no effects when the leader of term 1 observed term \(term), but got \(effects.list.count).")
      }

      let higherTermEffects = collectEffects { elector.observe(2, into: &$0) }
      try expectTimers(
        higherTermEffects, "The leader of term 1 observed term 2", election: armedForElection, heartbeat: .stopped)
      let check: Check =
        if elector.term != 2 {
          .progress(.termRule)
        } else if elector.isLeader {
          .safety(.termRule)
        } else {
          .convention(.termRule)
        }
      try require(
        elector.term == 2 && elector.election.role == .follower(of: nil), check,
        """
        The leader of term 1 observed term 2. Expected it to be a follower with no known leader in term 2, but it is \
        \(elector.election.role) in term \(elector.term).
        """)
    }
  }

  @Test("Figure 2, Followers: a higher term alone does not restart the election timer", .graded("§5.2"))
  func keepsWaiting() {
    lab.inspect {
      var follower = elector(term: 3)
      try expectTimers(collectEffects { follower.observe(9, into: &$0) }, "A follower in term 3 observed term 9")

      var candidate = candidate(in: threeVotersAndLearner)
      try expectTimers(collectEffects { candidate.observe(9, into: &$0) }, "A candidate in term 1 observed term 9")
      try require(
        candidate.term == 9, .progress(.termRule),
        "Expected the candidate to adopt term 9 after observing it, but it is in term \(candidate.term).")
    }
  }

  @Test("Figure 2, Followers: only a granted vote restarts the election timer", .graded("§5.2"))
  func votes() {
    lab.inspect {
      var elector = elector(term: 2)
      let voterLast = LogPosition(term: 1, index: 4)
      let cases: [(candidate: ServerID, last: LogPosition, granted: Bool, reason: String)] = [
        (2, LogPosition(term: 1, index: 3), false, "the candidate's log is shorter than S1's"),
        (3, voterLast, true, "S1 has not voted"),
        (2, voterLast, false, "S1 has already voted for S3"),
        (3, voterLast, true, "S1 has already voted for the same candidate"),
      ]
      for (candidate, last, granted, reason) in tracked(cases) {
        let effects = collectEffects {
          elector.receiveRequestVote(RequestVote(term: 2, last: last), from: candidate, last: voterLast, into: &$0)
        }
        let expected = Message.requestVoteReply(RequestVote.Reply(term: 2, granted: granted))
        let check: Check =
          if granted == grantsVote(effects) {
            .convention(.voteRule)
          } else if granted {
            .progress(.voteRule)
          } else {
            .safety(.voteRule)
          }
        try require(
          effects.sent.count == 1 && effects.sent[0] == (expected, candidate), check,
          """
          \(candidate) requested a vote, and \(reason). Expected S1 to send "\(expected)" to \(candidate), but it sent \
          \(effects.sent.map { "\"\($0.message)\" to \($0.receiver)" }).
          """)
        try expectTimers(
          effects, "S1 \(granted ? "voted" : "refused to vote") for \(candidate)",
          election: granted ? armedForElection : .none)
      }
      try expectCandidateRefusesVotes()
    }
  }

  /// Checks that a candidate refuses requests from its own term and an earlier one, and leaves its timers unchanged.
  private func expectCandidateRefusesVotes() throws {
    var candidate = candidate(in: threeVotersAndLearner, after: 2)
    for term in tracked([3, 2] as [Term]) {
      let request = RequestVote(term: term, last: .origin)
      let effects = collectEffects { candidate.receiveRequestVote(request, from: 2, last: .origin, into: &$0) }
      let context = "A candidate in term 3 received a RequestVote from term \(term)"
      let refusal = Message.requestVoteReply(RequestVote.Reply(term: 3, granted: false))
      let check: Check =
        if term < 3 {
          .convention(.staleTerm)
        } else if grantsVote(effects) {
          .safety(.voteRule)
        } else {
          .convention(.voteRule)
        }
      try require(
        effects.sent.map(\.message) == [refusal], check,
        "\(context). Expected it to send \([refusal]), but it sent \(effects.sent.map(\.message)).")
      try expectTimers(effects, context)
    }
  }

  @Test("§5.2: a candidate switches to the heartbeat timer only when a vote completes a quorum", .graded("§5.2"))
  func wins() {
    lab.inspect {
      let fiveVoters = Configuration(voters: [1, 2, 3, 4, 5])
      var elector = candidate(in: fiveVoters)
      for (voter, isDecisive) in tracked([(2, false), (3, true), (4, false), (5, false)] as [(ServerID, Bool)]) {
        let effects = collectEffects {
          elector.receiveRequestVoteReply(
            RequestVote.Reply(term: 1, granted: true), from: voter, in: fiveVoters, into: &$0)
        }
        try expectTimers(
          effects, "S1, one of five voters, received a vote from \(voter)", election: isDecisive ? .stopped : .none,
          heartbeat: isDecisive ? armedForHeartbeat : .none)
        // Servers S1 through `voter` have voted for S1.
        let hasQuorum = voter >= 3
        try require(
          elector.isLeader == hasQuorum, hasQuorum ? .progress(.liveness) : .safety(.electionSafety),
          """
          Expected S1 to be \(hasQuorum ? "the leader" : "a candidate") with \(voter.number) of 5 votes, but it is \
          \(elector.election.role).
          """)
      }
    }
  }

  @Test("Figure 2, Followers: only the current leader restarts the election timer", .graded("§5.2"))
  func follows() {
    lab.inspect {
      var elector = elector(term: 3)
      let cases: [(leader: ServerID, term: Term, isFollowed: Bool)] = [(2, 3, true), (2, 3, true), (3, 2, false)]
      for (leader, term, isFollowed) in tracked(cases) {
        var didFollow = false
        let effects = collectEffects { didFollow = elector.follow(leader, in: term, into: &$0) }
        try require(
          didFollow == isFollowed, isFollowed ? .progress(.roles) : .safety(.staleTerm),
          """
          S1 is in term 3. Expected `follow` to return \(isFollowed) for a leader from term \(term), but it returned \
          \(didFollow).
          """)
        try expectTimers(
          effects, "S1 is in term 3 and received a message from the leader of term \(term)",
          election: isFollowed ? armedForElection : .none)
      }
      try require(
        elector.election.role == .follower(of: 2), .convention(.roles),
        "Expected S1 to be a follower of S2, but it is \(elector.election.role).")
      try ExhaustiveChecks.elector()
    } whileOpen: {
      // These checks run instead if the ones above reach a hole that the student has not filled yet.
      try ExhaustiveChecks.elector()
    }
  }
}
