import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

@Suite("Timers")
struct Timers {
  @Test("A granted vote restarts the election timer, a refused one does not", .graded("§5.2, Figure 2"))
  func votes() {
    lab.examine(servers: 5, absent: [2, 3, 4, 5], covering: .refusedVote) { cluster in
      let granted = try cluster.hand(cluster.request(of: 1), from: 2, to: 1)
      try require(
        granted.vote?.granted == true, .voteRule,
        "S1 has not voted in term 1. Expected: it grants S2 its vote. It \(granted.verdict).")
      try require(
        granted.arms(.election), .electionTimer, "S1 granted S2 its vote, and its election timer did not restart.")
      for (candidate, term): (ServerID, Term) in [(3, 1), (4, 1), (5, 0)] {
        let refused = try cluster.hand(cluster.request(of: term), from: candidate, to: 1)
        try require(
          !refused.arms(.election), .electionTimer,
          """
          S1 voted for S2 in term 1, and \(candidate) requests its vote in term \(term). Expected: it refuses, and its \
          election timer goes on. It \(refused.verdict), and the timer restarts.
          """)
      }
    }
  }

  @Test("Repeated requests of a candidate that is refused do not delay an election", .graded("§5.2"))
  func refusedCandidate() {
    lab.examine(servers: 3, seeds: 5, absent: [2, 3], covering: .refusedVote, .election) { cluster in
      try cluster.hand(cluster.heartbeat(of: 9), from: 2, to: 1)
      for _ in 1...8 where cluster.term(1) == 9 {
        try cluster.run(for: .milliseconds(75))
        try cluster.hand(cluster.request(of: 4), from: 3, to: 1)
      }
      try require(
        cluster.term(1) > 9, .liveness,
        "For 600 ms S1 received nothing but requests that it refused, and did not start an election.")
    }
  }

  @Test("The leader of the term restarts the election timer, a former leader does not", .graded("§5.2, Figure 2"))
  func heartbeats() {
    lab.examine(servers: 3, absent: [2, 3]) { cluster in
      for number in 1...2 {
        let step = try cluster.hand(cluster.heartbeat(of: 2), from: 2, to: 1)
        try require(
          step.arms(.election), .electionTimer,
          "S1 received heartbeat \(number) of the leader of term 2, and its election timer did not restart.")
      }
      let old = try cluster.hand(cluster.heartbeat(of: 1), from: 3, to: 1)
      try require(
        !old.arms(.election), .electionTimer,
        "S1 is in term 2, and a heartbeat of the leader of term 1 restarted its election timer.")
      try require(
        old.answer?.outcome == .refused, .staleTerm,
        "S1 is in term 2, and does not refuse the leader of term 1.")
      try require(
        old.answer?.term == 2, .currentTerm,
        "The refusal's term should be the follower's, 2, and is \(old.answer?.term ?? 0).")
    }
  }

  @Test("Replies do not restart a follower's election timer", .graded("§5.2, Figure 2"))
  func replies() {
    lab.examine(servers: 3, absent: [2, 3]) { cluster in
      try cluster.hand(cluster.heartbeat(of: 2), from: 2, to: 1)
      let late: [Message] = [
        cluster.vote(false, of: 2), cluster.vote(false, of: 1),
        .appendEntriesReply(AppendEntries.Reply(term: 2, outcome: .matched(through: 0))),
      ]
      for message in late {
        let step = try cluster.hand(message, from: 3, to: 1)
        try require(!step.arms(.election), .electionTimer, "A late \(message.kind) restarted S1's election timer.")
      }
      let newer = try cluster.hand(cluster.vote(false, of: 3), from: 3, to: 1)
      try require(
        !newer.arms(.election), .electionTimer,
        """
        A reply of a newer term restarted S1's election timer. Its sender is neither the leader nor a granted \
        candidate.
        """
      )
    }
  }

