import Checkers
import LabSuite
import LogReplication
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests the election restriction: a candidate wins only if its log is at least as up-to-date as a majority's (§5.4.1).
/// The `scenarios` are in Tests/SafetyScenarios, because later labs run them too.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Elections")
struct Elections {
  /// `row` selects a pair of logs, the candidate's and the voter's, from the scenario's table.
  @Test(
    "A server votes only for an up-to-date candidate, and then adopts the winner's log",
    .graded("§5.4.1"), arguments: 0..<8)
  func upToDate(row: Int) { scenarios.upToDateCandidate(row: row) }

  @Test("A vote depends on the last log position, not the commit index", .graded("§5.4.1"))
  func notCommitIndex() { scenarios.voteIgnoresCommitIndex() }

  @Test(
    "A partitioned leader's uncommitted entries are discarded", .graded("§5.3, §5.4.1"),
    arguments: [3, 5])
  func rejoin(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .partition, .electedLeader) { cluster in
      let oldLeader = try cluster.awaitLeader()
      try cluster.commit(command("both"))

      // The old leader appends entries that it cannot replicate, while the others commit one under a new leader.
      cluster.isolate(oldLeader)
      for number in 1...3 { try cluster.accept(command("lost \(number)"), by: oldLeader) }
      let others = cluster.servers.subtracting([oldLeader])
      try cluster.commit(command("kept"), by: others)
      let newLeader = try cluster.awaitLeader(of: others)

      // The old leader rejoins while the new one is partitioned. Its log is behind, so it must not be reelected.
      cluster.isolate(newLeader)
      let followers = others.subtracting([newLeader])
      cluster.world { $0.reconnect(from: [oldLeader], to: followers) }
      cluster.world { $0.reconnect(from: followers, to: [oldLeader]) }
      let connected = cluster.servers.subtracting([newLeader])
      if connected.count > servers / 2 { try cluster.commit(command("later"), by: connected) }

      try cluster.healAndExpectConvergence()
      let wronglyCommitted = cluster.committed.filter { $0.content == .command(command("lost 1")) }
      try require(
        wronglyCommitted.isEmpty, .safety(.leaderCompleteness),
        """
        \(oldLeader) accepted a command while partitioned, and a new leader then committed other entries. Expected \
        that command to be discarded, but it was committed.
        """
      )
    }
  }

  @Test(
    "Committed entries survive a series of leader crashes", .graded("§5.4"), arguments: [3, 4, 5])
  func successors(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .crash, .restart) { cluster in
      for round in 1...5 {
        try cluster.commit(command(round))
        let leader = try cluster.awaitLeader()
        try cluster.accept(command("uncommitted \(round)"), by: leader)
        try cluster.crash(leader)
        // The harness compares the new leader's log with every committed entry.
        try cluster.awaitLeader()
        try cluster.start(leader)
        try cluster.run(for: .milliseconds(300))
      }
      try cluster.commit(command("end"))
      try cluster.run(for: .milliseconds(300))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }
}
