import Checkers
import KeyValue
import LabSuite
import StoreHistory
import Testing
import Vocabulary

/// Tests of the key-value store as a state machine.
@Suite("Stores")
struct Stores {
  /// Executes commands and checks their results. `original` is the store that `store` was restored from, if any.
  private func expectResults(_ steps: [(StoreCommand, StoreResult)], in store: inout Store, original: Store? = nil)
    throws
  {
    for (offset, name) in tracked(steps.map { describe($0.0) }.enumerated()) {
      let (command, expected) = steps[offset]
      let found = try result(of: command, in: &store)
      try require(
        found == expected, [found, expected].contains(.tooLong) ? .convention(.store) : .safety(.store),
        "Expected \(name) to return \(describe(expected)), but got \(describe(found))."
          + (original.map { comparison(of: command, with: $0) } ?? ""))
    }
  }

  /// Describes the original store's result, which shows whether a fault is in the state or in its encoding.
  private func comparison(of command: StoreCommand, with original: Store) -> String {
    var original = original
    let found = (try? result(of: command, in: &original)).map { describe($0) } ?? "no valid result"
    return " The store was restored from `serialized`, and the original store returns \(found)."
  }

  /// Describes how two serialized stores differ. Students who design their own store choose its format, so
  /// there are no fields to name.
  private func difference(_ first: [UInt8], _ second: [UInt8]) -> String {
    let offset = zip(first, second).prefix { $0 == $1 }.count
    return first.sorted() == second.sorted()
      ? "their order differs from byte \(offset) on"
      : "they have \(first.count) and \(second.count) bytes, and first differ at byte \(offset)"
  }

  private func result(of command: StoreCommand, in store: inout Store) throws -> StoreResult {
    let results = store.apply([command.bytes])
    guard results.count == 1, let result = try? StoreResult(results[0]) else {
      throw Violation(
        .progress(.store), "Expected one valid result for \(describe(command)), but the store returned \(results).")
    }
    return result
  }

  /// Describes a command, abbreviating a long value to its size.
  private func describe(_ command: StoreCommand) -> String {
    let size = command.value?.count ?? 0
    guard size < 100, let text = StoreText.command(command.bytes) else {
      return "a command with a value of \(size) bytes"
    }
    // Different encodings of a letter look the same.
    let key = Array(command.key.utf8)
    return key.allSatisfy({ $0 < 128 }) ? text : "\(text) (the key's bytes are \(key))"
  }

  /// Describes a result, abbreviating a long value to its size.
  private func describe(_ result: StoreResult) -> String {
    guard case .value(let value?) = result, value.count >= 100 else { return StoreText.result(result.bytes) }
    return "a value of \(value.count) bytes"
  }

  @Test("The store supports get, put, append and delete", .graded("lesson 6"))
  func basics() {
    lab.inspect {
      var store = Store()
      try expectResults(
        [
          (.get("a"), .value(nil)), (.put("a", [1]), .done), (.get("a"), .value([1])), (.get("b"), .value(nil)),
          (.append("a", [2, 3]), .done), (.get("a"), .value([1, 2, 3])), (.append("b", [9]), .done),
          (.get("b"), .value([9])), (.put("a", []), .done), (.get("a"), .value([])), (.delete("a"), .done),
          (.get("a"), .value(nil)), (.delete("a"), .done), (.append("a", []), .done), (.get("a"), .value([])),
          (.put("", [7]), .done), (.get(""), .value([7])),
          // Two Unicode representations of the same letter are different keys.
          (.put("\u{E9}", [8]), .done), (.get("e\u{301}"), .value(nil)), (.put("e\u{301}", [9]), .done),
          (.get("\u{E9}"), .value([8])),
        ], in: &store)
      // A get whose key is the single byte 0xFF, which is not valid UTF-8.
      try require(
        (try? StoreCommand([1, 1, 0, 0, 0, 0xFF])) == nil, .convention(.store),
        "Expected a command whose key is not valid UTF-8 to be rejected, but it was decoded.")
    }
  }

