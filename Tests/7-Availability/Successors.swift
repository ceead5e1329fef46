import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: a leader that was removed leaves no pause behind (thesis §3.10, §4.2.2).
@Suite("Successors of removed leaders")
struct Successors {
  @Test(
    "A removed leader has another server take over at once", .graded("braft, ConfigurationCtx"), arguments: [3, 5])
  func removed(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .committedConfiguration, .timeoutNow) { cluster in
      let leader = try cluster.awaitReadiness()
      let others = cluster.servers.subtracting([leader])
      try cluster.run(for: .milliseconds(100))
      // The first of five is down: it is no successor.
      if servers > 3, let first = others.min() {
        try cluster.crash(first)
        try cluster.run(for: .seconds(1))
      }
      try cluster.make(.remove(leader), at: leader, voters(others))
      let isElected = try cluster.run(
        until: { others.contains($0.leader ?? leader) }, within: .milliseconds(100))
      try require(
        isElected, .leadershipTransfer,
        """
        \(leader) was removed, and that is committed. Expected: within 100 ms one of \(others) leads. None does: \
        \(cluster.summary(of: cluster.running)).
        """)
      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"), by: others.intersection(cluster.running))
    }
  }

  @Test("If that request is lost, the only server that is left elects itself", .graded("Thesis §4.2.2"))
  func alone() {
    lab.examine(servers: 2, link: inOrder, covering: .committedConfiguration, .lostMessage) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      try cluster.change(.remove(1), at: 1)
      try require(
        cluster.status(1)?.configuration?.isJoint == true, .changesComplete,
        "S1 is asked to remove S1, and no server has to catch up. Expected: C_old,new is in force at once. It is not.")
      _ = try cluster.run(until: { $0.committedConfiguration == voters([2]) }, within: .seconds(1))
      try require(
        !cluster.inFlight(.timeoutNow).isEmpty, .leadershipTransfer,
        """
        S1 is asked to remove itself. Expected: it commits that, and asks S2 to start an election. No TimeoutNow is on \
        its way.
        """)
      cluster.drop(.timeoutNow)
      let isElected = try cluster.run(until: { $0.leads(2) }, within: .seconds(1))
      try require(
        isElected, .liveness,
        "S1 was removed, and its TimeoutNow to S2 was lost. Expected: S2, the only voter, leads. It does not.")
    }
  }
}
