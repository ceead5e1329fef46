import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests which snapshots the leader sends to a follower that fails or is slow, and how long compaction waits. This
/// behavior is in the code that the course provides, so the suite is ungraded.
@Suite("Outages", .ungraded)
struct Outages {
  /// Servers compact their logs only when the test asks. A snapshot has 320 bytes, in 20 chunks. During a transfer, the
  /// leader postpones compaction, so that it keeps the entries that the follower needs next. With a `maxLogSize` of 0,
  /// it does so only until its log is four times as large as the snapshot: 1,280 bytes.
  private let settings = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16, maxLogSize: 0))

  /// Runs a scenario in which S1 leads, and S3 needs a snapshot but is down.
  private func examineOutage(servers: Int = 3, _ scenario: @escaping (inout Cluster) throws -> Void) {
    lab.examine(servers: servers, settings: settings, link: .fifo, covering: .installedSnapshot) { cluster in
      for id in cluster.servers { cluster.world { $0.setSnapshotSize(320, of: id) } }
      try cluster.startTerm(of: 1, with: cluster.servers.subtracting([1, 3]))
      try cluster.crash(3)
      for _ in 1...3 { try cluster.commitAndCompact() }
      try scenario(&cluster)
    }
  }

  @Test("A follower that returns is sent only the current snapshot", .graded("§7"), arguments: [1, 3, 20, 100])
  func returning(compactions: Int) {
    examineOutage { cluster in
      for _ in 1...compactions { try cluster.commitAndCompact() }
      try cluster.expectOneSnapshotAfterRestart()
    }
  }

  @Test("Another follower's transfer starts none to a follower that is down", .graded("§7"))
  func twoOutages() {
    examineOutage(servers: 5) { cluster in
      try cluster.crash(4)
      for _ in 1...3 { try cluster.commitAndCompact() }
      try cluster.start(4)
      try cluster.beginSnapshotTransfer(from: 1, to: 4)
      try cluster.commitAndCompact()
      try cluster.expectOneSnapshotAfterRestart()
    }
  }

  @Test("A follower that fails during its transfer is not sent that snapshot again", .graded("§7"), arguments: 12...30)
  func interrupted(compactions: Int) {
    examineOutage { cluster in
      try cluster.transferHalfOfSnapshot()
      try cluster.crash(3)
      for _ in 1...compactions { try cluster.commitAndCompact() }
      try cluster.expectOneSnapshotAfterRestart()
    }
  }

  @Test("Compaction waits from the first chunk of a transfer", .graded("§7"))
  func firstChunk() {
    examineOutage { cluster in
      try cluster.commit(command("x"), by: [1, 2])
      try cluster.start(3)
      try cluster.beginSnapshotTransfer(from: 1, to: 3)
      let base = cluster.base(1)
      try cluster.compact(1)
      try require(
        cluster.base(1) == base, .convention(.compaction),
        "S1 has just sent S3 the first chunk. Expected its base to stay at \(base), but it is \(cluster.base(1)).")
      try cluster.healAndExpectConvergence()
    }
  }

  @Test("A transfer resumes as soon as a partition heals, where it stopped", .graded("§7"))
  func resumes() {
    examineOutage { cluster in
      try cluster.transferHalfOfSnapshot()
      // Retransmissions are 16 heartbeats apart by now.
      for _ in 1...33 { try cluster.exchangeHeartbeats(with: [2]) }
      let chunks = try cluster.chunksToS3(during: .milliseconds(150))
      try require(
        cluster.base(3) == cluster.base(1) && chunks.count < 20, .convention(.snapshotSending),
        """
        S3 missed 33 heartbeats in the middle of a transfer of 20 chunks. Expected it to install the snapshot within \
        150 ms and with fewer than 20 more chunks, but its base is \(cluster.base(3)) after \(chunks.count).
        """)
    }
  }

  @Test("A slow transfer finishes although the leader keeps compacting", .graded("§7"), arguments: [false, true])
  func slow(answersHeartbeats: Bool) {
    examineOutage { cluster in
      try cluster.transferHalfOfSnapshot()
      let firstBase = cluster.base(1)

      // The leader waits longer for a chunk's acknowledgment if the follower replies to heartbeats in the meantime.
      let heartbeatsPerChunk = answersHeartbeats ? 15 : 7
      let reachable: ServerSet = answersHeartbeats ? [2, 3] : [2]
      for _ in 1...100 where cluster.base(3) == .origin {
        let chunk = cluster.interceptAll(.installSnapshot, from: 1, to: 3).last
        try cluster.accept(Cluster.largeCommand, by: 1)
        for _ in 1...heartbeatsPerChunk { try cluster.exchangeHeartbeats(with: reachable) }
        try cluster.compact(1)
        guard let chunk else { break }
        try cluster.deliver(chunk)
        try cluster.deliverAll(.installSnapshotReply)
      }

      try require(
        cluster.base(3) == firstBase && cluster.base(1) > firstBase, .progress(.snapshotSending),
        """
        S1 compacted its log after each chunk. Expected S3 to install the snapshot through \(firstBase), but its base is \
        \(cluster.base(3)), and S1's is \(cluster.base(1)).
        """)
    }
  }

  @Test("A transfer finishes although its chunks hold up the heartbeats", .graded("§7"), arguments: [12, 30])
  func narrowLink(heartbeatsPerChunk: Int) {
    let settings = Settings(
      election: ElectionSettings(timeout: .seconds(20) ... .seconds(40)),
      snapshots: SnapshotSettings(interval: nil, chunkSize: 1 << 14, maxLogSize: 0))
    lab.examine(servers: 3, settings: settings, link: .fifo, covering: .installedSnapshot) { cluster in
      cluster.world { $0.setSnapshotSize(6 << 14, of: 1) }
      try cluster.startTerm(of: 1, with: [2])
      try cluster.crash(3)
      for _ in 1...3 { try cluster.commitAndCompact() }
      // The leader sends 20 heartbeats per second.
      cluster.world { $0.network[1, 3].bytesPerSecond = (1 << 14) * 20 / heartbeatsPerChunk }
      try cluster.start(3)
      try cluster.beginSnapshotTransfer(from: 1, to: 3)
      let firstBase = cluster.base(1)

      // Each chunk takes longer than the leader postpones compaction after a reply.
      for _ in 1...1500 where cluster.base(3) == .origin { try cluster.commitAndCompact() }

      try require(
        cluster.base(3) == firstBase && cluster.base(1) > firstBase, .progress(.snapshotSending),
        """
        Each of six chunks takes \(heartbeatsPerChunk) heartbeats, and S1 keeps compacting. Expected S3 to install the \
        snapshot through \(firstBase) within a minute, but its base is \(cluster.base(3)), and S1's is \(cluster.base(1)).
        """)
    }
  }

  @Test("Compaction waits until the log is four times as large as the snapshot", .graded("§7"))
  func largeSnapshot() {
    examineOutage { cluster in
      try cluster.transferHalfOfSnapshot()
      let base = cluster.base(1)
      // The log grows to 1,279 bytes, and then to 1,297. An entry is 17 bytes larger than its command.
      for (size, isPostponed) in [(1279 - 17, true), (1, false)] {
        try cluster.accept([UInt8](repeating: 0, count: size), by: 1)
        try cluster.commitLog(of: 1, with: [2])
        try cluster.compact(1)
        let bytes = isPostponed ? 1279 : 1297
        try require(
          (cluster.base(1) == base) == isPostponed, .convention(.compaction),
          """
          S3 is receiving a snapshot of 320 bytes, and S1's log has \(bytes). Expected S1 to \
          \(isPostponed ? "postpone compaction" : "compact its log"), but its base is \(cluster.base(1)).
          """)
      }
      try cluster.healAndExpectConvergence()
    }
  }
}

