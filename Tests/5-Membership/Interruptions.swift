import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: changes that are interrupted (§6).
@Suite("Interruptions")
struct Interruptions {
  @Test(
    "The leader crashes between any two effects of a change", .graded("§6"),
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
        let found = copy.committedConfiguration
        try require(
          found == voters(from) || found == voters(to), .changesComplete,
          """
          The leader crashed after \(count(effects, "effect")). Expected two seconds later: the voters are \(from) \
          or \(to). They are \(found).
          """)
        if found == voters(from) { try copy.make(.replace(with: to), of: to) }
        try copy.run(for: .milliseconds(500))
        try copy.expectCluster(to)
        cluster.simulation.world.coverage = copy.coverage
      }
    }
  }

  @Test("The leader changes after each configuration, and the change is made once", .graded("§6"))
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
      let count = cluster.committed.count { if case .configuration = $0.content { true } else { false } }
      try require(
        count == 3, .succession,
        "Expected: 3 configurations are committed, the first one, C_old,new and C_new. Committed: \(count).")
    }
  }

  @Test(
    "A new leader continues a change when it has committed an entry of its own term, and not before", .graded("§6"))
  func found() {
    lab.examine(servers: 3, absent: [1], link: inOrder) { cluster in
      let both = joint([1, 2, 3], [2, 3])
      let log = [Entry(term: 1, .configuration(voters([1, 2, 3]))), Entry(term: 1, .configuration(both))]
      for id: ServerID in [2, 3] {
        try cluster.hand(cluster.append(log, after: .origin, of: 1, committed: 2), from: 1, to: id)
      }
      // Until S2 and S3 are not sticky any more.
      try cluster.run(for: .milliseconds(150))
      cluster.dropAll()
      try cluster.elect(2, with: [3])
      try require(
        cluster.log(2).count == 3, .oneChange,
        """
        S2 was just elected with a log of 2 entries. Expected: it appends one, a no-op. Its log has \
        \(count(cluster.log(2).count, "entry", "entries")).
        """)
      try cluster.exchange(.appendEntries, from: 2, to: 3)
      try require(
        cluster.configuration(2) == voters([2, 3]), .changesComplete,
        """
        S2 has found C_old,new and has committed an entry of its own term. Expected: it appends C_new, {S2, S3}. In \
        force is \(cluster.configuration(2)).
        """)
    }
  }

  @Test("A leader accepts no change before the one that it found is made", .graded("§6"))
  func foundAndRequested() {
    lab.examine(servers: 3, absent: [1], link: inOrder) { cluster in
      func expect(_ expected: ChangeAnswer, _ story: String) throws {
        let answer = try cluster.change(.add(1), at: 2)
        try require(
          answer == expected, .oneChange,
          """
          S2 leads. It has found C_old,new of an earlier leader\(story). It is asked to add S1. Expected: \
          \(expected). It answers: \(answer?.description ?? "nothing").
          """)
      }
      let both = joint([1, 2, 3], [2, 3])
      let log = [Entry(term: 1, .configuration(voters([1, 2, 3]))), Entry(term: 1, .configuration(both))]
      for id: ServerID in [2, 3] {
        try cluster.hand(cluster.append(log, after: .origin, of: 1, committed: 2), from: 1, to: id)
      }
      try cluster.run(for: .milliseconds(150))
      cluster.dropAll()
      try cluster.elect(2, with: [3])
      try expect(.refused(.tooEarly), ", and has committed no entry of its own term")
      try cluster.exchange(.appendEntries, from: 2, to: 3)
      try expect(.refused(.anotherChange), ", and has appended C_new, which is not committed")
      try cluster.exchange(.appendEntries, from: 2, to: 3)
      try expect(.accepted, ", and has committed C_new")
    }
  }

  @Test("A change that reaches no quorum is overwritten, and undone", .graded("§6"))
  func undone() {
    for method in [Settings(), oneAtATime] {
      lab.examine(servers: 4, voters: [1, 2, 3], settings: method, link: inOrder) { cluster in
        let leader = try cluster.awaitReadiness()
        let others = ServerSet([1, 2, 3]).subtracting([leader])
        cluster.partition([leader, 4], from: others)
        try cluster.begin(.add(4), at: leader)
        try cluster.run(for: .milliseconds(400))
        try require(
          cluster.configuration(leader).voters == [1, 2, 3, 4], .latestConfiguration,
          """
          \(leader) was asked to add S4, and reaches it. Expected: a configuration with S4 is appended, and in force. \
          The configuration in force is \(cluster.configuration(leader)).
          """,
          advice: "Has S4 caught up, is the configuration in the log, and when does its entry take effect?")
        try cluster.awaitLeader(of: others)
        try cluster.commit(command("instead"), by: others)
        cluster.reconnect()
        try cluster.run(for: .seconds(1))
        for id: ServerID in [1, 2, 3] {
          try require(
            cluster.configuration(id) == voters([1, 2, 3]), .latestConfiguration,
            "The change was overwritten. Expected in force at \(id): {S1, S2, S3}. It is \(cluster.configuration(id)).")
        }
        try cluster.expectCluster([1, 2, 3])
      }
    }
    replaced(by: "an entry") { cluster in cluster.append(entries([2]), after: .origin, of: 2) }
    replaced(by: "a snapshot") { cluster in
      try cluster.start(3)
      try cluster.hand(cluster.append(entries([2]), after: .origin, of: 2, committed: 1), from: 1, to: 3)
      try cluster.compact(3)
      guard let snapshot = cluster.state(3)?.snapshot else { throw Violation(.compaction, "S3 took no snapshot.") }
      return .installSnapshot(
        InstallSnapshot(term: 2, snapshot: snapshot.metadata, offset: 0, data: snapshot.data, isLast: true))
    }
  }

  /// S2 has received C_old,new and C_new of S1, and a message of S3 replaces both.
  private func replaced(by what: String, _ message: @escaping (inout Cluster) throws -> Message) {
    lab.examine(servers: 3, absent: [1, 3]) { cluster in
      let change = [joint([1, 2, 3], [2, 3]), voters([2, 3])].map { Entry(term: 1, .configuration($0)) }
      try cluster.hand(cluster.append(change, after: .origin, of: 1), from: 1, to: 2)
      try cluster.expect(2, inForce: voters([2, 3]), "C_old,new and C_new arrived")
      try cluster.hand(try message(&cluster), from: 3, to: 2)
      try cluster.expect(2, inForce: voters([1, 2, 3]), "C_old,new and C_new were replaced by \(what)")
    }
  }

  @Test("The removed servers are shut down as soon as C_old,new is committed", .graded("§6"))
  func leaving() {
    lab.examine(servers: 5, voters: [1, 2, 3], link: inOrder, covering: .crash, .committedConfiguration) { cluster in
      try cluster.elect(3, with: [1])
      try cluster.run(for: .milliseconds(100))
      try cluster.begin(.replace(with: [3, 4, 5]), at: 3)
      let both = joint([1, 2, 3], [3, 4, 5])
      _ = try cluster.run(until: { $0.committedConfiguration == both }, within: .seconds(2))
      for id: ServerID in [1, 2] { try cluster.crash(id) }
      let isMade = try cluster.run(until: { $0.committedConfiguration == voters([3, 4, 5]) }, within: .seconds(2))
      try require(
        isMade, .changesComplete,
        """
        S1 and S2 are to be removed, and have crashed. Expected: C_old,new was committed before, and C_new is \
        committed without them. Committed is \(cluster.committedConfiguration).
        """)
      try cluster.expectCluster([3, 4, 5])
    }
  }

  @Test(
    "The bug of 2015: two leaders begin two changes whose majorities do not overlap",
    .graded("Thesis §4.1, erratum of 2015"))
  func erratum() {
    lab.examine(servers: 5, voters: [1, 2, 3, 4], settings: oneAtATime, link: inOrder) { cluster in
      try cluster.elect(1, with: [2, 3])
      for follower: ServerID in [2, 3, 4] { _ = try cluster.converse(1, with: follower) }
      // S1 adds S5, and only these two receive the entry.
      try cluster.begin(.add(5), at: 1)
      for _ in 1...10 where !cluster.configuration(1).voters.contains(5) {
        try cluster.fire(.heartbeat, of: 1)
        _ = try cluster.converse(1, with: 5)
        cluster.drop(.appendEntries, of: [2, 3, 4])
      }
      try require(
        cluster.configuration(1).voters.contains(5), .changesComplete,
        """
        S5 is to be added, and has exchanged messages with S1 for 10 heartbeats. Expected: it votes in S1's \
        configuration. It does not.
        """)
      _ = try cluster.converse(1, with: 5)
      cluster.partition([1, 5], from: [2, 3, 4])
      cluster.dropAll()
      // Another leader removes S1 with a majority of {S1, S2, S3, S4}.
      try cluster.run(for: .milliseconds(600))
      let second = try cluster.awaitLeader(of: [2, 3, 4])
      try cluster.make(.remove(1), of: [2, 3, 4])
      try cluster.commit(command("decided"), by: [2, 3, 4])
      // With one more server, S1 and S5 are a majority of {S1, …, S5}.
      cluster.reconnect()
      cluster.partition([1, 5], from: [second])
      try cluster.run(for: .seconds(2))
      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.expectCluster([2, 3, 4])
    }
  }
}
