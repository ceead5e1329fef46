import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

@Suite("Newer terms")
struct NewerTerms {
  private static let kinds: [Message.Kind] = [.requestVote, .requestVoteReply, .appendEntries, .appendEntriesReply]

  private func message(_ kind: Message.Kind, of term: Term) -> Message {
    switch kind {
    case .requestVote: .requestVote(RequestVote(term: term, last: .origin))
    case .requestVoteReply: .requestVoteReply(RequestVote.Reply(term: term, granted: false))
    case .appendEntries: .appendEntries(AppendEntries(term: term, previous: .origin, commitIndex: .zero))
    default: .appendEntriesReply(AppendEntries.Reply(term: term, outcome: .refused))
    }
  }

  /// After its term is adopted, the message is handled like every other one.
  private func expectReply(in step: Step, to kind: Message.Kind) throws {
    if kind == .requestVote {
      try require(
        step.vote?.granted == true, .voteRule,
        "\(step.server) has not voted in the newer term. Expected: it grants S3 its vote. It \(step.verdict).")
    }
    if kind == .appendEntries {
      try require(
        step.after?.role == .follower(of: 3), .roles,
        "\(step.server) receives a heartbeat of S3, which leads the newer term, and does not follow it.")
      try require(
        step.answer?.outcome == .matched(through: 0), .roles,
        """
        \(step.server) follows S3: expected a reply that matches through 0, got \
        \(step.answer?.outcome.description ?? "no reply").
        """,
        advice: "What does a server reply to a heartbeat of its leader?")
    }
  }

  @Test(
    "A leader that receives a newer term steps down, whatever the message is", .graded("§5.1"), arguments: kinds)
  func leader(kind: Message.Kind) {
    lab.examine(servers: 3) { cluster in
      try cluster.elect(1, with: [2, 3])
      let step = try cluster.hand(message(kind, of: 5), from: 3, to: 1)
      try require(
        !cluster.leads(1) && cluster.term(1) == 5, .termRule,
        "S1 led term 1 and received \(kind.withArticle) of term 5: \(cluster.summary(of: [1])).")
      try require(
        step.arms(.election), .liveness,
        "S1 stepped down, and its election timer does not run.",
        advice: Property.electionTimer.advice)
      try expectReply(in: step, to: kind)
    }
  }

  @Test("A candidate and a follower become followers in a newer term", .graded("§5.1"), arguments: kinds)
  func others(kind: Message.Kind) {
    lab.examine(servers: 3) { cluster in
      try cluster.campaign(1)
      for (id, term): (ServerID, Term) in [(1, 5), (2, 6)] {
        let step = try cluster.hand(message(kind, of: term), from: 3, to: id)
        try expectReply(in: step, to: kind)
        let received = "\(id) received \(kind.withArticle) of term \(term)"
        try require(cluster.term(id) == term, .termRule, "\(received): it is in term \(cluster.term(id)).")
        if case .follower = cluster.role(id) { continue }
        throw Violation(.termRule, "\(received): \(cluster.summary(of: [id])).")
      }
    }
  }

  @Test("A candidate follows the leader of its own term", .graded("§5.2"))
  func candidate() {
    lab.examine(servers: 3, seeds: 5) { cluster in
      try cluster.campaign(3)
      cluster.dropAll()
      try cluster.elect(1, with: [2])
      let step = try cluster.deliver(.appendEntries, from: 1, to: 3)
      try require(
        cluster.role(3) == .follower(of: 1), .roles,
        "S3 was a candidate of term 1 and received a heartbeat of its leader: \(cluster.summary(of: [3])).")
      try require(
        step.arms(.election), .electionTimer, "S3's leader sent a heartbeat: S3's election timer should restart.")
      try cluster.expectNoElection(for: .seconds(2))
    }
  }

  @Test("A candidate does not follow the leader of an older term", .graded("§5.2"))
  func formerLeader() {
    lab.examine(servers: 3, absent: [2, 3]) { cluster in
      for _ in 1...3 { try cluster.campaign(1) }
      let step = try cluster.hand(cluster.heartbeat(of: 2), from: 2, to: 1)
      try require(
        cluster.role(1) == .candidate(votes: [1]), .staleTerm,
        "S1 was a candidate of term 3 and received a heartbeat of term 2: \(cluster.summary(of: [1])).")
      try require(
        step.answer?.term == 3, step.answer == nil ? .staleTerm : .currentTerm,
        "Expected a reply of term 3 to the former leader, got \(step.answer.map { "term \($0.term)" } ?? "no reply").")
    }
  }

