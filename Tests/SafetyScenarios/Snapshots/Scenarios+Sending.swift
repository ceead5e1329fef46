import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Lesson 4's scenarios for a leader that sends its snapshot.
extension Scenarios where Server: CompactedLog {
  /// A follower that lacks a single compacted entry receives the snapshot.
  package func oneCompactedEntry() {
    for extraEntries in 0...2 {
      lab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
        try cluster.startTerm(of: 1, with: [2])
        try cluster.commitLog(of: 1, with: [2])
        try cluster.replicate(from: 1, to: [3])

        for number in 0..<extraEntries { try cluster.accept(command(number), by: 1) }
        cluster.drop(.appendEntries, of: [3])
        try cluster.accept(command("next"), by: 1)
        try cluster.commitLog(of: 1, with: [2])
        cluster.drop(.appendEntries, of: [3])

        try cluster.compact(1)
        try cluster.run(for: .milliseconds(400))
        try cluster.awaitSameLogs(of: cluster.servers)
        try require(
          cluster.base(3).index > .zero, .progress(.snapshotSending),
          "Expected S3 to install S1's snapshot, because it lacks entries that S1 has compacted, but it did not.")
      }
    }
  }

  /// S2 has a compacted log that conflicts with S1's and is longer. Each of its replies in turn is delayed until S1 has
  /// repaired that log.
  package func everyDelayedRepairReply() {
    lab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      try cluster.startTerm(of: 2, with: [1])
      try cluster.commitLog(of: 2, with: [1, 3])
      try cluster.compact(2)
      for number in 1...6 { try cluster.accept(command(number), by: 2) }
      for _ in 1...2 {
        cluster.dropAll()
        try cluster.restart(1)
        try cluster.startTerm(of: 1, with: [3])
        try cluster.commitLog(of: 1, with: [3])
      }

      for _ in 1...4 {
        try cluster.replicate(from: 1, to: [2], expecting: "a reply") { !$0.inFlight(.appendEntriesReply).isEmpty }
        let reply = try cluster.intercept(.appendEntriesReply, from: 2, to: 1)
        try cluster.checkSafetyOnCopy { cluster in
          try cluster.compact(1)
          try cluster.replicate(from: 1, to: [2])
          try cluster.deliver(reply)
          try cluster.run(for: .milliseconds(120))
          try cluster.propose(command("next"), to: 1)
        }
        cluster.dropAll()
        try cluster.deliver(reply)
      }
    }
  }

  /// A snapshot transfer completes even if the leader takes newer snapshots.
  package func compactionDuringTransfer() {
    // Each command is four times as large as the snapshot, which is the log size at which the leader stops postponing
    // compaction for the follower.
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16, maxLogSize: 0))
    lab.examine(servers: 3, seeds: 3, settings: settings, link: .fifo, covering: .installedSnapshot) { cluster in
      let leader = try cluster.awaitLeader()
      let laggingFollower = ServerID(leader.number % 3 + 1)
      let others = cluster.servers.subtracting([laggingFollower])
      for id in cluster.servers { cluster.world { $0.setSnapshotSize(800, of: id) } }
      try cluster.isolateUntilCompacted(laggingFollower)
      cluster.reconnect()

      for number in 6...20 {
        try cluster.commit(command("c\(number)", size: 3200), by: others)
        try cluster.compact(leader)
        try cluster.run(for: .milliseconds(40))
      }
      try require(
        cluster.base(laggingFollower).index > .zero, .progress(.snapshotSending),
        """
        \(leader) took 15 newer snapshots during a transfer to \(laggingFollower). Expected \(laggingFollower) to have \
        installed a snapshot, but it has not. Check that a new snapshot does not restart the transfer.
        """)
      try cluster.run(for: .seconds(1))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }
}
