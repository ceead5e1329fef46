import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for `ShardRouter`, which finds the group that serves a shard. Its `Routes` are the maps that it
/// knows and, in `lastOwners`, the group that last served each shard. In one *round*, it tries each possible owner.
///
/// `step(after:)` takes a reply, or nil for a timeout, and returns the next step. The step `.ask(group, request)` sends
/// a request to a group. A map's `owners` have one digit per shard, the number of its group.
@Suite("Routers")
struct Routers {
  /// Maps in which shard 1 is moving from group 1 to group 2.
  private let mapsDuringMove = DirectoryMaps(
    current: shardMap(version: 1, owners: "111111111111"), pending: shardMap(version: 2, owners: "121111111111"))

  @Test("The possible owners come from both maps, and the last one to serve is tried first", .graded("lesson 10"))
  func owners() {
    lab.inspect {
      let cases: [(ShardRouter.Routes, shard: Int, expected: [Int])] = [
        (.init(), 1, []), (.init(maps: DirectoryMaps(current: mapsDuringMove.current)), 1, [1]),
        (.init(maps: DirectoryMaps(pending: mapsDuringMove.current)), 1, [1]),
        (.init(maps: mapsDuringMove), 1, [1, 2]),
        (.init(maps: mapsDuringMove), 2, [1]), (.init(maps: mapsDuringMove, lastOwners: [1: 2]), 1, [2, 1]),
        (.init(maps: mapsDuringMove, lastOwners: [1: 3, 2: 2]), 1, [1, 2]),
      ]
      for (routes, shard, expected) in cases {
        let ids = routes.possibleOwners(of: shard).map(\.id)
        try require(
          ids == expected, .convention(.cost),
          """
          The current map is \(routes.maps.current), the pending one is \(routes.maps.pending?.description ?? "nil"), \
          and the last owners are \(routes.lastOwners.sorted { $0.key < $1.key }). Expected the groups \(expected) \
          for shard \(shard), but got \(ids).
          """)
      }
    }
  }

  @Test("A router tries each owner, refreshes its maps, and ends only with a result", .graded("lesson 10"))
  func rounds() {
    lab.inspect {
      let write = StoreCommand.put("a", []).request(as: callID(1, 1))
      var router = ShardRouter(write, shard: 1, routes: .init(maps: DirectoryMaps(current: mapsDuringMove.current)))
      checkStep(router.nextStep, .ask(group(1), write), after: "`possibleOwners` for a shard that only group 1 owns")

      try expect(router.step(after: .wrongGroup), .askDirectory(.query), after: "the only owner's \"wrong group\"")
      try expect(
        router.step(after: .maps(mapsDuringMove)), .ask(group(1), write), after: "maps in which the shard is moving")
      try expect(router.step(after: nil), .ask(group(2), write), after: "a timeout at the old owner")
      try expect(router.step(after: .wrongGroup), .backOff, after: "a second round without a result")
      try expect(router.step(after: nil), .ask(group(1), write), after: "a timeout at the directory")

      // "Expired" means that the duplicate table may have forgotten the caller.
      var expiredRouter = router
      try expect(expiredRouter.step(after: .expired), .report(.unknown), after: "\"caller expired\"")

      checkStep(router.step(after: .wrongGroup), .ask(group(2), write), after: "the old owner's \"wrong group\"")
      try expect(router.step(after: .done), .report(CallOutcome(.done)), after: "a result")
      try require(
        router.routes == .init(maps: mapsDuringMove, lastOwners: [1: 2]), .convention(.cost),
        """
        Expected the routes to have "\(describe(.maps(mapsDuringMove)))", and group 2 as the last owner of shard 1. \
        They have "\(describe(.maps(router.routes.maps)))", and the last owners \
        \(router.routes.lastOwners.sorted { $0.key < $1.key }).
        """)
    }
  }
}

/// Checks the next step of a router or a mover. The cluster tests check what the steps achieve, so by default a
/// different step breaks only a convention.
func expect(
  _ step: ClientStep, _ expected: ClientStep, after event: String, _ check: Check = .convention(.callsComplete)
) throws {
  let isGivingUp = step == .report(.unknown)
  try require(
    step == expected, isGivingUp ? .progress(.callsComplete) : check, describeMismatch(step, expected, after: event))
}

/// Like `expect`, for a step in a test's setup.
func checkStep(_ step: ClientStep, _ expected: ClientStep, after event: String) {
  checkSetup(step == expected, describeMismatch(step, expected, after: event))
}

private func describeMismatch(_ step: ClientStep, _ expected: ClientStep, after event: String) -> String {
  func describeStep(_ step: ClientStep) -> String {
    switch step {
    case .ask(let group, let request): "send `\(describe(request))` to group \(group.id)"
    case .askDirectory(let request): "send `\(describe(request))` to the directory"
    case .backOff: "back off"
    case .report(let outcome): "report \"\(describe(outcome))\""
    }
  }
  let text =
    "After \(event), expected the client to \(describeStep(expected)), but the step is to \(describeStep(step))."
  guard describeStep(step) == describeStep(expected) else { return text }
  switch (step, expected) {
  case (.ask(_, .install(_, _, let found)), .ask(_, .install(_, _, let wanted))) where found != wanted:
    return "\(text) The contents are \(found) instead of \(wanted)."
  case (.askDirectory(.begin(let found, _)), .askDirectory(.begin(let wanted, _))):
    return "\(text) It proposes \(found) instead of \(wanted)."
  default: return text
  }
}
