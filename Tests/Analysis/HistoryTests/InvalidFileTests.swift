import Console
import Foundation
import TestTraits
import Testing

@testable import history

/// Tests the errors for malformed Jepsen histories. The tests write an event as "PROCESS TYPE FUNCTION VALUE", and
/// `operation` returns an invocation and its completion. The type `:info` means that the outcome is unknown, and the
/// nemesis is Jepsen's fault injector.
@Suite("Invalid history files", .deadline)
struct InvalidFileTests {
  /// The fields of a put's invocation in EDN (Clojure's data notation), without its `:value`.
  private static let putFields = ":process 0 :type :invoke :f :put :key \"x\""

  /// The last event of each history is the wrong one.
  static let events: [(events: [String], expectedMessage: String)] = [
    (["0 :call :read nil"], "the type is :call"),
    (["0 :invoke :txn [[:r 1 nil]]"], "the function :txn is not supported"),
    (operation("read", "#{}") + ["0 :invoke :add 1"], "the function :add is not supported"),
    (["0 :invoke :enqueue 1"], "the function :enqueue is not supported"),
    (operation("read", "[1 2 3]"), "a register cannot store [1 2 3]"),
    (operation("read", "[1 2]"), "or a [key value] tuple in the invocation too"),
    (["0 :invoke :write four"], "a register cannot store four"),
    (["0 :invoke :cas [1 2 3]"], ":cas needs a pair"),
    (["0 :ok :read 1"], "a completion without an invocation"),
    (["0 :info :write 1"], "a completion without an invocation"),
    (["0 :invoke :read nil", "0 :invoke :read nil"], "invokes again before its operation from line 1"),
    (["0 :invoke :read nil", "0 :ok :write 1"], "completes :write but invoked :read"),
    (["0 :invoke :write 1", "0 :ok :write 2"], "completes with 2 but invoked with 1"),
    (["0 :invoke :cas [1 2]", "0 :fail :cas 2"], "completes with 2 but invoked with [1 2]"),
    (["0 :invoke :read [1 nil]", "0 :ok :read [2 5]"], "completes with [2 5] but invoked with [1 nil]"),
    (operation("write", "[1 2]") + ["0 :invoke :cas [1 2]"], "has no key, but line 1 has a [key value] tuple"),
    (operation("write", "1") + ["0 :invoke :get nil"], "cannot be checked together with the :write"),
  ]

  @Test("an invalid event is reported with its line", arguments: events, [Format.maps, .vector, .columns, .fileLog])
  func rejectsEvent(sample: (events: [String], expectedMessage: String), format: Format) throws {
    let error = try parseError(of: format.text(sample.events))
    #expect(error.line == sample.events.count && error.message.contains(sample.expectedMessage), "\(error)")
  }

  static let texts: [(text: String, line: Int, expectedMessage: String)] = [
    ("\n \n\r\n", 1, "the file is empty"),
    ("\n\nhello", 3, "history.edn, history.txt or jepsen.log, found \"hello\""),
    ("{\"@timestamp\":\"2026\"}", 1, "JSON is not supported"),
    ("INFO  jepsen.util - :nemesis\t:info\t:start\tnil", 1, "no client invokes"),
    ("0\t:invoke\t:read\tnil\n0\t:ok\t:read\t1,000", 2, "unexpected \",000\""),
    ("0\t:invoke\t:write\t1 000", 1, "unexpected \"000\""),
    ("[{:process :a :type :invoke :f :acquire}]", 1, ":acquire is not supported"),
    ("[{\(putFields) :value \"1\"}\n", 1, "no closing ]"),
    ("{:process \"1\" :type :invoke :f :read}", 1, "the process is \"1\""),
    ("[]\n[]", 2, "continues after the closing ]"),
    ("{\(putFields) :value \"1\"}\nhello", 2, "found hello"),
    ("{\(putFields) :value \"1\"} {}", 1, ":process is missing"),
    ("{:process 0 :type :invoke :f :write}", 1, ":value is missing"),
    ("{\(putFields)}", 1, "needs a string in :value"),
    ("{\(putFields) :value}", 1, "has no value"),
    ("{\(putFields) :value \"1\" #", 1, "expected a value after #"),
    ("{\(putFields) :value \"1\" :value \"2\"}", 1, ":value occurs twice"),
    ("{\(putFields) :value \"1", 1, "no closing quote"),
    ("{\(putFields) :value \"1\"", 1, "the closing } is missing"),
    ("{\(putFields) :value \"1\"]", 1, "this ] has no matching"),
    ("{\(putFields) :value \"\\x\"}", 1, "unknown escape"),
    ("{\(putFields) :value \"\\u+123\"}", 1, "four hexadecimal digits"),
    ("{\(putFields) :value \"\\uD83D\"}", 1, "unpaired surrogate"),
    ("{:process 0 :type :invoke :f :put :key x :value \"1\"}", 1, "needs a string in :key"),
    ("{\(putFields) :value \"1\"}\n{:process 0 :type :ok :f :put :key \"y\" :value \"1\"}", 2, "completes with \"y\""),
    ("{\(putFields) :value \"1\"}\n{:process 0 :type :ok :f :put :key \"x\" :value \"2\"}", 2, "completes with \"2\""),
  ]

