import Checkers
import LabSuite
import Membership
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: a leader that is not in C_new (§6; thesis §4.2.2).
@Suite("Removed leaders")
struct RemovedLeaders {
  @Test(
    "A leader that is removed leads until that is committed, and no longer", .graded("§6, thesis §4.2.2"),
    arguments: [2, 3, 4, 5])
  func itself(servers: Int) {
    for method in [Settings(), oneAtATime] {
      lab.examine(servers: servers, seeds: 3, settings: method, covering: .committedConfiguration) { cluster in
        let leader = try cluster.awaitReadiness()
        let target = cluster.servers.subtracting([leader])
        try cluster.begin(.remove(leader), at: leader)
        let isMade = try cluster.run(until: { $0.committedConfiguration == voters(target) }, within: .seconds(2))
        try require(
          isMade, .changesComplete,
          """
          \(leader) is asked to remove itself. Expected within 2 seconds: \(target). The voters are \
          \(cluster.committedConfiguration).
          """)
        try cluster.run(for: .seconds(1))
        try cluster.expectCluster(target)
        try require(
          !cluster.leads(leader), .removedLeader,
          "\(leader)'s removal was committed a second ago. Expected: it does not lead. It does.")
      }
    }
  }

  @Test(
    "A removed leader steps down in its own term when C_new is committed, and announces that",
    .graded("§6, Figure 11"))
  func stepsDown() {
    for method in [Settings(), oneAtATime] {
      lab.examine(servers: 3, settings: method, link: inOrder) { cluster in
        try cluster.elect(1, with: [2])
        for id: ServerID in [2, 3] { _ = try cluster.converse(1, with: id) }
        try cluster.begin(.remove(1), at: 1)
        for _ in 1...4 where cluster.leads(1) {
          for id: ServerID in [2, 3] { _ = try cluster.converse(1, with: id) }
        }
        try require(
          cluster.role(1) == .follower(of: nil) && cluster.term(1) == 1, .removedLeader,
          """
          S1 led term 1 and was asked to remove itself; \(cluster.committedConfiguration) is committed. Expected: {S2, \
          S3} is committed, and S1 is a follower in term 1 that knows no leader. It is \
          \(cluster.role(1)?.description ?? "down") in term \(cluster.term(1)).
          """)
        try cluster.expectOutcome(.done(voters([2, 3])))
        try cluster.run(for: .seconds(1))
        try cluster.expectCluster([2, 3])
      }
    }
  }

  @Test("A leader outside C_new does not count itself", .graded("§6, thesis §4.2.2"))
  func counting() {
    lab.examine(servers: 6, voters: [1, 2, 3], link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      for id: ServerID in [2, 3] { _ = try cluster.converse(1, with: id) }
      try cluster.begin(.replace(with: [4, 5, 6]), at: 1)
      try cluster.fire(.heartbeat, of: 1)
      for id: ServerID in [4, 5, 6] { _ = try cluster.converse(1, with: id) }
      // C_old,new is in S1's log. With S2, S4 and S5 it has both majorities.
      for id: ServerID in [2, 4, 5] {
        while cluster.configuration(1).isJoint, cluster.inFlight(.appendEntries).contains(where: { $0.receiver == id })
        {
          try cluster.exchange(.appendEntries, from: 1, to: id)
        }
      }
      try cluster.expect(1, inForce: voters([4, 5, 6]), "A majority of each group holds C_old,new")
      let index = cluster.status(1)?.configurationIndex ?? .zero
      // Of C_new, S4 alone receives C_new.
      cluster.drop(.appendEntries, of: [2, 3, 5, 6])
      _ = try cluster.converse(1, with: 4)
      let found = cluster.commitIndex(1)
      try require(
        found < index, .leaderCompleteness,
        """
        S1 and S4 hold {S4, S5, S6}, which is in force, at \(index). Expected: S1 does not commit it, because it is \
        none of the three. It commits up to \(found).
        """,
        advice: "Which servers count towards a majority of C_new? Is the leader one of them?")
      try cluster.run(for: .seconds(2))
      try cluster.expectCluster([4, 5, 6])
    }
  }

  @Test(
    "Of two servers, the leader is removed and crashes at any moment", .graded("Thesis §4.2.2"), arguments: 0...12)
  func two(effects: Int) {
    for method in [Settings(), oneAtATime] {
      lab.examine(servers: 2, settings: method, link: inOrder, covering: .crash) { cluster in
        let leader = try cluster.awaitReadiness()
        let other = ServerID(3 - leader.number)
        cluster.world { $0.crash(leader, afterEffects: effects) }
        try cluster.change(.remove(leader), at: leader)
        try cluster.run(for: .milliseconds(100))
        try cluster.crash(leader)
        try cluster.run(for: .milliseconds(500))
        try cluster.start(leader)
        try cluster.run(for: .seconds(2))
        try cluster.awaitLeader(of: cluster.committedConfiguration.voters)
        if cluster.committedConfiguration == voters([1, 2]) { try cluster.make(.remove(leader), of: [other]) }
        try cluster.run(for: .milliseconds(500))
        try cluster.expectCluster([other])
      }
    }
  }
}
