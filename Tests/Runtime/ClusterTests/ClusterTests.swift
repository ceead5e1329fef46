import Foundation
import KeyValue
import Synchronization
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// Clients use the Redis protocol. A reply starts with "+" (status), "-" (error), ":" (integer) or "*" (array), and
/// "$-1" is nil.
@Suite("A cluster with real disks and sockets", .deadline, .serialized, .blocking)
struct ClusterTests {
  @Test("a value written through one server can be read through every server")
  func replication() throws {
    let cluster = try TestCluster(of: 3)
    for (writer, value) in zip(cluster.servers, ["one", "two", "three"]) {
      #expect(try cluster.reply(to: "SET a \(value)", of: cluster.connect(to: writer)) == "+OK")
      for reader in cluster.servers {
        #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: reader)) == value)
      }
    }
  }

  @Test("conditional writes, counters and string commands return the expected replies")
  func conditions() throws {
    let cluster = try TestCluster(of: 1)
    let client = try cluster.connect(to: 1)
    for (command, reply) in [
      ("SET a 5 XX", "$-1"), ("SET a 5 NX", "+OK"), ("SET a 6 NX", "$-1"), ("INCR a", ":6"), ("DECRBY a 10", ":-4"),
      ("SET a 7 XX", "+OK"), ("APPEND a 89", ":3"), ("STRLEN a", ":3"), ("INCR a", ":790"), ("SETNX a 1", ":0"),
      ("APPEND a x", ":4"), ("EXISTS a b a", ":2"), ("DEL a b", ":1"), ("GET a", "$-1"), ("STRLEN a", ":0"),
      ("PING", "+PONG"),
      ("get", "-ERR wrong number of arguments for 'get' command"),
    ] { #expect(try cluster.reply(to: command, of: client) == reply, "\(command)") }

    _ = try cluster.reply(to: "SET a x", of: client)
    #expect(try cluster.reply(to: "INCR a", of: client).hasPrefix("-ERR value is not an integer"))
    #expect(try cluster.reply(to: "SET a 1 EX 5", of: client).hasPrefix("-ERR key expiration is not supported"))
    #expect(try cluster.reply(to: "QUIT", of: client) == "+OK")
    try cluster.run(
      until: {
        _ = client.pollReplyCount()
        return client.isClosed
      }, "the connection to close")
  }

  @Test("a transaction is atomic, and aborts if a client of another server writes a watched key")
  func transactions() throws {
    let cluster = try TestCluster(of: 2)
    let client = try cluster.connect(to: 1)
    let otherClient = try cluster.connect(to: 2)
    /// Sends MULTI and the commands, and returns the last `count` reply lines, which belong to the final command.
    func transaction(_ commands: String..., replies count: Int) throws -> [String] {
      for command in ["MULTI"] + commands { client.send(command) }
      try cluster.run(until: { client.pollReplyCount() == commands.count + count }, "the replies")
      return Array(client.takeReplies().dropFirst(commands.count))
    }
    #expect(try transaction("INCR n", "DISCARD", replies: 1) == ["+OK"])
    let replies = try transaction("INCR n", "INCRBY n x", "PING", "INCR n", "EXEC", replies: 5)
    #expect(replies == ["*4", ":1", "-ERR value is not an integer or out of range", "+PONG", ":2"])

    #expect(try cluster.reply(to: "WATCH n", of: client) == "+OK")
    #expect(try cluster.reply(to: "SET n 2", of: otherClient) == "+OK")
    #expect(try transaction("INCR n", "EXEC", replies: 1) == ["*-1"])
    #expect(try cluster.reply(to: "GET n", of: otherClient) == "2")
  }

  @Test("every server accepts and returns both maximum-size and empty values")
  func longValues() throws {
    let cluster = try TestCluster(of: 3)
    let value = String(repeating: "x", count: StoreCommand.maxValueLength)
    for (writer, reader) in [(1, 2), (2, 3), (3, 1)] as [(ServerID, ServerID)] {
      let client = try cluster.connect(to: writer)
      #expect(try cluster.reply(to: .respArray("SET", "a", value), of: client) == "+OK")
      #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: reader)) == value)
      #expect(
        try cluster.reply(to: "APPEND a x", of: client)
          == "-ERR the value is too long: the limit is \(value.count) bytes")
      #expect(try cluster.reply(to: .respArray("SET", "a", ""), of: client) == "+OK")
      #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: reader)) == "")
      #expect(try cluster.reply(to: "SET a y NX", of: client) == "$-1")
    }
  }

