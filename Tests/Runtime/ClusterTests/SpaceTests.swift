import Foundation
import KeyValue
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("The budget for memory and disk space", .deadline, .serialized, .blocking)
struct SpaceTests {
  /// A limit that leaves room for about 700 KB of data.
  enum Limit: CaseIterable {
    case memory, disk

    func apply(to configuration: inout NodeConfiguration) {
      if self == .memory { configuration.memoryLimit = 7_000_000 } else { configuration.limitDisk(to: 2_000_000) }
    }
  }

  private let value = String(repeating: "x", count: 20_000)

  private func makeCluster(of count: Int = 3, _ limit: Limit, on limited: ServerSet) throws -> TestCluster {
    let cluster = try TestCluster(of: count, clock: TestClock(), tick: .milliseconds(10)) {
      if limited.contains($0.id) { limit.apply(to: &$0) }
    }
    #expect(try cluster.makeLeader(1, thenSend: "SET a 1") == "+OK")
    return cluster
  }

  /// Adds keys until one is refused, but at most 150. Returns their number and the last reply.
  @discardableResult
  private func fill(_ cluster: TestCluster) throws -> (count: Int, reply: String) {
    let client = try cluster.connect(to: 1)
    for count in 0..<150 {
      let reply = try cluster.reply(to: .respArray("SET", "k\(count)", value), of: client)
      guard reply == "+OK" else { return (count, reply) }
    }
    return (150, "+OK")
  }

  private func restart(_ cluster: TestCluster) throws {
    for id in cluster.servers { cluster.kill(id) }
    for id in cluster.servers { try cluster.start(id) }
  }

