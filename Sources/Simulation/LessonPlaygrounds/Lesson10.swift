import Checkers
import Holes
import KeyValue
import Playground
import ShardProtocol
import ShardRules
import Shards
import Simulator
import StoreHistory
import Vocabulary

/// The server type that hosts run for lesson 10.
public typealias Lesson10Server = ShardServer

private let directory: ServerID = 1
private let maxDataGroups = 3
/// The key that the buttons use, and its shard.
private let key = "a"
private let keyShard = ShardMap.shard(of: key)
/// The scripted client that moves a shard the wrong way.
private let operatorID: ClientID = 5

extension Playground where Server == Lesson10Server {
  /// Creates a playground with the groups and commands of lesson 10, and the clients C1 to C4.
  ///
  /// S1 is the directory. Up to three other servers are data groups of one. More form groups of three, of which the
  /// last may be smaller. Above ten servers, the groups grow instead of their number.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    let others = count - 1
    let size = others <= maxDataGroups ? 1 : max(3, (others + maxDataGroups - 1) / maxDataGroups)
    let sizes = stride(from: 0, to: others, by: size).map { min(size, others - $0) }
    var cluster = CheckedCluster<Server>(
      shardGroups: [1] + sizes, wording: wording(dataGroups: sizes.count), seed: seed, trace: trace)
    let history = HistoryRules(
      command: { if case .store(let command)? = ShardCommand(bytes: $0) { command } else { nil } },
      result: { if case .result(let result)? = ShardReply(bytes: $0) { result } else { [] } })
    cluster.add(RuleGroup(history, for: cluster.servers))
    let cells = cluster.simulation.marks
    let decoder = cluster.wording.decoder
    cluster.simulation.marks = { server, id, world in
      (cells?(server, id, world) ?? [])
        + (id == directory ? [] : Holes.ignoring { server.marks(ofShard: keyShard, decoder: decoder) })
    }
    return Playground(
      on: cluster, clients: Array(repeating: ShardClient(of: [directory]), count: 4),
      abilities: Ability.storeCommands + Ability.adminCommands(for: cluster.shardGroups) + [
        .bootstrap, .clone, .publish,
      ])
  }

  private static func wording(dataGroups count: Int) -> Wording {
    var formatter = ShardWording(store: Wording().forStore)
    formatter.focus = keyShard
    var wording = formatter.wording
    let prompt =
      count < 2
      ? "A shard can move only between two data groups, and S1 is the directory. Choose at least 3 servers."
      : """
      C3 starts by moving shard \(keyShard), which has the key \(key), to group 2. Have C1 append while the shard is \
      frozen, crash a server during a move, or have a group leave and join.
      """
    wording.presentation?.captions.append((.invitation, prompt))
    wording.presentation?.setup = ["bootstrap S1", "put C1 \(key) x", "move C3 \(keyShard) 2"]
    return wording
  }
}

// MARK: The clients' commands

extension Ability where Server == Lesson10Server {
  /// The gets and writes. The buttons give them to C1 and C2.
  fileprivate static var storeCommands: [Ability] {
    func ability(_ verb: String, arguments count: Int, _ make: @escaping @Sendable ([String]) -> StoreCommand)
      -> Ability
    {
      Ability(verb, calling: { $0.count == count ? ShardCommand.store(make($0).bytes).bytes : nil })
    }
    return [
      ability("put", arguments: 2) { .put($0[0], Array($0[1].utf8)) }
        .presented(as: "{target} writes “{value}”", [.init("C1 writes \(key)", "put C1 \(key) {value}")]),
      ability("append", arguments: 2) { .append($0[0], Array($0[1].utf8)) }
        .presented(as: "{target} appends “{value}”", [.init("C1 appends to \(key)", "append C1 \(key) {value}")]),
      ability("get", arguments: 1) { .get($0[0]) }
        .presented(as: "{target} reads {value}", [.init("C2 reads \(key)", "get C2 \(key)")]),
    ]
  }

  /// The administrator's commands. The buttons give them to C3, and C4 is the second mover.
  fileprivate static func adminCommands(for groups: [ShardGroup]) -> [Ability] {
    func ability(_ verb: String, numbers count: Int, _ make: @escaping @Sendable ([Int]) -> AdminCommand?) -> Ability {
      Ability(
        verb,
        calling: { arguments in
          let numbers = arguments.compactMap { Int($0) }
          guard arguments.count == count, numbers.count == count else { return nil }
          return make(numbers).map { ShardCommand.admin($0).bytes }
        })
    }
    func buttons(_ label: (Int) -> String, _ command: String) -> [Presentation.Action] {
      groups.map { Presentation.Action(label($0.id), "\(command) \($0.id)") }
    }
    let group: @Sendable (Int) -> ShardGroup? = { id in groups.first { $0.id == id } }
    return [
      ability("move", numbers: 2) { numbers in
        ShardMap.shards.contains(numbers[0]) ? group(numbers[1]).map { .move(shard: numbers[0], to: $0.id) } : nil
      }
      .presented(
        as: "{target} moves a shard to a group ({value})",
        buttons({ "C3 moves shard \(keyShard) to G\($0)" }, "move C3 \(keyShard)")),
      ability("join", numbers: 1) { group($0[0]).map { .join($0) } }
        .presented(as: "{target} has group {value} join", buttons({ "G\($0) joins" }, "join C3")),
      ability("leave", numbers: 1) { group($0[0]).map { .leave(group: $0.id) } }
        .presented(as: "{target} has group {value} leave", buttons({ "G\($0) leaves" }, "leave C3")),
      ability("resume", numbers: 0) { _ in .resume }
        .presented(as: "{target} completes the pending map", [.init("C4 resumes", "resume C4")]),
    ]
  }