  @Test("a slow client receives every reply in full")
  func lateReader() throws {
    let cluster = try TestCluster(of: 1)
    let client = try cluster.connect(to: 1)
    let otherClient = try cluster.connect(to: 1)
    let value = String(repeating: "x", count: StoreCommand.maxValueLength)
    #expect(try cluster.reply(to: .respArray("SET", "a", value), of: otherClient) == "+OK")
    client.sendWithoutReading("GET a", times: 30)
    // Meanwhile, the slow client's socket buffer fills up.
    for _ in 1...50 { #expect(try cluster.reply(to: "PING", of: otherClient) == "+PONG") }
    try cluster.run(until: { client.pollReplyCount() == 30 }, "all replies")
    #expect(client.takeReplies().allSatisfy { $0 == value })
  }

  @Test("a client that half-closes its connection, as `nc -N` does, still receives all replies")
  func halfClose() throws {
    let cluster = try TestCluster(of: 1)
    let client = try cluster.connect(to: 1)
    for _ in 1...1000 { client.send("INCR n") }
    client.endInput()
    try cluster.run(
      until: {
        _ = client.pollReplyCount()
        return client.isClosed
      }, "the connection to close")
    #expect(client.takeReplies() == (1...1000).map { ":\($0)" })
  }

  @Test("a command with an oversized reply fails, and the server keeps running")
  func oversizedReply() throws {
    let cluster = try TestCluster(of: 2)
    let client = try cluster.connect(to: 1)
    let value = String(repeating: "x", count: StoreCommand.maxValueLength)
    #expect(try cluster.reply(to: .respArray("SET", "a", value), of: client) == "+OK")
    let tooLong = "-ERR reply is too large: the limit is 16777216 bytes"
    // The reply would have 20 GB.
    let command = "MGET" + String(repeating: " a", count: 20_000)
    #expect(try cluster.reply(to: command, of: client) == tooLong)
    // When pipelined after a write, the read becomes part of a log entry. The other commands in that entry still get
    // their results.
    for command in ["SET b 1", command, "INCR b", "APPEND b 0", "DEL a b", "INCR b"] { client.send(command) }
    try cluster.run(until: { client.pollReplyCount() == 6 }, "six replies")
    #expect(client.takeReplies() == ["+OK", tooLong, ":2", ":2", ":2", ":1"])
  }

  @Test("no acknowledged increment is lost or applied twice when servers are killed repeatedly")
  func repeatedCrashes() throws {
    let cluster = try TestCluster(of: 3)
    var clients = try cluster.servers.map { try cluster.connect(to: $0) }
    var sent = 0
    var acknowledged: [Int] = []
    for round in 1...4 {
      // Pipeline the commands, so that some are still pending at the crash.
      for client in clients {
        for _ in 1...10 { client.send("INCR n") }
        sent += 10
      }
      try cluster.run(until: { clients.map { $0.pollReplyCount() }.max() ?? 0 >= 3 }, "three increments")

      let victim = round % 2 == 0 ? cluster.leader ?? 1 : ServerID(round % 3 + 1)
      cluster.kill(victim)
      for client in clients { acknowledged += client.takeReplies().compactMap { Int($0.dropFirst()) } }

      try cluster.run(until: { cluster.leader != nil }, "a leader")
      try cluster.start(victim)
      clients[victim.number - 1] = try cluster.connect(to: victim)
      sent += 1
      acknowledged += [Int(try cluster.reply(to: "INCR n", of: clients[victim.number - 1]).dropFirst()) ?? 0]
    }

    for client in clients { acknowledged += client.takeReplies().compactMap { Int($0.dropFirst()) } }
    let total = Int(try cluster.reply(to: "GET n", of: cluster.connect(to: 1))) ?? 0
    #expect(
      Set(acknowledged).count == acknowledged.count,
      "Expected distinct results, but two increments returned the same value.")
    #expect(total >= acknowledged.count && total >= acknowledged.max() ?? 0 && total <= sent)
  }

  @Test("pipelined commands are executed and answered in order")
  func pipelining() throws {
    let cluster = try TestCluster(of: 3)
    let client = try cluster.connect(to: 2)
    let steps = [
      ("SET a 1", "+OK"), ("GET a", "1"), ("INCR a", ":2"), ("GET a", "2"), ("SET a 9", "+OK"), ("PING", "+PONG"),
      ("DEL a b", ":1"), ("EXISTS a", ":0"), ("SET a x NX", "+OK"), ("APPEND a y", ":2"), ("GET a", "xy"),
    ]
    for round in 1...3 {
      for (command, _) in steps { client.send(command.replacing(" a", with: " a\(round)")) }
    }
    try cluster.run(until: { client.pollReplyCount() >= 3 * steps.count }, "all replies")
    #expect(client.takeReplies() == steps.map(\.1) + steps.map(\.1) + steps.map(\.1))
  }

