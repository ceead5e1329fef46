import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Tests membership changes in a cluster without faults (§6). The rule `.succession` requires the configurations to be
/// committed in the order C_old, C_old,new, C_new.
@Suite("Changes")
struct Changes {
  @Test("A cluster grows from one server to five and shrinks back to one", .graded("§6"))
  func growAndShrink() {
    lab.examine(servers: 5, voters: [1], seeds: 5, covering: .committedConfiguration) { cluster in
      for target: ServerSet in [[1, 2, 3], [1, 2, 3, 4, 5], [3, 4, 5], [4]] {
        try cluster.commitChange(.replace(with: target), expectingVoters: target)
        try cluster.run(for: .milliseconds(500))
        try cluster.expectWorkingCluster(voters: target)
      }
    }
  }

  /// `method` is 1 for joint consensus, and 2 for the single-server method.
  @Test(
    "Servers are added and removed one at a time, with or without joint consensus", .graded("§6, thesis §4.1"),
    arguments: [1, 2])
  func oneByOne(method: Int) {
    let settings = method == 1 ? Settings() : singleServerChanges
    addAndRemove(startingWith: [1, 2], seeds: 1, settings)
    addAndRemove(startingWith: [1], seeds: 3, settings)
  }

  /// Grows the cluster to five servers and then shrinks it to S4, one server at a time.
  private func addAndRemove(startingWith initial: ServerSet, seeds: Int, _ settings: Settings) {
    // Another test checks progress with a single voter, so this one tolerates a stall there.
    lab.allowingSingleVoterStall.examine(
      servers: 5, voters: initial, seeds: seeds, settings: settings, covering: .committedConfiguration
    ) { cluster in
      var target = initial
      for id in cluster.servers.subtracting(initial) {
        target.insert(id)
        try cluster.commitChange(.add(id), expectingVoters: target)
        try cluster.commit(command("with \(id)"), by: target)
      }
      for id: ServerID in [1, 3, 5, 2] {
        target.remove(id)
        try cluster.commitChange(.remove(id), expectingVoters: target)
        try cluster.run(for: .milliseconds(300))
        try cluster.expectWorkingCluster(voters: target)
      }
    }
  }

  @Test("All servers are replaced in one change", .graded("§6"))
  func replaceAll() {
    lab.examine(servers: 6, voters: [1, 2, 3], seeds: 5, covering: .committedConfiguration) { cluster in
      for number in 1...5 { try cluster.commit(command(number), by: [1, 2, 3]) }
      try cluster.commitChange(.replace(with: [4, 5, 6]), expectingVoters: [4, 5, 6])
      try cluster.run(for: .seconds(1))
      try cluster.expectWorkingCluster(voters: [4, 5, 6])
      for id: ServerID in [1, 2, 3] { try cluster.crash(id) }
      try cluster.commit(command("alone"), by: [4, 5, 6])
    }
  }

  @Test("Changes work with an even number of voters", .graded("§6"))
  func even() {
    lab.examine(servers: 6, voters: [1, 2], seeds: 3, covering: .committedConfiguration) { cluster in
      for target: ServerSet in [[1, 2, 3, 4], [3, 4], [1, 2, 3, 4, 5, 6], [5, 6]] {
        try cluster.commitChange(.replace(with: target), expectingVoters: target)
        try cluster.run(for: .milliseconds(300))
        try cluster.expectWorkingCluster(voters: target)
      }
    }
  }

  @Test("A crashed server can be replaced", .graded("§6"))
  func removeCrashed() {
    lab.examine(servers: 4, voters: [1, 2, 3], seeds: 5, covering: .committedConfiguration, .crash) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let victim = ServerID(leader.number % 3 + 1)
      try cluster.crash(victim)

      let target = ServerSet([1, 2, 3, 4]).subtracting([victim])
      try cluster.commitChange(.replace(with: target), expectingVoters: target)
      try cluster.run(for: .milliseconds(300))
      try cluster.expectWorkingCluster(voters: target)

      try cluster.start(victim)
      try cluster.run(for: .seconds(2))
      try cluster.expectWorkingCluster(voters: target)
    }
  }

  @Test("Removing a follower does not change the leader", .graded("§6"))
  func followers() {
    lab.examine(servers: 5, seeds: 3, covering: .committedConfiguration) { cluster in
      var target = cluster.servers
      while target.count > 1 {
        let leader = try cluster.awaitReadyLeader()
        guard let victim = target.first(where: { $0 != leader }) else { return }
        target.remove(victim)
        try cluster.commitChange(.remove(victim), expectingVoters: target)
        try cluster.run(for: .milliseconds(100))
        try require(
          cluster.leader == leader, .convention(.stability),
          "Expected \(leader) to remain the leader after follower \(victim) was removed, but it did not.")
      }
      try cluster.expectWorkingCluster(voters: target)
    }
  }

  @Test("A change commits C_old,new and then C_new before its outcome is announced", .graded("§6, Figure 11"))
  func steps() {
    lab.enforcing(.compaction, .succession).examine(
      servers: 5, voters: [1, 2, 3], link: .fifo, covering: .committedConfiguration
    ) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.beginChange(.replace(with: [3, 4, 5]), at: leader)
      _ = try cluster.run(until: { $0.configuration(leader) == voters([3, 4, 5]) }, within: .seconds(5))
      let outcomes = cluster.simulation.world.outcomes
      try require(
        outcomes.isEmpty,
        outcomes.contains(.done(voters([3, 4, 5]))) ? .safety(.changesComplete) : .convention(.changesComplete),
        """
        Expected \(leader) to announce no outcome before C_new is committed, but it announced \
        \(outcomes) while the committed configuration was \(cluster.committedConfiguration).
        """)

      _ = try cluster.run(until: { $0.committedConfiguration == voters([3, 4, 5]) }, within: .seconds(5))
      let committedChanges = cluster.committedChanges
      let expected = [joint([1, 2, 3], [3, 4, 5]), voters([3, 4, 5])]
      try require(
        committedChanges == expected, .convention(.succession),
        """
        Expected the change from {S1, S2, S3} to {S3, S4, S5} to commit the configurations \(expected), but got \
        \(committedChanges).
        """)
      try cluster.expectOutcome(.done(voters([3, 4, 5])))

      let snapshots = cluster.coverage[.snapshot]
      try cluster.conventions.require(
        snapshots == 0, .convention(.compaction),
        "Expected no snapshots, because the log has only a few entries, but the servers took \(snapshots).")
    }
  }

  @Test("The single-server method adds a server in one step", .graded("Thesis §4.1"))
  func singleStep() {
    lab.examine(
      servers: 4, voters: [1, 2, 3], settings: singleServerChanges, link: .fifo, covering: .committedConfiguration
    ) {
      cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.beginChange(.add(4), at: leader)
      _ = try cluster.run(until: { $0.committedConfiguration == voters([1, 2, 3, 4]) }, within: .seconds(5))
      let changeCount = cluster.committedChanges.count
      try require(
        changeCount == 1, .convention(.succession),
        """
        Expected adding one server with the single-server method to commit 1 new configuration, but it committed \
        \(changeCount).
        """)

      try cluster.run(for: .seconds(1))
      let answer = try cluster.change(.replace(with: [1, 2]), at: try cluster.awaitReadyLeader())
      try require(
        answer == .refused(.moreThanOne), .convention(.succession),
        """
        The leader was asked to remove two servers with the single-server method. Expected the answer \
        "\(ChangeAnswer.refused(.moreThanOne))", but got "\(answer?.description ?? "nothing")".
        """)
    }
  }
}