  @Test(
    "a cluster refuses data that a quorum cannot hold, and still restarts, reads and deletes",
    arguments: Limit.allCases, [[1, 2, 3], [2, 3]] as [ServerSet])
  func full(limit: Limit, limited: ServerSet) throws {
    let cluster = try makeCluster(limit, on: limited)
    let (count, reply) = try fill(cluster)
    #expect((30...42).contains(count))
    #expect(reply.hasPrefix("-OOM") && reply.contains(limit == .memory ? "memory" : "disk space"))
    #expect(cluster.logLines.contains { $0.hasPrefix("warning: S2 is low on") } || limited.contains(1))
    try restart(cluster)
    #expect(try cluster.reply(from: 2, to: "GET k0") == value)
    for number in 0..<count / 2 { #expect(try cluster.reply(from: 3, to: "DEL k\(number)") == ":1") }
    try cluster.run(until: { try cluster.reply(from: 1, to: "SET b 1") == "+OK" }, "room for a key")
    try cluster.awaitReplication()
  }

  @Test("commands that add no data cannot fill a disk with their log")
  func endlessLog() throws {
    let cluster = try makeCluster(.disk, on: [1, 2, 3])
    try fill(cluster)
    let client = try cluster.connect(to: 1)
    let absentKeys = (1...20).map { "\($0)\(value.prefix(1000))" }.joined(separator: " ")
    for _ in 1...150 { #expect(try cluster.reply(to: "DEL \(absentKeys)", of: client) == ":0") }
    try restart(cluster)
    #expect(try cluster.reply(from: 1, to: "FLUSHDB") == "+OK")
  }

  @Test(
    "a small follower falls behind without delaying the others, and returns once the data fits",
    arguments: Limit.allCases, [1, 2] as [ServerID])
  func smallFollower(limit: Limit, nextLeader: ServerID) throws {
    let cluster = try makeCluster(limit, on: [3])
    #expect(try fill(cluster).reply == "+OK")
    let follower = try #require(cluster.nodes[3]?.server.storeServer?.store.keys)
    #expect(follower.size < 1_000_000)
    #expect(try cluster.reply(from: 3, to: "INFO").contains("full:2"))
    #expect(try cluster.reply(from: 3, to: "GET k149") == value)
    #expect(try cluster.makeLeader(nextLeader, thenSend: "DBSIZE") == ":151")
    #expect(try cluster.reply(from: 1, to: "DEL " + (10..<150).map { "k\($0)" }.joined(separator: " ")) == ":140")
    try cluster.awaitReplication()
    #expect(try cluster.makeLeader(3, thenSend: "DBSIZE") == ":11")
  }

  @Test("a small leader hands over to servers that have room")
  func smallLeader() throws {
    let cluster = try makeCluster(.disk, on: [1])
    try fill(cluster)
    try cluster.run(until: { cluster.leader ?? 1 != 1 }, "another leader")
    #expect(try fill(cluster).reply == "+OK")
  }

  @Test("a follower declines a snapshot that does not fit into its memory")
  func largeSnapshot() throws {
    let cluster = try makeCluster(.memory, on: [3])
    cluster.kill(3)
    try fill(cluster)
    #expect(try cluster.reply(from: 1, to: "RAFT SNAPSHOT") == "OK")
    try cluster.start(3)
    try cluster.awaitLogLine("S3 is low on memory, and cannot install")
    try cluster.run(until: { try cluster.reply(from: 3, to: "INFO").contains("full:2") }, "the status")
    #expect(cluster.nodes[3]?.server.base == .origin)
    #expect(try cluster.reply(from: 1, to: "FLUSHDB") == "+OK")
    try cluster.awaitReplication()
  }

  @Test("servers whose data is far beyond a new limit log only deletions of keys that exist")
  func loweredLimit() throws {
    let cluster = try makeCluster(.memory, on: [])
    try fill(cluster)
    cluster.options = Limit.memory.apply
    try restart(cluster)
    #expect(try cluster.makeLeader(1, thenSend: "DEL k0") == ":1")
    let last = cluster.nodes[1]?.server.status.last
    for command in ["SET b 1", "DEL k0", "WATCH a"] {
      #expect(try cluster.reply(from: 1, to: command).hasPrefix("-OOM"))
    }
    let leader = try #require(cluster.nodes[1])
    #expect(
      leader.propose([1], expecting: leader.server.status.term) == .refused(leader: nil)
        && leader.server.status.last == last)
    #expect(try ["STRLEN k1", "FLUSHDB"].map { try cluster.reply(from: 2, to: $0) } == [":20000", "+OK"])
    try cluster.run(until: { try cluster.reply(from: 1, to: "SET b 1") == "+OK" }, "room for a key")
  }

  @Test("a full group refuses every command that adds data, and no other")
  func commands() throws {
    let cluster = try TestCluster(of: 3, clock: TestClock(), tick: .milliseconds(10)) { $0.maxStoreSize = 50_000 }
    let client = try cluster.connect(to: 1)
    let value = value + value
    let full = "-OOM out of space: a group holds at most 50000 bytes. Delete data"
    for (command, reply) in [
      ("SET a \(value)", "+OK"), ("SET a \(value)", "+OK"), ("APPEND b \(value)", ":40000"), ("SET c 1", full),
      ("INCR c", full), ("MSET c 1", full), ("APPEND a 1", full), ("WATCH a", "+OK"), ("MULTI", "+OK"),
      ("DEL a", "+QUEUED"), ("SET c 1", "+QUEUED"), ("EXEC", full), ("GET a", value), ("RAFT SNAPSHOT", "OK"),
      ("DEL c", ":0"), ("DEL b", ":1"), ("SET c 1", "+OK"),
    ] { #expect(try cluster.reply(to: command, of: client) == reply, "\(command.prefix(9))") }
    let server = try #require(cluster.nodes[1]).server
    #expect(try #require(server.storeServer?.directSnapshot).data == server.stateMachineSnapshot?.data)
  }

  @Test(
    "a retry gets the first answer, even if the server has become full or has room again",
    arguments: [
      StoreCommand.put("a", [1]).bytes,
      BatchedRequest(pipelines: [BatchedRequest.Pipeline(commands: [KeyCommand(.set, [[1], [1]])])]).bytes,
    ], [Shortage.full, .overfull, .exhausted])
  func retry(command: [UInt8], level: Shortage) throws {
    var (server, _) = try TestCluster.ServerForSimulator.boot(
      1, in: Configuration(voters: [1]), settings: Settings(), from: DiskImage())
    var admission = Admission()
    _ = server.receive(Request(number: 1, .open), from: 1)
    let call = Request.Call.command(Batch([command]).bytes, in: server.status.last.index)
    var answers: [Response.Answer] = []
    for (number, level) in [(2, .none), (2, level), (3, level), (3, .none)] as [(UInt64, Shortage)] {
      admission.shortage.level = level
      let effects = admission.deliver(Request(number: number, call), from: 1, to: &server, previewingOn: .global())
      for case .respond(let response, _) in effects { answers.append(response.answer) }
    }
    try #require(answers.count == 4)
    #expect(answers[0] == answers[1] && answers[0] != answers[2] && answers[2] == answers[3])
  }

  @Test("the unfinished requests of both ports' clients share one limit, and other clients are still served")
  func clients() throws {
    let cluster = try TestCluster(of: 1) { $0.memoryLimit = 32 << 20 }
    let memory = try #require(cluster.nodes[1]).clients.memory
    let address = try #require(cluster.addresses[1]).resolved()
    let request = Request(number: 1, .command(Array(repeating: 0, count: 1 << 19), in: .zero))
    let part =
      PeerFrame.clientGreeting(ClientGreeting(cluster: "test")).bytes
      + PeerFrame.request(request, from: 1).bytes.dropLast()
    let crowd = try (1...20).map { _ in Connection(try #require(Socket.connecting(to: address))) }
    for connection in crowd { connection.send(part) }
    var peak = 0
    try cluster.run(
      until: {
        for connection in crowd { connection.flush() }
        peak = max(peak, memory.total)
        return memory.evictions >= 18 && memory.total <= 1 << 20
      }, "the stalled clients to be disconnected")
    #expect(peak > 1 << 20 && peak <= 4 << 20)
    #expect(try cluster.reply(from: 1, to: .respArray("SET", "a", value)) == "+OK")
  }

  @Test(
    "the memory limits of a process, of its cgroup and of that cgroup's ancestors are found",
    arguments: [
      ("0::/a/b\n", ["a/b/memory.max": "max\n", "a/memory.max": "500\n", "c/memory.max": "1\n"], [500]),
      ("0::/\n", ["memory.max": "7\n"], [7]),
      ("5:cpu:/x\n4:memory:/docker/1\n0::/\n", ["memory/memory.limit_in_bytes": "9\n", "x/memory.max": "1"], [9]),
      (
        "",
        ["memory.max": "7\n", "/proc/self/limits": "Max data size  unlimited  5\nMax address space  400  unlimited"],
        [300]
      ),
    ] as [(String, [String: String], [Int])])
  func cgroups(membership: String, files: [String: String], limits: [Int]) {
    let found = ResourceUsage.memoryLimits {
      $0 == "/proc/self/cgroup" ? membership : files[String($0.trimmingPrefix("/sys/fs/cgroup/"))]
    }
    #expect(found == limits)
  }
}
