import KeyValue
import TestTraits
import Testing

@testable import Cluster

/// The store's side of Redis commands. `redis_compatibility.py` compares their replies with those of Redis.
@Suite("Redis commands in the store", .deadline, .blocking)
struct KeyCommandTests {
  private var store = RedisStore()

  /// Parses a command line such as "GET a".
  private func command(_ line: String) throws -> KeyCommand {
    let arguments = line.split(separator: " ").map { Array($0.utf8) }
    guard case .store(let command) = RedisCommand(RedisRequest(arguments: arguments)) else {
      throw ClusterFailure(line)
    }
    return command
  }

  /// Executes one batched request, which has a pipeline of commands for each client.
  private mutating func call(_ pipelines: [[KeyCommand]]) throws -> [BatchedRequest.Result] {
    let bytes = BatchedRequest(pipelines: pipelines.map { BatchedRequest.Pipeline(commands: $0) }).bytes
    return try BatchedRequest.results(in: store.read(bytes) ?? store.apply([bytes])[0])
  }

  /// Executes one client's commands, and returns the Redis replies with spaces in place of line breaks.
  private mutating func run(_ commands: KeyCommand...) throws -> String {
    String(decoding: try call([commands])[0].replies, as: UTF8.self).replacing("\r\n", with: " ")
  }

  private mutating func run(_ line: String) throws -> String { try run(try command(line)) }

  private mutating func storeLargeValue() throws {
    _ = try run(KeyCommand(.set, [Array("big".utf8), [UInt8](repeating: 1, count: StoreCommand.maxValueLength)]))
  }

  @Test(
    "INCR rejects values that are not canonical 64-bit integers",
    arguments: ["007", "+1", "-0", "1.0", "9223372036854775808"])
  mutating func integers(value: String) throws {
    _ = try run("SET n \(value)")
    #expect(try run("INCR n").hasPrefix("-ERR value is not an integer") && run("GET n").contains(value))
  }

  @Test("a watch survives a snapshot, and any write to its key aborts the transaction")
  mutating func watches() throws {
    _ = try run("SET a 1")
    // 0x61 and 0x62 are the keys "a" and "b".
    #expect(try run(KeyCommand(.watch, [[0x61], [0x62]])) == ":1 ")
    store = try RedisStore(serialized: store.serialized)
    // A transaction that runs only if the key is unchanged since the `WATCH` with the number 1.
    func transaction(watching key: UInt8) throws -> KeyCommand {
      KeyCommand(transaction: [KeyCommand(.checkWatch, [[key]], number: 1), try command("INCR n")])
    }
    let first = try transaction(watching: 0x61)
    let second = try transaction(watching: 0x62)
    #expect(try run(first) == "*1 :1 ")

    _ = store.apply([StoreCommand.put("a", [0x31]).bytes])
    // Another client's watch on the key does not make the first watch valid again.
    _ = try run(KeyCommand(.watch, [[0x61]]))
    #expect(try run(first, second) == "*-1 *1 :2 ")
  }

  @Test("large reads are deferred without delaying other clients' small commands")
  mutating func fairness() throws {
    try storeLargeValue()
    let largeReads = Array(repeating: try command("GET big"), count: 40)
    let results = try call([largeReads, largeReads, [try command("INCR n"), try command("GET n")]])
    // How many of each client's commands were executed.
    #expect(results.map(\.executed) == [1, 0, 2])
    #expect(results[2].replies.elementsEqual(":1\r\n$1\r\n1\r\n".utf8))
  }

  @Test("a command whose reply is too large has no effect")
  mutating func longReplies() throws {
    try storeLargeValue()
    let reads = Array(repeating: try command("GET big"), count: 16)
    let transaction = KeyCommand(transaction: reads + [try command("GETDEL big"), try command("SET big x GET")])
    let replies = try call([[transaction]])[0].replies
    #expect(String(decoding: replies.suffix(200), as: UTF8.self).ranges(of: "-ERR reply is too large").count == 2)
    #expect(try run("STRLEN big") == ":1048576 ")
  }

  @Test("pattern matching stops when its budget of steps is exhausted")
  func patterns() {
    var keys = KeySpace()
    for number in 1...50 { keys.set([UInt8](repeating: 0x61, count: 900) + String(number).utf8, to: []) }
    var budget = CommandBudget(steps: 100_000)
    let pattern = Array(("*" + String(repeating: "a", count: 400) + "b").utf8)
    #expect(keys.execute(KeyCommand(.keys, [pattern]), within: &budget).isError)
    #expect(budget.steps == -1, "Expected the remaining budget to be the same on every server.")
  }

  @Test("SCAN returns each matching key once, and FLUSHDB removes all keys")
  mutating func scan() throws {
    let keys = (1...300).map { "k\($0)" }
    _ = try run("MSET other 1 " + keys.map { "\($0) 1" }.joined(separator: " "))

    var cursor = "0"
    var scannedKeys: [String] = []
    var limit = LoopLimit(10_000)
    repeat {
      try limit.check()
      let replyLines = try run("SCAN \(cursor) MATCH k[0-9]*").split(separator: " ").map(String.init)
      cursor = replyLines[2]
      scannedKeys += replyLines.filter { $0.hasPrefix("k") }
    } while cursor != "0"
    #expect(scannedKeys.sorted() == keys.sorted())
    #expect(try run(command("DBSIZE"), command("FLUSHDB"), command("KEYS *")) == ":301 +OK *0 ")
  }

  @Test("lesson 6's commands return the same results as in lesson 6's store")
  mutating func storeCommands() {
    var reference = Store()
    let longValue = [UInt8](repeating: 1, count: StoreCommand.maxValueLength)
    let commands: [StoreCommand] = [
      .get("a"), .compareAndSwap("a", [], [1]), .compareAndSwap("a", nil, [1]), .append("a", [2]),
      .append("a", longValue), .get("a"), .put("a", longValue + [1]), .compareAndSwap("a", [1, 2], longValue + [1]),
      .delete("a"), .append("a", []), .get("a"),
    ]
    let bytes = commands.map(\.bytes) + [[], [9]]
    #expect(store.apply(bytes) == reference.apply(bytes))
  }

  @Test("the connection limits reserve descriptors for files", arguments: [64, 256, 1024, 10_240])
  func descriptors(limit: Int) {
    let budget = DescriptorBudget(limit: limit)
    #expect(limit - budget.redisClients - budget.inboundConnections - budget.statusClients >= min(64, limit / 2))
  }
}
