import TestTraits
import Testing

@testable import history

/// Tests how Jepsen histories of a register are interpreted. An operation ends with `:ok`, with `:fail`, or with
/// `:info` if its outcome is unknown. `:cas` is compare-and-swap, and Knossos is Jepsen's own checker.
@Suite("Register semantics", .deadline)
struct RegisterTests {
  @Test("a failed :cas is ignored, unless --strict-cas treats it as an observation", arguments: Format.allCases)
  func failedCAS(format: Format) throws {
    let strictVerdicts: [(String, HistoryResult.Verdict)] = [
      ("", .notLinearizable), (" | nil", .notLinearizable), (" | :timeout", .linearizable),
      (" | [:precondition-failed \"expected 1\"]", .notLinearizable),
      (" | [:key-does-not-exist nil]", .notLinearizable),
      (" | [:temporarily-unavailable \"no leader\"]", .linearizable),
    ]
    for (error, strictVerdict) in strictVerdicts {
      let text = format.text(operation("write", "1") + operation("cas", "[1 2]\(error)", as: "fail"))
      #expect(try checkHistory(text).verdict == .linearizable)
      #expect(try checkHistory(text, "--strict-cas").verdict == strictVerdict, "\(error)")
    }
  }

  @Test("--strict-cas recognizes errors that are unquoted or printed in place of the value")
  func failedCASInColumns() throws {
    let start = operation("write", "1") + ["0 :invoke :cas [1 2]"]
    let refused = Format.columns.text(start + ["0 :fail :cas [1 2] | [:precondition-failed had \"3 (sic]"])
    #expect(try checkHistory(refused, "--strict-cas").verdict == .notLinearizable)
    let timedOut = Format.oldLog.text(start + ["0 :fail :cas :timed-out"])
    #expect(try checkHistory(timedOut, "--strict-cas").verdict == .linearizable)
  }

  @Test("a write may take effect later unless it failed", arguments: Format.allCases)
  func incompleteWrites(format: Format) throws {
    func verdict(_ write: [String]) throws -> HistoryResult.Verdict {
      try checkHistory(format.text(write + operation("read", "nil", by: "1") + operation("read", "1", by: "1"))).verdict
    }
    #expect(try verdict(operation("write", "1", as: "fail")) == .notLinearizable)
    #expect(try verdict(operation("write", "1", as: "info")) == .linearizable)
    #expect(try verdict(operation("write", "1", as: "info", by: "1")) == .linearizable)
    #expect(try verdict(["0 :invoke :write 1"]) == .linearizable)
  }

  @Test("a stale read of nil is a violation, with a note about Knossos", arguments: Format.allCases)
  func nilReads(format: Format) throws {
    let text = format.text(operation("write", "1") + operation("read", "nil"))
    let result = try checkHistory(text)
    #expect(result.verdict == .notLinearizable)
    #expect(result.notes.count == 1 && result.notes[0].contains("--ignore-nil-reads"))
    #expect(try checkHistory(text, "--ignore-nil-reads").verdict == .linearizable)
  }

  @Test("a verdict that depends on the initial value includes a note", arguments: Format.allCases, ["0", "5"])
  func initialValue(format: Format, value: String) throws {
    let text = format.text(operation("read", value) + operation("cas", "[\(value) 1]"))
    let result = try checkHistory(text)
    let isKnossosDefault = value == "0" && [.vector, .prettyList].contains(format)
    #expect(result.verdict == (isKnossosDefault ? .linearizable : .notLinearizable))
    #expect(result.notes.first?.contains(isKnossosDefault ? "starts at 0" : "--initial \(value)") == true)
    #expect(try checkHistory(text, "--initial", value).verdict == .linearizable)
    #expect(try checkHistory(text, "--initial", "nil").verdict == .notLinearizable)
  }

  @Test("a store that returns 0 for a missing key is not linearizable", arguments: Format.allCases)
  func keysStartEmpty(format: Format) throws {
    let text = format.text(["0 :invoke :read [3 nil]", "0 :ok :read [3 0]"])
    #expect(try checkHistory(text).verdict == .notLinearizable)
    #expect(try checkHistory(text, "--initial", "0").verdict == .linearizable)
  }

  @Test(
    "values are compared as Clojure compares them",
    arguments: [
      ("1.0M", "1M", true), ("0.050M", "5e-2M", true), ("10M", "1M", false), ("1.5M", "1.5", false),
      ("-0.0M", "0M", true), ("-2M", "2M", false), ("0.10000000000000000000001M", "0.1M", false),
      ("1", "1N", true), ("1", "1.0", false), ("1.50", "1.5", true), ("1", "\"1\"", false), (":a", ":a", true),
      (":a", "\":a\"", false), ("99999999999999999999", "99999999999999999999N", true), ("false", "nil", false),
      ("99999999999999999999", "99999999999999999998", false), ("nil", "nil", true), ("\"é\"", #""\u00e9""#, true),
      ("\"é\"", #""e\u0301""#, false), ("#uuid \"a\"", "#uuid \"a\"", true), ("-1", "1", false),
    ], [Format.maps, .columns])
  func comparesValues(values: (written: String, read: String, areEqual: Bool), format: Format) throws {
    let events = operation("write", "7") + operation("write", values.written) + operation("read", values.read)
    #expect(try checkHistory(format.text(events)).verdict == (values.areEqual ? .linearizable : .notLinearizable))
  }

  @Test("a :key field selects a register")
  func keyField() throws {
    let text = [("write", "x", "1"), ("write", "y", "2"), ("read", "x", "1")].flatMap { function, key, value in
      ["invoke", "ok"].map { "{:process 0 :type :\($0) :f :\(function) :key :\(key) :value \(value)}\n" }
    }
    #expect(try checkHistory(text.joined()).verdict == .linearizable)
  }

  @Test("named processes are clients, and negative ones are skipped with a note", arguments: Format.allCases)
  func processes(format: Format) throws {
    let named = try checkHistory(format.text(operation("write", "1") + operation("read", "2", by: ":a")))
    #expect(named.verdict == .notLinearizable && named.notes.first?.contains(":a (C1)") == true)
    let negative = try checkHistory(format.text(["-1 :invoke :write 7"] + operation("write", "1")))
    #expect(negative.operations == 1 && negative.notes == ["skipped 1 event with a negative process number"])
  }
}
