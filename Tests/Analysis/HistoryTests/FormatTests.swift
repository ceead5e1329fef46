import Foundation
import TestTraits
import Testing

@testable import history

/// Tests the parsers for Jepsen's history files: EDN (Clojure's data notation), history.txt and logs. The tests write
/// an event as "PROCESS TYPE FUNCTION VALUE | ERROR". The nemesis is Jepsen's fault injector. `operation` returns an
/// invocation and its completion, which is `:info` if the outcome is unknown.
@Suite("History formats", .deadline)
struct FormatTests {
  /// A write times out and takes effect later, during a partition. A swap then replaces its value with 3.
  private func registerEvents(reading value: Int) -> [String] {
    operation("write", "1") + [":nemesis :info :start [:isolated {\"n1\" #{\"n2\"}}]"]
      + operation("write", "2 | :timeout", as: "info", by: "1") + operation("cas", "[2 3]", by: "2")
      + operation("cas", "[3 4] | [:unavailable \"no leader\"]", as: "fail") + operation("read", "\(value)")
  }

  @Test("every format gives the same verdicts for a register", arguments: Format.allCases)
  func readsRegister(format: Format) throws {
    let result = try checkHistory(format.text(registerEvents(reading: 3)))
    #expect(result.verdict == .linearizable && result.operations == 5 && result.notes.isEmpty)
    for stale in [1, 2, 4] {
      #expect(try checkHistory(format.text(registerEvents(reading: stale))).verdict == .notLinearizable)
    }
  }

  @Test("every format gives the same verdicts for keyed registers", arguments: Format.allCases, ["0", ":x", "\"a b\""])
  func readsKeys(format: Format, key: String) throws {
    func text(reading value: Int) -> String {
      format.text(
        operation("write", "[\(key) 1]") + operation("cas", "[\(key) [1 2]]") + operation("write", "[7 3]")
          + ["1 :invoke :read [8 nil]", "1 :fail :read [8 nil] | [:key-does-not-exist \"not found\"]"]
          + ["1 :invoke :read [\(key) nil]", "1 :ok :read [\(key) \(value)]"])
    }
    #expect(try checkHistory(text(reading: 2)).verdict == .linearizable)
    // `--whole` checks all keys together instead of one at a time.
    #expect(try checkHistory(text(reading: 2), "--whole").verdict == .linearizable)
    #expect(try checkHistory(text(reading: 3), "--whole").verdict == .notLinearizable)
    let explanation = try #require(try checkHistory(text(reading: 3)).violation?.explanation)
    #expect(explanation.contains("C1's key \(key) read → 3") && explanation.contains("the register holds 2"))
  }

  @Test("the encoding and line endings don't matter", arguments: Format.allCases, ["\n", "\r\n", "\r"])
  func decodes(format: Format, lineEnding: String) throws {
    let text = format.text(registerEvents(reading: 2)).replacing("\n", with: lineEnding)
    let file = FileManager.default.temporaryDirectory.appending(path: "history-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: file) }
    for (mark, encoding) in [
      ("", String.Encoding.utf8), ("\u{FEFF}", .utf8), ("", .utf16), ("\u{FEFF}", .utf16BigEndian),
    ] {
      try #require((mark + text).data(using: encoding)).write(to: file)
      let history = try Files.history(in: file.path)
      #expect(history.count == 5 && HistoryResult(history, Options()).verdict == .notLinearizable)
    }
  }

  @Test(
    "EDN that isn't part of a client operation is skipped",
    arguments: [
      "; {:process 0", "#_{:process 0 :type :ok :f :read :value 9}", "#_ #_ 1 [2]", "{:process :nemesis}",
      "{:process \"nemesis\" :type :info}", "{:process :nemesis :type :invoke :f :write :value 9}",
      "{:type :log :value \"healing\"}", "{:process 0 :type :info :f :reconnect}", "{:process -1 :type :info :f :kill}",
      #"{:process :nemesis :value [\{ \a #"\d+" ##Inf a/b #'v #inst "2026" #:n{:a \}} #object[Foo 0x1 "}"]]}"#,
      "{:process :nemesis :error " + String(repeating: "[{:via (", count: 20_000)
        + String(repeating: ")}]", count: 20_000) + "}",
      "{:process :nemesis :error \(String(repeating: "[", count: 50_000))\(String(repeating: "]", count: 50_000))}",
    ].enumerated().map { Entry(number: $0, text: $1) })
  func skipsEDN(entry: Entry) throws {
    for index in 0...2 {
      var lines = ["{:process 0 :type :invoke :f :read}", "{:process 0 :type :ok :f :read :value 1 1 2 \"s\" #{3}}"]
      lines.insert(entry.text, at: index)
      let result = try checkHistory(lines.joined(separator: "\n"))
      #expect(result.operations == 1 && result.verdict == .notLinearizable)
    }
  }

  struct Entry: CustomTestStringConvertible {
    let number: Int
    let text: String

    var testDescription: String { "entry \(number)" }
  }

  @Test("other loggers, stack traces and Jepsen's own analysis are skipped", arguments: Format.logs)
  func skipsLogLines(format: Format) throws {
    let noise = """
      INFO [2026-01-05 10:00:00,001] jepsen node n1 - maelstrom.db Setting up n1
      INFO  jepsen.util - Waiting for n1 to start
      INFO  jepsen.util - :nemesis\t:info\t"not closed
      WARN  jepsen.generator.interpreter - Process 9 crashed
      java.net.SocketTimeoutException: {:type :invoke, :f :write, :value 5}
       [1
        2
        3]
      \tat jepsen.util$timeout.invoke(util.clj:12)
      \t... 3 common frames omitted

      """
    let analysis = """
      INFO  jepsen.core - Analyzing...
      INFO  jepsen.core - {:valid? false,
       :op {:process 0, :type :ok, :f :read, :value 2}}
      0\t:invoke\t:write\t2
      Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻
      """
    for (value, verdict) in [(3, HistoryResult.Verdict.linearizable), (2, .notLinearizable)] {
      let result = try checkHistory(
        registerEvents(reading: value).map { noise + format.text([$0]) }.joined() + analysis)
      #expect(result.operations == 5 && result.verdict == verdict)
    }
  }

  @Test("an error in history.txt is free text that may span lines")
  func readsErrors() throws {
    let error = "1 | indeterminate: can't parse \"{\n  at line 3\n2 of 5 nodes replied"
    let result = try checkHistory(Format.columns.text(operation("write", error, as: "info") + operation("read", "1")))
    #expect(result.operations == 2 && result.verdict == .linearizable)
  }

  @Test("an empty collection is linearizable, with a note", arguments: ["[]", "({:process :nemesis :type :info})"])
  func readsEmptyCollection(text: String) throws {
    let result = try checkHistory(text)
    #expect(result.verdict == .linearizable && result.notes.first?.contains("no client operations") == true)
  }

  @Test("signs of truncation or concatenation produce a note")
  func notesDamage() throws {
    let events = operation("write", "12") + operation("read", "12")
    #expect(
      try checkHistory(String(Format.columns.text(events).dropLast(2))).notes.first?.contains("line 4 has no") == true)
    let concatenated = Format.maps.text(events) + Format.maps.text(events)
    #expect(try checkHistory(concatenated).notes == ["line 5 has :index 0 after 3; events were checked in file order"])
  }
}
