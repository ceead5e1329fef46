import Checkers
import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for comparing and rebalancing maps.
///
/// A map's `owners` have one digit per shard, the number of its group.
@Suite("Maps")
struct Maps {
  @Test("The moves between two maps are the shards whose owner differs", .graded("lesson 10"))
  func moves() {
    lab.inspect {
      let old = shardMap(version: 1, owners: "111122223333")
      let cases: [(old: ShardMap, new: ShardMap, moves: [Move])] = [
        (old, shardMap(version: 2, owners: "111122223333"), []),
        (
          old, shardMap(version: 2, owners: "411122223332"),
          [Move(shard: 0, from: group(1), to: group(4)), Move(shard: 11, from: group(3), to: group(2))]
        ),
        (
          old, shardMap(version: 2, owners: "111122221122"),
          zip(8...11, [1, 1, 2, 2]).map { Move(shard: $0, from: group(3), to: group($1)) }
        ),
        (ShardMap(), old, zip(0..., old.owners).map { Move(shard: $0, from: nil, to: group($1)) }),
      ]

      func describeMoves(_ moves: [Move]) -> [String] {
        moves.map { "shard \($0.shard): \($0.source.map { "\($0.id)" } ?? "nil") to \($0.destination.id)" }
      }
      for (old, new, expected) in cases {
        let moves = old.moves(to: new)
        try require(
          moves == expected, .progress(.moveOrder),
          """
          Expected the moves from \(old) to \(new) to be \(describeMoves(expected)), but they are \
          \(describeMoves(moves)).
          """)
      }
    }
  }

  @Test("Groups join and leave one at a time, and the map stays balanced", .graded("lesson 10"))
  func balanced() {
    lab.inspect {
      var map = ShardMap()
      for ids in (1...13).map({ Array(1...$0) }) + (2...13).map({ Array($0...13) }) {
        let next = map.rebalanced(over: ids.map(group))
        try next.expectRebalanced(from: map, over: ids)
        map = next
      }
    }
  }

  @Test("An unbalanced map is rebalanced with the fewest moves, and always in the same way", .graded("lesson 10"))
  func fewestMoves() {
    lab.inspect {
      for owners in ["555555555551", "123455555444", "122334445555", "771122334455", "666666661234"] {
        for ids in [[1, 2, 3, 4, 5], [5, 4, 3, 2, 1, 6, 7], [2, 5], Array(1...9)] {
          let old = shardMap(version: 4, owners: owners)
          let results = (1...4).map { _ in old.rebalanced(over: ids.map(group)) }
          try results[0].expectRebalanced(from: old, over: ids)
          try require(
            Set(results).count == 1, .progress(.determinism),
            "Expected equal results from rebalancing \(old) over \(ids) four times, but got \(results).",
            advice: "Look for random numbers, and iteration over a Set or Dictionary.")
        }
      }
    }
  }
}
