import Checkers
import ShardProtocol
import Vocabulary

/// Checks that a group serves a shard only between an `install` and the next `freeze`.
///
/// The rules cannot see when a request is applied, so they are conservative. A slot counts as *open* from the
/// moment an `install` arrives, and as *closed* only once the group has responded to a later `freeze`.
struct OwnerRules {
  /// The circumstances of a get or write that arrived at a closed slot.
  struct ClosedArrival {
    /// The number of times that the slot had been opened.
    fileprivate let openings: Int
    /// Whether the same write had arrived before, at any group.
    fileprivate let isRetry: Bool
  }

  private struct SlotID: Hashable {
    let group: Int
    let shard: Int
  }

  private struct Slot {
    var installed = 0
    var frozen = 0
    var openings = 0

    var isOpen: Bool { installed > frozen }
  }

  var conventions = Conventions.all
  private var slots: [SlotID: Slot] = [:]
  private var writes: Set<CallID> = []

  /// Records the first arrival of a request. Returns nil unless it is a get or a write for a closed slot.
  mutating func record(_ request: ShardRequest, at group: Int) -> ClosedArrival? {
    guard let shard = request.shard else { return nil }
    var slot = slots[SlotID(group: group, shard: shard), default: Slot()]
    var isRetry = false
    switch request {
    case .install(_, let version, _) where version > max(slot.installed, slot.frozen):
      slot.installed = version
      slot.openings += 1
      slots[SlotID(group: group, shard: shard)] = slot
      return nil
    case .write(_, _, let call): isRetry = !writes.insert(call).inserted
    case .get: break
    default: return nil
    }
    return slot.isOpen ? nil : ClosedArrival(openings: slot.openings, isRetry: isRetry)
  }

  /// Checks a group's reply to a request.
  mutating func check(
    _ reply: ShardReply, to request: ShardRequest, _ arrival: ClosedArrival?, by server: ServerID, of group: Int
  ) throws(Violation) {
    guard let shard = request.shard else { return }
    let id = SlotID(group: group, shard: shard)
    let slot = slots[id, default: Slot()]
    if case .freeze(_, let version) = request, case .contents = reply {
      slots[id, default: Slot()].frozen = max(slot.frozen, version)
    }
    guard case .result = reply, let arrival, arrival.openings == slot.openings else { return }
    let history = slot.frozen > 0 ? "frozen the shard for map \(slot.frozen)" : "never received the shard"
    let explanation = """
      Expected \(server) to reply "wrong group" for shard \(shard), but it returned a result. Before the request \
      arrived, its group had \(history).
      """
    // A frozen slot may have answered a retry from its duplicate table.
    try conventions.require(arrival.isRetry && slot.frozen > 0, .safety(.singleOwner), explanation)
    try conventions.require(false, .convention(.singleOwner), explanation)
  }
}

extension ShardRequest {
  /// The shard that the request concerns, if there is one.
  var shard: Int? {
    switch self {
    case .get(let shard, _), .write(let shard, _, _), .freeze(let shard, _), .install(let shard, _, _),
      .delete(let shard, _):
      shard
    case .register, .query, .begin, .finish, .status: nil
    }
  }
}
