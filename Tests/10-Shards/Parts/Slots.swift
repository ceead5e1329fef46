import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for `ShardSlot`, whose version is that of the map that last changed it. The rule `.handoff` requires
/// a shard to keep its exact contents when it moves.
///
/// A slot replies `.stale` to an outdated request, `.rejected` to one that no correct client would send, and `.moved`
/// to a freeze of a shard that it has since deleted.
@Suite("Slots")
struct Slots {
  /// Contents in which `a` has the value "x".
  private var contents: ShardContents { .after(.put("a", bytes("x"))) }

  /// A slot that serves `contents` at version 2.
  private var servingSlot: ShardSlot {
    var slot = ShardSlot()
    _ = slot.install(contents, version: 2)
    checkStatus(of: slot, SlotStatus(.serving, version: 2), after: "`install` for map 2")
    return slot
  }

  /// Checks that a request gets a reply and leaves the slot as it was. `check` applies if the slot changes.
  private func expectUnchanged(
    _ slot: ShardSlot, _ reply: ShardReply, _ request: String, _ check: Check, _ send: (inout ShardSlot) -> ShardReply
  ) throws {
    var copy = slot
    let actual = send(&copy)
    let request = "\(request) at a slot that is \(slot.state) at version \(slot.version)"
    try require(copy == slot, check, "Expected no effect from \(request), but the slot has changed.")
    try expect(actual, reply, request)
  }

  private func expectStatus(of slot: ShardSlot, _ expected: SlotStatus, after request: String) throws {
    try require(slot.status == expected, .progress(.shardReplies), describeMismatch(slot, expected, after: request))
  }

  /// Like `expectStatus`, for a test's setup.
  private func checkStatus(of slot: ShardSlot, _ expected: SlotStatus, after request: String) {
    checkSetup(slot.status == expected, describeMismatch(slot, expected, after: request))
  }

  private func describeMismatch(_ slot: ShardSlot, _ expected: SlotStatus, after request: String) -> String {
    """
    Expected the slot to be \(expected.state) at version \(expected.version) after \(request), but it is \
    \(slot.state) at version \(slot.version).
    """
  }

  @Test("An install takes effect once", .graded("lesson 10"))
  func install() {
    lab.inspect {
      var slot = ShardSlot()
      try expect(slot.install(contents, version: 2), .ok, "the first install")
      try expectStatus(of: slot, SlotStatus(.serving, version: 2), after: "an install for map 2")
      try expectUnchanged(slot, .ok, "a repeated install", .safety(.handoff)) {
        $0.install(ShardContents(), version: 2)
      }
      try expectUnchanged(slot, .stale, "an install for map 1", .safety(.handoff)) {
        $0.install(ShardContents(), version: 1)
      }
      try expectUnchanged(slot, .rejected, "an install for map 3", .convention(.shardReplies)) {
        $0.install(ShardContents(), version: 3)
      }
    }
  }

  @Test("A serving slot answers gets, and an absent one does not", .graded("lesson 10"))
  func get() {
    lab.inspect {
      try expect(servingSlot.get("a"), .value("x"), "a get at a serving slot")
      try expect(servingSlot.get("m"), .value(nil), "a get of a missing key")
      try expect(ShardSlot().get("a"), .wrongGroup, "a get at an absent slot", .safety(.singleOwner))
    }
  }

  @Test("A serving slot executes writes, and an absent one does not", .graded("lesson 10"))
  func write() {
    lab.inspect {
      var slot = servingSlot
      try expect(slot.write(.append("a", bytes("y")), as: callID(1, 2)), .done, "a write at a serving slot")
      try expect(slot.get("a"), .value("xy"), "a get after an append", .safety(.linearizability))
      try expectUnchanged(ShardSlot(), .wrongGroup, "a write", .convention(.singleOwner)) {
        $0.write(.put("a", []), as: callID(1, 1))
      }
    }
  }

  @Test("A frozen slot serves nothing, and returns the same contents to every mover", .graded("lesson 10"))
  func freeze() {
    lab.inspect {
      try expectUnchanged(servingSlot, .stale, "a freeze for map 1", .progress(.shardReplies)) { $0.freeze(version: 1) }

      var slot = servingSlot
      try expect(slot.freeze(version: 4), .contents(contents.serialized), "the first freeze")
      try expectStatus(of: slot, SlotStatus(.frozen, version: 4), after: "a freeze for map 4")

      try expect(slot.get("a"), .wrongGroup, "a get at a frozen slot", .safety(.singleOwner))
      try expectUnchanged(slot, .wrongGroup, "a write", .safety(.handoff)) { $0.write(.put("a", []), as: callID(1, 2)) }
      try expectUnchanged(slot, .contents(contents.serialized), "a repeated freeze", .safety(.handoff)) {
        $0.freeze(version: 4)
      }
      try expectUnchanged(slot, .stale, "an install for map 2", .safety(.singleOwner)) {
        $0.install(contents, version: 2)
      }
    }
  }

  @Test("A delete discards only a frozen shard, and for good", .graded("lesson 10"))
  func delete() {
    lab.inspect {
      try expectUnchanged(servingSlot, .stale, "a delete for map 1", .safety(.handoff)) { $0.delete(version: 1) }

      var slot = servingSlot
      _ = slot.freeze(version: 4)
      checkStatus(of: slot, SlotStatus(.frozen, version: 4), after: "`freeze` for map 4")
      try expectUnchanged(slot, .stale, "a delete for map 1", .safety(.handoff)) { $0.delete(version: 1) }

      try expect(slot.delete(version: 4), .ok, "the first delete")
      try expectUnchanged(slot, .stale, "an install for map 2", .safety(.singleOwner)) {
        $0.install(contents, version: 2)
      }
      try expectStatus(of: slot, SlotStatus(.absent, version: 4), after: "a delete for map 4")
      try expectUnchanged(slot, .ok, "a repeated delete", .progress(.shardReplies)) { $0.delete(version: 4) }
      try expectUnchanged(slot, .moved, "a repeated freeze", .progress(.shardReplies)) { $0.freeze(version: 4) }

      try expect(slot.install(contents, version: 5), .ok, "the shard's return")
    }
  }
}
