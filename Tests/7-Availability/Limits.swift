import Availability
import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests the limits on how much a leader accepts and sends (thesis §10.2).
@Suite("Limits")
struct Limits {
  @Test(
    "A leader that cannot commit postpones commands until it can commit again",
    .graded("etcd-io/raft, MaxUncommittedEntriesSize"))
  func uncommitted() {
    let settings = Settings(availability: AvailabilitySettings(uncommittedBytes: 200))
    lab.examine(servers: 3, seeds: 3, settings: settings, covering: .partition) { cluster in
      let leader = try cluster.awaitReadyLeader()
      for round in 1...3 {
        cluster.isolate(leader)
        var acceptedCount = 0
        while case .accepted? = try cluster.propose(command("12345678"), to: leader), acceptedCount < 20 {
          acceptedCount += 1
        }

        // Once everything is committed, even a command that exceeds the limit by itself is accepted.
        cluster.reconnect()
        try cluster.run(for: .milliseconds(100))
        try cluster.awaitReadyLeader()
        try cluster.accept(command(String(repeating: "x", count: 500)), by: leader)
        try cluster.run(for: .milliseconds(100))
        try cluster.awaitReadyLeader()

        try require(
          acceptedCount == 8, .convention(.flowControl),
          """
          \(leader) was partitioned and could not commit (round \(round)). Expected it to accept 8 commands of \
          25 bytes under the limit of 200 bytes, but it accepted \(acceptedCount).
          """)
      }
      try cluster.commit(command("end"))
    }
    examineUnderFaults(.flowControl, seeds: 2)
  }

  @Test(
    "Uncommitted entries that a new leader inherits count toward the limit",
    .graded("etcd-io/raft, MaxUncommittedEntriesSize"))
  func found() {
    let settings = Settings(availability: AvailabilitySettings(uncommittedBytes: 200))
    lab.examine(servers: 3, absent: [1], settings: settings, link: .fifo) { cluster in
      let entries = (1...8).map { Entry(term: 1, .command(command("1234567\($0)"))) }
      cluster.world { $0.setDisk(DiskImage(savedState: PersistentState(term: 1, entries: entries)), of: 1) }
      try cluster.start(1)
      try cluster.elect(1, with: [2])

      let answer = try cluster.propose(command("12345678"), to: 1)
      // Once those entries are committed, a command of any size is accepted.
      if try cluster.reached(cluster.terms(1).last == cluster.term(1), "S1 to append a no-op") {
        try cluster.commitLog(of: 1, with: [2])
        try cluster.accept(command(String(repeating: "x", count: 500)), by: 1)
      }
      try require(
        answer == .postponed(.tooMuchUncommitted), .convention(.flowControl),
        """
        S1 became leader with 8 uncommitted entries of 25 bytes each, and the limit is 200 bytes. Expected it to \
        postpone a command, but got the answer "\(answer?.description ?? "none")".
        """)
    }
  }

  @Test("An unresponsive follower is sent at most one window of entries", .graded("etcd-io/etcd 4969aa81a"))
  func window() {
    let settings = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 10), window: 3))
    lab.examine(servers: 3, settings: settings, link: .fifo, covering: .lostMessage) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))

      // Drop S3's replies.
      cluster.world { $0.cut(from: [3], to: [1]) }
      var requestCount = 0
      var entryCount = 0
      for number in 1...1000 {
        try cluster.accept(command(number), by: 1)
        guard number % 20 == 0 else { continue }
        let messagesToS3 = cluster.inFlight(.appendEntries).filter { $0.receiver == 3 }.map(\.message)
        for case .appendEntries(let request) in messagesToS3 where !request.entries.isEmpty {
          requestCount += 1
          entryCount += request.entries.count
        }
        try cluster.run(for: .milliseconds(10))
      }

      try require(
        requestCount <= 3 && entryCount <= 30, .convention(.flowControl),
        """
        Expected S1 to send at most 3 requests and 30 entries to S3, which does not reply, but it sent \(requestCount) \
        requests and \(entryCount) entries.
        """)

      cluster.reconnect()
      try cluster.run(for: .seconds(1))
      try cluster.awaitSameLogs(of: cluster.servers)
    }
  }

  @Test("A replication window that is full of lost requests reopens after a heartbeat", .graded("etcd 4969aa81a"))
  func reopening() {
    let settings = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 2))
    lab.enforcing(.requestNumbers).examine(servers: 3, seeds: 5, settings: settings, covering: .lostMessage) {
      cluster in
      try cluster.awaitReadyLeader()
      for round in 1...30 {
        let leader = try cluster.awaitReadyLeader()
        // Alternate between losing requests and losing replies, and switch followers every two rounds.
        let follower = ServerID((leader.number + round / 2 % 2) % 3 + 1)
        if round.isMultiple(of: 2) {
          cluster.world { $0.cut(from: [leader], to: [follower]) }
        } else {
          cluster.world { $0.cut(from: [follower], to: [leader]) }
        }
        for number in 1...4 { try cluster.accept(command(number), by: leader) }
        try cluster.run(for: .milliseconds(40))
        cluster.reconnect()
        try cluster.run(for: .milliseconds(400))
        try cluster.awaitSameLogs(of: cluster.servers)
      }
    }
  }

  @Test("A reply also acknowledges all earlier requests", .graded("etcd-io/raft, Inflights"))
  func merged() {
    let settings = Settings(replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 2))
    lab.examine(servers: 3, settings: settings, link: .fifo, covering: .lostMessage) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))

      cluster.world { $0.cut(from: [3], to: [1]) }
      for number in 1...2 { try cluster.accept(command(number), by: 1) }
      try cluster.run(for: .milliseconds(10))
      cluster.reconnect()
      try cluster.run(for: .milliseconds(100))

      for number in 3...4 { try cluster.accept(command(number), by: 1) }
      let requestCount = cluster.inFlight(.appendEntries).count { $0.receiver == 3 }
      try require(
        requestCount == 2, .convention(.flowControl),
        """
        S3's replies to two requests were dropped, but its reply to a later heartbeat arrived. The replication window \
        is 2. Expected S1 to send 2 requests to S3 for the next two commands, but it sent \(requestCount).
        """)
    }
  }

  @Test("A partially received snapshot is discarded when its leader's term ends", .graded("Figure 13"))
  func halfReceived() {
    lab.examineAlone {
      try lab.expectDiscardsPartialSnapshot(lab.start(1, in: voters([1, 2, 3])).server, 1)
    }
  }
}
