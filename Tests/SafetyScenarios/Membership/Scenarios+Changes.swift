import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Lesson 5's scenarios for changes that are interrupted or requested too early.
extension Scenarios where Server: Reconfigurable {
  /// A new leader continues a change only after committing an entry from its term.
  package func inheritedChange() {
    lab.examine(servers: 3, absent: [1], link: .fifo) { cluster in
      let jointConfiguration = joint([1, 2, 3], [2, 3])
      let log = [
        Entry(term: 1, .configuration(voters([1, 2, 3]))), Entry(term: 1, .configuration(jointConfiguration)),
      ]
      for id: ServerID in [2, 3] { try cluster.send(log, committed: 2, to: id) }
      // Wait until leader stickiness has expired on S2 and S3.
      try cluster.run(for: .milliseconds(150))
      cluster.dropAll()

      try cluster.elect(2, with: [3])
      try require(
        cluster.log(2).count == 3, .convention(.oneChange),
        """
        S2 was just elected with 2 entries in its log. Expected it to append only a no-op, but its log has \
        \(count(cluster.log(2).count, "entry", "entries")).
        """)
      try cluster.finishChange(to: [2, 3], at: 2, with: [3])
    }
  }

  /// S1's change reaches nobody. The next leader's snapshot ends before that entry, and replaces S1's log.
  package func snapshotOverChange() {
    // Two single-server changes from four voters can have disjoint quorums.
    var settings = singleServerChanges
    settings.snapshots = manualSnapshots.snapshots
    lab.examine(servers: 4, settings: settings, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2, 3])
      for _ in 1...2 { try cluster.commitLog(of: 1, with: [2, 3, 4]) }
      try cluster.accept(command("lost"), by: 1)
      try cluster.beginChange(.remove(3), at: 1)
      try cluster.winTerm(for: 3, with: [2, 4])
      try cluster.commitLog(of: 3, with: [2, 4])
      cluster.dropAll()
      try cluster.compact(3)
      try cluster.replicate(from: 3, to: [1])
    }
  }

  /// A change that does not reach a quorum is overwritten and rolled back.
  package func overwrittenChange() {
    for settings in [Settings(), singleServerChanges] {
      lab.examine(servers: 4, voters: [1, 2, 3], settings: settings, link: .fifo) { cluster in
        let leader = try cluster.awaitReadyLeader()
        let others = ServerSet([1, 2, 3]).subtracting([leader])

        cluster.partition([leader, 4], from: others)
        try cluster.beginChange(.add(4), at: leader)
        try cluster.run(for: .milliseconds(400))
        try require(
          cluster.configuration(leader).voters == [1, 2, 3, 4], .progress(.latestConfiguration),
          """
          \(leader) was asked to add S4 and can reach it. Expected its current configuration to include S4, but it is \
          \(cluster.configuration(leader)).
          """,
          advice: "Check that S4 catches up, and that a configuration takes effect as soon as it is appended.")

        try cluster.awaitLeader(of: others)
        try cluster.commit(command("instead"), by: others)
        cluster.reconnect()
        try cluster.run(for: .seconds(1))
        for id: ServerID in [1, 2, 3] {
          try require(
            cluster.configuration(id) == voters([1, 2, 3]), .progress(.latestConfiguration),
            """
            The change was overwritten. Expected \(id)'s current configuration to be {S1, S2, S3}, but it is \
            \(cluster.configuration(id)).
            """)
        }
        try cluster.expectWorkingCluster(voters: [1, 2, 3])
      }
    }

    guard !lab.checksOnlySafety else { return }
    examineReplacedChange(by: "a snapshot") { cluster in
      try cluster.start(3)
      try cluster.inject(cluster.appendRequest(entries([2]), after: .origin, term: 2, committed: 1), from: 1, to: 3)
      try cluster.compact(3)
      guard let snapshot = cluster.state(3)?.snapshot else {
        throw Violation(.progress(.compaction), "Expected S3 to have a snapshot, but it has none.")
      }
      return .installSnapshot(
        InstallSnapshot(term: 2, snapshot: snapshot.metadata, offset: 0, data: snapshot.data, isLast: true))
    }

    examineReplacedChange(by: "an entry") { $0.appendRequest(entries([2]), after: .origin, term: 2) }
  }

  /// S2 receives C_old,new and C_new from S1, and then a message from S3 that replaces both.
  private func examineReplacedChange(
    by replacement: String, _ message: @escaping (inout CheckedCluster<Server>) throws -> Message
  ) {
    lab.examine(servers: 3, absent: [1, 3]) { cluster in
      let change = [joint([1, 2, 3], [2, 3]), voters([2, 3])].map { Entry(term: 1, .configuration($0)) }
      try cluster.send(change, to: 2)
      try cluster.expect(2, hasConfiguration: voters([2, 3]), "S2 received C_old,new and C_new")
      try cluster.inject(try message(&cluster), from: 3, to: 2)
      try cluster.expect(
        2, hasConfiguration: voters([1, 2, 3]), "C_old,new and C_new were replaced by \(replacement)",
        else: .convention(.latestConfiguration))
    }
  }

  /// Two leaders cannot commit changes with disjoint majorities (a bug in single-server changes, found in 2015).
  package func disjointMajorities() {
    lab.examine(servers: 5, voters: [1, 2, 3, 4], settings: singleServerChanges, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2, 3])
      try cluster.commitLog(of: 1, with: [2, 3, 4])

      // S1 adds S5. No other server receives the configuration entry.
      try cluster.beginChange(.add(5), at: 1)
      try cluster.replicate(from: 1, to: [5], expecting: "S1 to make S5 a voter") {
        $0.configuration(1).voters.contains(5)
      }
      try cluster.replicate(from: 1, to: [5])
      cluster.partition([1, 5], from: [2, 3, 4])
      cluster.dropAll()

      // A second leader removes S1, using a majority of {S1, S2, S3, S4}. The first request arrives before that leader
      // has committed an entry from its term.
      _ = try cluster.run(until: { $0.leader != nil && $0.leader != 1 }, within: .seconds(5))
      if let leader = cluster.leader { try cluster.change(.remove(1), at: leader) }
      try cluster.run(for: .milliseconds(600))
      let secondLeader = try cluster.awaitLeader(of: [2, 3, 4])
      try cluster.commitChange(.remove(1), expectingVoters: [2, 3, 4])
      try cluster.commit(command("decided"), by: [2, 3, 4])

      // S1 and S5 need only one more server for a majority of {S1, …, S5}.
      cluster.reconnect()
      cluster.partition([1, 5], from: [secondLeader])
      try cluster.run(for: .seconds(2))
      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.expectWorkingCluster(voters: [2, 3, 4])
    }
  }

  /// A snapshot records the configuration as of its last included entry.
  ///
  /// - Parameter entry: selects when the servers compact, in steps of 30 ms, and so at which entry the snapshots end.
  package func configurationInSnapshot(entry: Int) {
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 64))
    lab.examine(servers: 5, voters: [1, 2, 3], settings: settings, link: .fifo, covering: .committedConfiguration) {
      cluster in
      let leader = try cluster.awaitReadyLeader()
      // Slow down the state machines so that snapshots end before, between and after the configuration entries.
      for id in cluster.servers { cluster.world { $0.setApplyTime(.milliseconds(40) ... .milliseconds(40), of: id) } }
      try cluster.beginChange(.replace(with: [3, 4, 5]), at: leader)
      _ = try cluster.run(until: { $0.committedConfiguration == voters([3, 4, 5]) }, within: .seconds(2))
      try cluster.run(for: .milliseconds(Int64(entry) * 30))
      for id in cluster.servers where cluster.simulation.world.applied(by: id) > .zero { try cluster.compact(id) }

      for id in cluster.servers { try cluster.restart(id) }
      try cluster.run(for: .seconds(2))
      try cluster.expectWorkingCluster(voters: [3, 4, 5])
    }
  }

  /// At startup, the configuration comes from the log, then the snapshot, then the initial configuration.
  package func configurationAtStartup() {
    lab.examineAlone {
      let initial = voters([1, 2, 3])
      let metadata = SnapshotMetadata(last: at(1, 4), configuration: voters([2, 3]))
      let logEntry = Entry(term: 1, .configuration(voters([3, 4])))
      let cases: [(state: PersistentState, expected: Configuration, context: String)] = [
        (PersistentState(), initial, "Its disk is empty"),
        (PersistentState(term: 1, entries: entries([1, 1])), initial, "Its log contains only commands"),
        (PersistentState(term: 1, entries: [logEntry]), voters([3, 4]), "Its log contains {S3, S4}"),
        (
          PersistentState(term: 1, snapshot: Snapshot(metadata, data: [])), voters([2, 3]),
          "Its snapshot contains {S2, S3}"
        ),
        (
          PersistentState(term: 1, snapshot: Snapshot(metadata, data: []), entries: [logEntry]), voters([3, 4]),
          "Its snapshot contains {S2, S3} and its log contains {S3, S4}"
        ),
      ]

      for (state, expected, context) in cases {
        let server = try lab.start(2, in: initial, from: DiskImage(savedState: state)).server
        try require(
          server.configuration == expected,
          server.configuration == .none ? .progress(.latestConfiguration) : .safety(.latestConfiguration),
          """
          S2 was started with \(initial). \(context). Expected its configuration to be \(expected), but it is \
          \(server.configuration).
          """)
      }
    }
  }
}
