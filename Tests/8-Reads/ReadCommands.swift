import Checkers
import KeyValue
import LabSuite
import Reads
import Testing

/// Tests of a part: which commands only read?
@Suite("Commands that only read")
struct ReadCommands {
  @Test("A get is answered without a change, and every other command is no read", .graded("Thesis §6.4"))
  func reads() {
    lab.inspect {
      var store = Store()
      _ = store.apply([StoreCommand.put("a", [1, 2]).bytes])
      let cases: [([UInt8], StoreResult?)] = [
        (StoreCommand.get("a").bytes, .value([1, 2])), (StoreCommand.get("b").bytes, .value(nil)),
        (StoreCommand.put("a", [1]).bytes, nil), (StoreCommand.append("a", []).bytes, nil),
        (StoreCommand.delete("b").bytes, nil), (StoreCommand.compareAndSwap("a", [9], [1]).bytes, nil), ([7, 7], nil),
      ]
      for (command, expected) in noted(cases) {
        let found = store.read(command)
        let name = (try? StoreCommand(command)).map { "\($0)" } ?? "bytes that are no command"
        try require(
          found == expected?.bytes, .store,
          """
          "a" has the value [1, 2], and a read of \(name) is tried. Expected: \
          \(expected.map { "\($0)" } ?? "it is no read"). The result is \
          \(found.map { words(.done($0)) } ?? "that it is none").
          """,
          advice: "Which commands never change the store? `read` returns nil for all others.")
      }
    }
  }
}
