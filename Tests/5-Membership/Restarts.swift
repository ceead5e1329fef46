import Checkers
import LabSuite
import Membership
import Persistence
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests which configuration a server uses after a restart, or after `resetPeers`, with which an administrator forces a
/// new set of voters on a cluster that has lost its majority.
@Suite("Restarts")
struct Restarts {
  private let resetPeersAdvice =
    """
    resetPeers must be refused if the server itself is not among the new voters. Otherwise it must append the \
    configuration in a new term and start an election.
    """

  typealias DurableCluster = CheckedCluster<Submitted<Durable<ReconfigurableServer>>>

  /// Restarts each server in turn, and requires that it keeps its configuration.
  private func restartAll(_ cluster: inout DurableCluster, _ context: String) throws {
    for id in cluster.servers {
      let expected = cluster.configuration(id)
      try cluster.restart(id)
      try require(
        cluster.configuration(id) == expected, .progress(.latestConfiguration),
        """
        \(context), \(id) restarted. Expected its configuration to be \(expected), but it is \
        \(cluster.configuration(id)).
        """)
    }
  }

  @Test("A server keeps its configuration across restarts and compactions", .graded("§6, braft"))
  func precedence() {
    let manualCompaction = Settings(snapshots: SnapshotSettings(interval: nil))
    durableLab.examine(
      servers: 4, voters: [1, 2, 3], settings: manualCompaction, covering: .restart, .committedConfiguration,
      .compaction
    ) { cluster in
      try cluster.run(for: .milliseconds(500))
      try restartAll(&cluster, "Before any change")

      try cluster.commitChange(.add(4), expectingVoters: [1, 2, 3, 4])
      try cluster.run(for: .milliseconds(300))
      try restartAll(&cluster, "With a configuration in the log")

      try cluster.awaitReadyLeader()
      try cluster.run(for: .milliseconds(500))
      try cluster.compactAll()
      try restartAll(&cluster, "With a configuration only in the snapshot")

      try cluster.commitChange(.remove(1), expectingVoters: [2, 3, 4])
      try cluster.run(for: .milliseconds(300))
      try restartAll(&cluster, "With a configuration in the snapshot and another in the log")

      try cluster.awaitReadyLeader()
      try cluster.run(for: .milliseconds(500))
      try cluster.compactAll()
      try restartAll(&cluster, "After a second snapshot")
      try cluster.expectWorkingCluster(voters: [2, 3, 4])
    }
  }

  /// The servers compact after `entry` × 30 ms, so each argument ends the snapshots at a different entry.
  @Test(
    "A snapshot records the configuration as of its last included entry", .graded("§6, §7"),
    arguments: 0...6)
  func older(entry: Int) { scenarios.configurationInSnapshot(entry: entry) }

