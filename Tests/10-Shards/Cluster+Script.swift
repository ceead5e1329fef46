import Checkers
import KeyValue
import ShardProtocol
import ShardRules
import Shards
import Simulator
import Vocabulary

/// Helpers for tests that send their own requests, as the client C9. A parameter `id` is a group's number, and
/// group 0 is the directory.
extension Cluster {
  private var scriptedClient: ClientID { 9 }

  /// Waits for a group's running servers to agree on a leader, and returns it.
  @discardableResult
  mutating func awaitLeader(ofGroup id: Int) throws -> ServerID {
    try awaitLeader(of: groups[id].servers.intersection(running))
  }

  /// Sends requests to a group's leader at the same instant, and returns its answers. Each request has a new number, so
  /// lesson 6's sessions do not recognize a repeated one.
  mutating func answers(to commands: [[UInt8]], at id: Int) throws -> [Response.Answer?] {
    let leader = try awaitLeader(ofGroup: id)
    let sessionResponse = responses(to: scriptedClient).last {
      if case .opened = $0.response.answer { groups[id].servers.contains($0.server) } else { false }
    }
    let answer = try sessionResponse?.response.answer ?? exchange([.open], with: leader)[0]
    guard case .opened(let session)? = answer else {
      throw Violation(.progress(.sessions), "Expected \(leader) to open a session, but it did not.")
    }
    return try exchange(commands.map { .command($0, in: session) }, with: leader)
  }

  /// Sends requests with new numbers to a server, and waits up to two seconds for their answers.
  private mutating func exchange(
    _ calls: [Request.Call], with server: ServerID, _ consistency: ReadConsistency? = nil
  ) throws -> [Response.Answer?] {
    let earlierCount = responses(to: scriptedClient).count
    let requests = zip(calls, (UInt64(earlierCount) + 1)...).map { Request(number: $1, $0, consistency: consistency) }
    for request in requests { try send(request, from: scriptedClient, to: server) }
    let deadline = now + .seconds(2)
    while responses(to: scriptedClient).count < earlierCount + calls.count, now < deadline {
      try run(for: .milliseconds(5))
    }
    return requests.map { request in
      responses(to: scriptedClient).last { $0.response.number == request.number }?.response.answer
    }
  }

  /// Decodes the answer to a request.
  func reply(in answer: Response.Answer?, to request: ShardRequest) throws -> ShardReply {
    if case .done(let bytes)? = answer, let reply = ShardReply(bytes: bytes) { return reply }
    // A response's description begins with its request number.
    let text = answer.map { Response(to: 0, $0, members: [], asOf: 0).description.dropFirst("#0 ".count) }
    throw Violation(
      .progress(.shardReplies),
      """
      Expected a `ShardReply` to `\(describe(request))`, but got \
      \(text.map { "\"\($0)\"" } ?? "no response").
      """)
  }

  /// Sends a request to a group's leader, and returns the reply.
  @discardableResult
  mutating func send(_ request: ShardRequest, toGroup id: Int) throws -> ShardReply {
    try reply(in: answers(to: [request.bytes], at: id)[0], to: request)
  }

  /// Sends a linearizable read to a follower, and returns the reply.
  mutating func send(_ request: ShardRequest, toFollowerInGroup id: Int) throws -> ShardReply {
    let leader = try awaitLeader(ofGroup: id)
    let follower = groups[id].servers.first { $0 != leader } ?? leader
    return try reply(in: exchange([.command(request.bytes, in: .zero)], with: follower, .linearizable)[0], to: request)
  }

  /// Sends a request, and checks its reply. `situation` begins the failure message. A refusal never counts as a
  /// broken rule.
  mutating func expect(
    _ request: ShardRequest, at id: Int, _ expected: ShardReply, _ check: Check = .progress(.shardReplies),
    _ situation: String = "", advice: String? = nil
  ) throws {
    let reply = try send(request, toGroup: id)
    try conventions.require(
      reply == expected, check.category == .safety && reply.isRefusal ? .progress(check.property) : check,
      """
      \(situation.isEmpty ? "" : "\(situation). ")Expected \(groups[id].name.lowercased()) to answer \
      `\(describe(request))` with "\(describe(expected))", but it answered "\(describe(reply))".
      """ + reply.hiddenDifference(from: expected), advice: advice)
  }

  // MARK: Shard 1

  /// Appends to the key `a` at a group that serves it.
  mutating func append(_ text: String, as call: CallID, at id: Int) throws {
    try expect(StoreCommand.append("a", bytes(text)).request(as: call), at: id, .done)
  }

  /// Checks that a group serves the key `a`, and that it has this value.
  mutating func expectValue(_ text: String?, at id: Int, _ property: Property, _ situation: String) throws {
    try expect(.getA, at: id, .value(text), .safety(property), situation)
  }

