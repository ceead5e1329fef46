import Checkers
import KeyValue
import LabSuite
import Linearizability
import ShardProtocol
import ShardRules
import Shards
import Simulator
import StoreHistory
import Vocabulary

/// Helpers for tests that use the clients under test. C1 and C4 are movers, and C2 and C3 send gets and writes. A call
/// is identified by its index in `calls`.
extension Cluster {
  /// Adds the clients, and waits until every group has a leader.
  mutating func addClients(_ count: Int = 4) throws {
    add((1...count).map { _ in Submitted<ShardServer>.Client(of: groups[0].servers, simulation.settings.service) })
    try awaitLeader(of: running)
  }

  /// Submits a command, and returns its index in `calls`. It makes progress as simulated time advances.
  @discardableResult
  mutating func submit(_ command: StoreCommand, by client: ClientID = 2) -> Int {
    call(ShardCommand.store(command.bytes).bytes, by: client)
  }

  /// Submits an administrator's command, and returns its index in `calls`.
  @discardableResult
  mutating func submit(_ command: AdminCommand, by client: ClientID = 1) -> Int {
    call(ShardCommand.admin(command).bytes, by: client)
  }

  /// Runs until a call has ended, and returns its outcome.
  @discardableResult
  mutating func outcome(of callIndex: Int) throws -> CallOutcome {
    let deadline = now + .seconds(60)
    while calls[callIndex].outcome == nil, now < deadline { try run(for: .milliseconds(5)) }
    if let outcome = calls[callIndex].outcome { return outcome }
    throw Violation(
      .progress(.callsComplete),
      "Expected \(describeCall(at: callIndex)) to end within a minute, but it is still pending.")
  }

  /// Runs until a call has ended, and returns its reply.
  @discardableResult
  mutating func result(of callIndex: Int) throws -> ShardReply {
    let outcome = try outcome(of: callIndex)
    if let reply = ShardReply(outcome) { return reply }
    throw Violation(
      .progress(.callsComplete),
      "Expected \(describeCall(at: callIndex)) to succeed, but it reported: \(wording.outcome(outcome))."
    )
  }

  /// Describes a call for a failure message.
  func describeCall(at callIndex: Int) -> String {
    let client = calls[callIndex].client
    guard let command = ShardCommand(bytes: calls[callIndex].command) else { return "\(client)'s malformed command" }
    let text = "\(client)'s \(describe(command))"
    if case .admin(.join(let group)) = command { return "\(text) with the servers \(group.servers)" }
    return text
  }

  /// Runs a command that must succeed.
  mutating func perform(_ command: StoreCommand, by client: ClientID = 2) throws {
    try result(of: submit(command, by: client))
  }

  /// Runs an administrator's command that must succeed.
  mutating func perform(_ command: AdminCommand, by client: ClientID = 1) throws {
    try result(of: submit(command, by: client))
  }

  /// Adds the clients, and has these groups join.
  mutating func setUp(withGroups ids: Int...) throws {
    try addClients()
    for id in ids { try perform(.join(shardGroups[id - 1])) }
  }

  /// Appends to one key in each shard.
  mutating func writeAllShards(_ text: String, by client: ClientID = 2) throws {
    for key in "abcdefghijkl" { try perform(.append("\(key)", bytes(text)), by: client) }
  }

  // MARK: The network

  /// Lets a client reach exactly these servers.
  mutating func connect(_ client: ClientID, to reachable: ServerSet) {
    let others = servers.subtracting(reachable)
    if !reachable.isEmpty { world { $0.reconnect(client, to: reachable) } }
    if !others.isEmpty { world { $0.cutOff(client, from: others) } }
  }

  /// Runs a call until one of its messages meets a condition, and takes that message out of the network. Returns nil if
  /// the call ends first. The condition is evaluated once for each message, in the order of sending.
  mutating func intercept(in callIndex: Int, where condition: (ClientEnvelope) -> Bool) throws -> ClientEnvelope? {
    var lastNumber = -1
    let deadline = now + .seconds(10)
    while calls[callIndex].outcome == nil, now < deadline {
      for envelope in simulation.world.inFlightOfClients
      where envelope.client == calls[callIndex].client && envelope.number > lastNumber {
        lastNumber = envelope.number
        guard condition(envelope) else { continue }
        world { $0.withhold(envelope) }
        return envelope
      }
      try run(for: .milliseconds(1))
    }
    try outcome(of: callIndex)
    return nil
  }

