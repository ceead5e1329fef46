import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Scenarios in which a connected majority must keep committing.
extension Scenarios where Server: ReplicatedLog {
  /// A command arrives every 2 ms, so a server that waits for a gap between commands never gets one.
  package func steadyLoad() {
    lab.titled("Commands are committed under steady load").examine(servers: 3, link: .fifo) { cluster in
      try cluster.commit(command("first"))
      let leader = try cluster.awaitLeader()
      for _ in 1...2 {
        let term = cluster.term(leader)
        let applied = cluster.servers.map { cluster.simulation.world.applied(by: $0) }
        for number in 1...160 {
          try cluster.propose(command(number), to: leader)
          try cluster.run(for: .milliseconds(2))
        }
        let stalled = zip(cluster.servers, applied).filter { cluster.simulation.world.applied(by: $0) == $1 }.map(\.0)
        try require(
          stalled.isEmpty && cluster.term(leader) == term, .progress(stalled.isEmpty ? .stability : .replication),
          """
          \(leader) received a command every 2 ms for 320 ms, without any fault. Expected it to remain the leader of \
          term \(term), and every server to apply some of the commands, but \
          \(stalled.isEmpty ? cluster.summary(of: [leader]) : "\(ServerSet(stalled)) applied none").
          """, advice: "Check that a new command never postpones a request or a heartbeat that is already waiting.")
      }
    }
  }
}

extension Scenarios where Server: CompactedLog {
  /// A follower compacts entries that the leader does not know it has, so requests may start before its base.
  package func compactionWithLostReplies() {
    let lab = lab.titled("A follower that compacts while its replies are lost still stores new entries")
    lab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      let leader = try cluster.awaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      let otherFollower = ServerID((leader.number + 1) % 3 + 1)
      try cluster.commit(command("a"))

      cluster.world { $0.cut(from: [follower], to: [leader]) }
      for letter in ["b", "c"] { try cluster.accept(command(letter), by: leader) }
      try cluster.run(for: .milliseconds(200))
      try cluster.compact(follower)
      cluster.reconnect()

      // The leader now needs this follower for a majority.
      try cluster.runOnCopy { cluster in
        try cluster.crash(otherFollower)
        try cluster.commit(command("d"), by: [leader, follower])
      }

      // With CheckQuorum, a new election hides the stall above. Here the leader keeps its quorum.
      try cluster.commit(command("d"), by: cluster.servers)
    }
  }

  /// A late conflict reply makes a leader that pipelines resume before S3's base, with an entry that S3 lacks.
  package func lateConflictAfterCompaction() {
    let lab = lab.titled("AppendEntries that spans the base stores the entries after the base")
    lab.examine(servers: 3, settings: manualSnapshots, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.accept(command("a"), by: 1)
      try cluster.commitLog(of: 1, with: [2])

      try cluster.fire(.heartbeat, of: 1)
      let requests = cluster.interceptAll(.appendEntries, from: 1, to: 3)
      for request in requests.suffix(1) + requests { try cluster.deliver(request) }
      try cluster.compact(3)
      guard try cluster.reached(cluster.base(3) != .origin, "S3 to compact its log") else { return }

      for letter in ["b", "c"] { try cluster.accept(command(letter), by: 1) }
      cluster.drop(.appendEntries)
      try cluster.deliver(.appendEntriesReply, from: 3, to: 1)
      cluster.drop(.appendEntriesReply)
      try cluster.commitLog(of: 1, with: [3])
    }
  }
}