  /// `bootstrap S1` starts all servers, and has C3 join groups 1 and 2. A transcript shows only the result.
  fileprivate static var bootstrap: Ability {
    Ability("bootstrap") { cluster, _, _ throws(Violation) in
      var before = cluster.simulation.world.trace
      try cluster.startAll()
      _ = try cluster.run(until: { $0.leaders.count == $0.groups.count }, within: .seconds(2))
      for group in cluster.shardGroups.prefix(2) {
        cluster.simulation.call(ShardCommand.admin(.join(group)).bytes, by: 3)
      }
      _ = try cluster.run(
        until: { $0.simulation.clients.ended == $0.simulation.clients.calls.count }, within: .seconds(2))
      // The timers that are due at this instant would otherwise appear in the next command's transcript.
      try cluster.run(for: .microseconds(1))
      // The viewer needs the events to know the servers' states, so the recording keeps them.
      before?.recording = cluster.simulation.world.trace?.recording
      cluster.simulation.world.trace = before
      let map = cluster.currentMap
      cluster.simulation.world.note("the servers have started, and the directory has map \(map.version)")
    }
    .requiring { cluster, id in id == directory && cluster.running.isEmpty }
    .presented(as: "the servers start, and the first groups join", [])
  }
}

// MARK: The wrong way to move a shard

extension Ability where Server == Lesson10Server {
  /// `clone S3` has the operator install a copy of the key's shard at S3, while its owner keeps serving it.
  fileprivate static var clone: Ability {
    Ability("clone") { cluster, id, _ throws(Violation) in
      let version = cluster.currentMap.version + 1
      try cluster.sendAsOperator(
        .install(shard: keyShard, version: version, contents: cluster.copyOfShard ?? []), at: id)
    }
    .requiring { cluster, id in id != directory && cluster.running.contains(id) && cluster.copyOfShard != nil }
    .presented(as: "the operator copies shard \(keyShard) to {target}", [])
  }

  /// `publish S3` has the operator make a map current that gives the key's shard to S3's group. Nothing is moved.
  fileprivate static var publish: Ability {
    Ability("publish") { cluster, id, _ throws(Violation) in
      let current = cluster.currentMap
      var owners = current.owners
      for group in current.groups where group.servers.contains(id) { owners[keyShard] = group.id }
      let map = ShardMap(version: current.version + 1, groups: current.groups, owners: owners)
      try cluster.sendAsOperator(.begin(map, CallID(caller: CallID.maxCallers, sequence: map.version)), at: directory)
      try cluster.sendAsOperator(.finish(version: map.version), at: directory)
    }
    .requiring { cluster, id in cluster.currentMap.groups.contains { $0.servers.contains(id) } }
    .presented(as: "the operator publishes a map that gives shard \(keyShard) to {target}", [])
  }
}

extension CheckedCluster where Server == Lesson10Server {
  /// The directory's current map, or version 0 if the directory does not answer.
  fileprivate var currentMap: ShardMap {
    guard case .maps(let maps)? = Holes.ignoring({ simulation.server(directory)?.peek(.query) }) else {
      return ShardMap()
    }
    return maps.current
  }

  /// The contents of the key's shard, from freezing it on a copy of its owner. A copy can commit only if it is the sole
  /// server of its group, so this is nil for a larger group.
  fileprivate var copyOfShard: [UInt8]? {
    let map = currentMap
    guard let id = map.owner(of: keyShard)?.servers.min(), var copy = simulation.server(id) else { return nil }
    func answer(to call: Request.Call, number: UInt64) -> Response.Answer? {
      for case .respond(let response, _) in copy.receive(Request(number: number, call), from: operatorID) {
        return response.answer
      }
      return nil
    }
    let freeze = ShardRequest.freeze(shard: keyShard, version: map.version + 1)
    guard case .opened(let session)? = answer(to: .open, number: 1),
      case .done(let bytes)? = answer(to: .command(freeze.bytes, in: session), number: 2),
      case .contents(let contents)? = ShardReply(bytes: bytes)
    else { return nil }
    return contents
  }

  /// Delivers a request from the operator, and its response. The operator is a scripted client, so the rules
  /// on the order of a move do not apply to it.
  fileprivate mutating func sendAsOperator(_ request: ShardRequest, at id: ServerID) throws(Violation) {
    if operatorSession(at: id) == nil { try exchange(.open, with: id) }
    if let session = operatorSession(at: id) { try exchange(.command(request.bytes, in: session), with: id) }
  }

  private func operatorSession(at id: ServerID) -> Request.Session? {
    for (response, server) in responses(to: operatorID) where server == id {
      if case .opened(let session) = response.answer { return session }
    }
    return nil
  }

  private mutating func exchange(_ call: Request.Call, with id: ServerID) throws(Violation) {
    simulation.post(call, from: operatorID, to: id)
    while let envelope = simulation.world.inFlightOfClients.first(where: { $0.client == operatorID }) {
      simulation.world.withhold(envelope)
      try deliver(envelope)
    }
  }
}
