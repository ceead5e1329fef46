import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Tests how servers answer membership change requests.
@Suite("Requests")
struct Requests {
  /// Asks a server of the cluster for a change, and requires the expected answer.
  private func request(
    _ change: MembershipChange, at id: ServerID, in cluster: inout Cluster, expecting expected: ChangeAnswer
  ) throws {
    try expectAnswer(try cluster.change(change, at: id), expected, "\(id) was asked to \(change)")
  }

  /// Requires that `answer`, which server `id` gave when asked for `change`, is the expected one.
  private func expect(
    _ answer: ChangeAnswer, to change: MembershipChange, from id: ServerID, is expected: ChangeAnswer
  ) throws {
    try expectAnswer(answer, expected, "\(id) was asked to \(change)")
  }

  /// Starts a server whose persisted log contains `configuration`.
  private func startServer(
    _ id: ServerID, in configuration: Configuration
  ) throws -> Submitted<ReconfigurableServer> {
    let state = PersistentState(term: 1, entries: [Entry(term: 1, .configuration(configuration))])
    return try lab.start(id, in: .none, from: DiskImage(savedState: state)).server
  }

  @Test(
    "Only the leader accepts a change and starts replicating to the new server", .graded("§6"))
  func accepted() {
    lab.examineAlone {
      var leader = try startServer(1, in: voters([1]))
      if !leader.status.isLeader { _ = leader.timerFired(.election) }
      _ = leader.propose(command("first"))

      let (answer, effects) = leader.change(.add(2))
      try expect(answer, to: .add(2), from: 1, is: .accepted)
      try lab.conventions.require(
        leader.configuration == voters([1]), .convention(.changesComplete),
        "Expected S1's configuration to remain {S1} until S2 has caught up, but it is \(leader.configuration).")
      let isSent = (effects + leader.timerFired(.heartbeat)).contains {
        if case .send(.appendEntries, to: 2) = $0 { true } else { false }
      }
      try require(
        isSent, .progress(.changesComplete),
        "Expected S1 to send a heartbeat to S2, which is being added, but it did not.")

      let (secondAnswer, _) = leader.change(.add(3))
      try expect(secondAnswer, to: .add(3), from: 1, is: .refused(.anotherChange))

      var follower = try startServer(2, in: voters([1, 2]))
      let log = follower.persistent.entries
      let (followerAnswer, _) = follower.change(.add(3))
      try expect(followerAnswer, to: .add(3), from: 2, is: .refused(.notLeader(nil)))
      try require(
        follower.persistent.entries == log, .convention(.changesComplete),
        "Expected S2's log to be unchanged after it refused a change, but the log changed.",
        advice: "Validate the request before appending anything.")
    }
  }

  @Test("An invalid request is refused and has no effect", .graded("§6"))
  func nonsense() {
    // Random changes under random faults, with the conventions for membership changes enforced, including the order of
    // configurations (`.succession`) and who may start elections (`.candidacy`). Six seeds are too few to cover every
    // pair of a feature and a situation.
    durableLab.alwaysRunning(seeds: 3).enforcing(.changesComplete, .oneChange, .succession, .candidacy, .removedLeader)
      .examineMix(
        servers: 5, seeds: 6, coversPairs: false
      ) { cluster in
        try cluster.run(for: .seconds(5), mixing: [.propose, .compact, .change])
      }

    lab.examine(servers: 4, voters: [1, 2, 3], link: .fifo) { cluster in
      try request(.add(4), at: 2, in: &cluster, expecting: .refused(.notLeader(nil)))

      let leader = try cluster.awaitReadyLeader()
      let cases: [(MembershipChange, ChangeAnswer.Refusal)] = [
        (.add(2), .alreadyMember(2)), (.remove(4), .notMember(4)), (.replace(with: []), .noVoterLeft),
        (.replace(with: [1, 2, 3]), .unchanged),
      ]
      let log = cluster.log(leader)
      for (change, refusal) in cases {
        try request(change, at: leader, in: &cluster, expecting: .refused(refusal))
      }
      try require(
        cluster.log(leader) == log, .convention(.changesComplete),
        "Expected \(leader)'s log to be unchanged after it refused the requests, but the log changed.",
        advice: "Validate the request before appending anything.")

      let follower = ServerID(leader.number % 3 + 1)
      try request(.add(4), at: follower, in: &cluster, expecting: .refused(.notLeader(leader)))
    }
  }

