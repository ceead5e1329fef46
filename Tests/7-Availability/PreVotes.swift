import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests that a server that cannot win an election does not disrupt the cluster (thesis §9.6). A pre-candidate is a
/// server in a PreVote round.
@Suite("PreVote")
struct PreVotes {
  @Test(
    "A partitioned server rejoins without deposing the leader", .graded("Thesis §9.6"), arguments: [3, 5],
    [false, true])
  func isolated(servers: Int, restarts: Bool) {
    lab.examine(servers: servers, seeds: 3, covering: .preVote, .partition) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let follower = ServerID(leader.number % servers + 1)
      try cluster.run(for: .milliseconds(100))
      let term = cluster.term(follower)

      cluster.isolate(follower)
      if restarts { try cluster.restart(follower) }
      try cluster.commit(command("meanwhile"), by: cluster.servers.subtracting([follower]))
      try cluster.run(for: .seconds(3))

      try require(
        cluster.term(follower) == term, .convention(.preVote),
        """
        Expected \(follower) to stay in term \(term) while it was partitioned for ten election timeouts, but it is in \
        term \(cluster.term(follower)).
        """)
      try require(
        cluster.role(follower) == .follower(of: nil), .convention(.roles),
        """
        Expected \(follower) to be a follower with no known leader after its election timer expired, but it is \
        \(cluster.role(follower)?.description ?? "down").
        """,
        advice: "A server must forget its leader when it starts a PreVote round.")

      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.expectLeader(
        leader, in: term, .convention(.preVote), "\(follower) reconnected after a partition of three seconds")
      try cluster.commit(command("together"), by: cluster.servers)
    }
  }

  @Test(
    "A server cannot depose a healthy leader just because it stops receiving that leader's messages",
    .graded("sofa-jraft aab1c618"),
    arguments: [3, 5])
  func oneLink(servers: Int) {
    lab.enforcing(.stickiness).examine(servers: servers, seeds: 3, covering: .preVote) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.run(for: .milliseconds(100))
      let term = cluster.term(leader)
      let follower = ServerID(leader.number % servers + 1)

      cluster.world { $0.cut(from: [leader], to: [follower]) }
      try cluster.run(for: .seconds(5))
      try cluster.expectLeader(
        leader, in: term, .convention(.preVote), "Only the messages from \(leader) to \(follower) are dropped")
    }
  }

  @Test("If two servers win their PreVote rounds, only one of them is elected", .graded("canonical/raft 0ed4553"))
  func twoCandidates() {
    lab.examine(servers: 3, link: .fifo, covering: .election) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.fire(.election, of: 2)
      for candidate: ServerID in [1, 2] { try cluster.exchangePreVote(from: candidate, to: 3) }
      for candidate: ServerID in [1, 2] {
        let votes: ServerSet = if case .candidate(let votes) = cluster.role(candidate) { votes } else { [] }
        try cluster.conventions.require(
          votes == [candidate], votes.contains(3) ? .safety(.electionSafety) : .convention(.preVote),
          """
          S3 answered the PreVotes of both S1 and S2, but has not voted. Expected \(candidate) to be a candidate with \
          only its own vote, but it is \(cluster.role(candidate)?.description ?? "down").
          """,
          advice: "A quorum of granted PreVotes starts an election, but none of them counts as a vote.")
      }

      try cluster.exchange(.requestVote, from: 1, to: 3)
      try cluster.deliver(.requestVote, from: 2, to: 3)
      try cluster.deliverAll(.requestVoteReply)
      try require(
        cluster.leads(1) && !cluster.leads(2), .progress(.liveness),
        """
        Expected only S1 to be the leader after its RequestVote reached S3 first, but the state is: \
        \(cluster.summary(of: cluster.servers)).
        """)
    }
  }

  @Test("A delayed reply from an earlier PreVote round does not start an election", .graded("Thesis §9.6"))
  func lateReply() {
    // Election timers practically never expire by themselves, but stickiness still ends after the usual 150 ms.
    let settings = Settings(election: ElectionSettings(timeout: .milliseconds(150) ... .seconds(1000)))
    lab.examine(servers: 3, settings: settings, link: .fifo, covering: .preVote) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.replicate(from: 1, to: [2, 3])
      try cluster.run(for: .milliseconds(10))
      cluster.isolate(1)
      try cluster.run(for: .milliseconds(160))
      cluster.dropAll()

      // S2 grants S3's PreVote, but the reply is delayed until S1 has reconnected.
      try cluster.fire(.election, of: 3)
      try cluster.deliver(.preVote, from: 3, to: 2)
      let reply = try cluster.intercept(.preVoteReply, from: 2, to: 3)
      cluster.reconnect()
      try cluster.run(for: .milliseconds(100))
      try cluster.deliver(reply)
      try require(
        cluster.term(3) == 1, .convention(.preVote),
        """
        S2 granted S3's PreVote, but the reply arrived only after both were following S1 again. Expected S3 to ignore \
        the reply and stay in term 1, but it is in term \(cluster.term(3)).
        """,
        advice: "Count a PreVote reply only if it is from the latest round and the term, vote and role are unchanged.")

      try cluster.fire(.election, of: 3)
      try cluster.deliver(reply)
      try require(
        cluster.term(3) == 1, .convention(.preVote),
        """
        S3 started a new PreVote round and then received S2's grant from an earlier round. Expected S3 to ignore the \
        reply and stay in term 1, but it is in term \(cluster.term(3)).
        """,
        advice: "Count a PreVote reply only if it is from the latest round and the term, vote and role are unchanged.")

      try cluster.inject(cluster.appendRequest([], after: .origin, term: 2), from: 2, to: 3)
      try cluster.fireIfArmed(Timer("stickiness"), of: 3)
      try cluster.fire(.election, of: 3)
      try cluster.deliver(reply)
      try require(
        cluster.term(3) == 2, .convention(.preVote),
        """
        S3 started its first PreVote round of term 2, and then received S2's grant for its first round of term 1. \
        Expected S3 to ignore the reply and stay in term 2, but it is in term \(cluster.term(3)).
        """, advice: "Rounds from different terms must not be confused.")
    }

    examineUnderFaults(.preVote, seeds: 4)
  }

  /// A server is sticky while leader stickiness applies to it.
  @Test("A sticky server ignores all candidates except the target of a transfer", .graded("Thesis §4.2.3"))
  func ignored() {
    lab.enforcing(.stickiness).examine(servers: 4, voters: [1, 2, 3], absent: [1, 2], covering: .ignoredCandidate) {
      cluster in
      let preVote = Message.preVote(PreVote(term: 2, number: 1, last: .origin))
      let request = RequestVote(term: 2, last: .origin)

      // S3 follows S1, and S4 has no configuration and an empty log. The simulator checks that both ignore these
      // messages.
      try cluster.inject(cluster.appendRequest([], after: .origin, term: 1), from: 1, to: 3)
      // A request that conflicts with the log also renews stickiness, because its reply counts toward a lease.
      try cluster.inject(cluster.appendRequest([], after: at(1, 1), term: 1), from: 1, to: 3)
      for message in [preVote, .requestVote(request)] { try cluster.inject(message, from: 2, to: 3) }
      for message in [preVote, .requestVoteInTransfer(request)] { try cluster.inject(message, from: 2, to: 4) }

      let step = try cluster.inject(.requestVoteInTransfer(request), from: 2, to: 3)
      try require(
        step.vote?.granted == true, .convention(.leadershipTransfer),
        "Expected S3, a follower of S1, to grant its vote to S2 in a transfer election, but it did not.",
        advice: "Leader stickiness does not apply to `.requestVoteInTransfer`.")

      // S4 learns a term but receives no entries, so it must keep ignoring all candidates.
      try cluster.inject(cluster.appendRequest([], after: .origin, term: 1), from: 1, to: 4)
      try cluster.fireIfArmed(Timer("stickiness"), of: 4)
      for message in [preVote, .requestVote(request), .requestVoteInTransfer(request)] {
        try cluster.inject(message, from: 2, to: 4)
      }
    }
  }

  @Test(
    "A server still uses PreVote after it refuses a candidate and then follows it as leader", .graded("Thesis §9.6"))
  func refusedLeader() {
    lab.examineAlone {
      let log = [Entry(term: 1, .configuration(voters([1, 2, 3]))), Entry(term: 1, .noop)]
      let disk = DiskImage(savedState: PersistentState(term: 1, entries: log))
      var server = try lab.start(3, in: .none, from: disk).server

      // S3 refuses S2, which lacks the last entry, but S2 wins with S1's vote. A duplicate of the request arrives after
      // S3's stickiness has ended.
      let request = Message.requestVote(RequestVote(term: 2, last: at(1, 1)))
      _ = server.receive(request, from: 2)
      _ = server.receive(.appendEntries(AppendEntries(term: 2, previous: at(1, 1), commitIndex: .zero)), from: 2)
      _ = server.timerFired(Timer("stickiness"))
      _ = server.receive(request, from: 2)
      for _ in 1...3 { _ = server.timerFired(.election) }
      try require(
        server.status.term == 2, .convention(.preVote),
        """
        S3 refused S2's RequestVote and then followed S2 in that term. Later it received a duplicate of the request, \
        and its election timer expired three times. Expected it to use PreVote each time and stay in term 2, but it is \
        in term \(server.status.term).
        """)
    }
  }

  @Test("A delayed PreVote grant does not affect an elected leader", .graded("Thesis §9.6"), arguments: [false, true])
  func lateYes(asksAgain: Bool) {
    lab.examine(servers: 3, link: .fifo, covering: .preVote) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.deliver(.preVote, from: 1, to: 3)
      var lateGrant = try cluster.intercept(.preVoteReply, from: 3, to: 1)
      try cluster.exchangePreVote(from: 1, to: 2)
      if asksAgain {
        // The votes are delayed, so S1 starts a PreVote round for the next term.
        try cluster.fire(.election, of: 1)
        try cluster.deliver(.preVote, from: 1, to: 3)
        lateGrant = try cluster.intercept(.preVoteReply, from: 3, to: 1)
      }

      try cluster.exchange(.requestVote, from: 1, to: 2)
      // This variant is for designs that keep collecting votes during the new round. The reference solution does not.
      guard cluster.leads(1) || !asksAgain else { return }
      try cluster.deliver(lateGrant)
      try require(
        cluster.leads(1), .convention(.preVote),
        """
        Expected S1 to remain the leader when S3's PreVote grant arrived after the election, but it is \
        \(cluster.role(1)?.description ?? "down") in term \(cluster.term(1)).
        """,
        advice: "Count a PreVote reply only if it is from the latest round and the term, vote and role are unchanged.")
    }
  }

  @Test("A PreVote is granted only if the sender's log is up-to-date", .graded("§5.4.1, thesis §9.6"))
  func rule() {
    lab.enforcing(.preVote).examine(servers: 3, absent: [1, 2, 3]) { cluster in
      cluster.world { $0.setDisk(DiskImage(savedState: PersistentState(term: 2, entries: entries([1, 2]))), of: 3) }
      try cluster.start(3)
      // A server may already be sticky after a restart, as it is in lesson 8.
      if cluster.status(3)?.isSticky == true { try cluster.run(for: ElectionSettings().minimumTimeout) }

      for (last, expected) in [(at(1, 9), false), (at(2, 1), false), (at(2, 2), true), (at(3, 1), true)] {
        let step = try cluster.inject(.preVote(PreVote(term: 3, number: 1, last: last)), from: 1, to: 3)
        let replies = step.sent.compactMap { message, _ in
          if case .preVoteReply(let reply) = message { reply.granted } else { nil }
        }
        let firstReply: String = replies.first.map { $0 ? "a grant" : "a refusal" } ?? "no reply"
        try require(
          replies == [expected], .convention(.preVote),
          """
          S3, whose log ends at 2.2, received a PreVote from S1, whose log ends at \(last). Expected the reply to be \
          \(expected ? "a grant" : "a refusal"), but got \(replies.count > 1 ? "\(replies.count) replies" : firstReply).
          """)
      }

      try expectIgnoresConfiguration()
    }
  }

  /// Checks that a server supports a candidate regardless of its own configuration, which may be out of date.
  private func expectIgnoresConfiguration() throws {
    let last = at(1, 3)
    let requests: [Message] = [
      .preVote(PreVote(term: 2, number: 1, last: last)), .requestVote(RequestVote(term: 2, last: last)),
      .requestVoteInTransfer(RequestVote(term: 2, last: last)),
    ]
    // The candidate, S1, is unknown or a learner. Then the voter, S3, is a learner or has been removed.
    let configurations = [
      voters([2, 3, 4]), voters([2, 3, 4], learners: [1]), voters([1, 2, 4], learners: [3]), voters([1, 2, 4]),
    ]
    for configuration in configurations {
      let disk = DiskImage(
        savedState: PersistentState(term: 1, entries: [Entry(term: 1, .configuration(configuration))]))
      for request in requests {
        var server = try lab.start(3, in: .none, from: disk).server
        if server.membership?.isSticky == true { _ = server.timerFired(Timer("stickiness")) }
        let isGranted = server.receive(request, from: 1).contains { effect in
          switch effect {
          case .send(.preVoteReply(let reply), _): reply.granted
          case .send(.requestVoteReply(let reply), _): reply.granted
          default: false
          }
        }
        try require(
          isGranted, .progress(request.kind == .preVote ? .preVote : .voteRule),
          """
          S3 has the configuration \(configuration). S1, whose longer log may contain a newer configuration, sent it \
          \(request.kind.withArticle). Expected S3 to grant it, but it did not.
          """, advice: "A vote or PreVote depends on terms and logs, not on the voter's configuration.")
      }
    }
  }

  @Test("An election starts only when majorities of both C_old and C_new grant the PreVote", .graded("§6, thesis §9.6"))
  func quorum() {
    lab.examine(servers: 5, absent: [1, 2, 3, 4, 5]) { cluster in
      let joint = Entry(term: 1, .configuration(Configuration(groups: [[1, 2, 3], [3, 4, 5]])))
      cluster.world { $0.setDisk(DiskImage(savedState: PersistentState(term: 1, entries: [joint])), of: 3) }
      try cluster.start(3)
      try cluster.fire(.election, of: 3)

      for (voter, isGranted) in [(1, true), (2, true), (4, false), (5, true)] as [(ServerID, Bool)] {
        let envelope = cluster.inFlight(.preVote).first { $0.receiver == voter }
        guard case .preVote(let request)? = envelope?.message else {
          throw Violation(
            .convention(.preVote),
            "Expected S3 to send \(voter) a PreVote when its election timer expired, but it did not.")
        }
        try cluster.inject(.preVoteReply(request.reply(granted: isGranted, in: 1)), from: voter, to: 3)
        try require(
          cluster.term(3) == (voter == 5 ? 2 : 1), .convention(.preVote),
          """
          S3 has a joint configuration of {S1, S2, S3} and {S3, S4, S5}. S1 and S2 grant its PreVote, S4 refuses, and \
          then S5 grants it. Expected S3 to move from term 1 to term 2 exactly at S5's reply, but after \(voter)'s \
          reply it is in term \(cluster.term(3)).
          """)
      }
    }

    // Repeat this for every partition of several configurations with learners.
    examineEveryPartition { cluster, side in
      // `side` is the part of the cluster that the leader can still reach.
      let term = cluster.term(side.leader)
      try cluster.restart(side.leader)
      if side.isQuorum {
        try cluster.awaitLeader(of: side.servers)
        return
      }
      try cluster.run(for: electionTimeout * 3)
      try require(
        side.servers.allSatisfy { cluster.term($0) == term }, .convention(.preVote),
        """
        \(side), which is not a quorum. Expected these servers to stay in term \(term) after \(side.leader) restarted, \
        but \(cluster.summary(of: side.servers)).
        """)
    }
  }

  @Test("Starting a PreVote round does not clear the server's vote", .graded("canonical/raft 98d8f51"))
  func vote() {
    lab.examine(servers: 3, link: .fifo, covering: .preVote) { cluster in
      // S1 and S2 are candidates in term 1. S3 votes for S1 and starts a PreVote round before S2's request arrives.
      try cluster.fire(.election, of: 1)
      try cluster.fire(.election, of: 2)
      for candidate: ServerID in [1, 2] { try cluster.exchangePreVote(from: candidate, to: 3) }
      try cluster.deliver(.requestVote, from: 1, to: 3)
      try cluster.fire(.election, of: 3)
      let step = try cluster.deliver(.requestVote, from: 2, to: 3)
      try cluster.expectVote(
        false, in: step, by: .oneVote,
        """
        S3 voted for S1 in term 1 and then started a PreVote round. Expected it to refuse S2's RequestVote for term 1, \
        but it \(step.voteOutcome).
        """)
    }
  }

  @Test(
    "A crashed leader is replaced within three terms", .graded("Thesis §9.6"), arguments: [3, 5])
  func reelection(servers: Int) {
    // A server must keep retrying, however many of its PreVotes are lost.
    lab.examine(servers: servers) { cluster in
      try cluster.runWhileDropping(.preVote)
      try cluster.awaitLeader(within: .seconds(30))
    }

    lab.examine(servers: servers, seeds: 10, covering: .crash) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let term = cluster.term(leader)
      try cluster.crash(leader)
      try cluster.awaitLeader(within: .seconds(2))
      let termCount = cluster.term(cluster.leader ?? leader).number - term.number
      try require(
        termCount <= 3, .convention(.liveness),
        "The leader of term \(term) crashed. Expected a new leader within 3 terms, but it took \(termCount).")
    }
  }

  @Test("A pre-candidate in an old term learns the newer term and is elected", .graded("Thesis §9.6, §5.1"))
  func oldTerm() {
    lab.examine(servers: 3, absent: [3], link: .fifo, covering: .preVote) { cluster in
      // Only S1 can be elected, because its log is longer, but S2 is four terms ahead.
      try cluster.inject(cluster.appendRequest(entries([1]), after: .origin, term: 1), from: 3, to: 1)
      try cluster.inject(cluster.voteRequest(term: 5, last: .origin), from: 3, to: 2)
      let isElected = try cluster.run(until: { $0.leads(1) }, within: .seconds(2))
      try require(
        isElected, .progress(.preVote),
        """
        S1 is in term 1 and has an entry that S2 lacks. S2 is in term 5. Expected S1 to become leader within two \
        seconds, but the state is: \(cluster.summary(of: [1, 2])).
        """,
        advice: "When you refuse a PreVote, reply with your own term so that the sender can adopt it.")
    }
  }

  @Test("A pre-candidate that cannot win does not delay other candidates", .graded("hashicorp/raft #609"))
  func impatience() {
    lab.examine(servers: 3, seeds: 5, covering: .preVote) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let laggingFollower = ServerID(leader.number % 3 + 1)
      let otherFollower = ServerID((leader.number + 1) % 3 + 1)

      cluster.isolate(laggingFollower)
      try cluster.commit(command("missing"), by: [leader, otherFollower])

      // The lagging server keeps starting PreVote rounds, but only the other follower can be elected.
      cluster.reconnect()
      cluster.world { $0.cut(from: [leader], to: [laggingFollower]) }
      try cluster.run(for: .milliseconds(200))
      try cluster.crash(leader)

      let isElected = try cluster.run(until: { $0.leads(otherFollower) }, within: .seconds(2))
      try require(
        isElected, .progress(.liveness),
        """
        The leader \(leader) crashed. \(laggingFollower) lacks an entry and keeps sending PreVotes. Expected \
        \(otherFollower) to become leader within two seconds, but the state is: \(cluster.summary(of: cluster.running)).
        """,
        advice: "A PreVote must not restart the receiver's election timer or make the receiver sticky.")
    }
  }
}
