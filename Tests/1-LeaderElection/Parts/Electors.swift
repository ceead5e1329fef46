import Checkers
import LabSuite
import LeaderElection
import Testing
import Vocabulary

/// `Elector` alone: an election with its timers and messages.
@Suite("Elections with timers and messages")
struct Electors {
  private let cluster = Configuration(voters: [1, 2, 3], learners: [4])
  private let alone = Configuration(voters: [1])
  private let settings = ElectionSettings(
    timeout: .milliseconds(200) ... .milliseconds(350), heartbeatInterval: .milliseconds(60))

  private var electionTimeout: TimerChange { .restarted(settings.timeout) }
  private var heartbeatInterval: TimerChange { .restarted(settings.heartbeatInterval...settings.heartbeatInterval) }

  private func elector(term: Term = .zero, vote: ServerID? = nil) -> Elector {
    Elector(1, recovering: PersistentState(term: term, vote: vote), settings: settings)
  }

  /// An elector that leads term 1, as the only voter.
  private func leader() -> Elector {
    var elector = elector()
    var effects = Effects()
    elector.startElection(in: alone, last: .origin, into: &effects)
    return elector
  }

  private func effects(_ act: (inout Effects) -> Void) -> Effects {
    var effects = Effects()
    act(&effects)
    return effects
  }

  private func expect(
    _ effects: Effects, _ story: String, election: TimerChange = .none, heartbeat: TimerChange = .none
  ) throws {
    for (timer, expected) in [(Timer.election, election), (.heartbeat, heartbeat)] {
      let change = effects.change(of: timer)
      // To stop a timer that does not run changes nothing.
      let isFine = change == expected || (expected == .none && timer == .heartbeat && change == .stopped)
      try require(
        isFine, timer == .election ? .electionTimer : expected == .stopped ? .roles : .stability,
        "\(story): the \(timer) timer should be \(expected), and is \(change).",
        advice: "Every place that starts or stops the \(timer) timer.")
    }
  }

  @Test("§5.2: a server that starts waits for a leader", .graded("§5.2"))
  func waits() {
    lab.inspect {
      var elector = elector(term: 4, vote: 2)
      let effects = effects { elector.start(in: cluster, last: .origin, into: &$0) }
      try expect(effects, "S1 of three servers starts", election: electionTimeout)
      try require(
        elector.election.role == .follower(of: nil) && elector.term == 4, .roles,
        """
        S1 of three servers starts in term 4: expected a follower without a leader in term 4, got \
        \(elector.election.role) in term \(elector.term).
        """)
      try require(
        effects.sent.isEmpty, .roles,
        "S1 starts as a follower: expected no message, got \(effects.sent.count).")
    }
  }

  @Test("§5.2: a server that is a quorum by itself leads as soon as it starts", .graded("§5.2"))
  func leadsAlone() {
    lab.inspect {
      var elector = elector(term: 4)
      let effects = effects { elector.start(in: alone, last: .origin, into: &$0) }
      try require(
        elector.isLeader && elector.term == 5, .liveness,
        "S1 is the only voter: expected the leader of term 5, got \(elector.election.role) in term \(elector.term).")
      try require(
        effects.change(of: .heartbeat) == heartbeatInterval, .stability,
        "S1 leads: the heartbeat timer should be \(heartbeatInterval), and is \(effects.change(of: .heartbeat)).",
        advice: "Every place that starts or stops the heartbeat timer.")
      try require(
        effects.change(of: .election) != electionTimeout, .electionTimer, "S1 leads, and its election timer runs.")
      try require(effects.sent.isEmpty, .cost, "S1 is alone: expected no message, got \(effects.sent.count).")
    }
  }

