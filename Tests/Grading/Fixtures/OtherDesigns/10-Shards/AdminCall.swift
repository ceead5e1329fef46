import ShardProtocol
import Vocabulary

/// An administrator's command in progress: the mover.
struct AdminCall: Hashable, Sendable {
  private enum Phase: Hashable, Sendable {
    case querying
    /// Checking that the groups that would receive shards respond. The list is never empty.
    case probing(ShardMap, [ShardGroup])
    case beginning(ShardMap)
    /// Completing a pending map. If `isGoal`, its version is the call's outcome.
    case migrating(Migration, isGoal: Bool)
  }

  /// How long a group has to respond before the command is refused. It allows for several elections.
  private static let probePatience = Duration.seconds(10)

  private let command: AdminCommand
  /// The ID of every `begin` of this call. It can be reused after `conflict`, because a version never becomes free.
  private let call: CallID
  private var phase = Phase.querying

  init(_ command: AdminCommand, as call: CallID) {
    self.command = command
    self.call = call
  }

  /// Returns the request to send now.
  func step(_ atlas: Atlas) -> Step {
    switch phase {
    case .querying: .ask(atlas.directory, .query)
    case .probing(_, let groups): .ask(groups[0], .status, patience: Self.probePatience)
    case .beginning(let map): .ask(atlas.directory, .begin(map, call))
    case .migrating(let migration, _): migration.step(directory: atlas.directory)
    }
  }

  /// Handles the reply to `step`'s request, or nil if there was none.
  mutating func handle(_ reply: ShardReply?, _ atlas: inout Atlas, directoryServers: ServerSet) -> Step {
    switch (phase, reply) {
    case (.querying, .maps(let maps)?):
      atlas.maps = maps
      guard let pending = maps.pending else { return plan(atlas, directoryServers: directoryServers) }
      phase = .migrating(Migration(from: maps.current, to: pending), isGoal: command == .resume)
    case (.probing(let map, let groups), .slots?): probe(Array(groups.dropFirst()), for: map)
    case (.probing(_, let groups), _): return .report(.refused("group \(groups[0].id) does not respond"))
    case (.beginning(let map), .version?):
      atlas.maps.pending = map
      phase = .migrating(Migration(from: atlas.maps.current, to: map), isGoal: true)
    case (.beginning, .conflict?): phase = .querying
    case (.beginning, .expired?), (.beginning, .stale?): return .report(.unknown)
    // The same request is repeated. An unanswered `begin` may have succeeded, so planning again would be wrong.
    case (.querying, _), (.beginning, _): return .pause
    case (.migrating(var migration, let isGoal), _):
      let progress = migration.handle(reply)
      phase = .migrating(migration, isGoal: isGoal)
      if case .maps(let maps)? = reply { atlas.maps = maps }
      guard progress == .complete else { return progress == .blocked ? .pause : step(atlas) }
      if atlas.maps.current.version < migration.map.version { atlas.maps = DirectoryMaps(current: migration.map) }
      if isGoal { return .report(CallOutcome(.version(migration.map.version))) }
      phase = .querying
    }
    return step(atlas)
  }

  /// Chooses the map that follows the current one, when none is pending.
  private mutating func plan(_ atlas: Atlas, directoryServers: ServerSet) -> Step {
    func refuse(_ reason: String) -> Step { .report(.refused(reason)) }
    let current = atlas.maps.current
    let next: ShardMap
    switch command {
    case .resume: return .report(CallOutcome(.version(current.version)))
    case .join(let group):
      guard group.id >= 1 else { return refuse("a group's number must be at least 1") }
      guard current.group(group.id) == nil else { return refuse("group \(group.id) already exists") }
      guard !group.servers.isEmpty else { return refuse("group \(group.id) has no servers") }
      let shared = current.groups.reduce(directoryServers) { $0.union($1.servers) }.intersection(group.servers)
      guard shared.isEmpty else { return refuse("the servers \(shared) belong to the directory or to another group") }
      next = current.balanced(among: current.groups + [group])
    case .leave(let id):
      guard current.group(id) != nil else { return refuse("there is no group \(id)") }
      guard current.groups.count > 1 else { return refuse("group \(id) is the last one") }
      next = current.balanced(among: current.groups.filter { $0.id != id })
    case .move(let shard, let id):
      guard current.group(id) != nil else { return refuse("there is no group \(id)") }
      var owners = current.owners
      owners[shard] = id
      next = ShardMap(version: current.version + 1, groups: current.groups, owners: owners)
    }
    probe(next.groups.filter { !Set(next.shards(of: $0.id)).isSubset(of: current.shards(of: $0.id)) }, for: next)
    return step(atlas)
  }

  private mutating func probe(_ groups: [ShardGroup], for map: ShardMap) {
    phase = groups.isEmpty ? .beginning(map) : .probing(map, groups)
  }
}

extension ShardMap {
  /// Returns the next version, which divides the shards evenly among at least one group with the fewest moves.
  fileprivate func balanced(among members: [ShardGroup]) -> ShardMap {
    // The larger shares go to the groups that have the most shards already, because those then keep one more.
    let ranked = members.map(\.id).sorted { (shards(of: $1).count, $0) < (shards(of: $0).count, $1) }
    let (share, extra) = Self.shards.count.quotientAndRemainder(dividingBy: ranked.count)
    var kept: [Int: Int] = [:]
    var vacancies: [Int] = []
    for (rank, id) in ranked.enumerated() {
      let quota = rank < extra ? share + 1 : share
      let keeps = shards(of: id).prefix(quota)
      for shard in keeps { kept[shard] = id }
      vacancies += repeatElement(id, count: quota - keeps.count)
    }
    let owners = Self.shards.map { kept[$0] ?? vacancies.removeFirst() }
    return ShardMap(version: version + 1, groups: members, owners: owners)
  }
}