  @Test("any server accepts commands to add a server, remove a server and transfer leadership")
  func administration() throws {
    let cluster = try TestCluster(of: 3)
    #expect(try cluster.reply(to: "SET a 1", of: cluster.connect(to: 1)) == "+OK")
    let firstLeader = try #require(cluster.leader)
    let follower = ServerID(firstLeader.number % 3 + 1)
    let client = try cluster.connect(to: follower)

    #expect(try cluster.reply(to: "RAFT ADD 4", of: client).hasPrefix("-ERR {S4} has not connected"))
    try cluster.startJoining(4)
    try cluster.run(until: { cluster.nodes[firstLeader]?.network.knows(4) == true }, "S4 to connect")
    #expect(try cluster.reply(to: "RAFT ADD 4", of: client) == "done, the voters are {S1, S2, S3, S4}")
    #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: 4)) == "1")

    #expect(try cluster.reply(to: "RAFT TRANSFER 4", of: client) == "the leader has stepped down for S4")
    try cluster.run(until: { cluster.leader == 4 }, "S4 to become leader")

    // A leader accepts no membership change before it has committed an entry of its own term.
    #expect(try cluster.reply(to: "SET a 2", of: client) == "+OK")
    #expect(try cluster.reply(to: "RAFT REMOVE \(firstLeader.number)", of: client).hasPrefix("done, the voters are"))
    #expect(try cluster.reply(to: "RAFT SNAPSHOT", of: client) == "OK")
    #expect(try cluster.reply(to: "RAFT REMOVE 1 2", of: client).hasPrefix("-ERR usage: RAFT STATUS, ADD id"))
    #expect(try cluster.reply(to: "GET a", of: client) == "2")
  }

