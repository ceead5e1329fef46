import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

/// Tests how a server handles a message from a term other than its own. Above all, a higher term makes it a follower
/// (§5.1).
///
/// LeaderElectionLab.swift explains the test harness and the categories of failures.
@Suite("Newer terms")
struct NewerTerms {
  private static let kinds: [Message.Kind] = [.requestVote, .requestVoteReply, .appendEntries, .appendEntriesReply]

  /// Returns a message of the given kind. If it is a reply, it is a refusal.
  private func message(_ kind: Message.Kind, term: Term) -> Message {
    switch kind {
    case .requestVote: .requestVote(RequestVote(term: term, last: .origin))
    case .requestVoteReply: .requestVoteReply(RequestVote.Reply(term: term, granted: false))
    case .appendEntries: .appendEntries(AppendEntries(term: term, previous: .origin, commitIndex: .zero))
    default: .appendEntriesReply(AppendEntries.Reply(term: term, outcome: .refused))
    }
  }

  /// Checks that the server also handles the message normally after adopting its term. A step's `vote` is the
  /// RequestVote reply that the server sent.
  private func expectReply(in step: Step, to kind: Message.Kind) throws {
    if kind == .requestVote {
      try require(
        step.vote?.granted == true, .progress(.voteRule),
        "Expected \(step.server) to vote for S3, since it has not voted in the new term, but it \(step.voteOutcome).")
    }
    if kind == .appendEntries {
      try require(
        step.after?.role == .follower(of: 3), .progress(.roles),
        "Expected \(step.server) to follow S3 after a heartbeat from S3 with a higher term, but it did not.")
      try lab.conventions.require(
        step.appendEntriesReply?.outcome == .matched(through: 0), .convention(.roles),
        """
        Expected \(step.server) to answer its leader's heartbeat with "matched through 0", but got \
        \(step.appendEntriesReply?.outcome.description ?? "no reply").
        """,
        advice: "Check how a server replies to a heartbeat from the current leader.")
    }
  }

  @Test(
    "A leader steps down on any message with a higher term", .graded("§5.1"), arguments: kinds)
  func leader(kind: Message.Kind) {
    lab.examine(servers: 3) { cluster in
      try cluster.elect(1, with: [2, 3])
      let step = try cluster.inject(message(kind, term: 5), from: 3, to: 1)
      if kind == .requestVote, try cluster.isIgnoredByStickyLeader(step) { return }
      try require(
        !cluster.leads(1) && cluster.term(1) == 5, .progress(.termRule),
        """
        Expected S1, the leader of term 1, to step down and adopt term 5 from \(kind.withArticle), but \
        \(cluster.summary(of: [1])).
        """)
      try expectReply(in: step, to: kind)
    }
  }

  @Test("Candidates and followers adopt a higher term as followers", .graded("§5.1"), arguments: kinds)
  func others(kind: Message.Kind) {
    lab.enforcing(.termRule, .currentTerm, .roles, .voteRule, .replication, .logMatching).examine(servers: 3) {
      cluster in
      try cluster.campaign(1)
      // S1 is a candidate, and S2 is a follower.
      for (id, term): (ServerID, Term) in [(1, 5), (2, 6)] {
        let step = try cluster.inject(message(kind, term: term), from: 3, to: id)
        try expectReply(in: step, to: kind)
        let context = "\(id) received \(kind.withArticle) from term \(term)"
        try require(
          cluster.term(id) == term, .progress(.termRule),
          "\(context). Expected it to adopt that term, but it is in term \(cluster.term(id)).")
        if case .follower = cluster.role(id) { continue }
        throw Violation(
          .progress(.termRule), "\(context). Expected it to become a follower, but \(cluster.summary(of: [id])).")
      }
    }
  }

