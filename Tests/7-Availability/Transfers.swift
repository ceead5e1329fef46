import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: the leadership goes to another server on request (thesis §3.10).
@Suite("Leadership transfer")
struct Transfers {
  /// Requests a transfer that the leader has to accept.
  private func begin(to target: ServerID?, at leader: ServerID, _ cluster: inout Cluster) throws {
    let answer = try cluster.transferLeadership(to: target, at: leader)
    guard case .accepted(let found)? = answer, target ?? found == found else {
      throw Violation(
        .leadershipTransfer,
        """
        \(leader) leads, and is asked to hand over to \(target?.description ?? "the best server"). Expected: \
        accepted. It answers: \(answer?.description ?? "nothing").
        """)
    }
  }

  private func expectOutcome(_ expected: TransferOutcome, _ cluster: Cluster) throws {
    let found = cluster.simulation.world.transferOutcomes.last
    try require(
      found == expected, .leadershipTransfer,
      "Expected report: \"\(expected)\". The last one is \"\(found?.description ?? "none")\".")
  }

  @Test("Every server can be given the leadership, without a pause", .graded("Thesis §3.10"), arguments: [2, 3, 5])
  func around(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .timeoutNow) { cluster in
      try cluster.awaitReadiness()
      for target in cluster.servers {
        let leader = try cluster.awaitReadiness()
        guard target != leader else { continue }
        let term = cluster.term(leader)
        try begin(to: target, at: leader, &cluster)
        _ = try cluster.run(until: { $0.leads(target) }, within: .milliseconds(100))
        try cluster.expectStays(
          target, in: term.next, .leadershipTransfer, "\(leader) handed over to \(target) 100 ms ago")
        try cluster.run(for: .milliseconds(20))
        try expectOutcome(.steppedDown(for: target), cluster)
        try cluster.commit(command("of \(target)"))
      }
    }
  }

  @Test("Without a target the best server takes over", .graded("Thesis §3.10"))
  func best() {
    lab.examine(servers: 5, seeds: 5, covering: .timeoutNow, .crash) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.run(for: .milliseconds(100))
      // The first follower is down. It held the whole log.
      let first: ServerID = leader == 1 ? 2 : 1
      try cluster.crash(first)
      try cluster.run(for: .seconds(1))
      let term = cluster.term(leader)
      try begin(to: nil, at: leader, &cluster)
      let isDone = try cluster.run(until: { $0.leader != leader && $0.leader != nil }, within: .milliseconds(100))
      try require(
        isDone && cluster.term(cluster.leader ?? leader) == term.next, .leadershipTransfer,
        """
        \(first) is down, and \(leader) hands over to the best server. Expected: another one leads term \(term.next) \
        within 100 ms. It does not: \(cluster.summary(of: cluster.running)).
        """)
    }
    lab.examine(servers: 3, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      try cluster.accept(command("new"), by: 1)
      _ = try cluster.converse(1, with: 3)
      cluster.dropAll()
      // A period of CheckQuorum has just begun. The replies of the last one still count.
      try cluster.fire(Timer("quorum check"), of: 1)
      let answer = try cluster.transferLeadership(to: nil, at: 1)
      try require(
        answer == .accepted(to: 3), .leadershipTransfer,
        """
        S3 holds S1's whole log, and S2 lacks an entry. Expected: S3 is to lead. S1 answers: \
        \(answer?.description ?? "nothing").
        """,
        advice: "Which servers can be the successor, and which of them holds the most of the log?")
    }
  }

  @Test("A target that is behind catches up first, and no command is lost", .graded("hashicorp/raft #581"))
  func underLoad() {
    let small = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 5), window: 1))
    lab.examine(servers: 3, seeds: 5, settings: small, covering: .timeoutNow) { cluster in
      let leader = try cluster.awaitReadiness()
      let (target, term) = (ServerID(leader.number % 3 + 1), cluster.term(leader))
      cluster.isolate(target)
      var accepted = LogPosition.origin
      for number in 1...100 { accepted = try cluster.accept(command(number), by: leader) }
      try cluster.run(for: .milliseconds(100))
      cluster.reconnect()
      try begin(to: target, at: leader, &cluster)
      let answer = try cluster.propose(command("too late"), to: leader)
      try require(
        answer == .postponed(.leadershipTransfer(to: target)), .leadershipTransfer,
        """
        \(leader) hands over to \(target). Expected: a command is postponed. It answers: \
        \(answer?.description ?? "nothing").
        """)
      _ = try cluster.run(until: { $0.leads(target) }, within: electionTimeout)
      try cluster.expectStays(
        target, in: term.next, .leadershipTransfer, "\(target) lacked 100 entries, and was to lead")
      try cluster.run(for: .milliseconds(200))
      try cluster.awaitApplied(accepted)
    }
  }

  @Test("A target that is down is given up, and the leader leads on", .graded("Thesis §3.10"))
  func down() {
    lab.examine(servers: 3, seeds: 3, covering: .crash) { cluster in
      let leader = try cluster.awaitReadiness()
      let (target, term) = (ServerID(leader.number % 3 + 1), cluster.term(leader))
      try cluster.crash(target)
      try begin(to: target, at: leader, &cluster)
      try cluster.run(for: electionTimeout - .milliseconds(1))
      try require(
        cluster.simulation.world.transferOutcomes.isEmpty, .leadershipTransfer,
        """
        \(target) is down, and was to lead. Expected: it has an election timeout to take over. \
        It was given up earlier.
        """
      )
      try cluster.run(for: .milliseconds(2))
      try expectOutcome(.givenUp(target), cluster)
      try cluster.expectStays(leader, in: term, .leadershipTransfer, "\(target) is down, and was to lead")
      try cluster.accept(command("again"), by: leader)
      // The next transfer has a whole election timeout, too.
      try begin(to: ServerID(target.number % 3 + 1), at: leader, &cluster)
      _ = try cluster.run(until: { $0.leader != leader && $0.leader != nil }, within: .milliseconds(100))
      try cluster.start(target)
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"))
    }
  }

  @Test("The leader asks again if its request is lost", .graded("Thesis §3.10"))
  func lostRequest() {
    lab.examine(servers: 3, link: inOrder, covering: .lostMessage, .timeoutNow) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      try begin(to: 2, at: 1, &cluster)
      try cluster.fire(.heartbeat, of: 1)
      let before = cluster.inFlight(.timeoutNow).count
      try cluster.exchange(.appendEntries, from: 1, to: 3)
      try require(
        cluster.inFlight(.timeoutNow).count == before, .leadershipTransfer,
        "S2 was asked to start an election, and S3 replies to a heartbeat. Expected: S2 is not asked again. It is.")
      cluster.drop(.timeoutNow)
      _ = try cluster.run(until: { $0.leads(2) }, within: .milliseconds(100))
      try cluster.expectStays(2, in: 2, .leadershipTransfer, "S1's first TimeoutNow to S2 was lost")
    }
  }

  @Test("Only the leader of the present term can ask for an election", .graded("Thesis §3.10"))
  func lateRequest() {
    lab.examine(servers: 3, link: inOrder, covering: .timeoutNow) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      try begin(to: 2, at: 1, &cluster)
      let request = try cluster.intercept(.timeoutNow, from: 1, to: 2)
      try cluster.deliver(request)
      try cluster.run(for: .milliseconds(100))
      for (sender, receiver) in [(1, 2), (1, 3), (3, 1)] as [(ServerID, ServerID)] {
        try cluster.hand(request.message, from: sender, to: receiver)
        try cluster.hand(.timeoutNow(TimeoutNow(term: 2)), from: sender, to: receiver)
        try cluster.run(for: .milliseconds(50))
        try cluster.expectStays(
          2, in: 2, .leadershipTransfer, "S2 leads term 2. \(receiver) receives TimeoutNow of \(sender), which does not"
        )
      }
    }
  }

  @Test("The leadership goes to and fro within an election timeout", .graded("Thesis §3.10"))
  func toAndFro() {
    lab.examine(servers: 3, link: inOrder, covering: .timeoutNow) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      for (leader, target) in [(1, 2), (2, 1)] as [(ServerID, ServerID)] {
        try begin(to: target, at: leader, &cluster)
        try cluster.run(for: .milliseconds(50))
      }
      try cluster.hand(.timeoutNow(TimeoutNow(term: 1)), from: 1, to: 2)
      try cluster.expectStays(
        1, in: 3, .leadershipTransfer, "S1 leads term 3, and its TimeoutNow of term 1 arrives again")
      // S1's timer from its first transfer still runs. It must not end this one.
      try cluster.crash(3)
      try begin(to: 3, at: 1, &cluster)
      try cluster.run(for: .milliseconds(250))
      try require(
        cluster.simulation.world.transferOutcomes.last == .steppedDown(for: 1), .leadershipTransfer,
        """
        S1 asked S3 to lead 250 ms ago. Expected: S3 has 300 ms, so the last report is still that S2 stepped down for \
        S1. It is: \(cluster.simulation.world.transferOutcomes.last?.description ?? "none").
        """)
    }
  }

  @Test("What cannot be done is refused, with the reason", .graded("Thesis §3.10"))
  func refusals() {
    lab.examine(servers: 4, voters: [1, 2, 3], link: inOrder) { cluster in
      func expect(_ target: ServerID?, at id: ServerID, _ expected: TransferAnswer) throws {
        let answer = try cluster.transferLeadership(to: target, at: id)
        try require(
          answer == expected, .leadershipTransfer,
          """
          \(id) is asked to hand over to \(target?.description ?? "the best server"). Expected: \(expected). It \
          answers: \(answer?.description ?? "nothing").
          """,
          advice: "Which reasons to refuse a transfer apply at this moment, and which of them comes first?")
      }
      // S4 belongs to no cluster yet, and votes for no server. The rules are checked when the request arrives.
      try cluster.hand(.requestVoteInTransfer(RequestVote(term: 1, last: at(1, 1))), from: 1, to: 4)
      try expect(2, at: 1, .refused(.notLeader(nil)))
      try cluster.elect(1, with: [2])
      cluster.dropAll()
      try expect(nil, at: 1, .refused(.noCandidate))
      try cluster.run(for: .milliseconds(100))
      try expect(2, at: 3, .refused(.notLeader(1)))
      try expect(1, at: 1, .refused(.leadsAlready))
      try expect(4, at: 1, .refused(.notVoter(4)))
      try cluster.change(.add(4), at: 1)
      try expect(2, at: 1, .refused(.membershipChange))
      try cluster.run(for: .seconds(1))
      try cluster.crash(4)
      try expect(4, at: 1, .accepted(to: 4))
      try expect(2, at: 1, .refused(.anotherTransfer(to: 4)))
      let answer = try cluster.change(.remove(4), at: 1)
      try require(
        answer == .refused(.leadershipTransfer), .leadershipTransfer,
        """
        S1 hands over to S4, and is asked to remove it. Expected: \(ChangeAnswer.refused(.leadershipTransfer)). It \
        answers: \(answer?.description ?? "nothing").
        """)
    }
  }
}