  @Test("a server exposes its status over HTTP as HTML, JSON and metrics")
  func status() throws {
    let cluster = try TestCluster(of: 3)
    try cluster.run(until: { cluster.leader != nil }, "a leader")
    let leader = try #require(cluster.leader)
    func body(_ path: String) throws -> String { try cluster.httpBody(path, of: leader) }
    #expect(try body("/").contains("<th>role</th><td>leader</td>"))
    let json = try #require(
      JSONSerialization.jsonObject(with: Data(body("/status.json").utf8)) as? [String: Any])
    #expect(json["leader"] as? String == "\(leader)" && (json["match_index"] as? [String: Int])?.count == 2)
    #expect(try body("/metrics").contains("raft_is_leader{cluster=\"test\",server=\"\(leader)\",group=\"0\"} 1\n"))
    #expect(try body("/other").contains("Try /, /status.json, /metrics or /health."))
    #expect(try body("/metrics").contains("role=\"leader\",leader=\"\(leader)\",configuration=\"{S1, S2, S3}\""))
  }

  @Test("idle connections do not block the status page")
  func idleHTTPConnections() throws {
    let cluster = try TestCluster(of: 1)
    let address = try Address(host: "127.0.0.1", port: try #require(cluster.statusPorts[1])).resolved()
    let idleSockets = try (1...100).map { _ in try #require(Socket.connecting(to: address)) }
    defer { withExtendedLifetime(idleSockets) {} }
    #expect(try cluster.httpBody("/", of: 1).contains("<th>role</th>"))
  }

  @Test("a StoreClient keeps incrementing a counter after the leader is killed")
  func storeClient() throws {
    let cluster = try TestCluster(of: 3)
    let counter = CountingClient()
    let addresses = cluster.addresses
    Thread.detachNewThread { counter.run(at: addresses) }
    try cluster.run(until: { counter.value >= 5 }, "five calls")

    let leader = try #require(cluster.leader)
    cluster.kill(leader)
    let countBeforeCrash = counter.value
    try cluster.run(until: { counter.value >= countBeforeCrash + 5 }, "five more calls")

    counter.stop()
    try cluster.run(until: { counter.hasStopped }, "the client to finish")
    #expect(Int(try cluster.reply(to: "GET n", of: cluster.connect(to: cluster.leader ?? 1))) == counter.value)
  }

  @Test("a StoreClient opens a new session when its session has expired")
  func expiredSession() throws {
    let clock = TestClock()
    let cluster = try TestCluster(of: 1, clock: clock)
    let client = TwoCallClient()
    let addresses = cluster.addresses
    Thread.detachNewThread { client.run(at: addresses) }
    try cluster.run(until: { client.outcomes.count == 1 }, "the first call")
    // Each heartbeat advances the log time by 100 ms, and a session lasts for an hour.
    for _ in 0...36_000 {
      clock.advance(by: .milliseconds(100))
      try cluster.nodes[1]?.turn(waitingAtMost: .zero)
    }
    client.resume()
    try cluster.run(until: { client.outcomes.count == 2 }, "the second call")
    #expect(client.outcomes == ["done", "done"])
  }

  @Test("the server applies backpressure to a client that reads no replies, and keeps serving others")
  func idleReader() throws {
    let cluster = try TestCluster(of: 1)
    let client = try cluster.connect(to: 1)
    let otherClient = try cluster.connect(to: 1)
    #expect(try cluster.reply(to: "SET a \(String(repeating: "x", count: 50_000))", of: otherClient) == "+OK")
    // The replies would total 1 GB.
    client.sendWithoutReading("GET a", times: 20_000)
    for _ in 1...200 { #expect(try cluster.reply(to: "PING", of: otherClient) == "+PONG") }
    let unsentBytes = try #require(cluster.nodes[1]).clients.backlog
    #expect((1...30_000_000).contains(unsentBytes), "\(unsentBytes) bytes")
  }

  @Test("all servers restart from their data folders")
  func restart() throws {
    let cluster = try TestCluster(of: 3)
    #expect(try cluster.reply(to: "SET a 1", of: cluster.connect(to: 2)) == "+OK")
    try cluster.run(until: { cluster.nodes.values.allSatisfy { $0.server.status.commitIndex > .zero } }, "a commit")
    #expect(try cluster.reply(to: "RAFT SNAPSHOT", of: cluster.connect(to: 2)) == "OK")
    for id in cluster.servers { cluster.kill(id) }
    for id in cluster.servers { try cluster.start(id) }
    #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: 3)) == "1")

    func configurationSources(of id: ServerID) -> [String] {
      let start = "\(id) uses the configuration {S1, S2, S3} "
      return cluster.logLines.filter { $0.hasPrefix(start) }.map { String($0.dropFirst(start.count)) }
    }
    #expect(configurationSources(of: 1) == ["from its startup options", "from its log"])
    #expect(configurationSources(of: 2) == ["from its startup options", "from its snapshot"])
  }

  @Test("a server reports an error if its folder or port belongs to another server")
  func startupErrors() throws {
    let cluster = try TestCluster(of: 2)
    let configuration = try cluster.configuration(1)
    func failure(_ id: ServerID, in folder: String) throws -> String {
      let configuration = try NodeConfiguration(id, of: "test", at: configuration.addresses, redis: nil, folder: folder)
      return try #require(throws: ClusterFailure.self) { _ = try cluster.makeNode(configuration) }.description
    }
    #expect(try failure(1, in: configuration.folder).contains("another process is using the folder"))
    cluster.kill(1)
    #expect(
      try failure(2, in: configuration.folder).contains("belongs to S1 of cluster test, not to S2 of cluster test"))
    #expect(try failure(2, in: configuration.folder + "-new").contains("Stop the process that is using this port"))
  }
}

/// A `StoreClient` that makes two calls on its own thread, and waits for `resume` between them.
private final class TwoCallClient: Sendable {
  private let results = Mutex<[String]>([])
  private let pause = DispatchSemaphore(value: 0)

  var outcomes: [String] { results.withLock { $0 } }
  func resume() { pause.signal() }

  func run(at addresses: [ServerID: Address]) {
    // Only the server's clock advances between the calls, so the client does not expect its session to have expired.
    var settings = NodeConfiguration.settings.service
    settings.sessions = SessionLimits(lifetime: .milliseconds(1))
    settings.attempts = nil
    guard let store = try? StoreClient(of: addresses, in: "test", settings: settings) else { return }
    for number in 1...2 {
      if number == 2 { pause.wait() }
      let outcome: String
      do throws(StoreFailure) {
        try store.put("a", [1])
        outcome = "done"
      } catch {
        outcome = error.description
      }
      results.withLock { $0.append(outcome) }
    }
  }
}

/// A `StoreClient` that increments a counter with compare-and-swap as fast as it can, on its own thread.
private final class CountingClient: Sendable {
  private let acknowledged = Atomic(0)
  private let isStopping = Atomic(false)
  private let isDone = Atomic(false)

  /// The last acknowledged value of the counter.
  var value: Int { acknowledged.load(ordering: .acquiring) }
  var hasStopped: Bool { isDone.load(ordering: .acquiring) }
  func stop() { isStopping.store(true, ordering: .releasing) }

  func run(at addresses: [ServerID: Address]) {
    defer { isDone.store(true, ordering: .releasing) }
    guard let store = try? StoreClient(of: addresses, in: "test") else { return }
    while !isStopping.load(ordering: .acquiring) {
      let old = value
      let new = value + 1
      let expected = old == 0 ? nil : Array("\(old)".utf8)
      // Stop at any failure or unknown outcome, which makes the test fail.
      guard (try? store.compareAndSwap("n", expected, Array("\(new)".utf8))) == true else { return }
      acknowledged.store(new, ordering: .releasing)
    }
  }
}
