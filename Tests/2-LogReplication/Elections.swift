import Checkers
import LabSuite
import LogReplication
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests the election restriction: a candidate wins only if its log is at least as up-to-date as a majority's (§5.4.1).
@Suite("Elections")
struct Elections {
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
      let old = try cluster.awaitLeader()
      try cluster.commit(command("both"))
      cluster.isolate(old)
      for number in 1...3 { try cluster.accept(command("lost \(number)"), by: old) }
      let others = cluster.servers.subtracting([old])
      try cluster.commit(command("kept"), by: others)
      let new = try cluster.awaitLeader(of: others)
      cluster.isolate(new)
      cluster.world { $0.reconnect(from: [old], to: others.subtracting([new])) }
      cluster.world { $0.reconnect(from: others.subtracting([new]), to: [old]) }
      let rest = cluster.servers.subtracting([new])
      if rest.count > servers / 2 { try cluster.commit(command("later"), by: rest) }
      try cluster.recover()
      let lost = cluster.committed.filter { $0.content == .command(command("lost 1")) }
      try require(
        lost.isEmpty, .safety(.leaderCompleteness),
        """
        \(old) accepted a command while partitioned, and a new leader then committed other entries. Expected that \
        command to be discarded, but it was committed.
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
        // The checker compares the new leader's log with every committed entry.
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
