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
let lab = Lab<Submitted<StoreServer>>(lesson: 8).describing(with: Wording().forStore)
  .checkingHistory { try $0.expectLinearizable(within: $1) }

/// The test harness for servers that write their persistent state to disk.
let durableLab = Lab<Submitted<Durable<StoreServer>>>(lesson: 8).describing(with: Wording().forStore)
  .checkingHistory { try $0.expectLinearizable(within: $1) }

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<StoreServer>>

/// The client under test.
typealias SubmittedClient = Submitted<StoreServer>.Client

/// Client settings with short retry timeouts, so that a client tries another server before an isolated leader steps
/// down.
let impatient = ServiceSettings(retry: .milliseconds(5) ... .milliseconds(10), maxRetryTimeout: .milliseconds(20))

/// Settings that enable leases. The heartbeat interval is long enough that a lease expires before its timer is reused
/// two heartbeats later.
let withLeases = Settings(
  election: ElectionSettings(heartbeatInterval: .milliseconds(100)), service: impatient,
  reads: ReadSettings(mode: .lease))

/// Returns the UTF-8 bytes of a string.
func bytes(_ text: String) -> [UInt8] { Array(text.utf8) }

/// A client that only reads. The test sends its requests directly.
let reader: ClientID = 9

/// The timer that ends a CheckQuorum period.
let quorumCheck = Timer("quorum check")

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
    // A later read of the old value is stale only if the write has succeeded.
    try require(
      calls[place].outcome == .done(StoreResult.done.bytes), .progress(.callsComplete),
      "Expected C1's put to succeed, but its outcome is \(wording.outcome(calls[place].outcome ?? .unknown)).")
  }

  /// Calls a command through C1, in a test of how long that takes.
  mutating func finish(_ command: [UInt8], within limit: Duration) throws {
    let place = call(command, by: 1)
    let isPrompt = try run(until: { $0.calls[place].outcome != nil }, within: limit)
    try awaitEnd(of: [place])
    try require(isPrompt, .convention(.callsComplete), "Expected C1's call to end within \(limit), but it took longer.")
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

  /// Checks that a read returns `value`. `story` describes the scenario for the failure message.
  ///
  /// Answering the first attempt within `limit` is only a convention. After that, the test retries like a client.
  mutating func expect(
    _ value: String, as number: UInt64, at server: ServerID, _ property: Property, within limit: Duration,
    _ story: String, advice: String? = nil
  ) throws {
    _ = try run(until: { !$0.answers(to: number).isEmpty }, within: limit)
    let first = answers(to: number).first
    let result = try awaitResult(of: number, at: server)
    try require(
      result == .done(StoreResult.value(bytes(value)).bytes),
      result?.isResult == true ? .safety(property) : .progress(property),
      "Expected a read at \(server) to return \"\(value)\", but got \(words(result)). \(story).", advice: advice)
    try conventions.require(
      first == result, .convention(property),
      "Expected a read at \(server) to return \"\(value)\" within \(limit), but got \(words(first)). \(story).",
      advice: advice)
  }

  /// Retries a read for three seconds, following redirects. Returns its result, or else the last answer.
  mutating func awaitResult(of number: UInt64, at server: ServerID) throws -> Response.Answer? {
    for _ in 1...15 where !answers(to: number).contains(where: \.isResult) {
      var receiver = server
      if case .redirected(let hint?) = answers(to: number).last, running.contains(hint) { receiver = hint }
      try read(as: number, at: receiver)
      _ = try run(until: { $0.answers(to: number).contains(where: \.isResult) }, within: .milliseconds(200))
    }
    return answers(to: number).first(where: \.isResult) ?? answers(to: number).last
  }

  /// Checks that a read was not answered with the stale value "old".
  func expectNothingOld(as number: UInt64, at server: ServerID, _ property: Property, _ story: String) throws {
    let old = Response.Answer.done(StoreResult.value(bytes("old")).bytes)
    try require(
      !answers(to: number).contains(old), .safety(property),
      "Expected a read at \(server) not to return a stale value, but it returned \(words(old)). \(story).")
  }

  /// Starts a CheckQuorum period ten times as long as usual, so that an isolated leader outlasts the election of
  /// its successor. Safety must not depend on that timer.
  mutating func delayQuorumCheck(of leader: ServerID) throws {
    guard simulation.world.deadline(of: quorumCheck, at: leader) != nil else { return }
    try fire(.heartbeat, of: leader)
    try replicate(from: leader, to: simulation.configuration.voters.subtracting([leader]))
    world { $0.setClockRate(10, of: leader) }
    try fire(quorumCheck, of: leader)
    world { $0.setClockRate(1, of: leader) }
  }

  /// Isolates the leader, waits for another server to be elected, and runs `write`.
  ///
  /// - Returns: Whether the old leader still believes that it is the leader. If it has stepped down, the scenario
  ///   cannot test it.
  mutating func replace(_ leader: ServerID, _ write: (inout CheckedCluster) throws -> Void) throws -> Bool {
    try delayQuorumCheck(of: leader)
    isolate(leader)
    world { $0.cutOff(1, from: [leader]) }
    _ = try run(until: { $0.leader != leader && $0.leader != nil }, within: .seconds(1))
    try write(&self)
    return try reached(leads(leader), "\(leader) to remain a leader while it was replaced")
  }
}

extension Cluster {
  /// Transfers leadership to `other` and back, so that `leader` is the leader again in a later term.
  mutating func reelect(_ leader: ServerID, after other: ServerID) throws {
    for (former, next) in [(leader, other), (other, leader)] {
      try transferLeadership(to: next, at: former)
      try run(for: .milliseconds(200))
      try require(
        leads(next), .progress(.leadershipTransfer),
        "Expected \(next) to become leader after a transfer from \(former), but \(summary(of: running)).")
    }
  }
}

extension Response.Answer {
  /// Whether the answer is a command's result. No other answer can be stale.
  var isResult: Bool { if case .done = self { true } else { false } }
}

extension Step {
  /// The numbers of the requests that the server returned a result for.
  var served: [UInt64] { responses.filter(\.response.answer.isResult).map(\.response.number) }
}

/// Describes an answer for a failure message.
func words(_ answer: Response.Answer?) -> String {
  switch answer {
  case nil: "no answer"
  case .done(let bytes): StoreText.result(bytes)
  case let other?:
    // A response's description begins with its request number.
    "\"\(Response(to: 0, other, members: [], asOf: 0).description.dropFirst("#0 ".count))\""
  }
}

/// Describes a list of answers for a failure message.
func words(_ answers: [Response.Answer]) -> String {
  answers.isEmpty ? "no answer" : answers.map { words($0) }.joined(separator: ", ")
}

/// Returns a workload that consists mostly of reads. Every value that it writes is unique.
func mostlyReads(keys: Int) -> Workload {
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
