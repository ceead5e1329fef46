import Availability
import Checkers
import KeyValue
import LabSuite
import Linearizability
import Persistence
import Reads
import Simulator
import StoreHistory
import Vocabulary

/// A key-value server without a disk that serves reads as this lesson describes.
typealias StoreServer = ReadingServer<Store, AvailableServer>

/// The test harness for this lesson.
let lab = Lab<Submitted<StoreServer>>(lesson: 8).checkingHistory { try $0.expectLinearizable(within: $1) }

/// The test harness for servers that write their persistent state to disk.
let durableLab = Lab<Submitted<Durable<StoreServer>>>(lesson: 8).checkingHistory {
  try $0.expectLinearizable(within: $1)
}

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<StoreServer>>

/// The client under test.
typealias SubmittedClient = Submitted<StoreServer>.Client

/// Client settings with short retry timeouts, so that a client tries another server before an isolated leader steps
/// down.
let impatient = ServiceSettings(retry: .milliseconds(5) ... .milliseconds(10), longestRetry: .milliseconds(20))

/// Settings that enable leases. The heartbeat interval is long enough that a lease expires before its timer is reused
/// two heartbeats later.
let withLeases = Settings(
  election: ElectionSettings(heartbeatInterval: .milliseconds(100)), service: impatient,
  reads: ReadSettings(way: .lease))

/// Returns the UTF-8 bytes of a string.
func bytes(_ text: String) -> [UInt8] { Array(text.utf8) }

/// A client that only reads. The test sends its requests directly.
let reader: ClientID = 9

/// Helpers for this lesson's scenarios.
extension CheckedCluster where Server: Service, Server.Client == SubmittedClient {
  /// Adds the client C1, writes the value "old", and returns the leader.
  mutating func begin() throws -> ServerID {
    if clients.isEmpty { add([SubmittedClient(of: simulation.configuration.voters, simulation.settings.service)]) }
    try write("old")
    return try awaitLeader(of: simulation.configuration.voters)
  }

  /// Writes a value through C1 and waits for the call to finish.
  mutating func write(_ value: String, within limit: Duration = .seconds(3)) throws {
    let place = call(StoreCommand.put("a", bytes(value)).bytes, by: 1)
    try awaitEnd(of: [place], within: limit)
  }

  /// Checks that the history of all calls so far is linearizable.
  func expectLinearizable(within bounds: Bounds = Bounds(steps: 3_000_000)) throws {
    try expectLinearizable(
      history(input: KeyValueModel.Input.init, output: KeyValueModel.Output.init), KeyValueModel(), bounds: bounds)
  }
}

extension CheckedCluster where Server: Service {
  /// Delivers a get from `reader` to a server.
  @discardableResult
  mutating func read(
    as number: UInt64, at server: ServerID, _ consistency: ReadConsistency? = .linearizable
  ) throws -> Step {
    let get = Request.Call.command(StoreCommand.get("a").bytes, in: 1)
    return try send(Request(number: number, get, consistency: consistency), from: reader, to: server)
  }

  /// Returns the answers to one of `reader`'s requests, oldest first.
  func answers(to number: UInt64) -> [Response.Answer] {
    responses(to: reader).map(\.response).filter { $0.number == number }.map(\.answer)
  }

  /// Waits for the answer to a read and checks that it is `value`. `story` describes the scenario for the failure
  /// message.
  mutating func expect(
    _ value: String, as number: UInt64, at server: ServerID, _ property: Property, within limit: Duration,
    _ story: String, advice: String? = nil
  ) throws {
    _ = try run(until: { !$0.answers(to: number).isEmpty }, within: limit)
    let found = answers(to: number).first
    try require(
      found == .done(StoreResult.value(bytes(value)).bytes), property,
      "Expected a read at \(server) to return \"\(value)\" within \(limit), but got \(words(found)). \(story).",
      advice: advice)
  }

  /// Checks that a read was not answered with the stale value "old".
  func expectNothingOld(as number: UInt64, at server: ServerID, _ property: Property, _ story: String) throws {
    let old = Response.Answer.done(StoreResult.value(bytes("old")).bytes)
    try require(
      !answers(to: number).contains(old), property,
      "Expected a read at \(server) not to return a stale value, but it returned \(words(old)). \(story).")
  }

  /// Isolates the leader, waits for another server to be elected, and runs `write`.
  ///
  /// - Returns: Whether the old leader still believes that it is the leader. If it has stepped down, the scenario
  ///   cannot test it.
  mutating func replace(_ leader: ServerID, _ write: (inout CheckedCluster) throws -> Void) throws -> Bool {
    isolate(leader)
    world { $0.cutOff(1, from: [leader]) }
    _ = try run(until: { $0.leader != leader && $0.leader != nil }, within: .seconds(1))
    try write(&self)
    return leads(leader)
  }
}

extension Cluster {
  /// Transfers leadership to `other` and back, so that `leader` is the leader again in a later term.
  mutating func reelect(_ leader: ServerID, after other: ServerID) throws {
    for (former, next) in [(leader, other), (other, leader)] {
      try transferLeadership(to: next, at: former)
      try run(for: .milliseconds(200))
      try require(
        leads(next), .convention(.leadershipTransfer),
        "Expected \(next) to become leader after a transfer from \(former), but \(summary(of: running)).")
    }
  }
}

/// Describes an answer for a failure message.
func words(_ answer: Response.Answer?) -> String {
  switch answer {
  case nil: "no answer"
  case .done(let bytes): (try? StoreResult(bytes)).map { "\($0)" } ?? "\(bytes)"
  case .opened, .resultNotKept, .redirected, .refused, .busy, .expired:
    "\"\(answer.map { Response(to: 0, $0, members: [], asOf: 0).description } ?? "")\""
  }
}

/// Returns a workload that consists mostly of reads. Every value that it writes is unique.
func mostlyReads(keys: Int) -> CallPlan {
  { client, count, random in
    let key = "k\(random.below(UInt64(keys)))"
    let value = bytes("\(client.number).\(count) ")
    let command: StoreCommand =
      switch random.below(10) {
      case 0...5: .get(key)
      case 6, 7: .put(key, value)
      case 8: .append(key, value)
      default: .delete(key)
      }
    return command.bytes
  }
}

/// Returns a command that stores `value` under the key "a".
func put(_ value: String) -> [UInt8] { StoreCommand.put("a", bytes(value)).bytes }

/// A command that reads the key "a".
let get = StoreCommand.get("a").bytes