extension Cluster {
  /// A command that takes the log past its size limit, so that the leader cannot postpone compaction.
  fileprivate static let largeCommand = [UInt8](repeating: 0, count: 1280)

  /// Has S1 commit a command and compact its log, which takes 40 ms.
  fileprivate mutating func commitAndCompact() throws {
    try accept(Self.largeCommand, by: 1)
    try run(for: .milliseconds(40))
    try compact(1)
  }

  /// Starts S3, and runs until it has acknowledged about half of the snapshot.
  fileprivate mutating func transferHalfOfSnapshot() throws {
    try start(3)
    try replicate(from: 1, to: [3], expecting: "S1 to send the middle of its snapshot") { cluster in
      cluster.inFlight(.installSnapshot).contains { envelope in
        if case .installSnapshot(let chunk) = envelope.message { chunk.offset >= 160 } else { false }
      }
    }
  }

  /// Has S1 send heartbeats. Only `followers` receive entries and reply, and every chunk is lost.
  fileprivate mutating func exchangeHeartbeats(with followers: ServerSet) throws {
    try fire(.heartbeat, of: 1)
    drop(.appendEntries, of: servers.subtracting(followers).subtracting([1]))
    try deliverAll(.appendEntries)
    try deliverAll(.appendEntriesReply)
    drop(.installSnapshot)
  }

  /// Runs the cluster, and returns the chunks that are sent to S3.
  fileprivate mutating func chunksToS3(during duration: Duration) throws -> [InstallSnapshot] {
    let end = now + duration
    var chunks: [InstallSnapshot] = []
    while let step = try step(until: end) {
      for case (.installSnapshot(let chunk), 3) in step.sent { chunks.append(chunk) }
    }
    return chunks
  }

  /// Restarts S3, and requires that it installs S1's current snapshot and is sent no other.
  fileprivate mutating func expectOneSnapshotAfterRestart() throws {
    drop(.installSnapshot)
    try start(3)
    let sent = Set(try chunksToS3(during: .milliseconds(200)).map(\.snapshot.last)).sorted()
    try require(
      sent == [base(1)] && base(3) == base(1), .convention(.snapshotSending),
      """
      S3 restarted, and S1's snapshot ends at \(base(1)). Expected S3 to install that one and be sent no other, but it \
      was sent \(sent), and its base is \(base(3)).
      """)
  }
}