  @Test("Compare-and-swap updates a key only if it has the expected value", .graded("lesson 6"))
  func swaps() {
    lab.inspect {
      var store = Store()
      try expectResults(
        [
          (.compareAndSwap("a", [1], [2]), .swapped(false)), (.get("a"), .value(nil)),
          (.compareAndSwap("a", nil, [1]), .swapped(true)), (.get("a"), .value([1])),
          (.compareAndSwap("a", nil, [5]), .swapped(false)), (.compareAndSwap("a", [2], [3]), .swapped(false)),
          (.get("a"), .value([1])), (.compareAndSwap("a", [1], [2]), .swapped(true)), (.get("a"), .value([2])),
          (.put("b", []), .done), (.compareAndSwap("b", nil, [1]), .swapped(false)),
          (.compareAndSwap("b", [], [1]), .swapped(true)),
        ], in: &store)
    }
  }

  @Test("A command that would store an oversized value changes nothing", .graded("lesson 6"))
  func tooLong() {
    lab.inspect {
      var store = Store()
      let longestValue = [UInt8](repeating: 7, count: StoreCommand.maxValueLength)
      try expectResults(
        [
          (.put("a", longestValue), .done), (.append("a", []), .done), (.append("a", [1]), .tooLong),
          (.get("a"), .value(longestValue)), (.put("b", longestValue + [1]), .tooLong), (.get("b"), .value(nil)),
          (.compareAndSwap("a", longestValue, longestValue + [1]), .tooLong), (.get("a"), .value(longestValue)),
        ], in: &store)

      let error = store.validationError(for: StoreCommand.put("a", longestValue).bytes)
      try require(
        error == nil, .convention(.limits),
        "Expected a value of the maximum size to be accepted, but it was refused: \(error ?? "").")
      // A refusal promises that the command was never executed, but a retry is validated after its first execution.
      for command in tracked([StoreCommand.append("a", [1]), .compareAndSwap("a", nil, [1]), .delete("b")]) {
        let error = store.validationError(for: command.bytes)
        try require(
          error == nil, .safety(.limits),
          """
          Expected validation not to depend on the stored values, but \(describe(command)) was refused: \(error ?? "").
          """,
          advice: "A retry is validated after its first execution, and a refusal promises that there was none.")
      }
    }
  }

  @Test("Serialization is complete and deterministic", .graded("§7"))
  func serialized() throws {
    lab.inspect {
      var store = Store()
      var reversedStore = Store()
      let keys = (0..<50).map { "k\($0)" } + ["\u{E9}", "e\u{301}"]
      // Many keys have the same value.
      let commands = keys.map { StoreCommand.put($0, bytes("\($0.utf8.count)")).bytes }
      let results = store.apply(commands) + reversedStore.apply(commands.reversed())
      let successes = results.count { $0 == StoreResult.done.bytes }
      checkSetup(
        successes == 2 * keys.count,
        "Expected all \(2 * keys.count) puts passed to `apply` to succeed, but \(successes) did.")

      let restored = try Store(serialized: store.serialized)
      var restoredCopy = restored
      try expectResults(keys.map { (.get($0), .value(bytes("\($0.utf8.count)"))) }, in: &restoredCopy, original: store)
      try require(
        store.serialized == reversedStore.serialized, .convention(.serviceSnapshot),
        """
        Two stores received the same puts of distinct keys, in opposite orders. Expected them to serialize to the same \
        bytes, but \(difference(store.serialized, reversedStore.serialized)).
        """,
        advice: "Check whether the bytes depend on the iteration order of a Dictionary or Set.")
      try require(
        restored.serialized == store.serialized, .convention(.serviceSnapshot),
        """
        Expected a restored store to serialize to the same bytes as the original, but \
        \(difference(restored.serialized, store.serialized)).
        """,
        advice:
          "Check that every key and value is decoded as it was encoded, and that keys are written in a fixed order.")

      try require(
        (try? Store(serialized: Array(store.serialized.dropLast()))) == nil, .convention(.serviceSnapshot),
        "Expected `init(serialized:)` to throw on truncated bytes, but it returned a store.",
        advice: "Throw if the bytes end in the middle of a key or value.")
    }
  }

  /// Checks that an encoding consists of these fields, whose names appear in the failure message.
  private func expect(_ found: [UInt8], of subject: String, toBe fields: [[UInt8]], named names: [String]) throws {
    var expected = Encoding()
    for (name, bytes) in zip(names, fields) { expected.add(name, bytes) }
    try require(
      found == expected.bytes, .convention(.store),
      "The encoding of \(subject) is wrong. \(expected.difference(from: found)?.text ?? "")")
  }

