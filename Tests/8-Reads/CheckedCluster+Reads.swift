import Checkers
import KeyValue
import LabSuite
import Linearizability
import Reads
import Simulator
import StoreHistory
import Vocabulary

/// Scenario steps that use the client C1. Most scenarios store "old" under one key, and later overwrite it with "new",
/// so that a stale read is easy to recognize.
extension CheckedCluster where Server: Service, Server.Client == SubmittedClient {
  /// Adds the client C1, writes the value "old", and returns the leader.
  mutating func writeOldValueAndAwaitLeader() throws -> ServerID {
    if clients.isEmpty { add([SubmittedClient(of: simulation.configuration.voters, simulation.settings.service)]) }
    try write("old")
    return try awaitLeader(of: simulation.configuration.voters)
  }

  /// Writes a value through C1 and waits for the call to finish.
  mutating func write(_ value: String, within limit: Duration = .seconds(3)) throws {
    let callIndex = call(StoreCommand.put("a", bytes(value)).bytes, by: 1)
    try awaitEnd(of: [callIndex], within: limit)
    // A later read of the old value is stale only if the write has succeeded.
    try require(
      calls[callIndex].outcome == .done(StoreResult.done.bytes), .progress(.callsComplete),
      "Expected C1's put to succeed, but its outcome is \(wording.outcome(calls[callIndex].outcome ?? .unknown)).")
  }

  /// Submits a command through C1, and checks that the call ends within `limit`.
  mutating func expectCompletion(of command: [UInt8], within limit: Duration) throws {
    let callIndex = call(command, by: 1)
    let isPrompt = try run(until: { $0.calls[callIndex].outcome != nil }, within: limit)
    try awaitEnd(of: [callIndex])
    try require(isPrompt, .convention(.callsComplete), "Expected C1's call to end within \(limit), but it took longer.")
  }

  /// Checks that the history of all calls so far is linearizable.
  func expectLinearizable(within bounds: Bounds = Bounds(steps: 3_000_000)) throws {
    try expectLinearizable(
      history(input: KeyValueModel.Input.init, output: KeyValueModel.Output.init), KeyValueModel(), bounds: bounds)
  }
}

/// Scenario steps that send reads directly to a server, as the client `reader`, for which the test writes the requests
/// itself.
extension CheckedCluster where Server: Service {
  /// Delivers a get from `reader` to a server. `number` identifies the request and its answers.
  @discardableResult
  mutating func sendRead(
    number: UInt64, at server: ServerID, _ consistency: ReadConsistency? = .linearizable
  ) throws -> Step {
    // A read without a consistency level may go through the log, so it uses session 1.
    let get = Request.Call.command(StoreCommand.get("a").bytes, in: consistency == nil ? 1 : .zero)
    return try send(Request(number: number, get, consistency: consistency), from: reader, to: server)
  }

  /// Returns the answers to one of `reader`'s requests, oldest first.
  func answers(to number: UInt64) -> [Response.Answer] {
    responses(to: reader).map(\.response).filter { $0.number == number }.map(\.answer)
  }

  /// Checks that a read from `sendRead` returns `value`, and otherwise reports the rule `property`. `context` describes
  /// the scenario for the failure message.
  ///
  /// Answering the first attempt within `limit` is only a convention. After that, the test retries like a client.
  mutating func expectRead(
    number: UInt64, at server: ServerID, returns value: String, _ property: Property, within limit: Duration,
    _ context: String, advice: String? = nil
  ) throws {
    _ = try run(until: { !$0.answers(to: number).isEmpty }, within: limit)
    let firstAnswer = answers(to: number).first
    let result = try awaitResult(of: number, at: server)

    try require(
      result == .done(StoreResult.value(bytes(value)).bytes),
      result?.isResult == true ? .safety(property) : .progress(property),
      "Expected a read at \(server) to return \"\(value)\", but got \(describe(result)). \(context).", advice: advice)
    try conventions.require(
      firstAnswer == result, .convention(property),
      """
      Expected a read at \(server) to return "\(value)" within \(limit), but got \(describe(firstAnswer)). \(context).
      """,
      advice: advice)
  }

  /// Retries a read for three seconds, following redirects. Returns its result, or else the last answer.
  mutating func awaitResult(of number: UInt64, at server: ServerID) throws -> Response.Answer? {
    for _ in 1...15 where !answers(to: number).contains(where: \.isResult) {
      var receiver = server
      if case .redirected(let hint?) = answers(to: number).last, running.contains(hint) { receiver = hint }
      try sendRead(number: number, at: receiver)
      _ = try run(until: { $0.answers(to: number).contains(where: \.isResult) }, within: .milliseconds(200))
    }
    return answers(to: number).first(where: \.isResult) ?? answers(to: number).last
  }

  /// Checks that a read was not answered with the stale value "old".
  func expectNoStaleRead(number: UInt64, at server: ServerID, _ property: Property, _ context: String) throws {
    let staleAnswer = Response.Answer.done(StoreResult.value(bytes("old")).bytes)
    try require(
      !answers(to: number).contains(staleAnswer), .safety(property),
      "Expected a read at \(server) not to return a stale value, but it returned \(describe(staleAnswer)). \(context).")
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

  /// Isolates the leader from its peers and C1, waits for another server to be elected, and runs `write`.
  ///
  /// - Returns: Whether the old leader still believes that it is the leader. If it has stepped down, the scenario
  ///   cannot test it.
  mutating func replaceLeader(_ leader: ServerID, then write: (inout CheckedCluster) throws -> Void) throws -> Bool {
    try delayQuorumCheck(of: leader)
    isolate(leader)
    world { $0.cutOff(ClientID(1), from: [leader]) }
    _ = try run(until: { $0.leader != leader && $0.leader != nil }, within: .seconds(1))
    try write(&self)
    return try reached(leads(leader), "\(leader) to remain a leader while it was replaced")
  }
}

extension Cluster {
  /// Returns whether the design serves reads under a lease, judging by a copy of a cluster that has not run yet.
  func usesLeases() throws -> Bool {
    var copy = self
    try copy.startAll()
    let leader = try copy.writeOldValueAndAwaitLeader()
    try copy.fire(.heartbeat, of: leader)
    try copy.replicate(from: leader, to: simulation.configuration.voters.subtracting([leader]))
    return try reached(!copy.sendRead(number: 1, at: leader).served.isEmpty, "a read under a lease")
  }

  /// Transfers leadership to `other` and back, so that `leader` is the leader again in a later term.
  mutating func reelect(_ leader: ServerID, after other: ServerID) throws {
    for (oldLeader, newLeader) in [(leader, other), (other, leader)] {
      try transferLeadership(to: newLeader, at: oldLeader)
      try run(for: .milliseconds(200))
      try require(
        leads(newLeader), .progress(.leadershipTransfer),
        "Expected \(newLeader) to become leader after a transfer from \(oldLeader), but \(summary(of: running)).")
    }
  }
}
