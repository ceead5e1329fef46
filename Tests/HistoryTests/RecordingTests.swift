import Linearizability
import Testing

@testable import history

@Suite("Recorded histories")
struct RecordingTests {
  /// A write times out and takes effect later, while a nemesis partitions the network. Then a client reads the value.
  private static func register(reading value: Int) -> String {
    [
      "0\t:invoke\t:write\t1", "0\t:ok\t:write\t1", ":nemesis\t:info\t:start\t\"Cut off {:n1 #{:n2}}\"",
      "1\t:invoke\t:write\t2", "1\t:info\t:write\t:timed-out", "2\t:invoke\t:cas\t[2 3]", "2\t:ok\t:cas\t[2 3]",
      "0\t:invoke\t:read\tnil", "0\t:ok\t:read\t\(value)",
    ].map { "INFO  jepsen.util - \($0)\n" }.joined()
  }

  /// Two concurrent appends to one key, and a put to another. Then a client reads the first key.
  private static func store(reading value: String) -> String {
    [
      (0, "invoke", "append", "x", "a"), (1, "invoke", "append", "x", "b"), (2, "invoke", "put", "y", "c"),
      (0, "ok", "append", "x", "a"), (2, "ok", "put", "y", "c"), (1, "ok", "append", "x", "b"),
      (2, "invoke", "get", "x", ""), (2, "ok", "get", "x", value),
    ].map { "{:process \($0), :type :\($1), :f :\($2), :key \"\($3)\", :value \"\($4)\"}\n" }.joined()
  }

  @Test(
    "a history of each format is judged correctly, in parts and as a whole",
    arguments: [
      (register(reading: 3), "linearizable"), (register(reading: 2), "not-linearizable"),
      (store(reading: "ba"), "linearizable"), (store(reading: "a"), "not-linearizable"),
    ])
  func judgesOwn(text: String, verdict: String) throws {
    try withFolder(of: ["history": text]) { folder in
      try expect(verdict, of: "\(folder)/history")
      var options = Options()
      options.whole = true
      #expect(Judgement(try Files.history(in: "\(folder)/history"), options).verdict.rawValue == verdict)
    }
  }

  @Test(
    "histories of real systems are judged correctly, in parts and as a whole",
    .enabled(if: Recordings.folder != nil, "RAFTLABS_HISTORIES is not set"))
  func judges() throws {
    let verdicts = try Recordings.verdicts(in: try #require(Recordings.folder))
    #expect(!verdicts.isEmpty)
    for (file, verdict) in verdicts { try expect(verdict, of: file) }
  }

  private func expect(_ verdict: String, of file: String) throws {
    let history = try Files.history(in: file)
    let judgement = Judgement(history, Options())
    #expect(judgement.verdict.rawValue == verdict, "\(file)")
    #expect((judgement.violation == nil) == (verdict == "linearizable"), "\(file)")
    #expect(isLinearizable(asWhole: history) == (verdict == "linearizable"), "\(file)")
  }

  /// Whether a history is linearizable whose parts are not looked at one by one. Nil if that is not known.
  private func isLinearizable(asWhole history: RecordedHistory) -> Bool? {
    func isLinearizable<Model>(_ history: History<Model>, by model: Model) -> Bool? {
      switch LinearizabilityChecker(model, isSplitting: false).check(history) {
      case .linearizable: true
      case .notLinearizable: false
      case .unknown: nil
      }
    }
    return switch history {
    case .register(let history): isLinearizable(history, by: RegisterModel())
    case .keyValue(let history): isLinearizable(history, by: KeyValueModel())
    }
  }
}
