import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

/// Tests when servers arm and cancel their election and heartbeat timers.
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Timers")
struct Timers {
  @Test("Granting a vote restarts the election timer, but refusing one does not", .graded("§5.2, Figure 2"))
  func votes() {
    lab.examine(servers: 5, absent: [2, 3, 4, 5], covering: .refusedVote) { cluster in
      // `inject` delivers a message that the test wrote. The returned step holds the effects of handling it.
      let voteStep = try cluster.inject(cluster.voteRequest(term: 1), from: 2, to: 1)
      try cluster.expectVote(
        true, in: voteStep,
        "Expected S1 to vote for S2, since it has not voted in term 1, but it \(voteStep.voteOutcome).")
      try require(
        voteStep.arms(.election), .convention(.electionTimer),
        "Expected S1 to restart its election timer when it voted for S2, but it did not.")

      for (candidate, term): (ServerID, Term) in [(3, 1), (4, 1), (5, 0)] {
        let refusalStep = try cluster.inject(cluster.voteRequest(term: term), from: candidate, to: 1)
        try require(
          !refusalStep.arms(.election), .convention(.electionTimer),
          """
          S1 voted for S2 in term 1, and then \(candidate) requested a vote in term \(term). Expected S1 to refuse and \
          leave its election timer unchanged, but the timer restarted and S1 \(refusalStep.voteOutcome).
          """)
      }
    }
  }

  @Test("Repeated requests from a refused candidate do not delay an election", .graded("§5.2"))
  func refusedCandidate() {
    lab.examine(servers: 3, seeds: 5, absent: [2, 3]) { cluster in
      try cluster.inject(cluster.heartbeat(term: 9), from: 2, to: 1)
      for _ in 1...8 where cluster.term(1) == 9 {
        try cluster.run(for: .milliseconds(75))
        try cluster.inject(cluster.voteRequest(term: 4), from: 3, to: 1)
      }
      // A server with PreVote (lesson 7) starts its election without incrementing its term.
      try require(
        cluster.term(1) > 9 || cluster.coverage[.preVote] > 0, .progress(.liveness),
        "Expected S1 to start an election within 600 ms, since it received only stale vote requests, but it did not.")
    }
  }

  @Test("Only heartbeats from the current leader restart the election timer", .graded("§5.2, Figure 2"))
  func heartbeats() {
    lab.examine(servers: 3, absent: [2, 3]) { cluster in
      for number in 1...2 {
        let step = try cluster.inject(cluster.heartbeat(term: 2), from: 2, to: 1)
        try require(
          step.arms(.election), .convention(.electionTimer),
          "Expected S1 to restart its election timer on heartbeat \(number) from the current leader, but it did not.")
      }

      let staleStep = try cluster.inject(cluster.heartbeat(term: 1), from: 3, to: 1)
      try require(
        !staleStep.arms(.election), .convention(.electionTimer),
        """
        S1 is in term 2. Expected a heartbeat from term 1 to leave its election timer unchanged, but the timer \
        restarted.
        """)
      try cluster.conventions.require(
        staleStep.appendEntriesReply?.outcome == .refused, .convention(.staleTerm),
        "Expected S1, which is in term 2, to refuse a heartbeat from term 1, but it sent no refusal.")
      try cluster.conventions.require(
        staleStep.appendEntriesReply?.term == 2, .convention(.currentTerm),
        "Expected S1's refusal to carry its own term, 2, but got term \(staleStep.appendEntriesReply?.term ?? 0).")
    }
  }

  @Test("Replies do not restart a follower's election timer", .graded("§5.2, Figure 2"))
  func replies() {
    lab.enforcing(.termRule).examine(servers: 3, absent: [2, 3]) { cluster in
      try cluster.inject(cluster.heartbeat(term: 2), from: 2, to: 1)

      let delayedReplies: [Message] = [
        cluster.voteReply(granted: false, term: 2), cluster.voteReply(granted: false, term: 1),
        .appendEntriesReply(AppendEntries.Reply(term: 2, outcome: .matched(through: 0))),
      ]
      for message in delayedReplies {
        let step = try cluster.inject(message, from: 3, to: 1)
        try require(
          !step.arms(.election), .convention(.electionTimer),
          "Expected a delayed \(message.kind) to leave S1's election timer unchanged, but the timer restarted.")
      }

      let higherTermStep = try cluster.inject(cluster.voteReply(granted: false, term: 3), from: 3, to: 1)
      try require(
        !higherTermStep.arms(.election), .convention(.electionTimer),
        """
        Expected a vote reply with a higher term to leave follower S1's election timer unchanged, but the timer \
        restarted.
        """
      )
    }
  }

  @Test("The election timer is always armed with the full configured range", .graded("§5.2"))
  func range() {
    // The harness compares the range with the settings every time the election timer is armed.
    let settings = Settings(election: ElectionSettings(timeout: .milliseconds(200) ... .milliseconds(350)))
    lab.enforcing(.electionTimer).examine(
      servers: 3, absent: [2, 3], settings: settings, covering: .electedLeader, .restart
    ) { cluster in
      // S1 follows a leader, starts two elections, wins, is deposed, votes, and restarts.
      try cluster.inject(cluster.heartbeat(term: 1), from: 2, to: 1)
      try cluster.campaign(1)
      try cluster.campaign(1)
      try cluster.inject(cluster.voteReply(granted: true, term: 3), from: 2, to: 1)
      try cluster.inject(cluster.voteReply(granted: false, term: 4), from: 3, to: 1)
      try cluster.inject(cluster.voteRequest(term: 20), from: 3, to: 1)
      try cluster.restart(1)
    }
  }

