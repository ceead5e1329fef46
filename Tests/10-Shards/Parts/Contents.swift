import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for a shard's contents: its keys and its duplicate table. The rule `.handoff` requires a shard to
/// keep its exact contents when it moves. `.after(commands)` is the contents of a shard that has executed those
/// commands.
@Suite("Contents")
struct Contents {
  @Test("A call is executed once, and every copy gets its result", .graded("lesson 10"))
  func once() {
    lab.inspect {
      var contents = ShardContents()
      let swap = StoreCommand.compareAndSwap("a", bytes("x"), [])
      try expect(contents.write(swap, as: callID(1, 1)), .result(StoreResult.swapped(false).bytes), "a new call")
      try expect(contents.write(.append("a", bytes("x")), as: callID(2, 1)), .done, "a new call")
      try expect(
        contents.write(swap, as: callID(1, 1)), .result(StoreResult.swapped(false).bytes), "a repeated call",
        .safety(.exactlyOnce))
      try expect(contents.write(.append("a", bytes("y")), as: callID(2, 4)), .done, "a new call")

      let replies = [4, 1, 4].map { contents.write(.append("a", bytes("y")), as: callID(2, $0)) }
      let value = String(decoding: contents.store["a"] ?? [], as: UTF8.self)
      try require(
        contents.store["a"] == bytes("xy"), .safety(.exactlyOnce),
        "Expected the value \"xy\" after calls 2.1 and 2.4 and their copies, but it is \"\(value)\".")
      try expect(replies[0], .done, "a repeated call")
      try expect(replies[1], .stale, "an earlier call")

      // A write that did not fit must not succeed later, when there is room.
      let half = [UInt8](repeating: 7, count: ShardRequest.maxShardSize / 2)
      _ = contents.write(.put("a", half), as: callID(1, 2))
      let refusal = contents.write(.put("m", half), as: callID(2, 5))
      _ = contents.write(.delete("a"), as: callID(1, 3))
      try expect(contents.write(.put("m", half), as: callID(2, 5)), refusal, "a repeated call", .safety(.exactlyOnce))
    }
  }

  @Test(
    "Only an empty shard has no bytes, and contents that behave differently have different bytes", .graded("lesson 10"))
  func encoded() {
    lab.inspect {
      let shards: [(writes: String, contents: ShardContents)] = [
        ("no call", ShardContents()),
        ("a delete of the missing key a", .after(.delete("a"))),
        ("a put of a = [1]", .after(.put("a", [1]))),
        ("a put of a = [2]", .after(.put("a", [2]))),
        ("two callers' puts of a = [1]", .after(.put("a", [1]), .put("a", [1]))),
      ]
      let samples = shards.map { (writes: $0.writes, contents: $0.contents, bytes: $0.contents.serialized) }
      try require(
        samples[0].bytes.isEmpty, .convention(.handoff),
        "Expected no bytes for an empty shard, but got \(samples[0].bytes.count).")

      for (index, sample) in samples.enumerated() {
        for other in samples.dropFirst(index + 1) {
          try require(
            sample.bytes != other.bytes, .safety(.handoff),
            """
            One shard has executed \(sample.writes), and another \(other.writes). Expected different encodings, \
            because they differ in \(sample.contents.differences(from: other.contents) ?? "their writes"), but both \
            have the same \(sample.bytes.count) bytes.
            """, advice: "Which request would the two shards answer differently?")
        }
      }
    }
  }

  /// Describes what happened to the bytes of contents that did not survive a round trip.
  private func describeFailure(toDecode original: ShardContents, as decoded: ShardContents?) -> String {
    guard let decoded else { return "were rejected" }
    return decoded.differences(from: original).map { "decoded to contents that differ in \($0)" }
      ?? "decoded to equal contents with a different encoding"
  }

  @Test("Decoding restores the contents exactly, and rejects malformed bytes", .graded("lesson 10"))
  func decoded() {
    lab.inspect {
      let samples = [ShardContents(), .after(.delete("a")), .after(.put("a", [1]), .put("m", []))]
      for original in samples {
        let decoded = try? ShardContents(serialized: original.serialized)
        try require(
          decoded?.serialized == original.serialized, decoded == nil ? .progress(.handoff) : .safety(.handoff),
          """
          Expected a shard with \(original.store.count) keys to survive encoding and decoding, but its \
          \(original.serialized.count) bytes \(describeFailure(toDecode: original, as: decoded)).
          """, advice: "Decoding must read exactly what `serialized` writes, in the same order.")
      }

      // A replica that is restored from a snapshot must agree with the others on which writes fit. Two of these
      // values fill a shard exactly, because each key takes 9 bytes more.
      let halfShard = [UInt8](repeating: 7, count: ShardRequest.maxShardSize / 2 - 9)
      var original = ShardContents.after(.put("a", halfShard))
      var decoded = try ShardContents(serialized: original.serialized)
      let difference = decoded.differences(from: original).map { " that differs from the original in \($0)" } ?? ""
      for (command, caller) in zip([StoreCommand.put("m", halfShard), .put("y", [])], 2...) {
        let expected = original.write(command, as: callID(caller, 1))
        try expect(
          decoded.write(command, as: callID(caller, 1)), expected,
          "a write near the size limit of a decoded shard\(difference)", .safety(.handoff))
      }

      try require(
        (try? ShardContents(serialized: [0xFF])) == nil, .convention(.handoff), "Expected an error for the byte 0xFF.")
    }
  }
}

/// Checks a component's reply to the request that `request` describes.
func expect(_ reply: ShardReply, _ expected: ShardReply, _ request: String, _ check: Check? = nil) throws {
  var check = check
  // After "conflict", a client would make its change a second time. Any other refusal only stalls a client.
  if let givenCheck = check, givenCheck.category == .safety, reply.isRefusal, reply != .conflict {
    check = Check.progress(givenCheck.property)
  }
  try require(
    reply == expected, check ?? .convention(.shardReplies),
    "Expected the reply \"\(describe(expected))\" to \(request), but got \"\(describe(reply))\"."
      + reply.hiddenDifference(from: expected))
}
