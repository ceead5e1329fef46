import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests that a removed leader hands over without waiting for an election timeout (thesis §3.10, §4.2.2).
@Suite("Successors of removed leaders")
struct Successors {
  @Test(
    "A removed leader hands over to a successor immediately", .graded("braft, ConfigurationCtx"), arguments: [3, 5])
  func removed(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .committedConfiguration, .timeoutNow) { cluster in
      let leader = try cluster.awaitReadyLeader()
      let others = cluster.servers.subtracting([leader])
      try cluster.run(for: .milliseconds(100))
      // With five servers, crash the first follower, so that the leader has to choose another successor.
      if servers > 3, let firstFollower = others.min() {
        try cluster.crash(firstFollower)
        try cluster.run(for: .seconds(1))
      }

      try cluster.commitChange(.remove(leader), at: leader, expecting: voters(others))
      let isElected = try cluster.run(
        until: { others.contains($0.leader ?? leader) }, within: .milliseconds(100))
      try require(
        isElected, .convention(.leadershipTransfer),
        """
        Expected one of \(others) to become leader within 100 ms after \(leader)'s removal was committed, but the \
        state is: \(cluster.summary(of: cluster.running)).
        """)

      try cluster.run(for: .seconds(1))
      try cluster.commit(command("end"), by: others.intersection(cluster.running))
    }
  }

  @Test("The only remaining voter elects itself even if TimeoutNow is lost", .graded("Thesis §4.2.2"))
  func alone() {
    lab.examine(servers: 2, link: .fifo, covering: .committedConfiguration) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))

      try cluster.commitChange(.remove(1), at: 1, expecting: voters([2]))
      _ = try cluster.reached(!cluster.inFlight(.timeoutNow).isEmpty, "S1 to send TimeoutNow to S2")
      cluster.drop(.timeoutNow)
      let isElected = try cluster.run(until: { $0.leads(2) }, within: .seconds(1))
      try require(
        isElected, .progress(.liveness),
        """
        S1 was removed, and any TimeoutNow was dropped. Expected S2, the only voter, to become leader, but it did not.
        """)
    }
  }
}