  /// Checks that a group serves neither a get nor a new write for the key `a`.
  mutating func expectWrongGroup(at id: Int, _ situation: String) throws {
    // The number of events so far serves as a sequence number that no earlier call has used.
    let write = StoreCommand.put("a", bytes("wrong")).request(as: .init(caller: 999, sequence: coverage.events))
    for request in [.getA, write] { try expect(request, at: id, .wrongGroup, .safety(.singleOwner), situation) }
  }

  /// Installs a shard.
  mutating func install(_ contents: [UInt8] = [], shard: Int = 1, version: Int, at id: Int) throws {
    try expect(.install(shard: shard, version: version, contents: contents), at: id, .ok)
  }

  /// Freezes shard 1, and returns its contents.
  @discardableResult
  mutating func freeze(version: Int, at id: Int) throws -> [UInt8] {
    let reply = try send(.freeze(shard: 1, version: version), toGroup: id)
    if case .contents(let contents) = reply { return contents }
    throw Violation(
      .progress(.shardReplies),
      """
      Expected group \(id) to return the contents of shard 1 for map \(version), but \
      it answered "\(describe(reply))".
      """)
  }

  /// Deletes shard 1.
  mutating func delete(version: Int, at id: Int) throws { try expect(.delete(shard: 1, version: version), at: id, .ok) }

  /// Checks that a repeated freeze of a deleted shard gets a reply with which the move can continue.
  mutating func expectMoved(version: Int, at id: Int) throws {
    let request = ShardRequest.freeze(shard: 1, version: version)
    if case .contents = try send(request, toGroup: id) { return }
    try expect(request, at: id, .moved, .progress(.shardReplies), "The shard was deleted")
  }

  /// Moves shard 1, without involving the directory.
  mutating func transfer(from source: Int, to destination: Int, version: Int) throws {
    try install(freeze(version: version, at: source), version: version, at: destination)
    try delete(version: version, at: source)
  }

  // MARK: The directory

  /// Makes a map pending in which this group owns shard 1, and the last group owns all others.
  mutating func beginMap(_ version: Int, owner: Int) throws {
    let owners = ShardMap.shards.map { $0 == 1 ? owner : shardGroups.count }
    let map = ShardMap(version: version, groups: shardGroups.filter { owners.contains($0.id) }, owners: owners)
    let call = CallID(caller: try register(), sequence: 1)
    try expect(.begin(map, call), at: directoryGroup, .version(version))
  }

  /// Returns a new caller number.
  mutating func register() throws -> Int {
    if case .registered(let caller) = try send(.register, toGroup: directoryGroup) { return caller }
    throw Violation(.progress(.shardReplies), "Expected the directory to issue a caller number, but it did not.")
  }

  /// Repeats a Begin, the request that has made `map` pending. The reply "conflict" is unsafe, because the client would
  /// then make its change a second time.
  mutating func expectRepeatedBegin(of map: ShardMap, as call: CallID, _ situation: String) throws {
    let reply = try send(.begin(map, call), toGroup: directoryGroup)
    try require(
      reply == .version(map.version),
      reply.isRefusal && reply != .conflict ? .progress(.exactlyOnce) : .safety(.exactlyOnce),
      """
      \(situation). Expected the repeated Begin of call \(call) to be answered "began map \(map.version)", but got \
      "\(describe(reply))".
      """)
  }

  /// Makes a pending map current.
  mutating func finishMap(_ version: Int) throws { try expect(.finish(version: version), at: directoryGroup, .ok) }

  /// Sends a request to a copy of the cluster, so that the run stays honest.
  private mutating func peek(_ request: ShardRequest, at id: Int) throws -> ShardReply? {
    var reply: ShardReply?
    try runOnCopy { reply = try $0.send(request, toGroup: id) }
    return reply
  }

  /// Returns the directory's maps.
  mutating func maps() throws -> DirectoryMaps {
    if case .maps(let maps)? = try peek(.query, at: directoryGroup) { return maps }
    throw Violation(.progress(.shardReplies), "Expected the directory to answer Query with its maps, but it did not.")
  }

  /// Returns the state of a group's slots.
  mutating func slots(of id: Int) throws -> [SlotStatus] {
    if case .slots(let slots)? = try peek(.status, at: id), slots.count == ShardMap.shards.count { return slots }
    throw Violation(
      .progress(.shardReplies), "Expected group \(id) to answer Status with its 12 slots, but it did not.")
  }
}

extension ShardRequest {
  /// A get of the key `a`, which is in shard 1.
  static let getA = get(shard: 1, command: StoreCommand.get("a").bytes)
}
