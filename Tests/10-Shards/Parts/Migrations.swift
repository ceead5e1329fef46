import Checkers
import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for one pass over a pending map.
@Suite("Migrations")
struct Migrations {
  private let current = map(1, "112211112222")

  /// Returns a new pass, which gets its moves from `moves(to:)`.
  private func pass(from old: ShardMap, to new: ShardMap, moving expected: [Int]) -> Migration {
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
        pass(from: current, to: map(2, "132211112223"), moving: [1, 11]).nextStep,
        .ask(group(1), .freeze(shard: 1, version: 2)),
        after: "the start of a pass", .progress(.moveOrder))
      try expect(
        pass(from: ShardMap(), to: current, moving: Array(0...11)).nextStep,
        .ask(group(1), .install(shard: 0, version: 1, contents: [])),
        after: "the start of a pass over the first map", .progress(.moveOrder))
      try expect(
        pass(from: current, to: map(2, "112211112222"), moving: []).nextStep, .askDirectory(.finish(version: 2)),
        after: "the start of a pass without moves", .progress(.moveOrder))
    }
  }

  @Test("Each step follows the confirmation of the previous one, and a finished move is skipped", .graded("lesson 10"))
  func steps() {
    lab.inspect {
      var migration = pass(from: current, to: map(2, "132211112223"), moving: [1, 11])
      let script: [(ShardReply, ClientStep)] = [
        (.contents([7]), .ask(group(3), .install(shard: 1, version: 2, contents: [7]))),
        (.ok, .ask(group(1), .delete(shard: 1, version: 2))), (.ok, .ask(group(2), .freeze(shard: 11, version: 2))),
        (.moved, .askDirectory(.finish(version: 2))),
      ]
      for (reply, step) in script {
        migration.receive(reply)
        try expect(migration.nextStep, step, after: "the reply \"\(words.describe(reply))\"", .progress(.moveOrder))
      }
    }
  }

  @Test(
    "A group that does not confirm a step holds up only its own moves, and the map stays pending", .graded("lesson 10"))
  func silentGroup() {
    lab.inspect {
      for failure in [nil, .stale, .rejected] as [ShardReply?] {
        let event = failure.map { "the reply \"\(words.describe($0))\"" } ?? "a timeout"
        var migration = pass(from: current, to: map(2, "333411112222"), moving: [0, 1, 2, 3])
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
        // After `stale`, the whole pass is pointless.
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
