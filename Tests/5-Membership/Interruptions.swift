import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Tests membership changes that are interrupted by crashes and leader changes (§6).
@Suite("Interruptions")
struct Interruptions {
  @Test(
    "The cluster recovers from a leader crash at any point in a change", .graded("§6"),
    arguments: [1, 2, 3])
  func everywhere(story: Int) {
    let (from, to): (ServerSet, ServerSet) = [
      ([1, 2, 3], [3, 4, 5]), ([1, 2, 3], [1, 2, 3, 4, 5]), ([1, 2, 3, 4, 5], [4, 5]),
    ][story - 1]
    lab.examine(servers: 5, voters: from, link: inOrder, covering: .crash, .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadiness()
      for effects in 0..<60 {
        var copy = cluster
        try copy.begin(.replace(with: to), at: leader)
        copy.world { $0.crash(leader, afterEffects: effects) }
        try copy.run(for: .milliseconds(250))
        try copy.crash(leader)
        try copy.run(for: .seconds(1))
        try copy.start(leader)
        try copy.run(for: .seconds(1))
        try copy.awaitEndOfChange()
        let found = copy.committedConfiguration
        try require(
          found == voters(from) || found == voters(to), .progress(.changesComplete),
          """
          The leader crashed after \(count(effects, "effect")). Expected the voters to be \(from) or \(to) after it \
          restarted, but they are \(found).
          """)
        if found == voters(from) { try copy.make(.replace(with: to), of: to) }
        try copy.run(for: .milliseconds(500))
        try copy.expectCluster(to)
        cluster.simulation.world.coverage = copy.coverage
      }
    }
  }

  @Test("A change completes exactly once even if the leader changes after each step", .graded("§6"))
  func leaders() {
    lab.examine(servers: 5, voters: [1, 2, 3], seeds: 5, covering: .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.begin(.replace(with: [3, 4, 5]), at: leader)
      for configuration in [joint([1, 2, 3], [3, 4, 5]), voters([3, 4, 5])] {
        _ = try cluster.run(
          until: { $0.committedConfiguration == configuration },
          within: .seconds(2))
        guard let leader = cluster.leader else { continue }
        cluster.isolate(leader)
        _ = try cluster.run(until: { $0.leader != leader }, within: .seconds(2))
        cluster.reconnect()
      }
      try cluster.run(for: .seconds(2))
      try cluster.expectCluster([3, 4, 5])
      let count = cluster.committedChanges.count
      try require(
        count == 2, .convention(.succession),
        "Expected 2 new configurations (C_old,new and C_new), but found \(count).")
    }
  }