  @Test(
    "Figure 2, Candidates: an election requests every other vote, and restarts the election timer", .graded("§5.2"))
  func requestsVotes() {
    lab.inspect {
      var elector = elector(term: 4, vote: 2)
      let last = LogPosition(term: 3, index: 7)
      for term in noted([5, 6] as [Term]) {
        let effects = effects { elector.startElection(in: cluster, last: last, into: &$0) }
        try expect(effects, "S1 starts an election", election: electionTimeout)
        try require(
          elector.election.role == .candidate(votes: [1]) && elector.term == term, .roles,
          """
          S1 has voted in the term before, and starts an election: expected a candidate with its own vote in term \
          \(term), got \(elector.election.role) in term \(elector.term).
          """
        )
        try require(
          effects.sent.map(\.receiver).sorted() == [2, 3], effects.sent.count > 2 ? .cost : .liveness,
          """
          S2 and S3 are the other voters, and S4 is a learner: expected requests to [S2, S3], got \
          \(effects.sent.map(\.receiver)).
          """,
          advice: "To which servers does a candidate send its RequestVote?")
        for (message, receiver) in effects.sent {
          try require(
            message == .requestVote(RequestVote(term: term, last: last)), .voteRule,
            "\(receiver) should receive a RequestVote of term \(term) with a log that ends at 3.7; got \(message).")
        }
      }
    }
  }

  @Test("Figure 2, Candidates: a leader starts no election", .graded("§5.2"))
  func leaderStartsNone() {
    lab.inspect {
      var elector = leader()
      let effects = effects { elector.startElection(in: cluster, last: .origin, into: &$0) }
      let story = "The leader of term 1 is asked to start an election"
      try require(
        elector.isLeader && elector.term == 1, .stability,
        "\(story): expected no change, got \(elector.election.role) in term \(elector.term).",
        advice: "Which roles may start an election?")
      try require(
        effects.list.isEmpty, .stability,
        "\(story): expected no effect, got \(effects.list.count).",
        advice: "Is the role checked before the first effect?")
    }
  }

  @Test("§5.1: a leader that steps down sends no heartbeats, and waits for a leader", .graded("§5.1"))
  func stepsDown() {
    lab.inspect {
      var elector = leader()
      let down = effects { elector.stepDown(into: &$0) }
      try expect(down, "A leader steps down", election: electionTimeout, heartbeat: .stopped)
      try require(
        elector.election.role == .follower(of: nil) && elector.term == 1, .roles,
        """
        The leader of term 1 steps down: expected a follower without a leader in term 1, got \(elector.election.role) \
        in term \(elector.term).
        """)
      try require(
        elector.election.vote == 1, .oneVote,
        """
        S1 steps down in its term: expected its vote for S1, got \
        \(elector.election.vote.map { "a vote for \($0)" } ?? "no vote").
        """)
    }
  }

  @Test("§5.1: a newer term makes a leader step down; an older one and the current one do not", .graded("§5.1"))
  func observes() {
    lab.inspect {
      var elector = leader()
      for term in noted([0, 1] as [Term]) {
        let none = effects { elector.observe(term, into: &$0) }
        try require(
          elector.isLeader, .roles,
          "The leader of term 1 observes term \(term): expected no change, got \(elector.election.role).")
        try require(
          none.list.isEmpty, .roles,
          "The leader of term 1 observes term \(term): expected no effect, got \(none.list.count).")
      }
      let newer = effects { elector.observe(2, into: &$0) }
      try expect(newer, "The leader of term 1 observes term 2", election: electionTimeout, heartbeat: .stopped)
      try require(
        elector.term == 2 && elector.election.role == .follower(of: nil), .termRule,
        """
        The leader of term 1 observes term 2: expected a follower without a leader in term 2, got \
        \(elector.election.role) in term \(elector.term).
        """)
    }
  }

  @Test("Figure 2, Followers: a newer term alone does not restart the election timer", .graded("§5.2"))
  func keepsWaiting() {
    lab.inspect {
      var follower = elector(term: 3)
      try expect(effects { follower.observe(9, into: &$0) }, "A follower of term 3 observes term 9")
      var candidate = elector()
      _ = effects { candidate.startElection(in: cluster, last: .origin, into: &$0) }
      try expect(effects { candidate.observe(9, into: &$0) }, "A candidate of term 1 observes term 9")
      try require(candidate.term == 9, .termRule, "The candidate observed term 9, and is in term \(candidate.term).")
    }
  }

