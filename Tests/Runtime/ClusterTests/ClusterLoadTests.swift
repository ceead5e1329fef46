import FileDisk
import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import raft

@Suite("A cluster under load", .deadline, .serialized, .blocking)
struct ClusterLoadTests {
  @Test("a snapshot transfer respects its rate limit, resumes after a disconnect and causes no election")
  func snapshots() throws {
    // The clock advances only as the servers run, so a busy machine cannot cause an election.
    let clock = TestClock()
    let cluster = try TestCluster(of: 3, proxying: 3, clock: clock, tick: .milliseconds(2))
    let proxy = try #require(cluster.proxy)
    try cluster.awaitFounding()
    cluster.kill(3)
    let client = try cluster.connect(to: 1)
    let keyCount = 40
    let valueSize = 50_000
    for number in 1...keyCount {
      let value = String(repeating: "x", count: valueSize)
      #expect(try cluster.reply(to: "SET k\(number) \(value)", of: client) == "+OK")
    }
    for id in [1, 2] as [ServerID] {
      let administrator = try cluster.connect(to: id)
      #expect(try cluster.reply(to: "RAFT SNAPSHOT", of: administrator) == "OK")
      #expect(try cluster.reply(to: "RAFT SET snapshot_rate \(keyCount * valueSize)", of: administrator) == "OK")
    }

    let term = cluster.nodes[1]?.server.status.term
    let start = clock.now()
    let bytesBefore = proxy.forwardedBytes
    try cluster.start(3)
    try cluster.run(
      until: { proxy.forwardedBytes > bytesBefore + keyCount * valueSize * 2 / 3 }, "two thirds of the snapshot")

    // The other servers reach S3 through the proxy. Cutting and healing it drops their connections.
    proxy.requests = .cut
    proxy.heal()
    #expect(try cluster.reply(to: "SET a 1", of: client) == "+OK")
    try cluster.run(until: { cluster.nodes[3]?.server.base.index.number ?? 0 > 0 }, "S3 to install the snapshot")

    // At the configured rate, the whole snapshot takes one second.
    #expect(clock.now() - start > .milliseconds(800))
    #expect(
      proxy.forwardedBytes - bytesBefore < keyCount * valueSize * 4 / 3,
      "Expected the transfer to resume, but it restarted.")
    #expect(cluster.nodes[1]?.server.status.term == term)
  }

  @Test("a server keeps following the leader while it installs a snapshot", arguments: [false, true])
  func installation(underNextLeader: Bool) throws {
    let disk = BlockingDisk()
    let cluster = try TestCluster(of: 3, on: [.posix, .posix, disk.calls])
    try cluster.awaitFounding()
    cluster.kill(3)
    let client = try cluster.connect(to: 1)
    #expect(try cluster.reply(to: "SET a 1", of: client) == "+OK")
    for id in [1, 2] as [ServerID] {
      #expect(try cluster.reply(to: "RAFT SNAPSHOT", of: cluster.connect(to: id)) == "OK")
    }

    try cluster.start(3)
    // The leftover file of an earlier attempt, which could not be removed.
    try Data(repeating: 1, count: 100_000).write(to: cluster.folder(of: 3).appending(path: "journal.prepared"))
    try cluster.run(until: { disk.isSnapshotWriteBlocked }, "S3 to start writing the snapshot")
    #expect(cluster.nodes[3]?.status.text.contains("snapshot_status:loading") == true)

    for _ in 1...3 {
      let deadline = try #require(cluster.nodes[3]?.servers[0].timers[.election])
      try cluster.run(
        until: { cluster.nodes[3]?.servers[0].timers[.election].map { $0 > deadline } ?? false },
        "S3 to restart its election timer")
    }
    if underNextLeader {
      let outcome = try cluster.reply(to: "RAFT TRANSFER", of: client)
      #expect(outcome.hasPrefix("the leader has stepped down"))
    }
    #expect(try cluster.reply(to: "SET a 2", of: client) == "+OK")
    #expect(cluster.nodes[3]?.server.base.index == .zero)

    let term = try #require(cluster.nodes[3]?.server.status.term)
    disk.unblockSnapshotWrites()
    try cluster.run(
      until: {
        let server = try #require(cluster.nodes[3]?.server)
        try #require(server.status.term >= term, "Expected S3 to keep the term that it saved during the installation.")
        return server.base.index != .zero
      }, "S3 to install the snapshot")
    #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: 3)) == "2")
    try cluster.run(until: { cluster.nodes[3]?.status.text.contains("snapshot_status:idle") == true }, "S3 to be idle")

    cluster.kill(3)
    try cluster.start(3)
    #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: 3)) == "2")
  }

  @Test("100 groups on three servers share each server's ports and thread")
  func groups() throws {
    let cluster = try TestCluster(of: 3, groups: 100, clock: TestClock(), tick: .milliseconds(10))
    // For each group, the leader that this server is or follows.
    func leaders(knownTo id: ServerID) -> [ServerID?] {
      cluster.nodes[id]?.servers.map { $0.server.status.isLeader ? id : $0.server.status.role.followed } ?? []
    }
    try cluster.run(until: { !leaders(knownTo: 1).contains(nil) }, "a leader in every group")
    #expect(Set(leaders(knownTo: 1)).count > 1, "Expected different leaders, but all groups have the same one.")

    let client = try cluster.connect(to: 1)
    for group in 0..<100 {
      client.send("SELECT \(group)")
      client.send("SET a \(group)")
    }
    try cluster.run(until: { client.pollReplyCount() == 200 }, "every group to store a value")
    #expect(client.takeReplies().filter { $0 != "+OK" } == [])

    cluster.kill(2)
    try cluster.start(2)
    try cluster.run(until: { !leaders(knownTo: 2).contains(nil) }, "a leader in every group after the restart")
    let otherClient = try cluster.connect(to: 2)
    for group in [0, 1, 50, 99] {
      #expect(try cluster.reply(to: "SELECT \(group)", of: otherClient) == "+OK")
      #expect(try cluster.reply(to: "GET a", of: otherClient) == "\(group)")
    }
    #expect(
      try cluster.reply(to: "SELECT 100", of: otherClient) == "-ERR DB index is out of range: the last group is 99")

    #expect(try cluster.httpBody("/?group=42", of: 2).contains("<th>group</th><td>42</td>"))
    #expect(try cluster.httpBody("/", of: 2).contains("<a href=\"/?group=99\">99</a>"))
    let metrics = try cluster.httpBody("/metrics", of: 2)
    #expect(metrics.contains("raft_term{cluster=\"test\",server=\"S2\",group=\"99\"} "))
    #expect(
      metrics.components(separatedBy: "# TYPE raft_term gauge\n").count == 2,
      "Expected exactly one TYPE line per metric.")
  }

  @Test("a server with 1,000 idle clients serves both new and idle clients")
  func manyIdleClients() throws {
    let cluster = try TestCluster(of: 1)
    var idleClients: [RedisTestClient] = []
    while idleClients.count < 1000 {
      for _ in 1...100 { idleClients.append(try cluster.connect(to: 1)) }
      try cluster.run(until: { cluster.nodes[1]?.clients.count == idleClients.count }, "all clients to connect")
    }
    let client = try cluster.connect(to: 1)
    for number in 1...100 { #expect(try cluster.reply(to: "INCR n", of: client) == ":\(number)") }
    #expect(try cluster.reply(to: "GET n", of: idleClients[999]) == "100")
  }

  @Test("the event loop does not poll idle clients, but notices their commands and their departure")
  func idleClientsAreNotPolled() throws {
    let cluster = try TestCluster(of: 1)
    let clients = try #require(cluster.nodes[1]).clients
    func polledSockets() -> Int {
      var sockets = WatchedSockets()
      clients.watch(&sockets, atMost: .max)
      return sockets.list.count
    }
    let baseline = polledSockets()
    var idleClients = try (1...20).map { _ in try cluster.connect(to: 1) }
    for round in 1...3 {
      for client in idleClients { client.send("ECHO \(round)") }
      try cluster.run(until: { idleClients.count { $0.pollReplyCount() == 1 } == idleClients.count }, "all replies")
      #expect(idleClients.allSatisfy { $0.takeReply() == "\(round)" })
      try cluster.run(until: { polledSockets() == baseline }, "the clients to become idle")
    }
    idleClients = []
    try cluster.run(until: { clients.count == 0 }, "the connections to close")
  }

  @Test("a client that requests large values without reading them does not block other clients")
  func largeReads() throws {
    let cluster = try TestCluster(of: 1)
    let heavyClient = try cluster.connect(to: 1)
    let lightClient = try cluster.connect(to: 1)
    let value = String(repeating: "x", count: 1 << 20)
    #expect(try cluster.reply(to: .respArray("MSET", "big", value, "small", "y"), of: lightClient) == "+OK")
    heavyClient.sendWithoutReading("GET big", times: 100)
    for _ in 1...50 { #expect(try cluster.reply(to: "GET small", of: lightClient) == "y") }
    // The backlog is the size of the unsent replies, in bytes.
    let backlog = try #require(cluster.nodes[1]).clients.backlog
    #expect(
      (4 << 20...6 << 20).contains(backlog), "Expected the server to stop executing commands at the backlog limit.")
  }

  @Test("stalled clients are evicted when they use too much memory, and active clients are not")
  func eviction() throws {
    let clock = TestClock()
    let cluster = try TestCluster(of: 1, clock: clock)
    let lightClient = try cluster.connect(to: 1)
    #expect(
      try cluster.reply(to: .respArray("SET", "big", String(repeating: "x", count: 1 << 20)), of: lightClient) == "+OK")
    let stalledClients = try (1...8).map { _ in try cluster.connect(to: 1) }
    for client in stalledClients { client.sendWithoutReading("MGET" + String(repeating: " big", count: 16), times: 2) }
    let clients = try #require(cluster.nodes[1]).clients
    try cluster.run(until: { clients.backlog > 80 << 20 }, "the replies to accumulate")
    try cluster.run(
      until: {
        clock.advance(by: .milliseconds(200))
        return clients.memory.evictions > 0 && clients.backlog <= 64 << 20
      }, "clients to be evicted")
    #expect(try cluster.reply(to: "PING", of: lightClient) == "+PONG" && clients.count > 1)
    withExtendedLifetime(stalledClients) {}
  }

  @Test("a client that fills the buffers without reading is disconnected instead of deadlocking")
  func blockedClient() throws {
    let clock = TestClock()
    let cluster = try TestCluster(of: 1, clock: clock)
    let client = try cluster.connect(to: 1)
    let clients = try #require(cluster.nodes[1]).clients
    client.sendWithoutReading(.respArray("ECHO", String(repeating: "x", count: 1 << 20)), times: 40)
    try cluster.run(
      until: {
        // This only flushes the remaining commands.
        client.sendWithoutReading("", times: 0)
        clock.advance(by: .seconds(1))
        return clients.memory.evictions == 1
      }, "the client to be evicted")
  }

  @Test("clients beyond the connection limit wait until another disconnects")
  func maxClients() throws {
    let cluster = try TestCluster(of: 1)
    let firstClient = try cluster.connect(to: 1)
    #expect(try cluster.reply(to: "RAFT SET most_clients 1", of: firstClient) == "OK")
    let waitingClients = [try cluster.connect(to: 1), try cluster.connect(to: 1)]
    for otherClient in waitingClients { otherClient.send("PING") }
    for _ in 1...50 { #expect(try cluster.reply(to: "PING", of: firstClient) == "+PONG") }
    #expect(waitingClients.map { $0.pollReplyCount() } == [0, 0])
    #expect(try cluster.reply(to: "QUIT", of: firstClient) == "+OK")
    try cluster.run(until: { waitingClients.contains { $0.pollReplyCount() == 1 } }, "the next client to be served")
    #expect(cluster.nodes[1]?.clients.count == 1)
  }

  @Test("settings are listed, and only server-local settings can be changed")
  func settings() throws {
    let cluster = try TestCluster(of: 1)
    let client = try cluster.connect(to: 1)
    // `spare_delay` postpones entries to the followers that the quorum does not need.
    for (command, reply) in [
      ("SET snapshot_rate 1000", "OK"),
      ("SET snapshot_rate 0", "-ERR snapshot_rate must be between 1 and 1000000000000, not 0"),
      ("SET sync_delay 1", "-ERR cannot set sync_delay"),
      ("SET most_clients \(Int.max)", "-ERR most_clients must be between 1 and"),
      ("SET spare_delay 0", "OK"), ("SET spare_delay 11", "-ERR spare_delay must be between 0 and 10,"),
      (
        "SET heartbeat_interval 5",
        "-ERR cannot set heartbeat_interval: only snapshot_rate, most_clients and spare_delay can be changed"
      ),
    ] { #expect(try cluster.reply(to: "RAFT \(command)", of: client).hasPrefix(reply)) }
    let status = try #require(cluster.nodes[1]?.status)
    #expect(status.settingsText.contains("snapshot_rate:1000 "))
    #expect(status.settingsText.contains("heartbeat_interval:100 "))
  }
}
