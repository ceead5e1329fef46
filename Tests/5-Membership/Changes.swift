import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: membership changes without faults (§6).
@Suite("Changes")
struct Changes {
  @Test("From one server to three, to five, and back", .graded("§6"))
  func growAndShrink() {
    lab.examine(servers: 5, voters: [1], seeds: 5, covering: .committedConfiguration) { cluster in
      for target: ServerSet in [[1, 2, 3], [1, 2, 3, 4, 5], [3, 4, 5], [4]] {
        try cluster.make(.replace(with: target), of: target)
        try cluster.run(for: .milliseconds(500))
        try cluster.expectCluster(target)
      }
    }
  }

  @Test(
    "One server after another is added and removed, by both methods", .graded("§6, thesis §4.1"), arguments: [1, 2])
  func oneByOne(method: Int) {
    lab.examine(
      servers: 5, voters: [1], seeds: 3, settings: method == 1 ? Settings() : oneAtATime,
      covering: .committedConfiguration
    ) {
      cluster in
      var target: ServerSet = [1]
      for id: ServerID in [2, 3, 4, 5] {
        target.insert(id)
        try cluster.make(.add(id), of: target)
        try cluster.commit(command("with \(id)"), by: target)
      }
      for id: ServerID in [1, 3, 5, 2] {
        target.remove(id)
        try cluster.make(.remove(id), of: target)
        try cluster.run(for: .milliseconds(300))
        try cluster.expectCluster(target)
      }
    }
  }

  @Test("All servers are replaced in one change", .graded("§6"))
  func replaceAll() {
    lab.examine(servers: 6, voters: [1, 2, 3], seeds: 5, covering: .committedConfiguration) { cluster in
      for number in 1...5 { try cluster.commit(command(number), by: [1, 2, 3]) }
      try cluster.make(.replace(with: [4, 5, 6]), of: [4, 5, 6])
      try cluster.run(for: .seconds(1))
      try cluster.expectCluster([4, 5, 6])
      for id: ServerID in [1, 2, 3] { try cluster.crash(id) }
      try cluster.commit(command("alone"), by: [4, 5, 6])
    }
  }

  @Test("An even number of voters, and changes between even and odd", .graded("§6"))
  func even() {
    lab.examine(servers: 6, voters: [1, 2], seeds: 3, covering: .committedConfiguration) { cluster in
      for target: ServerSet in [[1, 2, 3, 4], [3, 4], [1, 2, 3, 4, 5, 6], [5, 6]] {
        try cluster.make(.replace(with: target), of: target)
        try cluster.run(for: .milliseconds(300))
        try cluster.expectCluster(target)
      }
    }
  }

  @Test("A server that has crashed is replaced by one that runs", .graded("§6"))
  func removeCrashed() {
    lab.examine(servers: 4, voters: [1, 2, 3], seeds: 5, covering: .committedConfiguration, .crash) { cluster in
      let leader = try cluster.awaitReadiness()
      let victim = ServerID(leader.number % 3 + 1)
      try cluster.crash(victim)
      let target = ServerSet([1, 2, 3, 4]).subtracting([victim])
      try cluster.make(.replace(with: target), of: target)
      try cluster.run(for: .milliseconds(300))
      try cluster.expectCluster(target)
      try cluster.start(victim)
      try cluster.run(for: .seconds(2))
      try cluster.expectCluster(target)
    }
  }

  @Test("Removing a follower changes no leader", .graded("§6"))
  func followers() {
    lab.examine(servers: 5, seeds: 3, covering: .committedConfiguration) { cluster in
      var target = cluster.servers
      while target.count > 1 {
        let leader = try cluster.awaitReadiness()
        guard let victim = target.first(where: { $0 != leader }) else { return }
        target.remove(victim)
        try cluster.make(.remove(victim), of: target)
        try cluster.run(for: .milliseconds(100))
        try require(
          cluster.leader == leader, .stability,
          "\(victim), a follower, was removed. Expected: \(leader) still leads. It does not.")
      }
      try cluster.expectCluster(target)
    }
  }

  @Test("A change passes through C_old,new to C_new, and is announced", .graded("§6, Figure 11"))
  func steps() {
    lab.examine(servers: 5, voters: [1, 2, 3], link: inOrder, covering: .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.begin(.replace(with: [3, 4, 5]), at: leader)
      _ = try cluster.run(until: { $0.configuration(leader) == voters([3, 4, 5]) }, within: .seconds(5))
      try require(
        cluster.simulation.world.outcomes.isEmpty, .changesComplete,
        """
        Expected: \(leader) announces nothing before C_new is committed. It has announced \
        \(cluster.simulation.world.outcomes), and \(cluster.committedConfiguration) is committed.
        """)
      _ = try cluster.run(until: { $0.committedConfiguration == voters([3, 4, 5]) }, within: .seconds(5))
      let seen = cluster.committed.compactMap { entry in
        if case .configuration(let configuration) = entry.content { configuration } else { nil }
      }
      let expected = [voters([1, 2, 3]), joint([1, 2, 3], [3, 4, 5]), voters([3, 4, 5])]
      try require(
        seen == expected, .succession,
        "A change goes from {S1, S2, S3} to {S3, S4, S5}. Expected configurations: \(expected). They are \(seen).")
      try cluster.expectOutcome(.done(voters([3, 4, 5])))
      let snapshots = cluster.coverage[.snapshot]
      try require(
        snapshots == 0, .compaction,
        "The log holds a few entries. Expected: no snapshot is due. Taken: \(snapshots).")
    }
  }

  @Test("A single server is added in one step", .graded("Thesis §4.1"))
  func singleStep() {
    lab.examine(servers: 4, voters: [1, 2, 3], settings: oneAtATime, link: inOrder, covering: .committedConfiguration) {
      cluster in
      let leader = try cluster.awaitReadiness()
      try cluster.begin(.add(4), at: leader)
      _ = try cluster.run(until: { $0.committedConfiguration == voters([1, 2, 3, 4]) }, within: .seconds(5))
      let count = cluster.committed.count { if case .configuration = $0.content { true } else { false } }
      try require(
        count == 2, .succession,
        "A single server is to be added. Expected: 1 new configuration is committed. Committed: \(count - 1).")
      try cluster.run(for: .seconds(1))
      let answer = try cluster.change(.replace(with: [1, 2]), at: try cluster.awaitReadiness())
      try require(
        answer == .refused(.moreThanOne), .succession,
        """
        One server at a time may be added or removed, and a change is to remove two. Expected: \
        \(ChangeAnswer.refused(.moreThanOne)). It is \(answer?.description ?? "nothing").
        """)
    }
  }
}
