import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: a server that cannot win disturbs no cluster (thesis §9.6).
@Suite("PreVote")
struct PreVotes {
  @Test(
    "A server that was cut off comes back, and the leader stays", .graded("Thesis §9.6"), arguments: [3, 5],
    [false, true])
  func isolated(servers: Int, restarts: Bool) {
    lab.examine(servers: servers, seeds: 3, covering: .preVote, .partition) { cluster in
      let leader = try cluster.awaitReadiness()
      let victim = ServerID(leader.number % servers + 1)
      try cluster.run(for: .milliseconds(100))
      let term = cluster.term(victim)
      cluster.isolate(victim)
      if restarts { try cluster.restart(victim) }
      try cluster.commit(command("meanwhile"), by: cluster.servers.subtracting([victim]))
      try cluster.run(for: .seconds(3))
      try require(
        cluster.term(victim) == term, .preVote,
        """
        \(victim) was cut off in term \(term) for ten election timeouts. Expected: its term stays. It is \
        \(cluster.term(victim)).
        """)
      try require(
        cluster.role(victim) == .follower(of: nil), .roles,
        """
        \(victim) has waited for its leader in vain. Expected: it knows no leader any more. It is \
        \(cluster.role(victim)?.description ?? "down").
        """,
        advice: "What does a server know of its leader when it begins to ask by PreVote?")
      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.expectStays(leader, in: term, .preVote, "\(victim) was cut off for three seconds, and is back")
      try cluster.commit(command("together"), by: cluster.servers)
    }
  }