  @Test("A candidate follows the leader of its own term", .graded("§5.2"))
  func candidate() {
    lab.enforcing(.roles, .oneVote).examine(servers: 3, seeds: 5) { cluster in
      try cluster.campaign(3)
      cluster.dropAll()
      try cluster.elect(1, with: [2])

      let step = try cluster.deliver(.appendEntries, from: 1, to: 3)
      try require(
        cluster.follows(3, 1), .progress(.roles),
        """
        Expected S3, a candidate in term 1, to follow S1 after a heartbeat from that term, but \
        \(cluster.summary(of: [3])).
        """)
      try cluster.conventions.require(
        step.arms(.election), .convention(.electionTimer),
        "Expected S3 to restart its election timer on a heartbeat from the current leader, but it did not.")
      try cluster.expectNoElection(for: .seconds(2))
    }
  }

  @Test("A candidate does not follow a leader from an older term", .graded("§5.2"))
  func formerLeader() {
    lab.enforcing(.staleTerm, .currentTerm).examine(servers: 3, absent: [2, 3]) { cluster in
      for _ in 1...3 { try cluster.campaign(1) }
      let step = try cluster.inject(cluster.heartbeat(term: 2), from: 2, to: 1)
      try require(
        cluster.role(1) == .candidate(votes: [1]), .convention(.staleTerm),
        "Expected S1 to remain a candidate in term 3 after a heartbeat from term 2, but \(cluster.summary(of: [1])).")
      try require(
        step.appendEntriesReply?.term == 3,
        step.appendEntriesReply == nil ? .convention(.staleTerm) : .convention(.currentTerm),
        """
        Expected S1 to reply to the stale leader with term 3, but got \
        \(step.appendEntriesReply.map { "term \($0.term)" } ?? "no reply").
        """)
    }
  }

  @Test("A leader refuses a delayed vote request from its own term and remains the leader", .graded("§5.2"))
  func lateCandidate() {
    lab.examine(servers: 3) { cluster in
      try cluster.campaign(2)
      let delayedRequest = try cluster.intercept(.requestVote, from: 2, to: 1)
      cluster.dropAll()
      try cluster.elect(1, with: [3])

      let step = try cluster.deliver(delayedRequest)
      try require(
        cluster.leads(1), .convention(.stability),
        "Expected S1 to remain the leader after a delayed vote request from its own term, but it stepped down.")
      if try cluster.isIgnoredByStickyLeader(step) { return }
      guard let reply = step.vote else {
        throw Violation(
          .convention(.voteRule), "Expected S1, the leader, to refuse S2's vote request, but it sent no reply.")
      }
      try require(
        !reply.granted, .safety(.oneVote),
        "Expected S1 to refuse S2 because it voted for itself in term 1, but it granted the vote.")
    }
  }

  @Test(
    "A follower ignores unrelated timers, and adopts the term of a later lesson's message",
    .graded("§5.1"))
  func laterLessons() {
    lab.examine(servers: 3, absent: [2, 3]) { cluster in
      try cluster.inject(cluster.heartbeat(term: 2), from: 2, to: 1)
      try expectSnapshotChangesOnlyTerm(&cluster)
      try expectUnrelatedTimersAreIgnored(cluster)
    }
  }

  /// Sends InstallSnapshot from an older, the same and a newer term to S1, which is a follower in term 2.
  private func expectSnapshotChangesOnlyTerm(_ cluster: inout Cluster) throws {
    let metadata = SnapshotMetadata(last: .origin, configuration: cluster.simulation.configuration)
    for term: Term in [1, 2, 4] {
      let chunk = InstallSnapshot(term: term, snapshot: metadata, offset: 0, data: [], isLast: true)
      let step = try cluster.inject(.installSnapshot(chunk), from: 2, to: 1)
      // A server from lab 4 or later handles the snapshot.
      let isHandled = step.sent.map(\.message.kind) == [.installSnapshotReply]
      try require(
        step.sent.isEmpty || isHandled, .convention(.roles),
        """
        Expected S1 to send no messages in response to InstallSnapshot, which this lesson ignores, but it sent \
        \(step.sent.count).
        """)
      try require(
        cluster.term(1) == max(2, term), term > 2 ? .convention(.termRule) : .convention(.roles),
        """
        S1 was in term 2 and received InstallSnapshot from term \(term). Expected it to be in term \(max(2, term)), \
        but it is in term \(cluster.term(1)).
        """)
      try require(
        [.follower(of: 2), .follower(of: nil)].contains(cluster.role(1)), .convention(.roles),
        "Expected S1 to remain a follower after InstallSnapshot, but it changed its role or its leader.")
      try require(
        term > 2 || isHandled || !step.arms(.election), .convention(.electionTimer),
        "Expected S1 to ignore InstallSnapshot in this lesson, but it restarted its election timer.")
    }
  }

