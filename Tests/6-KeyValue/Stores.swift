import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// The key-value store, as a state machine.
@Suite("Stores")
struct Stores {
  private func play(_ story: [(StoreCommand, StoreResult)], in store: inout Store) throws {
    for (place, name) in noted(story.map { words($0.0) }.enumerated()) {
      let (command, expected) = story[place]
      let found = try result(of: command, in: &store)
      try require(
        found == expected, .store,
        "The result of \(name) should be \(words(expected)); it is \(words(found)).")
    }
  }

  private func result(of command: StoreCommand, in store: inout Store) throws -> StoreResult {
    let results = store.apply([command.bytes])
    guard results.count == 1, let result = try? StoreResult(results[0]) else {
      throw Violation(.store, "\(words(command)) should have one result. The store returns \(results).")
    }
    return result
  }

  /// A command with a long value by its size.
  private func words(_ command: StoreCommand) -> String {
    let size = command.value?.count ?? 0
    return size < 100 ? "\(command)" : "a command with a value of \(size) bytes"
  }

  /// A long value by its size.
  private func words(_ result: StoreResult) -> String {
    guard case .value(let value?) = result, value.count >= 100 else { return "\(result)" }
    return "a value of \(value.count) bytes"
  }

  @Test("Get, put, append and delete", .graded("lesson 6"))
  func basics() {
    lab.inspect {
      var store = Store()
      try play(
        [
          (.get("a"), .value(nil)), (.put("a", [1]), .done), (.get("a"), .value([1])), (.get("b"), .value(nil)),
          (.append("a", [2, 3]), .done), (.get("a"), .value([1, 2, 3])), (.append("b", [9]), .done),
          (.get("b"), .value([9])), (.put("a", []), .done), (.get("a"), .value([])), (.delete("a"), .done),
          (.get("a"), .value(nil)), (.delete("a"), .done), (.append("a", []), .done), (.get("a"), .value([])),
          (.put("", [7]), .done), (.get(""), .value([7])),
          // Two spellings of the same letter are two keys.
          (.put("\u{E9}", [8]), .done), (.get("e\u{301}"), .value(nil)), (.put("e\u{301}", [9]), .done),
          (.get("\u{E9}"), .value([8])),
        ], in: &store)
      // A get, and a key of one byte, with which no text begins.
      try require(
        (try? StoreCommand([1, 1, 0, 0, 0, 0xFF])) == nil, .store,
        "The key of a command is not UTF-8. Expected: the command is refused. It is taken for one with another key.")
    }
  }

  @Test("Compare and swap", .graded("lesson 6"))
  func swaps() {
    lab.inspect {
      var store = Store()
      try play(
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

  @Test("A value that would be too long changes nothing", .graded("lesson 6"))
  func tooLong() {
    lab.inspect {
      var store = Store()
      let longest = [UInt8](repeating: 7, count: StoreCommand.longestValue)
      try play(
        [
          (.put("a", longest), .done), (.append("a", []), .done), (.append("a", [1]), .tooLong),
          (.get("a"), .value(longest)), (.put("b", longest + [1]), .tooLong), (.get("b"), .value(nil)),
          (.compareAndSwap("a", longest, longest + [1]), .tooLong), (.get("a"), .value(longest)),
        ], in: &store)
      let error = store.validationError(for: StoreCommand.put("a", longest).bytes)
      try require(error == nil, .limits, "The longest value should be accepted. It is refused: \(error ?? "").")
    }
  }

  @Test("A serialized store is all of the store, and equal stores have equal bytes", .graded("§7"))
  func serialized() throws {
    lab.inspect {
      var store = Store()
      var other = Store()
      let keys = (0..<50).map { "k\($0)" } + ["\u{E9}", "e\u{301}"]
      // Many keys have the same value.
      let commands = keys.map { StoreCommand.put($0, bytes("\($0.utf8.count)")).bytes }
      _ = store.apply(commands)
      _ = other.apply(commands.reversed())
      try require(
        store.serialized == other.serialized, .serviceSnapshot,
        "Two equal stores should be serialized to equal bytes. They differ.",
        advice: "Do the bytes depend on the order of a Dictionary or a Set?")
      let restored = try Store(serialized: store.serialized)
      try require(
        restored.serialized == store.serialized, .serviceSnapshot,
        "A store that is read from a serialized store should be serialized to the same bytes. They differ.",
        advice: "Is every key and value read as it was written, and written in a fixed order?")
      try require(
        (try? Store(serialized: Array(store.serialized.dropLast()))) == nil, .serviceSnapshot,
        "Bytes that end too early should be refused; a store was read from them.",
        advice: "What does `init(serialized:)` do when the bytes end within a key or a value?")
    }
  }

  @Test("Commands and results do not change in the log", .graded("lesson 6"))
  func encodings() {
    lab.inspect {
      let commands: [StoreCommand] = [
        .get("a"), .get(""), .put("kä", [0, 255]), .put("a", []), .append("a", [1]), .delete("x"),
        .compareAndSwap("a", nil, [1]), .compareAndSwap("a", [], [1]), .compareAndSwap("a", [1, 2], []),
      ]
      // Servers have these bytes on their disks already.
      let known: [[UInt8]] = [
        [1, 1, 0, 0, 0, 97], [1, 0, 0, 0, 0], [2, 3, 0, 0, 0, 107, 195, 164, 2, 0, 0, 0, 0, 255],
        [2, 1, 0, 0, 0, 97, 0, 0, 0, 0], [3, 1, 0, 0, 0, 97, 1, 0, 0, 0, 1], [4, 1, 0, 0, 0, 120],
        [6, 1, 0, 0, 0, 97, 1, 0, 0, 0, 1], [5, 1, 0, 0, 0, 97, 0, 0, 0, 0, 1, 0, 0, 0, 1],
        [5, 1, 0, 0, 0, 97, 2, 0, 0, 0, 1, 2, 0, 0, 0, 0],
      ]
      for (command, bytes) in noted(zip(commands, known)) {
        try require(
          command.bytes == bytes, .store, "\(command) should be the bytes \(bytes) in the log; it is \(command.bytes).")
        try require(
          (try? StoreCommand(command.bytes)) == command, .store, "\(command) should be read from its own bytes.")
        try require(
          (try? StoreCommand(command.bytes + [0])) == nil && (try? StoreCommand(command.bytes.dropLast())) == nil,
          .store, "Bytes that are one byte too long or too short for \(command) should be refused.")
      }
      var store = Store()
      let answers = store.apply([StoreCommand.put("a", [1]).bytes, [99], StoreCommand.get("a").bytes])
      let expected: [StoreResult] = [.done, .notUnderstood, .value([1])]
      try require(
        answers == expected.map { $0.bytes }, .store,
        "The results of a put, invalid bytes and a get should be \(expected.map { $0.bytes }); they are \(answers).")
      let results: [StoreResult] = [
        .value(nil), .value([]), .value([1]), .done, .swapped(true), .swapped(false), .tooLong, .notUnderstood,
      ]
      for (result, bytes) in noted(zip(results, [[1], [2], [2, 1], [3], [4], [5], [6], [7]] as [[UInt8]])) {
        try require(
          result.bytes == bytes, .store, "\(result) should be the bytes \(bytes); it is \(result.bytes).")
        try require((try? StoreResult(result.bytes)) == result, .store, "\(result) should be read from its own bytes.")
        let longer = try? StoreResult(result.bytes + [0])
        try require(longer != result, .store, "\(result) should not be read from its bytes and one more; it is.")
      }
    }
  }
}
