import Checkers
import LabSuite
import Membership
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests membership changes that are interrupted by crashes and leader changes (§6).
@Suite("Interruptions")
struct Interruptions {
  /// `story` is the number of the change: 1 replaces two servers, 2 adds two, and 3 removes three.
  @Test(
    "The cluster recovers from a leader crash at any point in a change", .graded("§6"),
    arguments: [1, 2, 3])
  func everywhere(story: Int) {
    let changes: [(old: ServerSet, new: ServerSet)] = [
      ([1, 2, 3], [3, 4, 5]), ([1, 2, 3], [1, 2, 3, 4, 5]), ([1, 2, 3, 4, 5], [4, 5]),
    ]
    let (oldVoters, newVoters) = changes[story - 1]
    lab.examine(servers: 5, voters: oldVoters, link: .fifo, covering: .crash, .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadyLeader()
      for effects in 0..<60 {
        var copy = cluster
        try copy.beginChange(.replace(with: newVoters), at: leader)
        copy.world { $0.crash(leader, afterEffects: effects) }
        try copy.run(for: .milliseconds(250))
        try copy.crash(leader)
        try copy.run(for: .seconds(1))

        try copy.start(leader)
        try copy.run(for: .seconds(1))
        try copy.awaitEndOfChange()
        let configuration = copy.committedConfiguration
        try require(
          configuration == voters(oldVoters) || configuration == voters(newVoters), .progress(.changesComplete),
          """
          The leader crashed after \(count(effects, "effect")). Expected the voters to be \(oldVoters) or \
          \(newVoters) after it restarted, but they are \(configuration).
          """)

        if configuration == voters(oldVoters) {
          try copy.commitChange(.replace(with: newVoters), expectingVoters: newVoters)
        }
        try copy.run(for: .milliseconds(500))
        try copy.expectWorkingCluster(voters: newVoters)
        cluster.simulation.world.coverage = copy.coverage
      }
    }
  }

  @Test("A change completes exactly once even if the leader changes after each step", .graded("§6"))
  func leaders() {
    lab.examine(servers: 5, voters: [1, 2, 3], seeds: 5, covering: .committedConfiguration) { cluster in
      let leader = try cluster.awaitReadyLeader()
      try cluster.beginChange(.replace(with: [3, 4, 5]), at: leader)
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
      try cluster.expectWorkingCluster(voters: [3, 4, 5])
      // The rule `.succession` requires C_old,new and then C_new, each exactly once.
      let changeCount = cluster.committedChanges.count
      try require(
        changeCount == 2, .convention(.succession),
        "Expected 2 new configurations (C_old,new and C_new), but found \(changeCount).")
    }
  }

  @Test(
    "A new leader continues a change only after committing an entry from its term", .graded("§6"))
  func found() { scenarios.inheritedChange() }

  @Test("A leader refuses new changes until an inherited change is complete", .graded("§6"))
  func foundAndRequested() {
    lab.examine(servers: 3, absent: [1], link: .fifo) { cluster in
      func requestAddingS1(expecting expected: ChangeAnswer, _ context: String) throws {
        let answer = try cluster.change(.add(1), at: 2)
        try require(
          answer == expected, .convention(.oneChange),
          """
          S2 inherited C_old,new from an earlier leader\(context). It was then asked to add S1. Expected the answer \
          "\(expected)", but got "\(answer?.description ?? "nothing")".
          """)
      }

      let jointConfiguration = joint([1, 2, 3], [2, 3])
      let log = [
        Entry(term: 1, .configuration(voters([1, 2, 3]))), Entry(term: 1, .configuration(jointConfiguration)),
      ]
      for id: ServerID in [2, 3] { try cluster.send(log, committed: 2, to: id) }
      try cluster.run(for: .milliseconds(150))
      cluster.dropAll()

      try cluster.startTerm(of: 2, with: [3])
      try requestAddingS1(expecting: .refused(.tooEarly), " and has not committed an entry from its own term")

      try cluster.replicate(from: 2, to: [3], expecting: "S2 to append C_new") { !$0.configuration(2).isJoint }
      try requestAddingS1(expecting: .refused(.anotherChange), " and has appended C_new, but not committed it")

      try cluster.finishChange(to: [2, 3], at: 2, with: [3])
      try requestAddingS1(expecting: .accepted, " and has committed C_new")
    }
  }

  @Test("A change that does not reach a quorum is overwritten and rolled back", .graded("§6"))
  func undone() { scenarios.overwrittenChange() }

  @Test("The removed servers can be shut down as soon as C_old,new is committed", .graded("§6"))
  func leaving() {
    lab.examine(servers: 5, voters: [1, 2, 3], link: .fifo, covering: .crash, .committedConfiguration) { cluster in
      try cluster.startTerm(of: 3, with: [1])
      try cluster.run(for: .milliseconds(100))
      try cluster.beginChange(.replace(with: [3, 4, 5]), at: 3)
      let jointConfiguration = joint([1, 2, 3], [3, 4, 5])
      _ = try cluster.run(until: { $0.committedConfiguration == jointConfiguration }, within: .seconds(2))

      for id: ServerID in [1, 2] { try cluster.crash(id) }
      let isCommitted = try cluster.run(until: { $0.committedConfiguration == voters([3, 4, 5]) }, within: .seconds(2))
      try require(
        isCommitted, .progress(.changesComplete),
        """
        S1 and S2 crashed while they were being removed. Expected C_old,new to be committed before the crash and C_new \
        to be committed without them, but the committed configuration is \(cluster.committedConfiguration).
        """)
      try cluster.expectWorkingCluster(voters: [3, 4, 5])
    }
  }

  @Test(
    "Two leaders cannot commit changes with disjoint majorities (the 2015 bug)",
    .graded("Thesis §4.1, erratum of 2015"))
  func erratum() { scenarios.disjointMajorities() }
}
