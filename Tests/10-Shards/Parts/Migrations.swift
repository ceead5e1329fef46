import Checkers
import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for `Migration`, which makes one *pass* over a pending map: for each shard that moves, it freezes
/// the shard at its old owner, installs it at the new one, and deletes the old copy.
///
/// The step `.ask(group, request)` sends a request to a group. A map's `owners` have one digit per shard, the number of
/// its group.
@Suite("Migrations")
struct Migrations {
  private let current = shardMap(version: 1, owners: "112211112222")

  /// Returns a new pass, which gets its moves from `moves(to:)`.
  private func makeMigration(from old: ShardMap, to new: ShardMap, moving expected: [Int]) -> Migration {
    let migration = Migration(from: old, to: new)
    let found = migration.moves.map(\.shard)
    checkSetup(
      found == expected,
      "Expected `moves(to:)` from \(old) to \(new) to move the shards \(expected), but it moves \(found).")
    return migration
  }

  @Test("A pass starts with the first move's first request, and finishes a map that has no moves", .graded("lesson 10"))
  func firstRequest() {
    lab.inspect {
      try expect(
        makeMigration(from: current, to: shardMap(version: 2, owners: "132211112223"), moving: [1, 11]).nextStep,
        .ask(group(1), .freeze(shard: 1, version: 2)),
        after: "the start of a pass", .progress(.moveOrder))
      try expect(
        makeMigration(from: ShardMap(), to: current, moving: Array(0...11)).nextStep,
        .ask(group(1), .install(shard: 0, version: 1, contents: [])),
        after: "the start of a pass over the first map", .progress(.moveOrder))
      try expect(
        makeMigration(from: current, to: shardMap(version: 2, owners: "112211112222"), moving: []).nextStep,
        .askDirectory(.finish(version: 2)),
        after: "the start of a pass without moves", .progress(.moveOrder))
    }
  }

  @Test("Each step follows the confirmation of the previous one, and a finished move is skipped", .graded("lesson 10"))
  func steps() {
    lab.inspect {
      var migration = makeMigration(from: current, to: shardMap(version: 2, owners: "132211112223"), moving: [1, 11])
      // `.moved` means that the shard was frozen and deleted earlier, so its move is already complete.
      let script: [(ShardReply, ClientStep)] = [
        (.contents([7]), .ask(group(3), .install(shard: 1, version: 2, contents: [7]))),
        (.ok, .ask(group(1), .delete(shard: 1, version: 2))), (.ok, .ask(group(2), .freeze(shard: 11, version: 2))),
        (.moved, .askDirectory(.finish(version: 2))),
      ]
      for (reply, step) in script {
        migration.receive(reply)
        try expect(migration.nextStep, step, after: "the reply \"\(describe(reply))\"", .progress(.moveOrder))
      }
    }
  }

  @Test(
    "A group that does not confirm a step holds up only its own moves, and the map stays pending", .graded("lesson 10"))
  func silentGroup() {
    lab.inspect {
      for failure in [nil, .stale, .rejected] as [ShardReply?] {
        let event = failure.map { "the reply \"\(describe($0))\"" } ?? "a timeout"
        var migration = makeMigration(
          from: current, to: shardMap(version: 2, owners: "333411112222"), moving: [0, 1, 2, 3])
        migration.receive(.contents([]))
        checkSetup(
          migration.stage == .install(contents: []),
          "Expected the stage to be install after `receive` with empty contents, but it is \(migration.stage).")

        migration.receive(failure)
        let step = migration.nextStep
        try require(
          step != .ask(group(1), .delete(shard: 0, version: 2)), .safety(.moveOrder),
          "After \(event) to an install, the next step deletes the only copy of the shard.",
          advice: "Which replies prove that the new owner has the shard?")
        if case .ask(_, .install(let shard, _, _)) = step {
          try require(
            shard == 0, .safety(.moveOrder),
            "After \(event) to an install, the next step installs shard \(shard), which is not frozen.",
            advice: "What does the pass keep from a move that it has abandoned?")
        }

        // After a refusal, the rest of the pass may be pointless, so backing off is correct too.
        if failure != nil, step == .backOff { continue }
        try expect(step, .ask(group(2), .freeze(shard: 3, version: 2)), after: "\(event) from group 3")

        migration.receive(.moved)
        try require(
          migration.nextStep != .askDirectory(.finish(version: 2)), .safety(.moveOrder),
          "After \(event) to an install, the pass finishes the map although three shards have not moved.",
          advice: "How does the pass distinguish a skipped move from a completed one?")
        try expect(migration.nextStep, .backOff, after: "the last move of an incomplete pass")
      }
    }
  }
}
