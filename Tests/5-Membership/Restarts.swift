import Checkers
import LabSuite
import Membership
import Persistence
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: the configuration after a crash.
@Suite("Restarts")
struct Restarts {
  private let declaring = "Which cluster may a server declare, in which term, and what does it do next?"

  typealias DurableCluster = CheckedCluster<Submitted<Durable<ReconfigurableServer>>>

  private func restartAll(_ cluster: inout DurableCluster, _ story: String) throws {
    for id in cluster.servers {
      let before = cluster.configuration(id)
      try cluster.restart(id)
      try require(
        cluster.configuration(id) == before, .latestConfiguration,
        "\(story), \(id) restarts. Expected in force: \(before). It is \(cluster.configuration(id)).")
    }
  }

  @Test("The log's configuration comes first, then the snapshot's, then the one of the start", .graded("§6, braft"))
  func precedence() {
    let onRequest = Settings(snapshots: SnapshotSettings(interval: nil))
    durableLab.examine(
      servers: 4, voters: [1, 2, 3], settings: onRequest, covering: .restart, .committedConfiguration, .compaction
    ) { cluster in
      try cluster.run(for: .milliseconds(500))
      try restartAll(&cluster, "At the beginning")
      try cluster.make(.add(4), of: [1, 2, 3, 4])
      try cluster.run(for: .milliseconds(300))
      try restartAll(&cluster, "With a configuration in the log")
      try cluster.run(for: .milliseconds(500))
      try cluster.compactAll()
      try restartAll(&cluster, "With a configuration in the snapshot alone")
      try cluster.make(.remove(1), of: [2, 3, 4])
      try cluster.run(for: .milliseconds(300))
      try restartAll(&cluster, "With a configuration in the snapshot and another in the log")
      try cluster.run(for: .milliseconds(500))
      try cluster.compactAll()
      try restartAll(&cluster, "With a second snapshot")
      try cluster.expectCluster([2, 3, 4])
    }
  }

