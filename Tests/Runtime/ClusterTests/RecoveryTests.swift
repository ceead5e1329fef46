import FileDisk
import Foundation
import Synchronization
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("Recovery under load", .deadline, .serialized, .blocking)
struct RecoveryTests {
  private static let value = String(repeating: "x", count: 1 << 19)

  /// Stores 512 KiB under each of `count` keys.
  private func writeLargeValues(_ count: Int, to cluster: TestCluster) throws {
    for key in 0..<count {
      try #require(try cluster.reply(from: 1, to: .respArray("SET", "\(key)", Self.value)) == "+OK")
    }
  }

  /// Connects to the port on which S1 accepts peers and library clients, as opposed to Redis clients.
  private func connectToServerPort(of cluster: TestCluster) throws -> Connection {
    let address = try #require(cluster.addresses[1]).resolved()
    return Connection(try #require(Socket.connecting(to: address)))
  }

  @Test("a follower on a slow link catches up from one snapshot, and no write waits for it")
  func catchUp() throws {
    let cluster = try TestCluster(of: 3, clock: TestClock(), tick: .milliseconds(10)) {
      $0.settings.snapshots.maxLogSize = 0
    }
    try cluster.awaitFounding()
    cluster.kill(3)
    try writeLargeValues(36, to: cluster)
    let id = try #require(cluster.leader)
    for command in ["SNAPSHOT", "SET snapshot_rate 4000000"] { #expect(try cluster.adminCommand(id, command) == "OK") }
    let leader = try #require(cluster.nodes[id]).servers[0]
    let term = leader.server.status.term
    let base = leader.server.base

    try cluster.start(3)
    try cluster.awaitLogLine("is retaining entries for S3")
    #expect(try cluster.reply(from: id, to: "RAFT SNAPSHOT").hasPrefix("-TRYAGAIN"))

    // At this rate, the transfer almost stops. Writes must not wait for it.
    #expect(try cluster.adminCommand(id, "SET snapshot_rate 65536") == "OK")
    try writeLargeValues(37, to: cluster)
    // The leader is postponing its compaction for S3.
    #expect(leader.retention.awaited == [3] && cluster.nodes[3]?.server.base == .origin)

    #expect(try cluster.adminCommand(id, "SET snapshot_rate 1000000000") == "OK")
    try cluster.run(until: { cluster.nodes[3]?.servers[0].snapshots.job != nil }, "the installation")
    // Wait for the background installation without advancing the test's clock.
    cluster.nodes[3]?.snapshotQueue.sync {}
    try cluster.awaitLogLine("stopped retaining entries for S3: it has caught up")
    #expect(cluster.nodes[3]?.server.base == base && leader.server.status.term == term)
    try cluster.run(until: { leader.server.base > base }, "the postponed compaction")
    #expect(try cluster.makeLeader(3, thenSend: "DBSIZE") == ":37")
  }

  @Test("the entries that arrive during a snapshot are copied in bounded writes, and survive a restart")
  func longSnapshot() throws {
    let disk = BlockingDisk()
    let largestWrite = Atomic(0)
    var calls = disk.calls
    calls.write = { file, bytes, offset throws(SystemError) in
      largestWrite.max(bytes.count, ordering: .relaxed)
      return try SystemCalls.posix.write(file, bytes, offset)
    }
    let cluster = try TestCluster(of: 1, on: [calls])
    let administrator = try cluster.connect(to: 1)
    administrator.send("RAFT SNAPSHOT")
    try cluster.run(
      until: { administrator.pollReplyCount() > 0 || disk.isSnapshotWriteBlocked }, "the snapshot to begin")
    do {
      defer { disk.unblockSnapshotWrites() }
      try writeLargeValues(16, to: cluster)
    }

    try cluster.run(until: { administrator.pollReplyCount() > 0 }, "the snapshot to end")
    let size = largestWrite.load(ordering: .relaxed)
    #expect(administrator.takeReply() == "OK" && size < 2 << 20)
    cluster.kill(1)
    try cluster.start(1)
    #expect(try cluster.reply(from: 1, to: "DBSIZE") == ":16")
  }

  @Test("waiting calls reach a new leader without a retry timeout", arguments: [true, false])
  func newLeader(afterCrash: Bool) throws {
    let cluster = try TestCluster(of: 3, clock: TestClock(), tick: .milliseconds(10)) {
      $0.settings.service.retry = .seconds(100_000) ... .seconds(100_000)
    }
    #expect(try cluster.makeLeader(1, thenSend: "INCR n") == ":1")
    #expect(try cluster.reply(from: 2, to: "INCR n") == ":2")
    if afterCrash {
      cluster.kill(1)
    } else {
      cluster.nodes[1]?.execute(.transfer(to: 3), in: 0, from: 1)
    }

    let writer = try cluster.connect(to: afterCrash ? 2 : 1)
    let reader = try cluster.connect(to: 3)
    writer.send("INCR n")
    reader.send("EXISTS n")
    try cluster.run(until: { writer.pollReplyCount() + reader.pollReplyCount() == 2 }, "both replies")
    #expect([writer.takeReply(), reader.takeReply()] == [":3", ":1"])
  }

  @Test("a library client is notified of a new leader")
  func notice() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    let connection = try connectToServerPort(of: cluster)
    connection.send(PeerFrame.clientGreeting(ClientGreeting(cluster: "test")).bytes)
    var notice: Notice?
    try cluster.run(
      until: {
        connection.flush()
        connection.receive(limit: 1 << 20)
        notice = try PeerFrame.take(from: connection).flatMap { Notice($0) }
        return if case .leader? = notice { true } else { false }
      }, "the announcement of a leader")
    #expect(notice == .leader(try #require(cluster.leader), try #require(cluster.nodes[1]).server.status.term))
  }

  @Test("a client resends once per new term")
  func caller() throws {
    // The part of a client that picks a server and retries, here for group 0.
    let caller = StoreCaller(1, of: 0, at: [1, 2, 3], ServiceSettings())
    caller.call([1])
    let first = try #require(caller.takeRequest())
    // `.leader` announces a leader and its term.
    for notice in [Notice.leader(3, 5), .leader(3, 5), .leader(2, 4)] { caller.receive(notice) }
    let second = try #require(caller.takeRequest())
    #expect(second.request == first.request && second.to == 3 && !caller.hasRequest)
  }

  @Test("a late answer from the old leader does not send the next call there")
  func lateAnswer() throws {
    let caller = StoreCaller(1, of: 0, at: [1, 2, 3], ServiceSettings())
    func respond(_ answer: Response.Answer, to sent: StoreRequest?) throws -> CallOutcome? {
      caller.receive(Response(to: try #require(sent).request.number, answer, members: [], asOf: 0), from: 1)
    }
    caller.call([1], isBatched: false)
    _ = try respond(.opened(1), to: caller.takeRequest())
    let command = caller.takeRequest()
    caller.receive(.leader(3, 5))
    #expect(caller.takeRequest()?.to == 3)
    #expect(try respond(.done([]), to: command) == .done([]))
    caller.call([2], isBatched: false)
    #expect(caller.takeRequest()?.to == 3)
  }

  @Test("a follower waits for a slow frame from its leader, but not forever")
  func slowFrame() throws {
    let cluster = try TestCluster.onTestClock(of: 3, startingServers: false)
    try cluster.start(1)
    let connection = try connectToServerPort(of: cluster)
    let identity = ClusterIdentity(founders: [1, 2, 3], folders: [2: 2, 3: 3])
    let greeting = Greeting(cluster: "test", sender: 2, receiver: 1, address: "x:1", identity: identity)
    connection.send(PeerFrame.greeting(greeting).bytes)
    connection.send(PeerFrame.message(.appendEntries(AppendEntries(term: 1, previous: .origin, commitIndex: 0))).bytes)

    // Acting as the leader S2, send a frame byte by byte. S1 first follows S2, and eventually times out.
    var frame = PeerFrame.framed(Array(repeating: 0, count: 1000))[...]
    for leader in [2, nil] as [ServerID?] {
      try cluster.run(
        until: {
          try #require(!frame.isEmpty)
          connection.send([frame.removeFirst()])
          connection.flush()
          return cluster.nodes[1]?.server.status.role.followed == leader
        }, "S1 to change its leader")
    }
    // One byte arrived every 10 ms.
    #expect((300...500).contains(frame.startIndex))
  }
}