  @Test("The encodings of commands and results are stable", .graded("lesson 6"))
  func encodings() {
    lab.inspect {
      let commands: [StoreCommand] = [
        .get("a"), .get(""), .put("kä", [0, 255]), .put("a", []), .append("a", [1]), .delete("x"),
        .compareAndSwap("a", nil, [1]), .compareAndSwap("a", [], [1]), .compareAndSwap("a", [1, 2], []),
      ]
      // Existing journals contain these bytes, so they must not change. Each command is a byte for its kind, followed
      // by its key and its values, each with a four-byte length.
      let expectedFields: [[[UInt8]]] = [
        [[1], [1, 0, 0, 0, 97]], [[1], [0, 0, 0, 0]], [[2], [3, 0, 0, 0, 107, 195, 164], [2, 0, 0, 0, 0, 255]],
        [[2], [1, 0, 0, 0, 97], [0, 0, 0, 0]], [[3], [1, 0, 0, 0, 97], [1, 0, 0, 0, 1]], [[4], [1, 0, 0, 0, 120]],
        [[6], [1, 0, 0, 0, 97], [1, 0, 0, 0, 1]], [[5], [1, 0, 0, 0, 97], [0, 0, 0, 0], [1, 0, 0, 0, 1]],
        [[5], [1, 0, 0, 0, 97], [2, 0, 0, 0, 1, 2], [0, 0, 0, 0]],
      ]
      for (command, fields) in tracked(zip(commands, expectedFields)) {
        let valueNames = fields.count == 4 ? ["the expected value", "the new value"] : ["the value"]
        try expect(command.bytes, of: describe(command), toBe: fields, named: ["the kind", "the key"] + valueNames)
        let decoded = try? StoreCommand(command.bytes)
        try require(
          decoded == command, .convention(.store),
          """
          Expected \(describe(command)) to survive encoding and decoding, but got \
          \(decoded.map { describe($0) } ?? "an error").
          """)
        try require(
          (try? StoreCommand(command.bytes + [0])) == nil && (try? StoreCommand(command.bytes.dropLast())) == nil,
          .convention(.store),
          "Expected the encoding of \(describe(command)) to be rejected with a byte added or removed, but it was not."
        )
      }

      try expectMalformedCommandIsSkipped()
      try expectResultEncodings()
    }
  }

  /// Checks that a malformed command gets its own result, and does not affect the rest of its batch.
  private func expectMalformedCommandIsSkipped() throws {
    var store = Store()
    let answers = store.apply([StoreCommand.put("a", [1]).bytes, [99], StoreCommand.get("a").bytes])
    let expected: [StoreResult] = [.done, .notUnderstood, .value([1])]
    try require(
      answers == expected.map { $0.bytes }, .convention(.store),
      """
      Expected a put, a malformed command and a get to return \
      [\(expected.map { StoreText.result($0.bytes) }.joined(separator: ", "))], but got \
      [\(answers.map { StoreText.result($0) }.joined(separator: ", "))].
      """)
  }

  /// Checks the encoding of every kind of result: a byte for the kind, followed by the value, if any.
  private func expectResultEncodings() throws {
    let results: [StoreResult] = [
      .value(nil), .value([]), .value([1]), .done, .swapped(true), .swapped(false), .tooLong, .notUnderstood,
    ]
    for (result, bytes) in tracked(zip(results, [[1], [2], [2, 1], [3], [4], [5], [6], [7]] as [[UInt8]])) {
      let fields = [[bytes[0]], Array(bytes.dropFirst())]
      try expect(result.bytes, of: "\(result)", toBe: fields, named: ["the kind", "the value"])
      let decoded = try? StoreResult(result.bytes)
      try require(
        decoded == result, .convention(.store),
        "Expected \(result) to survive encoding and decoding, but got \(decoded.map { describe($0) } ?? "an error").")
      let longer = try? StoreResult(result.bytes + [0])
      try require(
        longer != result, .convention(.store),
        "Expected an extra byte after the encoding of \(result) to be detected, but it was ignored.")
    }
  }
}