  @Test("Every election timeout is drawn from the whole range of the settings", .graded("§5.2"))
  func range() {
    // The checker compares the range of every election timeout with the settings.
    let settings = Settings(election: ElectionSettings(timeout: .milliseconds(200) ... .milliseconds(350)))
    lab.examine(servers: 3, absent: [2, 3], settings: settings, covering: .electedLeader, .restart) { cluster in
      try cluster.hand(cluster.heartbeat(of: 1), from: 2, to: 1)
      try cluster.campaign(1)
      try cluster.campaign(1)
      try cluster.hand(cluster.vote(true, of: 3), from: 2, to: 1)
      try cluster.hand(cluster.vote(false, of: 4), from: 3, to: 1)
      try cluster.hand(cluster.request(of: 20), from: 3, to: 1)
      try cluster.restart(1)
    }
  }

  @Test("A candidate's election timer runs, and a leader's does not", .graded("§5.2"))
  func roles() {
    lab.examine(servers: 3, covering: .electedLeader) { cluster in
      let step = try cluster.campaign(1)
      try require(
        step.arms(.election), .liveness,
        "S1 started an election, and its election timer does not run.",
        advice: Property.electionTimer.advice)
      try cluster.exchange(.requestVote, from: 1, to: 2)
      cluster.dropAll()
      try require(cluster.leads(1), .liveness, "S1 has a majority, and does not lead.")
      try cluster.run(for: .milliseconds(49))
      let elections = cluster.coverage[.election]
      for id: ServerID in [2, 3] { try cluster.crash(id) }
      try cluster.run(for: .seconds(2))
      try require(
        cluster.leads(1) && cluster.coverage[.election] == elections, .stability,
        """
        S1 led term 1, and received nothing for 2 seconds. Expected: it leads on, without an election. Got: \
        \(cluster.summary(of: [1])).
        """,
        advice: "Which timers run while a server leads, and what does it do when they run out?")
    }
  }

  @Test("No message restarts a candidate's election timer", .graded("§5.2, Figure 2"))
  func election() {
    lab.examine(servers: 5, covering: .refusedVote) { cluster in
      try cluster.campaign(1)
      try cluster.campaign(2)
      let steps = [
        try cluster.exchange(.requestVote, from: 1, to: 3), try cluster.deliver(.requestVote, from: 2, to: 1),
        try cluster.exchange(.requestVote, from: 1, to: 2),
        try cluster.hand(cluster.vote(false, of: 9), from: 4, to: 1),
      ]
      for step in steps {
        try require(
          !step.arms(.election), .electionTimer,
          "S1 is a candidate, and restarted its election timer without starting another election.")
      }
    }
  }

  @Test("A leader sends heartbeats once in every interval", .graded("§5.2"), arguments: [20, 50, 100])
  func pace(milliseconds: Int) {
    let settings = Settings(election: ElectionSettings(heartbeatInterval: .milliseconds(milliseconds)))
    lab.examine(servers: 3, seeds: 3, settings: settings, covering: .electedLeader) { cluster in
      try cluster.awaitLeader()
      try cluster.run(for: .milliseconds(500))
      let before = cluster.coverage[.message]
      try cluster.run(for: .seconds(10))
      let sent = cluster.coverage[.message] - before
      let expected = 10_000 / milliseconds * 4
      try require(
        abs(sent - expected) <= 8, sent < expected ? .stability : .cost,
        """
        A heartbeat every \(milliseconds) ms, two followers and their replies: 10 seconds take \(expected) messages, \
        not \(sent).
        """,
        advice: "When are heartbeats sent and replied to, and with which duration does their timer restart?")
    }
  }

  @Test("A deposed leader sends no more heartbeats", .graded("§5.1"))
  func deposed() {
    lab.examine(servers: 3) { cluster in
      try cluster.elect(1, with: [2, 3])
      cluster.dropAll()
      let step = try cluster.hand(cluster.heartbeat(of: 7), from: 2, to: 1)
      try require(step.arms(.election), .electionTimer, "S1 was deposed, and its election timer does not run.")
      try require(
        cluster.simulation.world.deadline(of: .heartbeat, at: 1) == nil, .roles,
        "S1 was deposed, and its heartbeat timer still runs.",
        advice: "Every place that starts or stops the heartbeat timer.")
      cluster.isolate(1)
      let sent = cluster.coverage[.message]
      for id: ServerID in [2, 3] { try cluster.crash(id) }
      try cluster.run(for: .milliseconds(149))
      let after = cluster.coverage[.message] - sent
      try require(after == 0, .roles, "S1 was deposed: expected no message for 149 ms, got \(after).")
    }
  }
}
