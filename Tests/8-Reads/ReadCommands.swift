import Checkers
import KeyValue
import LabSuite
import Reads
import StoreHistory
import Testing

/// Tests of how the store recognizes read-only commands.
@Suite("Read-only commands")
struct ReadCommands {
  @Test("A get is the only read-only command", .graded("Thesis §6.4"))
  func reads() {
    lab.inspect {
      var store = Store()
      _ = store.apply([StoreCommand.put("a", [1, 2]).bytes])
      let malformed: [UInt8] = [7, 7]
      let cases: [(command: [UInt8], expected: StoreResult?)] = [
        (StoreCommand.get("a").bytes, .value([1, 2])),
        (StoreCommand.get("b").bytes, .value(nil)),
        (StoreCommand.put("a", [1]).bytes, nil),
        (StoreCommand.append("a", []).bytes, nil),
        (StoreCommand.delete("b").bytes, nil),
        (StoreCommand.compareAndSwap("a", [9], [1]).bytes, nil),
        (malformed, nil),
      ]

      for (command, expected) in tracked(cases) {
        let result = store.read(command)
        let name = StoreText.command(command) ?? "malformed bytes"
        try require(
          result == expected?.bytes, result != nil && command != malformed ? .safety(.store) : .convention(.store),
          """
          Expected `read` to return \(expected.map { StoreText.result($0.bytes) } ?? "nil") for \(name), but got \
          \(result.map { describe(.done($0)) } ?? "nil"). The key \"a\" has the value [1, 2].
          """,
          advice: expected == nil
            ? "`read` must return nil for every command that can change the store."
            : "A get always has a result, even if its key is missing.")
      }
    }
  }
}
