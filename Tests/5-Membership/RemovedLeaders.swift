import Checkers
import LabSuite
import Membership
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests changes that remove the leader itself (§6; thesis §4.2.2).
@Suite("Removed leaders")
struct RemovedLeaders {
  @Test(
    "A leader that removes itself remains the leader until its removal is committed", .graded("§6, thesis §4.2.2"),
    arguments: [2, 3, 4, 5])
  func itself(servers: Int) {
    // Joint consensus is the default, and `singleServerChanges` selects the single-server method.
    for settings in [Settings(), singleServerChanges] {
      // Another test checks progress with a single voter, so this one tolerates a stall there.
      lab.allowingSingleVoterStall.examine(
        servers: servers, seeds: 3, settings: settings, covering: .committedConfiguration
      ) {
        cluster in
        let leader = try cluster.awaitReadyLeader()
        let target = cluster.servers.subtracting([leader])

        try cluster.beginChange(.remove(leader), at: leader)
        let isCommitted = try cluster.run(until: { $0.committedConfiguration == voters(target) }, within: .seconds(2))
        try require(
          isCommitted, .progress(.changesComplete),
          """
          \(leader) was asked to remove itself. Expected \(target) to be committed within 2 seconds, but the committed \
          configuration is \(cluster.committedConfiguration).
          """)

        try cluster.run(for: .seconds(1))
        try cluster.expectWorkingCluster(voters: target)
        try require(
          !cluster.leads(leader), .convention(.removedLeader),
          """
          Expected \(leader) to step down within a second after its removal was committed, but it is still the leader.
          """)
      }
    }
  }

  @Test(
    "A removed leader announces the outcome and steps down without changing its term",
    .graded("§6, Figure 11"))
  func stepsDown() {
    for settings in [Settings(), singleServerChanges] {
      lab.enforcing(.removedLeader).examine(servers: 3, settings: settings, link: .fifo) { cluster in
        try cluster.startTerm(of: 1, with: [2])
        try cluster.commitLog(of: 1, with: [2, 3])

        try cluster.beginChange(.remove(1), at: 1)
        try cluster.finishChange(to: [2, 3], at: 1, with: [2, 3])
        try require(
          cluster.role(1) == .follower(of: nil) && cluster.term(1) == 1, .convention(.removedLeader),
          """
          S1, the leader of term 1, was asked to remove itself. Expected it to commit {S2, S3} and become a follower \
          in term 1 with no known leader, but it is \(cluster.role(1)?.description ?? "down") in term \
          \(cluster.term(1)). The committed configuration is \(cluster.committedConfiguration).
          """)

        try cluster.expectOutcome(.done(voters([2, 3])))
        try cluster.run(for: .seconds(1))
        try cluster.expectWorkingCluster(voters: [2, 3])
      }
    }
  }

  @Test("A leader that is not in C_new does not count itself toward the quorum", .graded("§6, thesis §4.2.2"))
  func counting() { scenarios.removedLeaderQuorum() }

  /// `effects` is the number of effects that the leader performs before it crashes.
  @Test(
    "A two-server cluster recovers if the leader crashes while removing itself", .graded("Thesis §4.2.2"),
    arguments: 0...12)
  func two(effects: Int) {
    for settings in [Settings(), singleServerChanges] {
      lab.allowingSingleVoterStall.examine(servers: 2, settings: settings, link: .fifo, covering: .crash) { cluster in
        let leader = try cluster.awaitReadyLeader()
        let follower = ServerID(3 - leader.number)

        cluster.world { $0.crash(leader, afterEffects: effects) }
        try cluster.change(.remove(leader), at: leader)
        try cluster.run(for: .milliseconds(100))
        try cluster.crash(leader)
        try cluster.run(for: .milliseconds(500))

        try cluster.start(leader)
        try cluster.run(for: .seconds(2))
        try cluster.awaitEndOfChange()
        try cluster.awaitLeader(of: cluster.committedConfiguration.voters)

        if cluster.committedConfiguration == voters([1, 2]) {
          try cluster.commitChange(.remove(leader), expectingVoters: [follower])
        }
        try cluster.run(for: .milliseconds(500))
        try cluster.expectWorkingCluster(voters: [follower])
      }
    }
  }
}
