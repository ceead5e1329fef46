import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests leadership transfer (thesis §3.10), in which the leader sends TimeoutNow to make the target start an election.
@Suite("Leadership transfer")
struct Transfers {
  /// Requests a transfer and checks that the leader accepts it.
  private func startTransfer(to target: ServerID?, at leader: ServerID, _ cluster: inout Cluster) throws {
    let answer = try cluster.transferLeadership(to: target, at: leader)
    guard case .accepted(let chosenTarget)? = answer, target == nil || target == chosenTarget else {
      throw Violation(
        .progress(.leadershipTransfer),
        """
        Expected the leader, \(leader), to accept a transfer to \(target?.description ?? "the best server"), but got \
        the answer "\(answer?.description ?? "nothing")".
        """)
    }
  }

  /// Drops every TimeoutNow until the leader accepts a command again.
  private func awaitAbort(at leader: ServerID, _ cluster: inout Cluster) throws {
    for _ in 1...10 {
      let end = cluster.now + electionTimeout
      repeat { cluster.drop(.timeoutNow) } while try cluster.step(until: end) != nil
      if case .accepted? = try cluster.propose(command("again"), to: cluster.leader ?? leader) { return }
    }
    throw Violation(
      .progress(.leadershipTransfer),
      "Expected \(leader) to abort the failed transfer, but it accepted no command for ten election timeouts.")
  }

  /// Checks the outcome that was reported for the latest transfer.
  private func expectOutcome(_ expected: TransferOutcome, _ cluster: Cluster) throws {
    let outcome = cluster.simulation.world.transferOutcomes.last
    try cluster.conventions.require(
      outcome == expected, .convention(.leadershipTransfer),
      "Expected the last transfer outcome to be \"\(expected)\", but it is \"\(outcome?.description ?? "none")\".")
  }