  @Test(
    "A leader refuses changes until it has committed an entry from its term",
    .graded("Thesis §4.1, erratum of 2015"))
  func early() {
    // Without joint consensus, appending the configuration too early is unsafe, which the checkers detect.
    lab.examine(servers: 3, settings: singleServerChanges, link: .fifo) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.change(.remove(3), at: 1)
    }

    lab.examine(servers: 4, voters: [1, 2, 3], link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try request(.add(4), at: 1, in: &cluster, expecting: .refused(.tooEarly))
      try cluster.commitLog(of: 1, with: [2])
      try request(.add(4), at: 1, in: &cluster, expecting: .accepted)
    }
  }

  @Test("A second change is refused until the first is complete", .graded("§6"))
  func overlapping() {
    // Joint consensus is the default, and `singleServerChanges` selects the single-server method.
    for settings in [Settings(), singleServerChanges] {
      lab.examine(servers: 5, voters: [1, 2, 3], settings: settings, link: .fifo, covering: .committedConfiguration) {
        cluster in
        let leader = try cluster.awaitReadyLeader()
        try cluster.beginChange(.add(4), at: leader)
        for _ in 0..<200 where cluster.committedConfiguration != voters([1, 2, 3, 4]) {
          for change: MembershipChange in [.add(5), .remove(leader), .replace(with: [1, 2])] {
            try request(change, at: leader, in: &cluster, expecting: .refused(.anotherChange))
          }
          try cluster.run(for: .milliseconds(5))
        }
        try cluster.run(for: .milliseconds(100))
        try request(.add(5), at: leader, in: &cluster, expecting: .accepted)
        try cluster.run(for: .seconds(1))
        try cluster.expectWorkingCluster(voters: [1, 2, 3, 4, 5])
      }
    }
  }

  @Test("A leader deposed during a change announces that the outcome is undecided", .graded("§6"))
  func deposed() {
    lab.examine(servers: 4, voters: [1, 2, 3], link: .fifo) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let others = ServerSet([1, 2, 3]).subtracting([leader])
      cluster.isolate(leader)
      try cluster.beginChange(.add(4), at: leader)
      try cluster.run(for: .milliseconds(600))
      try cluster.awaitLeader(of: others)
      cluster.world { $0.reconnect(from: $0.servers, to: $0.servers) }
      try cluster.run(for: .seconds(1))
      try cluster.expectOutcome(.undecided)
      try cluster.expectWorkingCluster(voters: [1, 2, 3])
    }
  }

  @Test("A reelected leader does not resume catching up a server from an earlier term", .graded("§6"))
  func again() {
    lab.examine(servers: 4, voters: [1, 2, 3], absent: [4], link: .fifo) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.beginChange(.add(4), at: leader)
      guard try cluster.reachedCatchUp(at: leader) else { return }

      let others = ServerSet([1, 2, 3]).subtracting([leader])
      cluster.isolate(leader)
      try cluster.awaitLeader(of: others)
      cluster.reconnect()
      try cluster.run(for: .milliseconds(100))
      // Pause each new leader in turn until the original leader is elected again.
      for _ in 1...10 where cluster.leader != leader {
        if let other = cluster.leader { cluster.world { $0.pause(other, for: .milliseconds(400)) } }
        try cluster.run(for: .milliseconds(600))
      }
      let isReelected = try cluster.awaitReadyLeader() == leader
      guard try cluster.reached(isReelected, "\(leader) to be elected again") else { return }

      let outcomes = cluster.simulation.world.outcomes
      try require(
        outcomes.count == 1, .convention(.changesComplete),
        """
        \(leader) accepted one change, was deposed, and was elected again. Expected it to announce one outcome, but it \
        announced \(outcomes.map(\.description)).
        """,
        advice: outcomes.isEmpty
          ? "A leader that is deposed during a change must announce that the outcome is undecided."
          : "A reelected leader must not announce an outcome for a change from its earlier term.")
      try request(.add(4), at: leader, in: &cluster, expecting: .accepted)
    }
  }
}
