import KeyValue
import ShardProtocol
import Vocabulary

/// Makes one request at a time, through one of lab 6's clients for each group.
public struct ShardClient: ServiceClient {
  struct Link: Hashable { var client: Client, contacted = ServerSet() }
  let directory: ServerSet, settings: ServiceSettings
  var links: [ServerSet: Link] = [:], group: ServerSet?, request = ShardRequest.query
  var queue: [[UInt8]] = [], caller: Int?, sequence = 0
  var maps = DirectoryMaps(), owners: [Int: ServerSet] = [:], candidates: [ServerSet] = []
  var awaited: Int?, plan = ShardMap(), moves: [Int] = [], down: [ServerSet] = [], timeouts = 0, conflicts = 0

  /// Creates a client.
  public init(of directory: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    (self.directory, self.settings) = (directory, settings)
  }
  /// Starts or queues a call.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    queue.append(command)
    return queue.count == 1 ? start() : []
  }
  /// Handles a server's response.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    guard let group, links[group].required.contacted.contains(server) else { return [] }
    return relay(links[group].required.client.receive(response, from: server))
  }
  /// Retries the current request.
  public mutating func retryTimerFired() -> [ClientEffect] {
    guard let group else { return queue.isEmpty ? [] : ask(.query, directory) }
    timeouts += 1
    return relay(links[group].required.client.retryTimerFired())
  }

  mutating func ask(_ request: ShardRequest, _ servers: ServerSet) -> [ClientEffect] {
    var limited = settings
    limited.attempts = servers.count + 3
    if links[servers] == nil { links[servers] = Link(client: Client(of: servers, limited)) }
    (group, self.request) = (servers, request)
    return relay(links[servers].required.client.call(request.bytes))
  }
  mutating func relay(_ effects: [ClientEffect]) -> [ClientEffect] {
    let servers = group.required
    for case .send(_, let server) in effects { links[servers].required.contacted.insert(server) }
    for case .report(let outcome) in effects {
      group = nil
      return handle(ShardReply(outcome), from: servers)
    }
    return effects
  }
  mutating func pause() -> [ClientEffect] {
    alt("noPause") ? ask(.query, directory) : [.armRetry(.milliseconds(50) ... .milliseconds(100))]
  }
  var callID: CallID { CallID(caller: caller.required, sequence: sequence) }
  var store: StoreCommand? {
    if case .store(let bytes)? = ShardCommand(bytes: queue[0]) { StoreCommand(validating: bytes) } else { nil }
  }
  var admin: AdminCommand? { if case .admin(let command)? = ShardCommand(bytes: queue[0]) { command } else { nil } }

  mutating func end(_ outcome: CallOutcome) -> [ClientEffect] {
    queue.removeFirst()
    return [.report(outcome)] + (queue.isEmpty ? [.disarmRetry] : start())
  }
  mutating func start() -> [ClientEffect] {
    if store == nil, admin == nil { return end(.refused("invalid command")) }
    if caller == nil { return ask(.register, directory) }
    (sequence, awaited, candidates, conflicts) = (sequence + 1, nil, [], 0)
    if alt("routesByMapOnly"), let store, maps.current.version > 0 { return routeByMaps(store) }
    if let store, let owner = owners[store.shard] { return ask(store.request(as: callID), owner) }
    return ask(.query, directory)
  }
  mutating func routeByMaps(_ store: StoreCommand) -> [ClientEffect] {
    candidates = [maps.current, maps.pending].compactMap { $0?.owner(of: store.shard)?.servers }
    return route()
  }
  mutating func route() -> [ClientEffect] {
    candidates.isEmpty ? pause() : ask(store.required.request(as: callID), candidates.removeFirst())
  }
  mutating func probe() -> [ClientEffect] {
    timeouts = 0
    return candidates.isEmpty ? ask(.begin(plan, callID), directory) : ask(.status, candidates.removeFirst())
  }
  mutating func move() -> [ClientEffect] {
    let next = maps.pending.required
    while !moves.isEmpty {
      let shard = moves.removeFirst(), from = maps.current.owner(of: shard)?.servers,
        to = next.owner(of: shard).required.servers
      if down.contains(to) || down.contains(from ?? []) { continue }
      return ask(
        from == nil
          ? .install(shard: shard, version: next.version, contents: []) : .freeze(shard: shard, version: next.version),
        from ?? to)
    }
    return down.isEmpty ? ask(.finish(version: next.version), directory) : pause()
  }

  mutating func handle(_ reply: ShardReply?, from servers: ServerSet) -> [ClientEffect] {
    switch (request, reply) {
    case (_, .expired?):
      caller = nil
      return end(.unknown)
    case (_, .registered(let number)?):
      caller = number
      return start()
    case (.register, _), (.begin, nil): return ask(request, directory)
    case (.query, _):
      if case .maps(let new)? = reply { maps = new }
      if let store { return routeByMaps(store) }
      return reply == nil ? pause() : administer()
    case (_, .result?):
      owners[store.required.shard] = servers
      return end(CallOutcome(reply.required))
    case (.get, _), (.write, _): return route()
    case (.status, nil): return timeouts < 8 ? ask(.status, servers) : end(.refused("a group does not respond"))
    case (.status, _): return probe()
    case (.begin, .conflict?) where bug("moverGivesUp"):
      conflicts += 1
      return conflicts < 3 ? ask(.query, directory) : end(.refused("too many conflicts"))
    case (.begin, _), (.finish, _):
      if case .version(let version)? = reply { awaited = version }
      return ask(.query, directory)
    case (.freeze(let shard, let version), .contents(let contents)?):
      return ask(
        .install(shard: shard, version: version, contents: contents),
        maps.pending.required.owner(of: shard).required.servers)
    case (.install(let shard, let version, _), .ok?):
      guard let old = maps.current.owner(of: shard) else { return move() }
      return ask(.delete(shard: shard, version: version), old.servers)
    case (_, .ok?), (_, .moved?): return move()
    default:
      down.append(servers)
      return move()
    }
  }

  mutating func administer() -> [ClientEffect] {
    let now = maps.current
    if admin == .resume, awaited == nil { awaited = (maps.pending ?? now).version }
    if let awaited, awaited <= now.version { return end(CallOutcome(.version(awaited))) }
    if let next = maps.pending {
      (moves, down) = (ShardMap.shards.filter { now.owner(of: $0) != next.owner(of: $0) }, [])
      return move()
    }
    var groups = now.groups, owners = now.owners.isEmpty ? ShardMap.shards.map { _ in 0 } : now.owners
    switch admin.required {
    case .join(let new):
      guard new.id >= 1, now.group(new.id) == nil, !new.servers.isEmpty,
        groups.reduce(directory, { $0.union($1.servers) }).isDisjoint(with: new.servers)
      else { return end(.refused("cannot join")) }
      groups.append(new)
    case .leave(let id):
      guard now.group(id) != nil, groups.count > 1 else { return end(.refused("cannot leave")) }
      groups.removeAll { $0.id == id }
    case .move(let shard, let id):
      guard now.group(id) != nil else { return end(.refused("unknown group")) }
      owners[shard] = id
    case .resume: break
    }
    if alt("roundRobin"), groups.count != now.groups.count {
      owners = ShardMap.shards.map { groups[$0 % groups.count].id }
    }
    while groups.count != now.groups.count {
      let loads = groups.map { g in (owners.count { $0 == g.id }, g.id) }.sorted { $0 < $1 }
      let orphan = owners.firstIndex { id in !groups.contains { $0.id == id } }
      if orphan == nil, loads.last.required.0 - loads[0].0 <= 1 { break }
      owners[orphan ?? owners.firstIndex(of: loads.last.required.1).required] = loads[0].1
    }
    plan = ShardMap(version: now.version + 1, groups: groups, owners: owners)
    candidates = plan.groups.filter { g in plan.shards(of: g.id).contains { now.owner(of: $0) != g } }.map(\.servers)
    return probe()
  }
}