  // MARK: Checks

  /// Checks that the history of all gets and writes so far is linearizable.
  func expectLinearizable(within bounds: Bounds = Bounds(steps: 3_000_000)) throws {
    func storeCommand(in bytes: [UInt8]) -> [UInt8]? {
      if case .store(let command)? = ShardCommand(bytes: bytes) { command } else { nil }
    }
    let history: History<KeyValueModel> = history(
      including: { storeCommand(in: $0) != nil }, input: { .init(storeCommand(in: $0) ?? []) },
      output: { if case .result(let result)? = ShardReply(bytes: $0) { .init(result) } else { .init([]) } })
    try expectLinearizable(history, KeyValueModel(), including: { storeCommand(in: $0) != nil }, bounds: bounds)
  }

  /// Has C3 read all keys that were used, and checks the history.
  mutating func expectNothingLost() throws {
    try expectLinearizable()
    let keys = calls.compactMap { call -> String? in
      guard case .store(let bytes)? = ShardCommand(bytes: call.command) else { return nil }
      return (try? StoreCommand(bytes))?.key
    }
    for key in Set(keys).sorted() { try perform(.get(key), by: 3) }
    try expectLinearizable()
  }

  /// Checks that each successful admin command has created one map, and that no refused one has.
  ///
  /// - Parameter latest: the directory's version. The default is the highest that a client was told.
  func expectOneMapPerCommand(upTo latest: Int? = nil, _ property: Property) throws {
    let reports = calls.compactMap { call -> (version: Int, isResume: Bool)? in
      guard case .version(let version)? = call.outcome.flatMap(ShardReply.init) else { return nil }
      return (version, call.command == ShardCommand.admin(.resume).bytes)
    }
    // `.resume` only completes a pending map, and creates none.
    let versions = reports.filter { !$0.isResume }.map(\.version)
    let latest = latest ?? reports.map(\.version).max() ?? 0
    let undecidedCount = calls.count { $0.outcome ?? .unknown == .unknown }
    let areDistinct = Set(versions).count == versions.count
    try require(
      areDistinct && versions.allSatisfy { $0 <= latest } && latest <= versions.count + undecidedCount,
      .safety(property),
      """
      Expected each successful admin command to have created one map, and no other command to have created any. They \
      reported the versions \(versions), but the directory has reached version \(latest).
      """, advice: "Compare the replies to each Begin with what its mover did next, and with what it reported.")
  }

  /// Waits for all calls. Then checks that each admin command has had the effect that it reported, and that exactly the
  /// owners of the current map have its shards.
  mutating func expectSettled() throws {
    for callIndex in calls.indices { try outcome(of: callIndex) }
    let maps = try maps()

    let latestVersion = (maps.pending ?? maps.current).version
    try expectOneMapPerCommand(upTo: latestVersion, .exactlyOnce)
    try require(
      maps.pending == nil, .progress(.callsComplete),
      "All admin commands have ended, but map \(latestVersion) is still pending.",
      advice: "A command ends only once its map is current. What did the directory last reply to that map's mover?")

    for group in shardGroups where running.isSuperset(of: group.servers) {
      for (shard, slot) in try slots(of: group.id).enumerated() {
        let expected: SlotStatus.State = maps.current.owner(of: shard)?.servers == group.servers ? .serving : .absent
        try require(
          slot.state == expected, slot.state == .serving ? .safety(.singleOwner) : .progress(.moveOrder),
          "Expected shard \(shard) to be \(expected) at group \(group.id) in \(maps.current), but it is \(slot.state).")
      }
    }
    try expectNothingLost()
  }
}

extension ClientEnvelope {
  /// The request in the message, if there is one.
  var request: ShardRequest? {
    guard case .request(let request) = content, case .command(let bytes, _) = request.call else { return nil }
    return ShardRequest(bytes: bytes)
  }

  /// The reply in the message, if there is one.
  var reply: ShardReply? {
    guard case .response(let response) = content, case .done(let bytes) = response.answer else { return nil }
    return ShardReply(bytes: bytes)
  }
}