  @Test("A leader refuses a late candidate of its own term, and goes on leading", .graded("§5.2"))
  func lateCandidate() {
    lab.examine(servers: 3) { cluster in
      try cluster.campaign(2)
      let late = try cluster.intercept(.requestVote, from: 2, to: 1)
      cluster.dropAll()
      try cluster.elect(1, with: [3])
      let step = try cluster.deliver(late)
      try require(
        cluster.leads(1), .stability, "S1 led term 1, and stepped down for a late candidate of the same term.")
      guard let reply = step.vote else { throw Violation(.voteRule, "S1 leads, and does not reply to a candidate.") }
      try require(!reply.granted, .oneVote, "S1 voted for itself in term 1, and now grants S2 its vote.")
    }
  }

  @Test(
    "A follower ignores a heartbeat timer and timers of later lessons; of later lessons' messages only the term counts",
    .graded("§5.1"))
  func laterLessons() {
    lab.examine(servers: 3, absent: [2, 3]) { cluster in
      try cluster.hand(cluster.heartbeat(of: 2), from: 2, to: 1)
      let metadata = SnapshotMetadata(last: .origin, configuration: cluster.simulation.configuration)
      for term: Term in [1, 2, 4] {
        let chunk = InstallSnapshot(term: term, snapshot: metadata, offset: 0, data: [], isLast: true)
        let step = try cluster.hand(.installSnapshot(chunk), from: 2, to: 1)
        try require(
          step.sent.isEmpty, .roles,
          "S1 receives an InstallSnapshot, which this lesson ignores: expected no message, got \(step.sent.count).")
        try require(
          cluster.term(1) == max(2, term), term > 2 ? .termRule : .roles,
          """
          S1 was in term 2 and receives an InstallSnapshot of term \(term): expected term \(max(2, term)), got \
          \(cluster.term(1)).
          """)
        try require(
          term > 2 || !step.arms(.election), .electionTimer,
          "S1 receives an InstallSnapshot, which this lesson ignores. Expected: no timer restarts. One does.")
      }
      var server = try #require(cluster.simulation.server(1))
      let before = server
      for timer in [Timer("of a later lesson"), .heartbeat] {
        let effects = server.timerFired(timer)
        let story = "S1 is a follower, and its \"\(timer)\" timer runs out"
        try require(effects.isEmpty, .roles, "\(story): expected no effect, got \(effects.count).")
        try require(
          server.status == before.status && server.persistent == before.persistent, .roles,
          "\(story). Expected: its state stays as it is. It changes.")
      }
    }
  }

  @Test("A reply echoes the number of its request", .graded("Figure 2, AppendEntries RPC"))
  func echoesNumber() {
    lab.examine(servers: 3, absent: [2, 3]) { cluster in
      for (number, term): (RequestNumber, Term) in [(7, 2), (0, 2), (9, 1)] {
        let step = try cluster.hand(cluster.heartbeat(of: term, number: number), from: 2, to: 1)
        try require(
          step.answer != nil, .roles, "S1 receives an AppendEntries: expected a reply, got none.",
          advice: "Every request has a reply. Does each way through the handler send one?")
        try require(
          step.answer?.number == number, .requestNumbers,
          """
          S1 replies to request number \(number): the reply should have that number, and has \
          \(step.answer.map { "\($0.number)" } ?? "none").
          """)
      }
    }
  }

  @Test("A former leader steps down one round trip after its links are repaired", .graded("§5.1"))
  func partitionedLeader() {
    lab.examine(servers: 3, seeds: 5, covering: .partition) { cluster in
      let old = try cluster.awaitLeader()
      let others = cluster.servers.subtracting([old])
      cluster.isolate(old)
      let new = try cluster.awaitLeader(of: others)
      // Nothing arrives from the new leader: the old one can learn the newer term from a reply only.
      let third = others.subtracting([new])
      cluster.world { world in
        world.mend(from: [old], to: others)
        world.mend(from: third, to: [old])
      }
      try cluster.run(for: .milliseconds(65))
      try require(
        !cluster.leads(old), .termRule,
        """
        \(old) leads an older term, and has had a link to a server of a newer term for 65 ms. Expected: it has stepped \
        down. It still leads.
        """,
        advice: "Does its heartbeat receive a reply with the newer term, and is the term of a reply adopted?")
    }
  }
}