  @Test(
    "A snapshot holds the configuration as of its last entry, not as of the log's end", .graded("§6, §7"),
    arguments: 0...6)
  func older(entry: Int) {
    let onRequest = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 64))
    lab.examine(servers: 5, voters: [1, 2, 3], settings: onRequest, link: inOrder, covering: .committedConfiguration) {
      cluster in
      let leader = try cluster.awaitReadiness()
      // The state machines are slow, so that snapshots end before, between and after the configurations.
      for id in cluster.servers { cluster.world { $0.setApplyTime(.milliseconds(40) ... .milliseconds(40), of: id) } }
      try cluster.begin(.replace(with: [3, 4, 5]), at: leader)
      _ = try cluster.run(until: { $0.committedConfiguration == voters([3, 4, 5]) }, within: .seconds(2))
      try cluster.run(for: .milliseconds(Int64(entry) * 30))
      for id in cluster.servers where cluster.simulation.world.applied(by: id) > .zero { try cluster.compact(id) }
      for id in cluster.servers { try cluster.restart(id) }
      try cluster.run(for: .seconds(2))
      try cluster.expectCluster([3, 4, 5])
    }
  }

  @Test("All servers crash in the middle of a change, and it is made or undone", .graded("§6"), arguments: [1, 2])
  func middle(method: Int) {
    durableLab.examine(
      servers: 5, voters: [1, 2, 3], seeds: 12, settings: method == 1 ? Settings() : oneAtATime, covering: .restart
    ) { cluster in
      let leader = try cluster.awaitReadiness()
      let change: MembershipChange = method == 1 ? .replace(with: [3, 4, 5]) : .add(4)
      let target: ServerSet = method == 1 ? [3, 4, 5] : [1, 2, 3, 4]
      try cluster.begin(change, at: leader)
      try cluster.run(for: .milliseconds(cluster.simulation.world.random.number(in: 0...70)))
      for id in cluster.servers { try cluster.crash(id) }
      try cluster.startAll()
      try cluster.run(for: .seconds(2))
      if cluster.committedConfiguration != voters(target) { try cluster.make(change, of: target) }
      try cluster.run(for: .seconds(1))
      try cluster.expectCluster(target)
    }
  }

  @Test(
    "A majority is lost for good, and an administrator declares the rest to be the cluster",
    .graded("braft: reset_peers"),
    arguments: [0, 1]
  )
  func lastResort(seconds: Int) {
    durableLab.examine(servers: 5, seeds: 5, covering: .crash) { cluster in
      for number in 1...5 { try cluster.commit(command(number)) }
      try cluster.run(for: .milliseconds(200))
      let leader = try cluster.awaitReadiness()
      let survivors = cluster.servers.subtracting([leader]).prefix(2).reduce(into: ServerSet()) { $0.insert($1) }
      guard let first = survivors.first(where: { _ in true }) else { return }
      // The old leader is lost with an entry that no other server holds.
      cluster.isolate(leader)
      try cluster.propose(command("lost"), to: leader)
      for id in cluster.servers.subtracting(survivors) { try cluster.crash(id) }
      try cluster.expectNoLeader(among: survivors, for: .seconds(seconds))
      let answer = try cluster.resetPeers(to: survivors.subtracting([first]), at: first)
      try require(
        answer == .refused(.notMember(first)), .changesComplete,
        """
        \(first) is to declare a cluster without itself. Expected: \(ChangeAnswer.refused(.notMember(first))). It \
        answers: \(answer?.description ?? "nothing").
        """,
        advice: declaring)
      try cluster.resetPeers(to: survivors, at: first)
      try cluster.run(for: .seconds(2))
      try cluster.expectCluster(survivors)
      try require(
        cluster.committed.count > 5, .changesComplete,
        """
        Expected: more than the 5 commands from before the reset are committed. Committed: \(cluster.committed.count).
        """,
        advice: declaring)
      for id in survivors { try cluster.restart(id) }
      try cluster.run(for: .seconds(1))
      try cluster.expectCluster(survivors)
    }
  }

  @Test("A single survivor declares itself to be the cluster", .graded("braft: reset_peers"))
  func soleSurvivor() {
    durableLab.examine(servers: 3, seeds: 3, covering: .crash) { cluster in
      for number in 1...3 { try cluster.commit(command(number)) }
      try cluster.run(for: .milliseconds(200))
      let leader = try cluster.awaitReadiness()
      for id in cluster.servers.subtracting([leader]) { try cluster.crash(id) }
      try cluster.run(for: .seconds(1))
      try cluster.resetPeers(to: [leader], at: leader)
      try cluster.run(for: .milliseconds(100))
      try cluster.expectCluster([leader])
    }
  }

  @Test(
    "A server starts with the configuration of its log, or else of its snapshot, or else of the start",
    .graded("§6, §7"))
  func start() {
    lab.examine(servers: 1, absent: [1]) { _ in
      let given = voters([1, 2, 3])
      let metadata = SnapshotMetadata(last: at(1, 4), configuration: voters([2, 3]))
      let ofLog = Entry(term: 1, .configuration(voters([3, 4])))
      let cases: [(state: PersistentState, expected: Configuration, story: String)] = [
        (PersistentState(), given, "The disk is empty"),
        (PersistentState(term: 1, entries: entries([1, 1])), given, "The log holds commands"),
        (PersistentState(term: 1, entries: [ofLog]), voters([3, 4]), "The log holds {S3, S4}"),
        (
          PersistentState(term: 1, snapshot: Snapshot(metadata, data: [])), voters([2, 3]),
          "The snapshot holds {S2, S3}"
        ),
        (
          PersistentState(term: 1, snapshot: Snapshot(metadata, data: []), entries: [ofLog]), voters([3, 4]),
          "The snapshot holds {S2, S3}, and the log {S3, S4}"
        ),
      ]
      for (state, expected, story) in cases {
        let server = try lab.start(2, in: given, from: DiskImage(kept: state)).server
        try require(
          server.configuration == expected, .latestConfiguration,
          "S2 starts with \(given). \(story). Expected in force: \(expected). It is \(server.configuration).")
      }
    }
  }

  @Test("A declared configuration is of a new term, and is followed by an election", .graded("braft: reset_peers"))
  func declared() {
    lab.examine(servers: 1, absent: [1]) { _ in
      let log = [Entry(term: 4, .configuration(voters([1, 2, 3]))), Entry(term: 4, .command([1]))]
      let started = try lab.start(1, in: .none, from: DiskImage(kept: PersistentState(term: 4, entries: log))).server
      var server = started
      let (refusal, _) = server.resetPeers(to: [2, 3])
      try require(
        refusal == .refused(.notMember(1)) && server == started, .changesComplete,
        """
        S1 is to declare the cluster {S2, S3}. Expected: \(ChangeAnswer.refused(.notMember(1))), and nothing changes. \
        It answers: \(refusal), and its state \(server == started ? "is the same" : "has changed").
        """,
        advice: declaring)
      let (answer, _) = server.resetPeers(to: [1])
      let entry = server.persistent.entries.dropFirst(2).first
      try require(
        answer == .accepted && entry == Entry(term: 5, .configuration(voters([1]))), .changesComplete,
        """
        S1 is in term 4 and is to declare the cluster {S1}. Expected: accepted, and {S1} is appended in term 5. It \
        answers: \(answer); appended is \(entry.map { "\($0.content) of term \($0.term)" } ?? "nothing").
        """,
        advice: declaring)
      try require(
        server.status.role == .leader && server.status.term == 6 && server.configuration == voters([1])
          && server.status.commitIndex == server.status.last.index && server.status.last.term == 6, .changesComplete,
        """
        S1 declared the cluster {S1} in term 5. Expected: it leads it in term 6, and has committed its first entry. \
        It is \(server.status.role) in term \(server.status.term), with \(server.configuration) in force, and has \
        committed up to \(server.status.commitIndex) of \(server.status.last).
        """,
        advice: declaring)
    }
  }

  @Test("A cluster of one writes down its configuration, which is in force for its own entry", .graded("§6"))
  func alone() {
    lab.examine(servers: 1, covering: .committedConfiguration) { cluster in
      try require(
        cluster.committed.first?.content == .configuration(voters([1])) && cluster.commitIndex(1) == 1,
        .latestConfiguration,
        """
        S1 is started as a cluster of one. Expected: it leads, and has committed its configuration at index 1. \
        Committed are \(cluster.committed.map(\.content)), and its commit index is \(cluster.commitIndex(1)).
        """,
        advice: "What does the first leader of a cluster append, and when does a single voter lead and commit?")
      try cluster.accept(command("on"), by: 1)
      try require(
        cluster.commitIndex(1) == 2, .replication,
        """
        S1 is a cluster of one and has accepted a command. Expected: it is committed at 2. The commit index is \
        \(cluster.commitIndex(1)).
        """
      )
    }
  }
}
