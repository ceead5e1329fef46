import Linearizability
import TestTraits
import Testing

@testable import history

/// The fields of a parsed operation, with the logical times of its invocation and response.
private struct ParsedOperation<Model: SequentialModel>: Equatable {
  let client: Int
  let input: Model.Input
  let output: Model.Output?
  let invocation: Int
  let response: Int?

  static func all(of history: History<Model>) -> [Self] {
    history.operations.map {
      ParsedOperation(
        client: $0.client, input: $0.input, output: $0.output, invocation: $0.invocation, response: $0.response)
    }
  }
}

@Suite("Key-value histories", .deadline)
struct KeyValueTests {
  /// Parses a Jepsen history, given the contents of one map in EDN (Clojure's data notation) for each event.
  private func parse(_ lines: String...) throws -> History<KeyValueModel> {
    let text = lines.map { "{\($0)}\n" }.joined()
    guard case .keyValue(let history) = try RecordedHistory(text).workload else {
      throw LineError("expected a key-value history, but another workload was detected")
    }
    return history
  }

  @Test("map keys may appear in any order, and unknown keys are ignored")
  func readsMaps() throws {
    let history = try parse(
      #":process 0, :type :invoke, :f :append, :key "x", :value "1""#,
      #":index 7 :time 1.5 :value nil :key "x" :f :get :type :invoke :process 3 :from [1 {:a "b"}]"#,
      #":process 3, :type :ok, :f :get, :key "x", :value "1""#,
      #":process 0, :type :ok, :f :append, :key "x", :value "1""#)
    #expect(
      ParsedOperation.all(of: history) == [
        ParsedOperation(client: 0, input: .append("x", "1"), output: .done, invocation: 0, response: 3),
        ParsedOperation(client: 3, input: .get("x"), output: .value("1"), invocation: 1, response: 2),
      ])
  }

  @Test("escape sequences in strings are decoded")
  func readsEscapes() throws {
    let history = try parse(
      #":process 0 :type :invoke :f :put :key "a\"b\\c" :value "\n\t\r\b\f\u00e9\uD83D\uDE00é""#)
    let value = KeyValueModel.text(of: "\n\t\r\u{8}\u{C}é\u{1F600}é".utf8)
    #expect(history.operations.first?.input == .put("a\"b\\c", value))
  }

  @Test("strings are compared by bytes, and the report shows invisible differences")
  func comparesBytes() throws {
    let history = try parse(
      #":process 0 :type :invoke :f :put :key "é" :value "\u00e9""#,
      #":process 0 :type :ok :f :put :key "é" :value "é""#,
      #":process 0 :type :invoke :f :get :key "é" :value nil"#,
      #":process 0 :type :ok :f :get :key "é" :value "e\u0301""#)
    guard case .notLinearizable(let counterexample) = LinearizabilityChecker(KeyValueModel()).check(history) else {
      throw LineError("expected a violation")
    }
    #expect(counterexample.description.contains(#"get é → "e\u{0301}""#), "\(counterexample)")
    #expect(counterexample.description.contains(#"é is "é""#))
  }

  @Test("an empty string is equivalent to a missing key")
  func emptyStrings() throws {
    let history = try parse(
      #":process 0 :type :invoke :f :put :key "x" :value """#, #":process 0 :type :ok :f :put :key "x" :value """#,
      #":process 0 :type :invoke :f :append :key "x" :value """#,
      #":process 0 :type :ok :f :append :key "x" :value """#,
      #":process 0 :type :invoke :f :get :key "x" :value nil"#, #":process 0 :type :ok :f :get :key "x" :value """#)
    #expect(
      ParsedOperation.all(of: history) == [
        ParsedOperation(client: 0, input: .delete("x"), output: .done, invocation: 0, response: 1),
        ParsedOperation(client: 0, input: .append("x", ""), output: nil, invocation: 2, response: nil),
        ParsedOperation(client: 0, input: .get("x"), output: .value(nil), invocation: 3, response: 4),
      ])
  }
}