  @Test(
    "Leadership can be transferred to any voter without an election timeout", .graded("Thesis §3.10"),
    arguments: [2, 3, 5])
  func around(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .timeoutNow) { cluster in
      try cluster.awaitReadyLeader()
      for target in cluster.servers {
        let leader = try cluster.awaitReadyLeader()
        guard target != leader else { continue }
        let term = cluster.term(leader)
        try startTransfer(to: target, at: leader, &cluster)
        _ = try cluster.run(until: { $0.leads(target) }, within: .milliseconds(100))
        try cluster.expectLeader(
          target, in: term.next, .convention(.leadershipTransfer),
          "\(leader) started a transfer to \(target), which has 100 ms to take over")
        try cluster.run(for: .milliseconds(20))
        try expectOutcome(.steppedDown(for: target), cluster)
        try cluster.commit(command("of \(target)"))
      }
    }
    if servers == 5 { examineTransfersWithinPartitions() }
  }

  /// If the leader's side of a partition is a quorum, leadership can be transferred to any voter on that side.
  private func examineTransfersWithinPartitions() {
    examineEveryPartition { cluster, side in
      guard side.isQuorum else { return }
      // If the configuration is joint, let the change finish.
      try cluster.run(for: .milliseconds(200))
      let reachableVoters = cluster.committedConfiguration.voters.intersection(side.servers)
      for target in reachableVoters.subtracting([side.leader]) {
        try cluster.runOnCopy { cluster in
          let term = cluster.term(side.leader)
          try startTransfer(to: target, at: side.leader, &cluster)
          _ = try cluster.run(until: { $0.leads(target) }, within: .milliseconds(100))
          try cluster.expectLeader(
            target, in: term.next, .convention(.leadershipTransfer),
            "\(side). It started a transfer to \(target), which has 100 ms to take over")
        }
      }
    }
  }

  @Test("A transfer without a target chooses the most up-to-date responsive voter", .graded("Thesis §3.10"))
  func best() {
    lab.examine(servers: 5, seeds: 5, covering: .timeoutNow, .crash) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.run(for: .milliseconds(100))
      // Crash the first follower, which has the whole log.
      let firstFollower: ServerID = leader == 1 ? 2 : 1
      try cluster.crash(firstFollower)
      try cluster.run(for: .seconds(1))

      let term = cluster.term(leader)
      try startTransfer(to: nil, at: leader, &cluster)
      let isDone = try cluster.run(until: { $0.leader != leader && $0.leader != nil }, within: .milliseconds(100))
      try require(
        isDone && cluster.term(cluster.leader ?? leader) == term.next, .convention(.leadershipTransfer),
        """
        \(leader) started a transfer without a target while \(firstFollower) was down. Expected another server to \
        become the leader of term \(term.next) within 100 ms, but the state is: \(cluster.summary(of: cluster.running)).
        """)
    }

    lab.examine(servers: 3, link: .fifo) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      try cluster.accept(command("new"), by: 1)
      try cluster.replicate(from: 1, to: [3])
      cluster.dropAll()

      // Start a new CheckQuorum period. Replies from the previous period must still count.
      try cluster.fireIfArmed(Timer("quorum check"), of: 1)
      let answer = try cluster.transferLeadership(to: nil, at: 1)
      try require(
        answer == .accepted(to: 3), .convention(.leadershipTransfer),
        """
        Expected S1 to choose S3 as its successor, because S3 has the whole log and S2 lacks an entry, but got the \
        answer "\(answer?.description ?? "nothing")".
        """,
        advice:
          "Choose the voter with the highest match index that replied in this CheckQuorum period or the last one.")
    }
  }

  @Test("A lagging target catches up first, and no command is lost", .graded("hashicorp/raft #581"))
  func underLoad() {
    let smallBatches = Settings(
      replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 5), window: 1))
    lab.examine(servers: 3, seeds: 5, settings: smallBatches, covering: .timeoutNow) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let target = ServerID(leader.number % 3 + 1)
      let term = cluster.term(leader)
      cluster.isolate(target)
      var lastAccepted = LogPosition.origin
      for number in 1...100 { lastAccepted = try cluster.accept(command(number), by: leader) }
      try cluster.run(for: .milliseconds(100))
      cluster.reconnect()

      try startTransfer(to: target, at: leader, &cluster)
      let answer = try cluster.propose(command("too late"), to: leader)
      try require(
        answer == .postponed(.leadershipTransfer(to: target)), .convention(.leadershipTransfer),
        """
        Expected \(leader) to postpone a command during the transfer to \(target), but got the answer \
        "\(answer?.description ?? "nothing")".
        """)

      _ = try cluster.run(until: { $0.leads(target) }, within: electionTimeout)
      try cluster.expectLeader(
        target, in: term.next, .convention(.leadershipTransfer),
        "A transfer to \(target) started while \(target) was 100 entries behind")
      try cluster.run(for: .milliseconds(200))
      try cluster.awaitApplied(lastAccepted)
    }
  }

  @Test("A transfer to a crashed server is aborted, and the leader continues", .graded("Thesis §3.10"))
  func down() {
    lab.enforcing(.leadershipTransfer).examine(servers: 3, seeds: 3, covering: .crash) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let target = ServerID(leader.number % 3 + 1)
      let term = cluster.term(leader)
      try cluster.crash(target)
      try startTransfer(to: target, at: leader, &cluster)

      // On a copy of the cluster, check that the transfer is aborted at all, and that a second one is too.
      var copy = cluster
      try awaitAbort(at: leader, &copy)
      try copy.transferLeadership(to: target, at: leader)
      try awaitAbort(at: leader, &copy)

      // On the original, check when it is aborted.
      try cluster.run(for: electionTimeout - .milliseconds(1))
      try require(
        cluster.simulation.world.transferOutcomes.isEmpty, .convention(.leadershipTransfer),
        """
        Expected the transfer to \(target), which is down, to time out after the maximum election timeout, but it \
        ended earlier.
        """
      )

      try cluster.run(for: .milliseconds(2))
      try expectOutcome(.givenUp(target), cluster)
      try cluster.expectLeader(
        leader, in: term, .convention(.leadershipTransfer),
        "The transfer to \(target) was aborted because that server is down")
      try cluster.accept(command("again"), by: leader)

      // The leader accepts another transfer after aborting the first.
      try startTransfer(to: ServerID(target.number % 3 + 1), at: leader, &cluster)
      _ = try cluster.run(until: { $0.leader != leader && $0.leader != nil }, within: .milliseconds(100))
      try cluster.start(target)
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"))

      // A leader that loses its quorum during a transfer steps down in its own term, and must report that too.
      let lastLeader = try cluster.awaitReadyLeader()
      let lastTarget = ServerID(lastLeader.number % 3 + 1)
      cluster.isolate(lastLeader)
      cluster.dropAll()
      try startTransfer(to: lastTarget, at: lastLeader, &cluster)
      for _ in 1...2 where cluster.leads(lastLeader) { try cluster.fireIfArmed(Timer("quorum check"), of: lastLeader) }
      guard try cluster.reached(!cluster.leads(lastLeader), "\(lastLeader) to step down") else { return }
      try expectOutcome(.steppedDown(for: lastTarget), cluster)
    }
  }

  @Test("The leader resends a lost TimeoutNow", .graded("Thesis §3.10"))
  func lostRequest() {
    lab.examine(servers: 3, link: .fifo, covering: .lostMessage, .timeoutNow) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))

      try startTransfer(to: 2, at: 1, &cluster)
      try cluster.fire(.heartbeat, of: 1)
      let timeoutNowCount = cluster.inFlight(.timeoutNow).count
      try cluster.replicate(from: 1, to: [3])
      try require(
        cluster.inFlight(.timeoutNow).count == timeoutNowCount, .convention(.leadershipTransfer),
        "Expected S1 not to resend TimeoutNow to the target, S2, when S3 replied to a heartbeat, but it did.")

      cluster.drop(.timeoutNow)
      _ = try cluster.run(until: { $0.leads(2) }, within: .milliseconds(100))
      try cluster.expectLeader(2, in: 2, .convention(.leadershipTransfer), "S1's first TimeoutNow to S2 was dropped")

      // If every TimeoutNow is lost, the transfer is aborted, although the target keeps replying.
      try cluster.run(for: .milliseconds(100))
      try startTransfer(to: 3, at: 2, &cluster)
      try awaitAbort(at: 2, &cluster)
      try expectOutcome(.givenUp(3), cluster)
    }
    examineUnderFaults(.leadershipTransfer, seeds: 4)
  }

  @Test("TimeoutNow is accepted only from the leader of the current term", .graded("Thesis §3.10"))
  func lateRequest() {
    lab.examine(servers: 3, link: .fifo, covering: .timeoutNow) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      try startTransfer(to: 2, at: 1, &cluster)
      _ = try cluster.run(until: { !$0.inFlight(.timeoutNow).isEmpty }, within: electionTimeout)
      let request = try cluster.intercept(.timeoutNow, from: 1, to: 2)
      try cluster.deliver(request)
      try cluster.run(for: .milliseconds(100))

      for (sender, receiver) in [(1, 2), (1, 3), (3, 1)] as [(ServerID, ServerID)] {
        try cluster.inject(request.message, from: sender, to: receiver)
        // No correct server sends this, so only the reference solution has to ignore it.
        if cluster.conventions == .all {
          try cluster.inject(.timeoutNow(TimeoutNow(term: 2)), from: sender, to: receiver)
        }
        try cluster.run(for: .milliseconds(50))
        try cluster.expectLeader(
          2, in: 2, .convention(.leadershipTransfer),
          "\(receiver) received TimeoutNow from \(sender), which is not the leader"
        )
      }
    }
  }

  @Test("Leadership can be transferred back and forth within one election timeout", .graded("Thesis §3.10"))
  func toAndFro() {
    lab.examine(servers: 3, link: .fifo, covering: .timeoutNow) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      for (leader, target) in [(1, 2), (2, 1)] as [(ServerID, ServerID)] {
        try startTransfer(to: target, at: leader, &cluster)
        try cluster.run(for: .milliseconds(50))
        _ = try cluster.run(until: { $0.leads(target) }, within: electionTimeout)
        try cluster.awaitReadyLeader()
      }

      try cluster.inject(.timeoutNow(TimeoutNow(term: 1)), from: 1, to: 2)
      try cluster.expectLeader(
        1, in: 3, .convention(.leadershipTransfer), "S2 received a duplicate of S1's TimeoutNow from term 1")
      try cluster.run(for: .milliseconds(100))

      // The timer from S1's first transfer is still armed. It must not abort this transfer.
      try cluster.crash(3)
      try startTransfer(to: 3, at: 1, &cluster)
      let outcomes = cluster.simulation.world.transferOutcomes
      try cluster.run(for: .milliseconds(140))
      try require(
        cluster.simulation.world.transferOutcomes == outcomes, .convention(.leadershipTransfer),
        """
        S1 started a transfer to S3 140 ms ago, and the timeout is 300 ms. Expected that transfer to still be in \
        progress, with no outcome reported since S2's earlier transfer to S1, but the last outcome is \
        "\(cluster.simulation.world.transferOutcomes.last?.description ?? "none")".
        """)
    }
  }

  @Test("An impossible transfer is refused with the right reason", .graded("Thesis §3.10"))
  func refusals() {
    lab.examine(servers: 4, voters: [1, 2, 3], link: .fifo) { cluster in
      func expectTransfer(to target: ServerID?, at id: ServerID, answers expected: TransferAnswer) throws {
        let answer = try cluster.transferLeadership(to: target, at: id)
        try require(
          answer == expected, .convention(.leadershipTransfer),
          """
          \(id) was asked to transfer leadership to \(target?.description ?? "the best server"). Expected the answer \
          "\(expected)", but got "\(answer?.description ?? "nothing")".
          """,
          advice: "Check which reasons for refusing a transfer apply in this state, and which one takes precedence.")
      }

      // S4 has no configuration, so it must not vote. The simulator checks this when the request arrives.
      try cluster.inject(.requestVoteInTransfer(RequestVote(term: 1, last: at(1, 1))), from: 1, to: 4)
      try expectTransfer(to: 2, at: 1, answers: .refused(.notLeader(nil)))

      try cluster.elect(1, with: [2])
      cluster.dropAll()
      try expectTransfer(to: nil, at: 1, answers: .refused(.noCandidate))
      try cluster.run(for: .milliseconds(100))
      try expectTransfer(to: 2, at: 3, answers: .refused(.notLeader(1)))
      try expectTransfer(to: 1, at: 1, answers: .refused(.leadsAlready))
      try expectTransfer(to: 4, at: 1, answers: .refused(.notVoter(4)))

      try cluster.change(.add(4), at: 1)
      try expectTransfer(to: 2, at: 1, answers: .refused(.membershipChange))
      try cluster.run(for: .seconds(1))

      try cluster.crash(4)
      try expectTransfer(to: 4, at: 1, answers: .accepted(to: 4))
      try expectTransfer(to: 2, at: 1, answers: .refused(.anotherTransfer(to: 4)))

      let answer = try cluster.change(.remove(4), at: 1)
      try require(
        answer == .refused(.leadershipTransfer), .convention(.leadershipTransfer),
        """
        S1 was asked to remove S4 during a transfer to S4. Expected the answer \
        "\(ChangeAnswer.refused(.leadershipTransfer))", but got "\(answer?.description ?? "nothing")".
        """)
    }
  }
}
