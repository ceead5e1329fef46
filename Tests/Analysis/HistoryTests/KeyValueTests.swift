import Linearizability
import TestTraits
import Testing

@testable import history

/// An operation as it stands in a history, in short.
private struct Line<Model: SequentialModel>: Equatable {
  let client: Int
  let input: Model.Input
  let output: Model.Output?
  let call: Int
  let end: Int?

  init(_ client: Int, _ input: Model.Input, _ output: Model.Output?, _ call: Int, _ end: Int?) {
    (self.client, self.input, self.output, self.call, self.end) = (client, input, output, call, end)
  }

  static func all(of history: History<Model>) -> [Self] {
    history.operations.map { Line($0.client, $0.input, $0.output, $0.invocation, $0.response) }
  }
}

@Suite("Key-value histories", .deadline)
struct KeyValueTests {
  private func history(_ lines: String...) throws -> History<KeyValueModel> {
    let text = lines.map { "{\($0)}\n" }.joined()
    guard case .keyValue(let history) = try RecordedHistory(Array(text.utf8)).workload else {
      throw LineError("expected a key-value history, but another workload was detected")
    }
    return history
  }

  @Test("map keys may appear in any order, and unknown keys are ignored")
  func reads() throws {
    let history = try history(
      #":process 0, :type :invoke, :f :append, :key "x", :value "1""#,
      #":index 7 :time 1.5 :value nil :key "x" :f :get :type :invoke :process 3 :from [1 {:a "b"}]"#,
      #":process 3, :type :ok, :f :get, :key "x", :value "1""#,
      #":process 0, :type :ok, :f :append, :key "x", :value "1""#)
    #expect(
      Line.all(of: history) == [
        Line(0, .append("x", "1"), .done, 0, 3), Line(3, .get("x"), .value("1"), 1, 2),
      ])
  }

  @Test("escape sequences in strings are decoded")
  func readsEscapes() throws {
    let history = try history(
      #":process 0 :type :invoke :f :put :key "a\"b\\c" :value "\n\t\r\b\f\u00e9\uD83D\uDE00é""#)
    let value = KeyValueModel.text(of: "\n\t\r\u{8}\u{C}é\u{1F600}é".utf8)
    #expect(history.operations.first?.input == .put("a\"b\\c", value))
  }

  @Test("strings are compared by bytes, and the report shows invisible differences")
  func comparesBytes() throws {
    let history = try history(
      #":process 0 :type :invoke :f :put :key "é" :value "\u00e9""#,
      #":process 0 :type :ok :f :put :key "é" :value "é""#,
      #":process 0 :type :invoke :f :get :key "é" :value nil"#,
      #":process 0 :type :ok :f :get :key "é" :value "e\u0301""#)
    guard case .notLinearizable(let found) = LinearizabilityChecker(KeyValueModel()).check(history) else {
      throw LineError("expected a violation")
    }
    #expect(found.description.contains(#"get é → "e\u{0301}""#), "\(found)")
    #expect(found.description.contains(#"é is "é""#))
  }

  @Test("an empty string is equivalent to a missing key")
  func readsNothing() throws {
    let history = try history(
      #":process 0 :type :invoke :f :put :key "x" :value """#, #":process 0 :type :ok :f :put :key "x" :value """#,
      #":process 0 :type :invoke :f :append :key "x" :value """#,
      #":process 0 :type :ok :f :append :key "x" :value """#,
      #":process 0 :type :invoke :f :get :key "x" :value nil"#, #":process 0 :type :ok :f :get :key "x" :value """#)
    #expect(
      Line.all(of: history) == [
        Line(0, .delete("x"), .done, 0, 1), Line(0, .append("x", ""), nil, 2, nil),
        Line(0, .get("x"), .value(nil), 3, 4),
      ])
  }
}