  @Test("invalid syntax is reported with its line", arguments: texts)
  func rejectsText(text: String, line: Int, expectedMessage: String) throws {
    let error = try parseError(of: text)
    #expect(error.line == line && error.message.contains(expectedMessage), "\(error)")
    #expect(!error.message.contains("\n"))
  }

  @Test("deep nesting doesn't overflow the stack", arguments: ["[", "{", "#_", "#a "])
  func rejectsNesting(opening: String) throws {
    #expect(try parseError(of: "{:value " + String(repeating: opening, count: 100_000)).line == 1)
  }

  @Test(
    "a file that is not Unicode is rejected",
    arguments: [[0xFF, 0xFE, 0x00], [0x7B, 0xC3, 0x28], [0x7B, 0, 0x7D, 0]])
  func rejectsBytes(bytes: [UInt8]) throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "history-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(bytes).write(to: file)
    let error = try #require(throws: CommandError.self) { try Files.history(in: file.path) }
    #expect(error.message.hasSuffix("it is not Unicode text; save it as UTF-8"))
  }

  /// Skipping the last completion would leave the read pending and hide the violation.
  @Test("a damaged line never hides a violation", arguments: [Format.maps, .records, .columns] + Format.logs)
  func rejectsDamage(format: Format) throws {
    let start = format.text(["1 :invoke :read nil"] + operation("write", "1 | :timeout", as: "info"))
    let line = format.text(["1 :ok :read 2"]).dropLast()
    #expect(try checkHistory("\(start)\(line)\n").verdict == .notLinearizable)
    for length in 1..<line.count {
      #expect(try parseError(of: "\(start)\(line.prefix(length))\n").line == 4)
    }
    for length in 1...line.count - "\t:ok\t:read\t2".count {
      let verdict = try? checkHistory("\(start)\(line.dropFirst(length))\n").verdict
      #expect(verdict != .linearizable, "\(line.dropFirst(length))")
    }
    for joined in [start, start + format.text([":nemesis :info :stop nil"])] {
      #expect((try? checkHistory("\(joined.dropLast())\(line)\n").verdict) != .linearizable)
    }
  }

  @Test("a log file that contains several Jepsen runs is rejected")
  func rejectsSecondRun() throws {
    let run = "INFO  jepsen.core - Running test:\n" + Format.oldLog.text(operation("write", "1"))
    #expect(try parseError(of: run + run).message.contains("second run, from line 4"))
  }

  @Test("no fragment of a history crashes the reader", arguments: [Format.prettyList, .columns, .oldLog])
  func survivesFragments(format: Format) {
    let bytes = Array(format.text(operation("cas", #"[1 "\u00e9\né"] | #e {:a [\} #_ 1]}"#, as: "fail")).utf8)
    for start in bytes.indices {
      for end in stride(from: start, to: bytes.count, by: 3) {
        _ = try? RecordedHistory(String(decoding: bytes[start..<end], as: UTF8.self))
      }
    }
  }
}
