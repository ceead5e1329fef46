import KeyValue
import ShardProtocol
import Vocabulary

/// A get or a write in progress. In each round it tries the shard's possible owners, and then queries the directory.
struct StoreCall: Hashable, Sendable {
  private let request: ShardRequest
  private let shard: Int
  /// The groups that are still to be tried in this round.
  private var untried: [ShardGroup]

  init(_ command: StoreCommand, as call: CallID, _ atlas: Atlas) {
    request = command.request(as: call)
    shard = command.shard
    untried = atlas.owners(of: command.shard)
  }

  /// Returns the request to send now.
  func step(_ atlas: Atlas) -> Step { untried.first.map { .ask($0, request) } ?? .ask(atlas.directory, .query) }

  /// Handles the reply to `step`'s request, or nil if there was none.
  mutating func handle(_ reply: ShardReply?, _ atlas: inout Atlas) -> Step {
    guard !untried.isEmpty else {
      let tried = atlas.owners(of: shard)
      // If the directory is silent, the old maps serve for another round.
      if case .maps(let maps)? = reply { atlas.maps = maps }
      untried = atlas.owners(of: shard)
      return untried.allSatisfy(tried.contains) ? .pause : step(atlas)
    }
    let group = untried.removeFirst()
    switch reply {
    case .result(let result)?:
      atlas.lastServed[shard] = group
      return .report(CallOutcome(.result(result)))
    case .expired?, .stale?:
      // `stale` can only mean that somebody else uses this caller number, which makes it as useless as an expired one.
      atlas.lastServed[shard] = group
      return .report(.unknown)
    default: return step(atlas)
    }
  }
}
