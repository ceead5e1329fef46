import Checkers
import KeyValue
import LabSuite
import Linearizability
import Membership
import Persistence
import Schedules
import Simulator
import StoreHistory
import Vocabulary

/// A key-value server without a disk.
typealias StoreServer = ServiceServer<Store, ReconfigurableServer>

/// The test harness for this lesson. `Submitted` stands for the server under test.
let lab = Lab<Submitted<StoreServer>>(lesson: 6).describing(with: Wording().forStore)
  .checkingHistory { try $0.expectLinearizable(within: $1) }.serving(storeUsers())

/// The test harness for servers that write their persistent state to disk.
let durableLab = Lab<Submitted<KeyValueServer>>(lesson: 6).describing(with: Wording().forStore)
  .checkingHistory { try $0.expectLinearizable(within: $1) }.serving(storeUsers())

/// The client under test.
typealias SubmittedClient = Submitted<StoreServer>.Client

/// The clients that an adversary directs. They use the key "a", as most scenarios do.
private func storeUsers<Server: Service>() -> Users<Server> where Server.Client == SubmittedClient {
  let get = StoreCommand.get("a")
  let cases = smallCases(key: "b").map(\.command)
  // The final value shows whether each append ran once. The other key meets the edge cases of every command.
  let workload: Workload = { _, count, random in
    guard random.chance(0.7) else { return random.element(of: cases)?.bytes }
    return random.chance(0.8) ? StoreCommand.append("a", bytes("\(count) ")).bytes : get.bytes
  }
  return Users(workload: workload, finalCommands: [get.bytes, StoreCommand.get("b").bytes]) { cluster in
    SubmittedClient(of: cluster.servers, cluster.simulation.settings.service)
  }
}

/// Settings that make servers compact their logs very often.
let compacting = Settings(snapshots: SnapshotSettings(interval: 1500, chunkSize: 128))

/// Helpers for this lesson's scenarios.
extension CheckedCluster where Server: Service, Server.Client == SubmittedClient {
  /// Adds `count` clients that initially know `servers`, or all voters by default.
  mutating func addClients(_ count: Int, knowing servers: ServerSet? = nil) {
    let servers = servers ?? simulation.configuration.voters
    add((0..<count).map { _ in SubmittedClient(of: servers, simulation.settings.service) })
  }

  /// Starts a call from a client without waiting for the result, and returns its index in `calls`.
  @discardableResult
  mutating func call(_ command: StoreCommand, by client: ClientID) -> Int { call(command.bytes, by: client) }

  /// Makes a call from a client and waits for the result.
  mutating func result(
    of command: StoreCommand, by client: ClientID = 1, within limit: Duration = .seconds(10)
  ) throws -> StoreResult {
    let index = call(command, by: client)
    try awaitEnd(of: [index], within: limit)
    return try result(of: index)
  }

  /// Returns the result of the finished call at this index of `calls`.
  func result(of index: Int) throws -> StoreResult {
    guard case .done(let bytes)? = calls[index].outcome, let result = try? StoreResult(bytes) else {
      throw Violation(
        .progress(.callsComplete),
        """
        Expected \(calls[index].client)'s call to return a valid result, but its outcome is \
        \(calls[index].outcome?.description ?? "pending").
        """)
    }
    return result
  }

  /// Makes a call from a client and checks its result.
  mutating func expect(
    _ result: StoreResult, of command: StoreCommand, by client: ClientID = 1, _ property: Property
  ) throws {
    let found = try self.result(of: command, by: client)
    let expectedText = StoreText.result(result.bytes)
    // `StoreText` shows only the end of a long value, so different values can have the same text.
    let foundText = StoreText.result(found.bytes)
    try require(
      found == result, .safety(property),
      """
      Expected \(client)'s call \(describe(command)) to return \(expectedText), but got \
      \(foundText == expectedText ? "a value with the same end and another beginning" : foundText).
      """)
  }

  /// Checks that the history of all calls so far is linearizable.
  func expectLinearizable(within bounds: Bounds = Bounds(steps: 3_000_000)) throws {
    try expectLinearizable(
      history(input: KeyValueModel.Input.init, output: KeyValueModel.Output.init), KeyValueModel(), bounds: bounds)
  }
}

extension CheckedCluster where Server: Service {
  /// The voters of the latest committed configuration.
  var members: ServerSet {
    for entry in committed.reversed() {
      if case .configuration(let configuration) = entry.content { return configuration.voters }
    }
    return simulation.configuration.voters
  }

  /// Makes `id` the leader by repeatedly isolating any other leader.
  mutating func makeLeader(_ id: ServerID) throws -> ServerID {
    for _ in 1...30 {
      let leader = try awaitLeader(of: members)
      if leader == id { return id }
      isolate(leader)
      _ = try run(until: { $0.leads(id) }, within: .seconds(1))
      reconnect()
    }
    throw Violation(
      .progress(.liveness), "Expected \(id) to be elected while other leaders were isolated, but it never was.")
  }
}

/// Returns the UTF-8 bytes of a string.
func bytes(_ text: String) -> [UInt8] { Array(text.utf8) }

/// Returns a workload of random commands on `keys` different keys. Every value that it writes is unique.
func randomWorkload(keys: Int) -> Workload {
  { client, count, random in
    let key = "k\(random.below(UInt64(keys)))"
    let value = bytes("\(client.number).\(count) ")
    let command: StoreCommand =
      switch random.below(10) {
      case 0...3: .get(key)
      case 4, 5: .put(key, value)
      case 6, 7: .append(key, value)
      case 8: .compareAndSwap(key, random.chance(0.5) ? nil : bytes("1.1 "), value)
      default: .delete(key)
      }
    return command.bytes
  }
}