  @Test("The election timer runs on a candidate but not on a leader", .graded("§5.2"))
  func roles() {
    lab.examine(servers: 3, covering: .electedLeader) { cluster in
      let step = try cluster.campaign(1)
      try require(
        step.arms(.election), .progress(.liveness),
        "Expected S1 to restart its election timer when it started an election, but it did not.")

      try cluster.exchange(.requestVote, from: 1, to: 2)
      cluster.dropAll()
      try require(
        cluster.leads(1), .progress(.liveness),
        "Expected S1 to become leader with a majority of the votes, but it did not.")

      // Crash the followers just before the leader's heartbeat timer expires at 50 ms.
      try cluster.run(for: .milliseconds(49))
      let electionCount = cluster.coverage[.election]
      for id: ServerID in [2, 3] { try cluster.crash(id) }
      try cluster.run(for: .seconds(2))
      try cluster.conventions.require(
        cluster.leads(1) && cluster.coverage[.election] == electionCount, .convention(.stability),
        """
        S1 won term 1 and then received no messages for 2 seconds. Expected it to remain the leader with no new \
        election, but \(cluster.summary(of: [1])).
        """,
        advice: "Check which timers run on a leader, and what the leader does when they expire.")
    }
  }

  @Test("Vote requests and replies do not restart a candidate's election timer", .graded("§5.2, Figure 2"))
  func election() {
    // First check the rule under random faults, and then with a fixed schedule.
    lab.enforcing(.electionTimer).examine(servers: 3, seeds: 8) { cluster in
      let faults = cluster.simulation.world.drawFaults()
      try cluster.run(for: .seconds(4), under: faults)
    }

    lab.examine(servers: 5, covering: .refusedVote) { cluster in
      try cluster.campaign(1)
      try cluster.campaign(2)
      let steps = [
        // S1 receives a vote.
        try cluster.exchange(.requestVote, from: 1, to: 3),
        // S1 refuses the other candidate, and is refused by it.
        try cluster.deliver(.requestVote, from: 2, to: 1),
        try cluster.exchange(.requestVote, from: 1, to: 2),
        // S1 receives a refusal from a higher term.
        try cluster.inject(cluster.voteReply(granted: false, term: 9), from: 4, to: 1),
      ]
      for step in steps {
        try require(
          !step.arms(.election), .convention(.electionTimer),
          """
          Expected candidate S1 to leave its election timer unchanged, but it restarted the timer without starting a \
          new election.
          """)
      }
    }
  }

  @Test("A leader sends heartbeats once per interval", .graded("§5.2"), arguments: [20, 50, 100])
  func pace(milliseconds: Int) {
    let settings = Settings(election: ElectionSettings(heartbeatInterval: .milliseconds(milliseconds)))
    lab.enforcing(.stability).examine(servers: 3, seeds: 3, settings: settings, covering: .electedLeader) { cluster in
      try cluster.awaitLeader()
      try cluster.run(for: .milliseconds(500))

      let countAtStart = cluster.coverage[.message]
      try cluster.run(for: .seconds(10))
      let sentCount = cluster.coverage[.message] - countAtStart
      // Each interval has four messages: a heartbeat and a reply for each follower. The count may be off by two
      // intervals.
      let expected = 10_000 / milliseconds * 4
      try require(
        abs(sentCount - expected) <= 8, .convention(sentCount < expected ? .stability : .cost),
        """
        With two followers and a heartbeat interval of \(milliseconds) ms, expected about \(expected) heartbeats and \
        replies in 10 seconds, but got \(sentCount).
        """,
        advice: "Check when heartbeats and replies are sent, and the duration of the heartbeat timer.")
    }
  }

  @Test("A deposed leader stops sending heartbeats", .graded("§5.1"))
  func deposed() {
    lab.examine(servers: 3) { cluster in
      try cluster.elect(1, with: [2, 3])
      cluster.dropAll()

      let step = try cluster.inject(cluster.heartbeat(term: 7), from: 2, to: 1)
      try cluster.conventions.require(
        step.arms(.election), .convention(.electionTimer),
        "Expected S1 to arm its election timer when it was deposed, but it did not.")
      // Only the reference solution must cancel the timer. Other designs may ignore it when it expires.
      try cluster.conventions.requireIfStrict(
        cluster.simulation.world.deadline(of: .heartbeat, at: 1) == nil, .roles,
        "Expected S1 to cancel its heartbeat timer when it was deposed, but the timer is still running.")

      // The minimum election timeout is 150 ms, so S1 has no reason to send anything before then.
      cluster.isolate(1)
      let countAtStart = cluster.coverage[.message]
      for id: ServerID in [2, 3] { try cluster.crash(id) }
      try cluster.run(for: .milliseconds(149))
      let sentCount = cluster.coverage[.message] - countAtStart
      try require(
        sentCount == 0, .convention(.roles),
        "Expected S1 to send no messages for 149 ms after it was deposed, but it sent \(sentCount).")
    }
  }
}