  @Test("Figure 2, Followers: a granted vote restarts the election timer, a refused one does not", .graded("§5.2"))
  func votes() {
    lab.inspect {
      var elector = elector(term: 2)
      let own = LogPosition(term: 1, index: 4)
      let cases: [(candidate: ServerID, last: LogPosition, granted: Bool, why: String)] = [
        (2, LogPosition(term: 1, index: 3), false, "its log is shorter"), (3, own, true, "S1 has not voted"),
        (2, own, false, "S1 voted for S3"), (3, own, true, "S1 voted for it before"),
      ]
      for (candidate, last, granted, why) in noted(cases) {
        let effects = effects {
          elector.receiveRequestVote(RequestVote(term: 2, last: last), from: candidate, last: own, into: &$0)
        }
        let expected = Message.requestVoteReply(RequestVote.Reply(term: 2, granted: granted))
        try require(
          effects.sent.count == 1 && effects.sent[0] == (expected, candidate), .voteRule,
          """
          \(candidate) requests a vote, and \(why): expected "\(expected)" to \(candidate), got \
          \(effects.sent.map { "\"\($0.message)\" to \($0.receiver)" }).
          """)
        try expect(
          effects, "S1 \(granted ? "grants" : "refuses") \(candidate) its vote",
          election: granted ? electionTimeout : .none)
      }
      try expectRefusalsOfCandidate()
    }
  }

  private func expectRefusalsOfCandidate() throws {
    var candidate = elector(term: 2)
    _ = effects { candidate.startElection(in: cluster, last: .origin, into: &$0) }
    for term in noted([3, 2] as [Term]) {
      let request = RequestVote(term: term, last: .origin)
      let effects = effects { candidate.receiveRequestVote(request, from: 2, last: .origin, into: &$0) }
      let story = "A candidate of term 3 receives a RequestVote of term \(term)"
      let refusal = Message.requestVoteReply(RequestVote.Reply(term: 3, granted: false))
      try require(
        effects.sent.map(\.message) == [refusal], term == 3 ? .voteRule : .staleTerm,
        "\(story): expected \([refusal]), got \(effects.sent.map(\.message)).")
      try expect(effects, story)
    }
  }

  @Test("§5.2: the vote that completes a quorum makes a leader, once", .graded("§5.2"))
  func wins() {
    lab.inspect {
      let five = Configuration(voters: [1, 2, 3, 4, 5])
      var elector = elector()
      _ = effects { elector.startElection(in: five, last: .origin, into: &$0) }
      for (voter, isDecisive) in noted([(2, false), (3, true), (4, false), (5, false)] as [(ServerID, Bool)]) {
        let effects = effects {
          elector.receiveRequestVoteReply(
            RequestVote.Reply(term: 1, granted: true), from: voter, in: five, into: &$0)
        }
        try expect(
          effects, "S1 of five servers receives the vote of \(voter)", election: isDecisive ? .stopped : .none,
          heartbeat: isDecisive ? heartbeatInterval : .none)
        try require(
          elector.isLeader == (voter >= 3), voter >= 3 ? .liveness : .electionSafety,
          "S1 of five servers has \(voter.number) votes, and is \(elector.election.role).")
      }
    }
  }

  @Test("Figure 2, Followers: only the current leader restarts the election timer", .graded("§5.2"))
  func follows() {
    lab.inspect {
      var elector = elector(term: 3)
      let cases: [(leader: ServerID, term: Term, isFollowed: Bool)] = [(2, 3, true), (2, 3, true), (3, 2, false)]
      for (leader, term, isFollowed) in noted(cases) {
        var follows = false
        let effects = effects { follows = elector.follow(leader, in: term, into: &$0) }
        try require(
          follows == isFollowed, isFollowed ? .roles : .staleTerm,
          """
          S1 is in term 3 and receives a message of the leader of term \(term): expected \(isFollowed), got \
          \(follows).
          """)
        try expect(
          effects, "S1 is in term 3 and receives a message of the leader of term \(term)",
          election: isFollowed ? electionTimeout : .none)
      }
      try require(
        elector.election.role == .follower(of: 2), .roles, "Expected a follower of S2, got \(elector.election.role).")
    }
  }
}