  /// Fires timers that a follower never arms on a copy of follower S1.
  private func expectUnrelatedTimersAreIgnored(_ cluster: Cluster) throws {
    var server = try #require(cluster.simulation.server(1))
    let original = server
    for timer in [Timer("of a later lesson"), .heartbeat] {
      let effects = server.timerFired(timer)
      let context = "The \"\(timer)\" timer expired on follower S1"
      try require(effects.isEmpty, .convention(.roles), "\(context). Expected no effects, but got \(effects.count).")
      try require(
        server.status == original.status && server.persistent == original.persistent, .convention(.roles),
        "\(context). Expected its state to stay the same, but it changed.")
    }
  }

  @Test("A reply echoes the number of its request", .graded("Figure 2, AppendEntries RPC"))
  func echoesNumber() {
    lab.examine(servers: 3, absent: [2, 3]) { cluster in
      for (number, term): (RequestNumber, Term) in [(7, 2), (0, 2), (9, 1)] {
        let step = try cluster.inject(cluster.heartbeat(term: term, number: number), from: 2, to: 1)
        // A server may drop the stale request from term 1 without a reply.
        guard step.appendEntriesReply != nil || term == 2 else { continue }
        try require(
          step.appendEntriesReply != nil, .progress(.roles),
          "Expected S1 to reply to an AppendEntries request, but it sent no reply.",
          advice: "Check that every path through the handler sends a reply.")
        try require(
          step.appendEntriesReply?.number == number, .convention(.requestNumbers),
          """
          Expected S1's reply to echo request number \(number), but got \
          \(step.appendEntriesReply.map { "\($0.number)" } ?? "none").
          """)
      }
    }
  }

  @Test("A stale leader steps down within one round trip of being reconnected", .graded("§5.1"))
  func partitionedLeader() {
    lab.examine(servers: 3, seeds: 5, covering: .partition) { cluster in
      let oldLeader = try cluster.awaitLeader()
      let others = cluster.servers.subtracting([oldLeader])
      cluster.isolate(oldLeader)
      let newLeader = try cluster.awaitLeader(of: others)

      // The new leader's messages are still blocked, so the old leader can learn the new term only from a reply.
      let follower = others.subtracting([newLeader])
      cluster.world { world in
        world.reconnect(from: [oldLeader], to: others)
        world.reconnect(from: follower, to: [oldLeader])
      }
      // This allows for one heartbeat interval of 50 ms and one round trip.
      try cluster.run(for: .milliseconds(65))
      try require(
        !cluster.leads(oldLeader), .convention(.termRule),
        """
        Expected the stale leader \(oldLeader) to step down within 65 ms of reconnecting to a server with a higher \
        term, but it is still the leader.
        """,
        advice: "Check that servers reply to a stale heartbeat with their own term, and that the leader adopts it.")
    }
  }
}

extension CheckedCluster {
  /// Whether the leader S1 ignored a vote request because of leader stickiness (§6), which servers have from lab 5 on.
  /// If a server does not report `isSticky`, this checks whether a heartbeat makes a follower arm its stickiness timer.
  fileprivate func isIgnoredByStickyLeader(_ step: Step) throws -> Bool {
    guard leads(1), step.sent.isEmpty else { return false }
    if simulation.server(1)?.membership?.isSticky == true { return true }
    var copy = self
    return try copy.inject(heartbeat(term: term(1)), from: 1, to: 3).arms(Timer("stickiness"))
  }
}