  @Test(
    "A server that lost only the link from its leader deposes no leader", .graded("sofa-jraft aab1c618"),
    arguments: [3, 5])
  func oneLink(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .preVote, .ignoredCandidate) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.run(for: .milliseconds(100))
      let (term, victim) = (cluster.term(leader), ServerID(leader.number % servers + 1))
      cluster.world { $0.cut(from: [leader], to: [victim]) }
      try cluster.run(for: .seconds(5))
      try cluster.expectStays(leader, in: term, .preVote, "Nothing gets from \(leader) to \(victim), and all else does")
    }
  }

  @Test("Two servers are told that they would be elected, and one of them is", .graded("etcd-io/raft 8edd37a"))
  func twoCandidates() {
    lab.examine(servers: 3, link: inOrder, covering: .election) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.fire(.election, of: 2)
      for candidate: ServerID in [1, 2] { try cluster.ask(3, by: candidate) }
      for candidate: ServerID in [1, 2] {
        try require(
          cluster.role(candidate) == .candidate(votes: [candidate]),
          cluster.role(candidate) == .follower(of: nil) ? .preVote : .electionSafety,
          """
          S3 would vote for S1, and for S2, and has voted for none. Expected: \(candidate) is a candidate with its own \
          vote. It is \(cluster.role(candidate)?.description ?? "down").
          """,
          advice: "A quorum of replies to a PreVote starts an election. Is any of them counted as a vote?")
      }
      try cluster.exchange(.requestVote, from: 1, to: 3)
      try cluster.exchange(.requestVote, from: 2, to: 3)
      try require(
        cluster.leads(1) && !cluster.leads(2), .electionSafety,
        "S3 voted for S1. Expected: S1 leads, and S2 does not: \(cluster.summary(of: cluster.servers)).")
    }
  }

  @Test("A late reply to an earlier question starts no election", .graded("Thesis §9.6"))
  func lateReply() {
    // No election timer runs out by itself, and stickiness ends as early as ever.
    let settings = Settings(election: ElectionSettings(timeout: .milliseconds(150) ... .seconds(1000)))
    lab.examine(servers: 3, settings: settings, link: inOrder, covering: .preVote) { cluster in
      try cluster.elect(1, with: [2])
      for id: ServerID in [2, 3] { _ = try cluster.converse(1, with: id) }
      try cluster.run(for: .milliseconds(10))
      cluster.isolate(1)
      try cluster.run(for: .milliseconds(160))
      cluster.dropAll()
      // S2 would vote for S3, and says so, but it takes time. Meanwhile S1 is back.
      try cluster.fire(.election, of: 3)
      try cluster.deliver(.preVote, from: 3, to: 2)
      let reply = try cluster.intercept(.preVoteReply, from: 2, to: 3)
      cluster.reconnect()
      try cluster.run(for: .milliseconds(100))
      try cluster.deliver(reply)
      try require(
        cluster.term(3) == 1, .preVote,
        """
        S3 lost its leader, and S2 said that it would vote for S3. Then both followed S1 again. Expected: the reply \
        does not count any more. S3 is in term \(cluster.term(3)).
        """,
        advice: "To which question does the reply belong, and which events end a question?")
      try cluster.fire(.election, of: 3)
      try cluster.deliver(reply)
      try require(
        cluster.term(3) == 1, .preVote,
        """
        S3 lost its leader, and S2 said that it would vote for S3. Then both followed S1 again, and S3 asks anew. \
        Expected: the old reply does not count. S3 is in term \(cluster.term(3)).
        """,
        advice: "To which question does the reply belong, and which events end a question?")
    }
  }

  @Test("A server that follows a leader ignores all candidates but the leader's own", .graded("Thesis §4.2.3"))
  func ignored() {
    lab.examine(servers: 4, voters: [1, 2, 3], absent: [1, 2], covering: .ignoredCandidate) { cluster in
      let question = Message.preVote(PreVote(term: 2, number: 1, last: .origin))
      let request = RequestVote(term: 2, last: .origin)
      // S3 follows S1. S4 has neither a configuration nor an entry. That they ignore these is a rule for every run.
      try cluster.hand(cluster.append([], after: .origin, of: 1), from: 1, to: 3)
      for message in [question, .requestVote(request)] { try cluster.hand(message, from: 2, to: 3) }
      for message in [question, .requestVoteInTransfer(request)] { try cluster.hand(message, from: 2, to: 4) }
      let step = try cluster.hand(.requestVoteInTransfer(request), from: 2, to: 3)
      try require(
        step.vote?.granted == true, .leadershipTransfer,
        """
        S3 follows S1, which has asked S2 to start an election, and S2 requests S3's vote. Expected: it is granted. It \
        is not.
        """, advice: "Which of the two requests for a vote is this, and what does the follower know of its sender?")
    }
  }

  @Test("A server that has followed the candidate it refused asks before its election", .graded("Thesis §9.6"))
  func refusedLeader() {
    lab.examine(servers: 3, absent: [1, 2, 3]) { _ in
      let log = [Entry(term: 1, .configuration(voters([1, 2, 3]))), Entry(term: 1, .noop)]
      var server = try lab.start(3, in: .none, from: DiskImage(kept: PersistentState(term: 1, entries: log))).server
      // S3 cannot vote for S2, which lacks the last entry. S1 does, and S2 leads. The request arrives once more when S3
      // has heard nothing of S2 for a while.
      let request = Message.requestVote(RequestVote(term: 2, last: at(1, 1)))
      _ = server.receive(request, from: 2)
      _ = server.receive(.appendEntries(AppendEntries(term: 2, previous: at(1, 1), commitIndex: .zero)), from: 2)
      _ = server.timerFired(Timer("stickiness"))
      _ = server.receive(request, from: 2)
      for _ in 1...3 { _ = server.timerFired(.election) }
      try require(
        server.status.term == 2, .preVote,
        """
        S3 refused S2's RequestVote, and then followed S2 in that term. It loses its leader, a copy of that request \
        arrives, and its election timer runs out three times. Expected: it asks by PreVote each time, and its term \
        stays 2. It is \(server.status.term).
        """)
    }
  }

  @Test("A yes that arrives late deposes no leader", .graded("Thesis §9.6"), arguments: [false, true])
  func lateYes(asksAgain: Bool) {
    lab.examine(servers: 3, link: inOrder, covering: .preVote) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.deliver(.preVote, from: 1, to: 3)
      var late = try cluster.intercept(.preVoteReply, from: 3, to: 1)
      try cluster.ask(2, by: 1)
      if asksAgain {
        // The votes take their time, and S1 asks about the next term.
        try cluster.fire(.election, of: 1)
        try cluster.deliver(.preVote, from: 1, to: 3)
        late = try cluster.intercept(.preVoteReply, from: 3, to: 1)
      }
      try cluster.exchange(.requestVote, from: 1, to: 2)
      // One that asks again may have given up its election.
      guard cluster.leads(1) || !asksAgain else { return }
      try cluster.deliver(late)
      try require(
        cluster.leads(1), .preVote,
        """
        S1 was elected. Then S3's reply arrives: it would vote for S1. Expected: S1 leads. It is \
        \(cluster.role(1)?.description ?? "down") in term \(cluster.term(1)).
        """,
        advice: "To which question does the reply belong, and which events end a question?")
    }
  }

  @Test("A server says whether it would vote, by the rule for votes", .graded("§5.4.1, thesis §9.6"))
  func rule() {
    lab.examine(servers: 3, absent: [1, 2, 3]) { cluster in
      cluster.world { $0.setDisk(DiskImage(kept: PersistentState(term: 2, entries: entries([1, 2]))), of: 3) }
      try cluster.start(3)
      for (last, expected) in [(at(1, 9), false), (at(2, 1), false), (at(2, 2), true), (at(3, 1), true)] {
        let step = try cluster.hand(.preVote(PreVote(term: 3, number: 1, last: last)), from: 1, to: 3)
        let replies = step.sent.compactMap { message, _ in
          if case .preVoteReply(let reply) = message { reply.granted } else { nil }
        }
        try require(
          replies == [expected], .preVote,
          """
          S3's log ends at 2.2. S1, whose log ends at \(last), asks whether S3 would vote for it. Expected: \
          \(expected ? "yes" : "no"). The reply: \(replies.first.map { $0 ? "yes" : "no" } ?? "none").
          """)
      }
    }
  }

  @Test("An election starts when a quorum of every group would vote", .graded("§6, thesis §9.6"))
  func quorum() {
    lab.examine(servers: 5, absent: [1, 2, 3, 4, 5]) { cluster in
      let joint = Entry(term: 1, .configuration(Configuration(groups: [[1, 2, 3], [3, 4, 5]])))
      cluster.world { $0.setDisk(DiskImage(kept: PersistentState(term: 1, entries: [joint])), of: 3) }
      try cluster.start(3)
      try cluster.fire(.election, of: 3)
      for (voter, answer) in [(1, true), (2, true), (4, false), (5, true)] as [(ServerID, Bool)] {
        guard case .preVote(let question)? = cluster.inFlight(.preVote).first(where: { $0.receiver == voter })?.message
        else { throw Violation(.preVote, "S3's election timer ran out. Expected: it asks \(voter). It does not.") }
        try cluster.hand(.preVoteReply(question.reply(granted: answer, in: 1)), from: voter, to: 3)
        try require(
          cluster.term(3) == (voter == 5 ? 2 : 1), .preVote,
          """
          {S1, S2, S3} and {S3, S4, S5} are in force at S3. S1 and S2 would vote for it, S4 would not, and then S5 \
          would. Expected: S3 starts its election after S5's reply. After \(voter)'s it is in term \(cluster.term(3)).
          """)
      }
    }
  }

  @Test("The question takes no vote away", .graded("canonical/raft 98d8f51"))
  func vote() {
    lab.examine(servers: 3, link: inOrder, covering: .refusedVote, .preVote) { cluster in
      // S1 and S2 are candidates of term 1, and S3 votes for S1. Then S3 asks, and only then S2's request arrives.
      try cluster.fire(.election, of: 1)
      try cluster.fire(.election, of: 2)
      for candidate: ServerID in [1, 2] { try cluster.ask(3, by: candidate) }
      try cluster.deliver(.requestVote, from: 1, to: 3)
      try cluster.fire(.election, of: 3)
      let vote = try cluster.deliver(.requestVote, from: 2, to: 3).vote
      try require(
        vote?.granted == false, .oneVote,
        """
        S3 voted for S1 in term 1, and asked about term 2 since. S2 requests its vote in term 1. Expected: refused. \
        \(vote == nil ? "There is no reply" : "It is granted").
        """)
    }
  }

  @Test(
    "After a crash of the leader one election in the next term is enough", .graded("Thesis §9.6"), arguments: [3, 5])
  func reelection(servers: Int) {
    lab.examine(servers: servers, seeds: 10, covering: .preVote, .crash) { cluster in
      let leader = try cluster.awaitReadiness()
      let term = cluster.term(leader)
      try cluster.crash(leader)
      try cluster.awaitLeader(within: .seconds(2))
      let terms = cluster.term(cluster.leader ?? leader).number - term.number
      try require(
        terms <= 3, .liveness,
        "The leader of term \(term) crashed. Expected: at most 3 elections. There were \(terms).")
    }
  }

  @Test("A server in an old term learns of the newer one, and is elected", .graded("Thesis §9.6, §5.1"))
  func oldTerm() {
    lab.examine(servers: 3, absent: [3], link: inOrder, covering: .preVote) { cluster in
      // Only S1 can be elected, for its log is longer. But S2 is four terms ahead.
      try cluster.hand(cluster.append(entries([1]), after: .origin, of: 1), from: 3, to: 1)
      try cluster.hand(cluster.request(of: 5, last: .origin), from: 3, to: 2)
      let isElected = try cluster.run(until: { $0.leads(1) }, within: .seconds(2))
      try require(
        isElected, .preVote,
        """
        S1 is in term 1, and S2 in term 5. S1 holds an entry that S2 lacks. Expected: S1 leads within two seconds. \
        It does not: \(cluster.summary(of: [1, 2])).
        """,
        advice: "Is a refused PreVote answered, in which term, and what does the sender do with that term?")
    }
  }

  @Test("A server that asks in vain keeps no other one waiting", .graded("hashicorp/raft #609"))
  func impatience() {
    lab.examine(servers: 3, seeds: 5, covering: .preVote) { cluster in
      let leader = try cluster.awaitReadiness()
      let (behind, other) = (ServerID(leader.number % 3 + 1), ServerID((leader.number + 1) % 3 + 1))
      cluster.isolate(behind)
      try cluster.commit(command("missing"), by: [leader, other])
      // The server that is behind cannot be elected, and asks again and again. Only the other one can.
      cluster.reconnect()
      cluster.world { $0.cut(from: [leader], to: [behind]) }
      try cluster.run(for: .milliseconds(200))
      try cluster.crash(leader)
      let isElected = try cluster.run(until: { $0.leads(other) }, within: .seconds(2))
      try require(
        isElected, .liveness,
        """
        \(leader) crashed. \(behind) lacks an entry, and asks in vain whether it would be elected. Expected: \
        \(other) leads within two seconds. It does not: \(cluster.summary(of: cluster.running)).
        """,
        advice: "Does a PreVote restart its receiver's election timer, or make the receiver sticky?")
    }
  }
}
