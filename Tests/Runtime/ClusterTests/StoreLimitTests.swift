import KeyValue
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("A full store", .deadline, .blocking)
struct StoreLimitTests {
  @Test("a full store refuses to grow, keeps its data, and accepts writes again after a deletion")
  func redis() throws {
    let cluster = try TestCluster(of: 3, clock: TestClock(), tick: .milliseconds(10)) { $0.maxStoreSize = 1000 }
    let client = try cluster.connect(to: 1)
    let value = String(repeating: "x", count: 400)
    let fullError = "-OOM the store is full: a group holds at most 1000 bytes. Delete keys, or use another group"
    for (command, reply) in [
      ("SET a \(value)", "+OK"), ("SET a \(value)", "+OK"), ("SET b \(value)", "+OK"), ("APPEND b \(value)", ":800"),
      ("SET c 1", fullError), ("INCR c", fullError), ("MSET c 1", fullError), ("APPEND a 1", fullError),
      ("MULTI", "+OK"),
      ("DEL a", "+QUEUED"), ("SET c 1", "+QUEUED"), ("EXEC", fullError), ("GET a", value), ("RAFT SNAPSHOT", "OK"),
    ] { #expect(try cluster.reply(to: command, of: client) == reply, "\(command.prefix(9))") }

    cluster.kill(1)
    try cluster.start(1)
    #expect(try cluster.makeLeader(1, thenSend: "DBSIZE") == ":2")
    #expect(
      try ["SET c 1", "DEL b", "SET c 1"].map { try cluster.reply(from: 2, to: $0) } == [fullError, ":1", "+OK"])
    let server = try #require(cluster.nodes[1]).server
    #expect(try #require(server.storeSnapshot).data == server.stateMachineSnapshot?.data)
  }

  @Test(
    "a retry gets the first answer, even if the store has become full or has room again",
    arguments: [
      StoreCommand.put("a", [1]).bytes,
      BatchedRequest(pipelines: [BatchedRequest.Pipeline(commands: [KeyCommand(.set, [[1], [1]])])]).bytes,
    ])
  func retry(command: [UInt8]) throws {
    var (server, _) = try TestCluster.ServerForSimulator.boot(
      1, in: Configuration(voters: [1]), settings: Settings(), from: DiskImage())
    var limit = StoreLimit()
    limit.maxSize = 1
    _ = server.receive(Request(number: 1, .open), from: 1)
    let call = Request.Call.command(Batch([command]).bytes, in: server.status.last.index)
    var answers: [Response.Answer] = []

    // Request 2 fills the store, so request 3 is refused. Each is sent twice.
    for number in [2, 2, 3, 3] as [UInt64] {
      if answers.count == 3 {
        // Another client empties the store before the last retry.
        _ = server.receive(Request(number: 1, .open), from: 2)
        let flush = BatchedRequest(pipelines: [BatchedRequest.Pipeline(commands: [KeyCommand(.flush)])])
        _ = server.receive(
          Request(number: 2, .command(Batch([flush.bytes]).bytes, in: server.status.last.index)), from: 2)
        #expect(server.storeSize == 0)
      }
      for case .respond(let response, _) in limit.deliver(Request(number: number, call), from: 1, to: &server) {
        answers.append(response.answer)
      }
    }

    try #require(answers.count == 4)
    #expect(answers[0] == answers[1] && answers[0] != answers[2] && answers[2] == answers[3])
  }
}
