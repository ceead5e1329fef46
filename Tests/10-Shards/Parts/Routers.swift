import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for following a shard.
@Suite("Routers")
struct Routers {
  private let moving = DirectoryMaps(current: map(1, "111111111111"), pending: map(2, "121111111111"))

  @Test("The possible owners come from both maps, and the last one to serve is tried first", .graded("lesson 10"))
  func owners() {
    lab.inspect {
      let cases: [(ShardRouter.Routes, shard: Int, expected: [Int])] = [
        (.init(), 1, []), (.init(maps: DirectoryMaps(current: moving.current)), 1, [1]),
        (.init(maps: DirectoryMaps(pending: moving.current)), 1, [1]), (.init(maps: moving), 1, [1, 2]),
        (.init(maps: moving), 2, [1]), (.init(maps: moving, lastOwners: [1: 2]), 1, [2, 1]),
        (.init(maps: moving, lastOwners: [1: 3, 2: 2]), 1, [1, 2]),
      ]
      for (routes, shard, expected) in cases {
        let ids = routes.possibleOwners(of: shard).map(\.id)
        try require(
          ids == expected, Set(ids).isSuperset(of: expected) ? .convention(.cost) : .progress(.callsComplete),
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
      let write = StoreCommand.put("a", []).request(as: call(1, 1))
      var router = ShardRouter(write, shard: 1, routes: .init(maps: DirectoryMaps(current: moving.current)))
      checkStep(router.nextStep, .ask(group(1), write), after: "`possibleOwners` for a shard that only group 1 owns")
      try expect(router.step(after: .wrongGroup), .askDirectory(.query), after: "the only owner's \"wrong group\"")
      try expect(router.step(after: .maps(moving)), .ask(group(1), write), after: "maps in which the shard is moving")
      try expect(router.step(after: nil), .ask(group(2), write), after: "a timeout at the old owner")
      try expect(router.step(after: .wrongGroup), .backOff, after: "a second round without a result")
      try expect(router.step(after: nil), .ask(group(1), write), after: "a timeout at the directory")
      var forgotten = router
      try expect(forgotten.step(after: .expired), .report(.unknown), after: "\"caller expired\"")
      checkStep(router.step(after: .wrongGroup), .ask(group(2), write), after: "the old owner's \"wrong group\"")
      try expect(router.step(after: .done), .report(CallOutcome(.done)), after: "a result")
      try require(
        router.routes == .init(maps: moving, lastOwners: [1: 2]), .convention(.cost),
        """
        Expected the routes to have "\(words.describe(.maps(moving)))", and group 2 as the last owner of shard 1. They \
        have "\(words.describe(.maps(router.routes.maps)))", and the last owners \
        \(router.routes.lastOwners.sorted { $0.key < $1.key }).
        """)
    }
  }
}

/// Checks the step that a router or a mover asks for. A step's effects show in whole runs, so by default a difference
/// is only a convention.
func expect(
  _ step: ClientStep, _ expected: ClientStep, after event: String, _ check: Check = .convention(.callsComplete)
) throws {
  let isGivingUp = step == .report(.unknown)
  try require(step == expected, isGivingUp ? .progress(.callsComplete) : check, mismatch(step, expected, after: event))
}

/// Like `expect`, for a step in a test's setup.
func checkStep(_ step: ClientStep, _ expected: ClientStep, after event: String) {
  checkSetup(step == expected, mismatch(step, expected, after: event))
}

private func mismatch(_ step: ClientStep, _ expected: ClientStep, after event: String) -> String {
  func describe(_ step: ClientStep) -> String {
    switch step {
    case .ask(let group, let request): "send `\(words.describe(request))` to group \(group.id)"
    case .askDirectory(let request): "send `\(words.describe(request))` to the directory"
    case .backOff: "back off"
    case .report(let outcome): "report \"\(words.wording.outcome(outcome))\""
    }
  }
  let text = "After \(event), expected the client to \(describe(expected)), but the step is to \(describe(step))."
  guard describe(step) == describe(expected) else { return text }
  switch (step, expected) {
  case (.ask(_, .install(_, _, let found)), .ask(_, .install(_, _, let wanted))) where found != wanted:
    return "\(text) The contents are \(found) instead of \(wanted)."
  case (.askDirectory(.begin(let found, _)), .askDirectory(.begin(let wanted, _))):
    return "\(text) It proposes \(found) instead of \(wanted)."
  default: return text
  }
}