  /// `method` is 1 for joint consensus, and 2 for the single-server method.
  @Test("A change completes or is rolled back after all servers crash", .graded("§6"), arguments: [1, 2])
  func middle(method: Int) {
    durableLab.examine(
      servers: 5, voters: [1, 2, 3], seeds: 12, settings: method == 1 ? Settings() : singleServerChanges,
      covering: .restart
    ) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let change: MembershipChange = method == 1 ? .replace(with: [3, 4, 5]) : .add(4)
      let target: ServerSet = method == 1 ? [3, 4, 5] : [1, 2, 3, 4]

      try cluster.beginChange(change, at: leader)
      try cluster.run(for: .milliseconds(cluster.simulation.world.random.number(in: 0...70)))
      for id in cluster.servers { try cluster.crash(id) }
      try cluster.startAll()
      try cluster.run(for: .seconds(2))

      if cluster.committedConfiguration != voters(target) { try cluster.commitChange(change, expectingVoters: target) }
      try cluster.run(for: .seconds(1))
      try cluster.expectWorkingCluster(voters: target)
    }
    if method == 1 { examineRestartFromJointSnapshot() }
  }

  /// The followers restart with C_old,new only in their snapshots, and must complete the crashed leader's removal.
  private func examineRestartFromJointSnapshot() {
    durableLab.examine(servers: 4, link: .fifo, covering: .compaction) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let followers = cluster.servers.subtracting([leader])
      try cluster.run(for: .milliseconds(100))
      try cluster.beginChange(.remove(leader), at: leader)
      _ = try cluster.run(until: { $0.committedConfiguration.isJoint }, within: .seconds(1))

      // The followers learn that C_old,new is committed, and compact it into snapshots. They never receive C_new.
      let end = cluster.now + .milliseconds(120)
      repeat { cluster.drop(MessageFilter(.appendEntries, to: followers)) } while try cluster.step(until: end) != nil
      try cluster.crash(leader)
      try cluster.compactAll()
      for id in followers { try cluster.restart(id) }

      try cluster.run(for: .seconds(3))
      try cluster.expectWorkingCluster(voters: followers)
    }
  }

  /// `seconds` is how long the survivors run without a majority before `resetPeers` is called.
  @Test(
    "resetPeers recovers a cluster that has permanently lost its majority",
    .graded("braft: reset_peers"),
    arguments: [0, 1]
  )
  func lastResort(seconds: Int) {
    durableLab.examine(servers: 5, seeds: 5, covering: .crash) { cluster in
      for number in 1...5 { try cluster.commit(command(number)) }
      try cluster.run(for: .milliseconds(200))
      let leader = try cluster.awaitReadyLeader()
      let survivors = ServerSet(cluster.servers.subtracting([leader]).prefix(2))
      guard let survivor = survivors.min() else { return }

      // The old leader is lost together with an entry that no other server has.
      cluster.isolate(leader)
      try cluster.propose(command("lost"), to: leader)
      for id in cluster.servers.subtracting(survivors) { try cluster.crash(id) }
      try cluster.expectNoLeader(among: survivors, for: .seconds(seconds))

      let answer = try cluster.resetPeers(to: survivors.subtracting([survivor]), at: survivor)
      try cluster.conventions.require(
        answer == .refused(.notMember(survivor)), .convention(.changesComplete),
        """
        resetPeers was called on \(survivor) with a set of voters that does not include \(survivor). Expected the \
        answer "\(ChangeAnswer.refused(.notMember(survivor)))", but got "\(answer?.description ?? "nothing")".
        """,
        advice: resetPeersAdvice)

      // Lab 7's server refuses during leader stickiness, so the administrator tries again.
      if try cluster.resetPeers(to: survivors, at: survivor) == .refused(.leaderIsAlive) {
        try cluster.run(for: .seconds(1))
        try cluster.resetPeers(to: survivors, at: survivor)
      }
      try cluster.run(for: .seconds(2))
      try cluster.expectWorkingCluster(voters: survivors)

      for id in survivors { try cluster.restart(id) }
      try cluster.run(for: .seconds(1))
      try cluster.expectWorkingCluster(voters: survivors)
    }
  }

  @Test("resetPeers turns a single survivor into a cluster of one", .graded("braft: reset_peers"))
  func soleSurvivor() {
    durableLab.examine(servers: 3, seeds: 3, covering: .crash) { cluster in
      for number in 1...3 { try cluster.commit(command(number)) }
      try cluster.run(for: .milliseconds(200))
      let leader = try cluster.awaitReadyLeader()
      for id in cluster.servers.subtracting([leader]) { try cluster.crash(id) }
      try cluster.run(for: .seconds(1))
      try cluster.resetPeers(to: [leader], at: leader)
      try cluster.run(for: .milliseconds(100))
      try cluster.expectWorkingCluster(voters: [leader])
    }
  }

  @Test(
    "At startup, the configuration comes from the log, then the snapshot, then the initial configuration",
    .graded("§6, §7"))
  func start() { scenarios.configurationAtStartup() }

  @Test("resetPeers appends the configuration in a new term and starts an election", .graded("braft: reset_peers"))
  func declared() {
    lab.examineAlone {
      let log = [Entry(term: 4, .configuration(voters([1, 2, 3]))), Entry(term: 4, .command([1]))]
      let disk = DiskImage(savedState: PersistentState(term: 4, entries: log))
      let initialServer = try lab.start(1, in: .none, from: disk).server
      var server = initialServer

      let (refusal, _) = server.resetPeers(to: [2, 3])
      try require(
        refusal == .refused(.notMember(1)) && server == initialServer, .convention(.changesComplete),
        """
        resetPeers was called on S1 with {S2, S3}. Expected the answer "\(ChangeAnswer.refused(.notMember(1)))" and no \
        change of state, but got "\(refusal)", and the state \
        \(server == initialServer ? "did not change" : "changed").
        """,
        advice: resetPeersAdvice)

      let (answer, _) = server.resetPeers(to: [1])
      let entry = server.persistent.entries.dropFirst(2).first
      try require(
        answer == .accepted && entry == Entry(term: 5, .configuration(voters([1]))), .convention(.changesComplete),
        """
        resetPeers was called on S1 with {S1} in term 4. Expected S1 to accept and append {S1} in term 5, but it \
        answered "\(answer)" and appended \(entry.map { "\($0.content) from term \($0.term)" } ?? "nothing").
        """,
        advice: resetPeersAdvice)

      // A leader that appends no no-op needs a command before it can commit in its term.
      if server.status.last.term != server.status.term { _ = server.propose(command("first")) }
      try require(
        server.status.role == .leader && server.status.term == 6 && server.configuration == voters([1])
          && server.status.commitIndex == server.status.last.index && server.status.last.term == 6,
        .convention(.changesComplete),
        """
        resetPeers made {S1} the configuration in term 5. Expected S1 to be the leader in term 6 with its whole log \
        committed, but it is \(server.status.role) in term \(server.status.term) with configuration \
        \(server.configuration), commit index \(server.status.commitIndex) and last entry \(server.status.last).
        """,
        advice: resetPeersAdvice)
    }
  }

  @Test("A cluster of one appends and commits its initial configuration", .graded("§6"))
  func alone() {
    lab.examine(servers: 1, covering: .committedConfiguration) { cluster in
      try cluster.awaitLeader()
      try require(
        cluster.committed.first?.content == .configuration(voters([1])) && cluster.commitIndex(1) == 1,
        .convention(.latestConfiguration),
        """
        S1 was started as a cluster of one. Expected it to become leader and commit its configuration at index 1, but \
        the committed entries are \(cluster.committed.map(\.content)) and its commit index is \
        \(cluster.commitIndex(1)).
        """,
        advice: "The first leader appends its configuration instead of a no-op. A sole voter commits without waiting.")

      try cluster.accept(command("on"), by: 1)
      try require(
        cluster.commitIndex(1) == 2, .progress(.replication),
        """
        Expected S1, the only voter, to commit the command that it accepted at index 2, but its commit index is \
        \(cluster.commitIndex(1)).
        """
      )
    }
  }
}
