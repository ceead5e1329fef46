import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Behaviour tests: what a leader accepts and sends is bounded (thesis §10.2).
@Suite("Limits")
struct Limits {
  @Test(
    "A leader that cannot commit postpones commands, and accepts them again later",
    .graded("etcd-io/raft, MaxUncommittedEntriesSize"))
  func uncommitted() {
    let settings = Settings(availability: AvailabilitySettings(uncommittedBytes: 200))
    lab.examine(servers: 3, seeds: 3, settings: settings, covering: .partition) { cluster in
      let leader = try cluster.awaitReadiness()
      for round in 1...3 {
        cluster.isolate(leader)
        var accepted = 0
        while case .accepted? = try cluster.propose(command("12345678"), to: leader), accepted < 20 { accepted += 1 }
        try require(
          accepted == 8, .flowControl,
          """
          In round \(round) \(leader) can commit nothing. A command takes 25 bytes, and the limit is 200. Expected: 8 \
          commands are accepted. Accepted: \(accepted).
          """)
        cluster.reconnect()
        try cluster.run(for: .milliseconds(100))
        try cluster.accept(command(String(repeating: "x", count: 500)), by: leader)
        try cluster.run(for: .milliseconds(100))
      }
      try cluster.commit(command("end"))
    }
  }

  @Test(
    "What a new leader finds uncommitted counts, too", .graded("etcd-io/raft, MaxUncommittedEntriesSize"))
  func found() {
    let settings = Settings(availability: AvailabilitySettings(uncommittedBytes: 200))
    lab.examine(servers: 3, absent: [1], settings: settings, link: inOrder) { cluster in
      let entries = (1...8).map { Entry(term: 1, .command(command("1234567\($0)"))) }
      cluster.world { $0.setDisk(DiskImage(kept: PersistentState(term: 1, entries: entries)), of: 1) }
      try cluster.start(1)
      try cluster.elect(1, with: [2])
      let answer = try cluster.propose(command("12345678"), to: 1)
      try require(
        answer == .postponed(.tooMuchUncommitted), .flowControl,
        """
        S1 leads, and 8 entries of 25 bytes in its log are not committed; the limit is 200. Expected: a command is \
        postponed. The answer: \(answer?.description ?? "none").
        """)
    }
  }

  @Test("A follower that does not reply is sent a window of entries, and no more", .graded("etcd-io/etcd 4969aa81a"))
  func window() {
    let settings = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 10), window: 3))
    lab.examine(servers: 3, settings: settings, link: inOrder, covering: .lostMessage) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      // S3's replies are lost.
      cluster.world { $0.cut(from: [3], to: [1]) }
      var (requests, entries) = (0, 0)
      for number in 1...1000 {
        try cluster.accept(command(number), by: 1)
        guard number % 20 == 0 else { continue }
        for case .appendEntries(let request) in cluster.inFlight(.appendEntries).filter({ $0.receiver == 3 })
          .map(\.message) where !request.entries.isEmpty
        {
          requests += 1
          entries += request.entries.count
        }
        try cluster.run(for: .milliseconds(10))
      }
      try require(
        requests <= 3 && entries <= 30, .flowControl,
        """
        S3 replies to nothing. Expected: S1 sends it at most 3 requests, with at most 30 entries in all. Requests: \
        \(requests); entries: \(entries).
        """)
      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.expectSameLogs(of: cluster.servers)
    }
  }

  @Test("Lost replies close the window for a heartbeat, and not for good", .graded("etcd-io/raft e419ba5"))
  func reopening() {
    let settings = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 2))
    lab.examine(servers: 3, seeds: 5, settings: settings, covering: .lostMessage) { cluster in
      try cluster.awaitReadiness()
      for round in 1...30 {
        let leader = try cluster.awaitReadiness()
        let follower = ServerID((leader.number + round) % 3 + 1)
        cluster.world {
          $0.cut(from: round % 2 == 0 ? [leader] : [follower], to: round % 2 == 0 ? [follower] : [leader])
        }
        for number in 1...4 { try cluster.accept(command(number), by: leader) }
        try cluster.run(for: .milliseconds(40))
        cluster.reconnect()
        try cluster.run(for: .milliseconds(400))
        try cluster.expectSameLogs(of: cluster.servers)
      }
    }
  }

  @Test("One reply frees the requests before it, too", .graded("etcd-io/raft e419ba5"))
  func merged() {
    let settings = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 2))
    lab.examine(servers: 3, settings: settings, link: inOrder, covering: .lostMessage) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      cluster.world { $0.cut(from: [3], to: [1]) }
      for number in 1...2 { try cluster.accept(command(number), by: 1) }
      try cluster.run(for: .milliseconds(10))
      cluster.reconnect()
      try cluster.run(for: .milliseconds(100))
      for number in 3...4 { try cluster.accept(command(number), by: 1) }
      let requests = cluster.inFlight(.appendEntries).count { $0.receiver == 3 }
      try require(
        requests == 2, .flowControl,
        """
        S3's replies to two requests were lost, and its reply to a heartbeat arrived. The window is 2, and two \
        commands follow. Expected: 2 requests to S3. Sent: \(requests).
        """)
    }
  }

  @Test("A half-received snapshot does not outlive its leader", .graded("Figure 13"))
  func halfReceived() {
    lab.examine(servers: 3, absent: [1, 2, 3]) { _ in
      try lab.expectDropsHalfSnapshot(lab.start(1, in: voters([1, 2, 3])).server, 1)
    }
  }
}
