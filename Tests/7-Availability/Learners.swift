import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests learners, which receive the log but count toward no quorum (thesis §4.2.1).
@Suite("Learners")
struct Learners {
  @Test("Learners receive the log but do not count toward a quorum", .graded("Thesis §4.2.1"))
  func replicate() {
    lab.enforcing(.learners, .candidacy).examine(
      servers: 5, voters: [1, 2, 3], seeds: 3, covering: .committedConfiguration
    ) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.commitChange(.setLearners([4, 5]), at: leader, expecting: voters([1, 2, 3], learners: [4, 5]))
      try expectRefusals(at: leader, &cluster)
      try cluster.commit(command("for all"), by: [1, 2, 3, 4, 5])

      // A learner must ignore TimeoutNow. Then the leader is left with only the learners.
      try cluster.inject(.timeoutNow(TimeoutNow(term: cluster.term(leader))), from: leader, to: 4)
      cluster.partition([leader, 4, 5], from: ServerSet([1, 2, 3]).subtracting([leader]))
      let position = try cluster.accept(command("for none"), by: leader)
      try cluster.run(for: .milliseconds(50))

      let transferAnswer = try cluster.transferLeadership(to: nil, at: leader)
      try cluster.conventions.require(
        [1, 2, 3].contains { transferAnswer == .accepted(to: $0) }, .convention(.learners),
        """
        \(leader) was asked to transfer leadership without a target, while it could reach only the learners. \
        Expected it to choose a voter, but got the answer "\(transferAnswer?.description ?? "nothing")".
        """,
        advice: "Choose the successor only among the voters.")

      try cluster.run(for: .milliseconds(200))
      try require(
        cluster.commitIndex(leader) < position.index, .safety(.learners),
        """
        Only learners received \(leader)'s entry at \(position). Expected the entry to stay uncommitted, but \
        \(leader)'s commit index is \(cluster.commitIndex(leader)).
        """)
      try cluster.expectNoLeader(among: [4, 5], for: .seconds(2))

      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"), by: [1, 2, 3, 4, 5])
    }
  }

  /// Checks that the leader refuses to make the learners S4 and S5 learners again, or to remove S4 like a voter.
  private func expectRefusals(at leader: ServerID, _ cluster: inout Cluster) throws {
    let answer = try cluster.change(.setLearners([4, 5]), at: leader)
    try cluster.conventions.require(
      answer == .refused(.unchanged), .convention(.learners),
      """
      The leader was asked to make S4 and S5 the learners, which they already are. Expected the answer \
      "\(ChangeAnswer.refused(.unchanged))", but got "\(answer?.description ?? "none")".
      """)

    let removalAnswer = try cluster.change(.remove(4), at: leader)
    try cluster.conventions.require(
      removalAnswer == .refused(.notMember(4)), .convention(.learners),
      """
      Expected \(leader) to refuse to remove S4 with `notMember`, because S4 is a learner, but got the answer \
      "\(removalAnswer?.description ?? "none")".
      """)
  }

  @Test(
    "A learner can be promoted to voter, and a voter demoted to learner", .graded("Thesis §4.2.1"),
    arguments: [false, true])
  func promotion(ofLeader: Bool) {
    lab.enforcing(.learners).examine(servers: 4, voters: [1, 2, 3], seeds: 3, covering: .committedConfiguration) {
      cluster in
      var leader = try cluster.awaitReadyLeader()
      try cluster.commitChange(.setLearners([4]), at: leader, expecting: voters([1, 2, 3], learners: [4]))
      try removeCrashedLearner(at: leader, &cluster)
      try cluster.commitChange(.setLearners([4]), at: leader, expecting: voters([1, 2, 3], learners: [4]))

      // S4 cannot be promoted while it is down.
      try cluster.crash(4)
      try cluster.change(.add(4), at: leader)
      try cluster.run(for: .milliseconds(300))
      try cluster.conventions.require(
        cluster.status(leader)?.configuration?.voters.contains(4) == false, .convention(.learners),
        """
        The learner S4 is down and is being promoted. Expected it not to be a voter until it has caught up, but it is \
        one.
        """,
        advice:
          "Reset S4's progress when its promotion starts. Old replies do not prove that S4 is still running.")
      // Wait until the leader gives up and reports that to the administrator.
      _ = try cluster.run(until: { $0.simulation.world.outcomes.last == .notCaughtUp([4]) }, within: .seconds(5))

      try cluster.start(4)
      try cluster.commitChange(.add(4), at: leader, expecting: voters([1, 2, 3, 4]))

      leader = try cluster.awaitReadyLeader()
      let demoted = ofLeader ? leader : ServerID(leader.number % 4 + 1)
      let remainingVoters = cluster.servers.subtracting([demoted])
      try cluster.commitChange(
        .setLearners([demoted]), at: leader, expecting: voters(remainingVoters, learners: [demoted]))
      let outcome = cluster.simulation.world.outcomes.last
      try cluster.conventions.require(
        outcome == .done(voters(remainingVoters, learners: [demoted])), .convention(.learners),
        """
        Expected the leader to announce that \(demoted)'s demotion to learner is done, but the last outcome is \
        "\(outcome.map { "\($0)" } ?? "none")".
        """
      )

      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"), by: cluster.servers)
      try cluster.conventions.require(
        !cluster.leads(demoted), .convention(.learners),
        "Expected \(demoted) not to be the leader after it became a learner, but it is.")
    }
  }

  /// Removes the learner S4 while it is down, and checks that it learns of its removal after restarting.
  private func removeCrashedLearner(at leader: ServerID, _ cluster: inout Cluster) throws {
    try cluster.crash(4)
    try cluster.commitChange(.setLearners([]), at: leader, expecting: voters([1, 2, 3]))
    try cluster.start(4)
    try cluster.run(for: .milliseconds(300))
    try cluster.conventions.require(
      cluster.status(4)?.configuration == voters([1, 2, 3]), .convention(.learners),
      """
      The learner S4 was removed while it was down. Expected its configuration to become {S1, S2, S3} after it \
      restarted, but it is \(cluster.status(4)?.configuration ?? Configuration.none).
      """,
      advice: "Keep replicating to a removed learner for a while, just as you do for a removed voter.")
  }

  @Test("Learners remain learners across crashes and snapshots", .graded("§7, thesis §4.2.1"))
  func restarts() {
    let manualSnapshots = Settings(snapshots: SnapshotSettings(interval: nil))
    durableLab.examine(
      servers: 5, voters: [1, 2, 3], seeds: 3, settings: manualSnapshots, covering: .compaction, .crash,
      .installedSnapshot
    ) { cluster in
      let leader = try cluster.awaitReadyLeader()
      cluster.isolate(5)
      try cluster.commitChange(.setLearners([4, 5]), at: leader, expecting: voters([1, 2, 3], learners: [4, 5]))
      try cluster.commit(command("before"), by: [1, 2, 3, 4])

      for id: ServerID in [1, 2, 3, 4] { try cluster.compact(id) }
      for id in cluster.servers { try cluster.restart(id) }
      cluster.reconnect()
      try cluster.run(for: .seconds(2))
      try cluster.commit(command("after"), by: cluster.servers)

      for id in cluster.servers {
        let configuration = cluster.status(id)?.configuration ?? .none
        try require(
          configuration == voters([1, 2, 3], learners: [4, 5]),
          configuration.voters.isDisjoint(with: [4, 5]) ? .progress(.learners) : .safety(.learners),
          """
          All servers restarted after a snapshot recorded S4 and S5 as learners. Expected \(id)'s configuration to \
          have the voters {S1, S2, S3} and those learners, but it is \(configuration).
          """
        )
      }
    }
  }
}