  @Test(
    "A new leader continues a change only after committing an entry from its term", .graded("§6"))
  func found() {
    lab.examine(servers: 3, absent: [1], link: inOrder) { cluster in
      let both = joint([1, 2, 3], [2, 3])
      let log = [Entry(term: 1, .configuration(voters([1, 2, 3]))), Entry(term: 1, .configuration(both))]
      for id: ServerID in [2, 3] {
        try cluster.inject(cluster.append(log, after: .origin, of: 1, committed: 2), from: 1, to: id)
      }
      // Wait until S2 and S3 are no longer sticky.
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

  @Test("A leader refuses new changes until an inherited change is complete", .graded("§6"))
  func foundAndRequested() {
    lab.examine(servers: 3, absent: [1], link: inOrder) { cluster in
      func expect(_ expected: ChangeAnswer, _ story: String) throws {
        let answer = try cluster.change(.add(1), at: 2)
        try require(
          answer == expected, .convention(.oneChange),
          """
          S2 inherited C_old,new from an earlier leader\(story). It was then asked to add S1. Expected the answer \
          "\(expected)", but got "\(answer?.description ?? "nothing")".
          """)
      }
      let both = joint([1, 2, 3], [2, 3])
      let log = [Entry(term: 1, .configuration(voters([1, 2, 3]))), Entry(term: 1, .configuration(both))]
      for id: ServerID in [2, 3] {
        try cluster.inject(cluster.append(log, after: .origin, of: 1, committed: 2), from: 1, to: id)
      }
      try cluster.run(for: .milliseconds(150))
      cluster.dropAll()
      try cluster.startTerm(of: 2, with: [3])
      try expect(.refused(.tooEarly), " and has not committed an entry from its own term")
      try cluster.replicate(from: 2, to: [3], expecting: "S2 to append C_new") { !$0.configuration(2).isJoint }
      try expect(.refused(.anotherChange), " and has appended C_new, but not committed it")
      try cluster.finishChange(to: [2, 3], at: 2, with: [3])
      try expect(.accepted, " and has committed C_new")
    }
  }

  @Test("A change that does not reach a quorum is overwritten and rolled back", .graded("§6"))
  func undone() {
    for method in [Settings(), oneAtATime] {
      lab.examine(servers: 4, voters: [1, 2, 3], settings: method, link: inOrder) { cluster in
        let leader = try cluster.awaitReadiness()
        let others = ServerSet([1, 2, 3]).subtracting([leader])
        cluster.partition([leader, 4], from: others)
        try cluster.begin(.add(4), at: leader)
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
        try cluster.expectCluster([1, 2, 3])
      }
    }
    replaced(by: "an entry") { cluster in cluster.append(entries([2]), after: .origin, of: 2) }
    replaced(by: "a snapshot") { cluster in
      try cluster.start(3)
      try cluster.inject(cluster.append(entries([2]), after: .origin, of: 2, committed: 1), from: 1, to: 3)
      try cluster.compact(3)
      guard let snapshot = cluster.state(3)?.snapshot else {
        throw Violation(.progress(.compaction), "Expected S3 to have a snapshot, but it has none.")
      }
      return .installSnapshot(
        InstallSnapshot(term: 2, snapshot: snapshot.metadata, offset: 0, data: snapshot.data, isLast: true))
    }
  }

  /// S2 receives C_old,new and C_new from S1, and then a message from S3 that replaces both.
  private func replaced(by what: String, _ message: @escaping (inout Cluster) throws -> Message) {
    lab.examine(servers: 3, absent: [1, 3]) { cluster in
      let change = [joint([1, 2, 3], [2, 3]), voters([2, 3])].map { Entry(term: 1, .configuration($0)) }
      try cluster.inject(cluster.append(change, after: .origin, of: 1), from: 1, to: 2)
      try cluster.expect(2, inForce: voters([2, 3]), "S2 received C_old,new and C_new")
      try cluster.inject(try message(&cluster), from: 3, to: 2)
      try cluster.expect(2, inForce: voters([1, 2, 3]), "C_old,new and C_new were replaced by \(what)")
    }
  }

  @Test("The removed servers can be shut down as soon as C_old,new is committed", .graded("§6"))
  func leaving() {
    lab.examine(servers: 5, voters: [1, 2, 3], link: inOrder, covering: .crash, .committedConfiguration) { cluster in
      try cluster.startTerm(of: 3, with: [1])
      try cluster.run(for: .milliseconds(100))
      try cluster.begin(.replace(with: [3, 4, 5]), at: 3)
      let both = joint([1, 2, 3], [3, 4, 5])
      _ = try cluster.run(until: { $0.committedConfiguration == both }, within: .seconds(2))
      for id: ServerID in [1, 2] { try cluster.crash(id) }
      let isMade = try cluster.run(until: { $0.committedConfiguration == voters([3, 4, 5]) }, within: .seconds(2))
      try require(
        isMade, .progress(.changesComplete),
        """
        S1 and S2 crashed while they were being removed. Expected C_old,new to be committed before the crash and C_new \
        to be committed without them, but the committed configuration is \(cluster.committedConfiguration).
        """)
      try cluster.expectCluster([3, 4, 5])
    }
  }

  @Test(
    "Two leaders cannot commit changes with disjoint majorities (the 2015 bug)",
    .graded("Thesis §4.1, erratum of 2015"))
  func erratum() {
    lab.examine(servers: 5, voters: [1, 2, 3, 4], settings: oneAtATime, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2, 3])
      try cluster.commitLog(of: 1, with: [2, 3, 4])
      // S1 adds S5. No other server receives the configuration entry.
      try cluster.begin(.add(5), at: 1)
      try cluster.replicate(from: 1, to: [5], expecting: "S1 to make S5 a voter") {
        $0.configuration(1).voters.contains(5)
      }
      try cluster.replicate(from: 1, to: [5])
      cluster.partition([1, 5], from: [2, 3, 4])
      cluster.dropAll()
      // A second leader removes S1, using a majority of {S1, S2, S3, S4}.
      try cluster.run(for: .milliseconds(600))
      let second = try cluster.awaitLeader(of: [2, 3, 4])
      try cluster.make(.remove(1), of: [2, 3, 4])
      try cluster.commit(command("decided"), by: [2, 3, 4])
      // S1 and S5 need only one more server for a majority of {S1, …, S5}.
      cluster.reconnect()
      cluster.partition([1, 5], from: [second])
      try cluster.run(for: .seconds(2))
      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.expectCluster([2, 3, 4])
    }
  }
}
