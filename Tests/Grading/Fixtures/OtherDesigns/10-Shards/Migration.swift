import ShardProtocol

/// The moves of one pending map, followed by its `finish`.
///
/// It works in rounds. A group that fails a request is skipped for the rest of the round, so the other moves go on. If
/// moves remain, the round ends with a query: another mover may have finished the map, and the group may be shut down.
struct Migration: Hashable, Sendable {
  /// What a reply leads to.
  enum Progress {
    /// The next request can be sent at once.
    case working
    /// The next request should follow a pause.
    case blocked
    /// The map has become current.
    case complete
  }

  /// The next step of one shard's move.
  private struct Move: Hashable, Sendable {
    let shard: Int
    /// The old owner, or nil for the first map.
    let source: ShardGroup?
    let target: ShardGroup
    var request: ShardRequest

    var recipient: ShardGroup {
      if case .install = request { target } else { source ?? target }
    }
  }

  /// The pending map.
  let map: ShardMap
  private var moves: [Move]
  /// The groups that have failed a request in this round.
  private var skipped: Set<ShardGroup> = []

  init(from current: ShardMap, to map: ShardMap) {
    self.map = map
    moves = ShardMap.shards.compactMap { shard in
      let source = current.owner(of: shard)
      guard let target = map.owner(of: shard), target.id != source?.id else { return nil }
      let request: ShardRequest =
        source == nil
        ? .install(shard: shard, version: map.version, contents: []) : .freeze(shard: shard, version: map.version)
      return Move(shard: shard, source: source, target: target, request: request)
    }
  }

  /// The position of the first move that can go on. A shard is not frozen while its new owner is being skipped.
  private var active: Int? {
    moves.firstIndex { move in
      if case .freeze = move.request, skipped.contains(move.target) { return false }
      return !skipped.contains(move.recipient)
    }
  }

  /// Returns the request to send now.
  func step(directory: ShardGroup) -> Step {
    guard let active else { return .ask(directory, moves.isEmpty ? .finish(version: map.version) : .query) }
    return .ask(moves[active].recipient, moves[active].request)
  }

  /// Handles the reply to `step`'s request, or nil if there was none.
  mutating func handle(_ reply: ShardReply?) -> Progress {
    guard let active else {
      skipped = []
      if case .maps(let maps)? = reply, maps.current.version >= map.version { return .complete }
      return moves.isEmpty && reply == .ok ? .complete : .blocked
    }
    let move = moves[active]
    switch (move.request, reply) {
    // The slot has seen a later map, which can only have begun after this one was finished.
    case (_, .stale?): return .complete
    case (.freeze, .contents(let contents)?):
      moves[active].request = .install(shard: move.shard, version: map.version, contents: contents)
    case (.install, .ok?) where move.source != nil:
      moves[active].request = .delete(shard: move.shard, version: map.version)
    case (.freeze, .moved?), (.install, .ok?), (.delete, .ok?): moves.remove(at: active)
    case (_, nil): skipped.insert(move.recipient)
    default:
      // The group is up, so its other moves go first in the next round.
      skipped.insert(move.recipient)
      moves.append(moves.remove(at: active))
    }
    return .working
  }
}
