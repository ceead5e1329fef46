import ShardProtocol
import Vocabulary

/// Takes one get or write to the group that serves its shard.
///
/// The router works in rounds. It tries each possible owner once, and then asks the directory for newer maps. Its maps
/// may be arbitrarily old. That is safe, because each group knows for itself which shards it serves.
public struct ShardRouter: Hashable, Sendable {
  /// What the client has learned about the shards' owners. It outlives the call.
  public struct Routes: Hashable, Sendable {
    /// The latest maps that the directory has returned.
    public var maps: DirectoryMaps
    /// The number of the group that most recently returned a result, by shard.
    public var lastOwners: [Int: Int]

    /// Creates routes. By default nothing is known.
    public init(maps: DirectoryMaps = DirectoryMaps(), lastOwners: [Int: Int] = [:]) {
      self.maps = maps
      self.lastOwners = lastOwners
    }

    /// Returns every group that may be serving a shard according to `maps`, once each.
    ///
    /// The group that served it last comes first, if it is among them. Otherwise the earlier owner does.
    public func possibleOwners(of shard: Int) -> [ShardGroup] {
      // hole 10.13: return []
      // A shard is served by its new owner as soon as it is installed, long before the pending map becomes current.
      let old = maps.current.owner(of: shard)
      let new = maps.pending?.owner(of: shard)
      guard let new, new != old else { return old.map { [$0] } ?? [] }
      guard let old else { return [new] }
      // A call that succeeds does not refresh the maps. Without `lastOwners`, every later call would start at the old
      // owner, which may have been shut down.
      return lastOwners[shard] == new.id ? [new, old] : [old, new]
      // end of hole 10.13
    }
  }

  /// The routes, including what this call has learned.
  public private(set) var routes: Routes
  private let request: ShardRequest
  private let shard: Int
  /// The possible owners that have not failed in this round. The first one is being asked. If there is none, the
  /// directory is.
  private var candidates: [ShardGroup]
  /// Whether this call has yet to complete a query, with or without a reply.
  private var isFirstRound = true

  /// Creates a router for a request that concerns `shard`.
  public init(_ request: ShardRequest, shard: Int, routes: Routes) {
    self.request = request
    self.shard = shard
    self.routes = routes
    candidates = routes.possibleOwners(of: shard)
  }

  /// What the client does next. The first query is immediate. If that does not help, the shard is probably moving.
  public var nextStep: ClientStep {
    if let group = candidates.first { return .ask(group, request) }
    return isFirstRound ? .askDirectory(.query) : .backOff
  }

  /// Handles the reply to the latest step, or nil if none arrived in time, and returns the next step.
  ///
  /// The call ends only with a result, or with `.unknown` if the shard can no longer tell whether it was executed. It
  /// must get its result even if a former owner never responds again, or if the directory is down while `routes` name
  /// the right group. `routes` get the maps or the owner from each such reply. `CallOutcome(_:)` wraps a reply.
  public mutating func step(after reply: ShardReply?) -> ClientStep {
    // hole 10.14: return .report(.unknown)
    guard let group = candidates.first else {
      // The directory may be down. The old maps then get another round, because their owner may only have been slow.
      if case .maps(let maps)? = reply { routes.maps = maps }
      candidates = routes.possibleOwners(of: shard)
      isFirstRound = false
      return nextStep
    }
    switch reply {
    case .result(let result)?:
      routes.lastOwners[shard] = group.id
      return .report(CallOutcome(.result(result)))
    case .expired?: return .report(.unknown)
    default:
      // Neither silence nor `wrongGroup` proves that the write has failed, because an earlier attempt may have been
      // executed. The request stays the same, so that the next owner can recognize it.
      candidates.removeFirst()
      return nextStep
    }
    // end of hole 10.14
  }
}
