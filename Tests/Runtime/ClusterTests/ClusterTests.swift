import Foundation
import KeyValue
import Synchronization
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("A cluster with real disks and sockets", .deadline, .serialized, .blocking)
struct ClusterTests {
  @Test("a value written through one server can be read through every server")
  func everywhere() throws {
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
        _ = client.receive(); return client.isClosed
      }, "the connection to close")
  }

  @Test("a transaction is atomic, and aborts if a client of another server writes a watched key")
  func transactions() throws {
    let cluster = try TestCluster(of: 2)
    let (client, other) = (try cluster.connect(to: 1), try cluster.connect(to: 2))
    func transaction(_ commands: String..., replies count: Int) throws -> [String] {
      for command in ["MULTI"] + commands { client.send(command) }
      try cluster.run(until: { client.receive() == commands.count + count }, "the replies")
      return Array(client.takeReplies().dropFirst(commands.count))
    }
    #expect(try transaction("INCR n", "DISCARD", replies: 1) == ["+OK"])
    let replies = try transaction("INCR n", "INCRBY n x", "PING", "INCR n", "EXEC", replies: 5)
    #expect(replies == ["*4", ":1", "-ERR value is not an integer or out of range", "+PONG", ":2"])
    #expect(try cluster.reply(to: "WATCH n", of: client) == "+OK")
    #expect(try cluster.reply(to: "SET n 2", of: other) == "+OK")
    #expect(try transaction("INCR n", "EXEC", replies: 1) == ["*-1"])
    #expect(try cluster.reply(to: "GET n", of: other) == "2")
  }

  @Test("every server accepts and returns both maximum-size and empty values")
  func longValues() throws {
    let cluster = try TestCluster(of: 3)
    let value = String(repeating: "x", count: StoreCommand.maxValueLength)
    for (writer, reader) in [(1, 2), (2, 3), (3, 1)] as [(ServerID, ServerID)] {
      let client = try cluster.connect(to: writer)
      #expect(try cluster.reply(to: .array("SET", "a", value), of: client) == "+OK")
      #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: reader)) == value)
      #expect(
        try cluster.reply(to: "APPEND a x", of: client)
          == "-ERR the value is too long: the limit is \(value.count) bytes")
      #expect(try cluster.reply(to: .array("SET", "a", ""), of: client) == "+OK")
      #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: reader)) == "")
      #expect(try cluster.reply(to: "SET a y NX", of: client) == "$-1")
    }
  }

  @Test("a slow client receives every reply in full")
  func lateReader() throws {
    let cluster = try TestCluster(of: 1)
    let (client, other) = (try cluster.connect(to: 1), try cluster.connect(to: 1))
    let value = String(repeating: "x", count: StoreCommand.maxValueLength)
    #expect(try cluster.reply(to: .array("SET", "a", value), of: other) == "+OK")
    client.sendWithoutReading("GET a", times: 30)
    // By then the system takes no more bytes.
    for _ in 1...50 { #expect(try cluster.reply(to: "PING", of: other) == "+PONG") }
    try cluster.run(until: { client.receive() == 30 }, "all replies")
    #expect(client.takeReplies().allSatisfy { $0 == value })
  }

  @Test("a client that half-closes its connection, as `nc -N` does, still receives all replies")
  func lastCommands() throws {
    let cluster = try TestCluster(of: 1)
    let client = try cluster.connect(to: 1)
    for _ in 1...1000 { client.send("INCR n") }
    client.endInput()
    try cluster.run(
      until: {
        _ = client.receive()
        return client.isClosed
      }, "the connection to close")
    #expect(client.takeReplies() == (1...1000).map { ":\($0)" })
  }

  @Test("a command with an oversized reply fails, and the server keeps running")
  func tooManyResults() throws {
    let cluster = try TestCluster(of: 2)
    let client = try cluster.connect(to: 1)
    let value = String(repeating: "x", count: StoreCommand.maxValueLength)
    #expect(try cluster.reply(to: .array("SET", "a", value), of: client) == "+OK")
    let tooLong = "-ERR reply is too large: the limit is 16777216 bytes"
    // Together they would have twenty gigabytes.
    let command = "MGET" + String(repeating: " a", count: 20_000)
    #expect(try cluster.reply(to: command, of: client) == tooLong)
    // Behind another command it becomes an entry of the log. What is executed in the same entry has its result.
    for command in ["SET b 1", command, "INCR b", "APPEND b 0", "DEL a b", "INCR b"] { client.send(command) }
    try cluster.run(until: { client.receive() == 6 }, "six replies")
    #expect(client.takeReplies() == ["+OK", tooLong, ":2", ":2", ":2", ":1"])
  }

  @Test("no acknowledged increment is lost or applied twice when servers are killed repeatedly")
  func kills() throws {
    let cluster = try TestCluster(of: 3)
    var clients = try cluster.servers.map { try cluster.connect(to: $0) }
    var (sent, acknowledged) = (0, [Int]())
    for round in 1...4 {
      // Commands wait for one another in the connection (pipelining).
      for client in clients {
        for _ in 1...10 { client.send("INCR n") }
        sent += 10
      }
      try cluster.run(until: { clients.map { $0.receive() }.max() ?? 0 >= 3 }, "three increments")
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
    try cluster.run(until: { client.receive() >= 3 * steps.count }, "all replies")
    #expect(client.takeReplies() == steps.map(\.1) + steps.map(\.1) + steps.map(\.1))
  }

  @Test("any server accepts commands to add a server, remove a server and transfer leadership")
  func administration() throws {
    let cluster = try TestCluster(of: 3)
    #expect(try cluster.reply(to: "SET a 1", of: cluster.connect(to: 1)) == "+OK")
    let first = try #require(cluster.leader)
    let other = ServerID(first.number % 3 + 1)
    let client = try cluster.connect(to: other)
    #expect(try cluster.reply(to: "RAFT ADD 4", of: client).hasPrefix("-ERR {S4} has not connected"))
    try cluster.join(4)
    try cluster.run(until: { cluster.nodes[first]?.network.knows(4) == true }, "S4 to connect")
    #expect(try cluster.reply(to: "RAFT ADD 4", of: client) == "done, the voters are {S1, S2, S3, S4}")
    #expect(try cluster.reply(to: "GET a", of: cluster.connect(to: 4)) == "1")
    #expect(try cluster.reply(to: "RAFT TRANSFER 4", of: client) == "the leader has stepped down for S4")
    try cluster.run(until: { cluster.leader == 4 }, "S4 to become leader")
    // A leader changes nothing before it has committed an entry of its own term.
    #expect(try cluster.reply(to: "SET a 2", of: client) == "+OK")
    #expect(try cluster.reply(to: "RAFT REMOVE \(first.number)", of: client).hasPrefix("done, the voters are"))
    #expect(try cluster.reply(to: "RAFT SNAPSHOT", of: client) == "OK")
    #expect(try cluster.reply(to: "RAFT REMOVE 1 2", of: client).hasPrefix("-ERR usage: RAFT STATUS, ADD id"))
    #expect(try cluster.reply(to: "GET a", of: client) == "2")
  }

  @Test("a server exposes its status over HTTP as HTML, JSON and metrics")
  func status() throws {
    let cluster = try TestCluster(of: 3)
    try cluster.run(until: { cluster.leader != nil }, "a leader")
    let leader = try #require(cluster.leader)
    func page(_ path: String) throws -> String { try cluster.httpBody(path, of: leader) }
    #expect(try page("/").contains("<th>role</th><td>leader</td>"))
    let json = try #require(
      JSONSerialization.jsonObject(with: Data(page("/status.json").utf8)) as? [String: Any])
    #expect(json["leader"] as? String == "\(leader)" && (json["match_index"] as? [String: Int])?.count == 2)
    #expect(try page("/metrics").contains("raft_is_leader{cluster=\"test\",server=\"\(leader)\",group=\"0\"} 1\n"))
    #expect(try page("/other").contains("Try /, /status.json, /metrics or /health."))
    #expect(try page("/metrics").contains("role=\"leader\",leader=\"\(leader)\",configuration=\"{S1, S2, S3}\""))
  }

  @Test("idle connections do not block the status page")
  func silentBrowsers() throws {
    let cluster = try TestCluster(of: 1)
    let address = try Address(host: "127.0.0.1", port: try #require(cluster.statusPorts[1])).resolved()
    let silent = try (1...100).map { _ in try #require(Socket.connecting(to: address)) }
    defer { withExtendedLifetime(silent) {} }
    #expect(try cluster.httpBody("/", of: 1).contains("<th>role</th>"))
  }

  @Test("a StoreClient keeps incrementing a counter after the leader is killed")
  func program() throws {
    let cluster = try TestCluster(of: 3)
    let counted = Counted()
    let addresses = cluster.addresses
    Thread.detachNewThread { counted.count(at: addresses) }
    try cluster.run(until: { counted.number >= 5 }, "five calls")
    let leader = try #require(cluster.leader)
    cluster.kill(leader)
    let before = counted.number
    try cluster.run(until: { counted.number >= before + 5 }, "five more calls")
    counted.end()
    try cluster.run(until: { counted.hasEnded }, "the client to finish")
    #expect(Int(try cluster.reply(to: "GET n", of: cluster.connect(to: cluster.leader ?? 1))) == counted.number)
  }

  @Test("a StoreClient opens a new session when its session has expired")
  func idleProgram() throws {
    let clock = TestClock()
    let cluster = try TestCluster(of: 1, clock: clock)
    let program = TwoCalls()
    let addresses = cluster.addresses
    Thread.detachNewThread { program.run(at: addresses) }
    try cluster.run(until: { program.outcomes.count == 1 }, "the first call")
    // Each heartbeat is a tenth of a second in the log, and a session lasts for an hour.
    for _ in 0...36_000 {
      clock.advance(by: .milliseconds(100))
      try cluster.nodes[1]?.turn(waitingAtMost: .zero)
    }
    program.goOn()
    try cluster.run(until: { program.outcomes.count == 2 }, "the second call")
    #expect(program.outcomes == ["done", "done"])
  }

  @Test("the server applies backpressure to a client that reads no replies, and keeps serving others")
  func idleReader() throws {
    let cluster = try TestCluster(of: 1)
    let (client, other) = (try cluster.connect(to: 1), try cluster.connect(to: 1))
    #expect(try cluster.reply(to: "SET a \(String(repeating: "x", count: 50_000))", of: other) == "+OK")
    // Together the replies would have a gigabyte.
    client.sendWithoutReading("GET a", times: 20_000)
    for _ in 1...200 { #expect(try cluster.reply(to: "PING", of: other) == "+PONG") }
    let backlog = try #require(cluster.nodes[1]).clients.backlog
    #expect((1...30_000_000).contains(backlog), "\(backlog) bytes")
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
    func sources(of id: ServerID) -> [String] {
      let start = "\(id) uses the configuration {S1, S2, S3} "
      return cluster.logLines.filter { $0.hasPrefix(start) }.map { String($0.dropFirst(start.count)) }
    }
    #expect(sources(of: 1) == ["from its startup options", "from its log"])
    #expect(sources(of: 2) == ["from its startup options", "from its snapshot"])
  }

  @Test("a server reports an error if its folder or port belongs to another server")
  func refusals() throws {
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

/// A program that makes two calls, in a thread of its own, and waits between them.
private final class TwoCalls: Sendable {
  private let found = Mutex<[String]>([])
  private let pause = DispatchSemaphore(value: 0)

  var outcomes: [String] { found.withLock { $0 } }
  func goOn() { pause.signal() }

  func run(at addresses: [ServerID: Address]) {
    // For the program itself the time between its calls is short.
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
      found.withLock { $0.append(outcome) }
    }
  }
}

/// A program that uses a cluster, in a thread of its own: it counts in the store as fast as it can.
private final class Counted: Sendable {
  private let acknowledged = Atomic(0)
  private let isEnding = Atomic(false)
  private let isDone = Atomic(false)

  /// How far it has counted.
  var number: Int { acknowledged.load(ordering: .acquiring) }
  var hasEnded: Bool { isDone.load(ordering: .acquiring) }
  func end() { isEnding.store(true, ordering: .releasing) }

  func count(at addresses: [ServerID: Address]) {
    defer { isDone.store(true, ordering: .releasing) }
    guard let store = try? StoreClient(of: addresses, in: "test") else { return }
    while !isEnding.load(ordering: .acquiring) {
      let (old, new) = (number, number + 1)
      let expected = old == 0 ? nil : Array("\(old)".utf8)
      // An unknown outcome would end the count, and the test with it.
      guard (try? store.compareAndSwap("n", expected, Array("\(new)".utf8))) == true else { return }
      acknowledged.store(new, ordering: .releasing)
    }
  }
}
