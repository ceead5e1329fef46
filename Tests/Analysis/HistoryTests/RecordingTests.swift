import TestTraits
import Testing

@testable import history

/// Checks histories with known verdicts, including the test data of the linearizability checkers Porcupine and Knossos.
@Suite("Recorded histories", .deadline(minutes: 60))
struct RecordingTests {
  @Test(
    "concurrent appends may take effect in either order, but none may be lost",
    arguments: [("ba", "linearizable"), ("a", "not-linearizable")])
  func concurrentAppends(value: String, verdict: String) throws {
    let text = [
      (0, "invoke", "append", "x", "a"), (1, "invoke", "append", "x", "b"), (2, "invoke", "put", "y", "c"),
      (0, "ok", "append", "x", "a"), (2, "ok", "put", "y", "c"), (1, "ok", "append", "x", "b"),
      (2, "invoke", "get", "x", ""), (2, "ok", "get", "x", value),
    ].map { process, type, function, key, value in
      "{:process \(process), :type :\(type), :f :\(function), :key \"\(key)\", :value \"\(value)\"}\n"
    }.joined()
    try withFolder(of: ["history": text]) { try expect(verdict, of: "\($0)/history", with: [[], ["--whole"]]) }
  }

  @Test(
    "Porcupine's histories get their published verdicts, with and without --strict-cas",
    .enabled(if: Recordings.folder != nil, "RAFTLABS_HISTORIES is not set"))
  func porcupineHistories() throws {
    let verdicts = try Recordings.verdicts(in: try #require(Recordings.folder))
    #expect(!verdicts.isEmpty)
    for (file, verdict) in verdicts { try expect(verdict, of: file, with: [[], ["--strict-cas"], ["--whole"]]) }
  }

  @Test(
    "Knossos's histories get their published verdicts",
    .enabled(if: Recordings.knossos != nil, "RAFTLABS_HISTORIES has no knossos folder"),
    arguments: [("good", "linearizable"), ("bad", "not-linearizable")])
  func knossosHistories(subfolder: String, verdict: String) throws {
    let folder = try #require(Recordings.knossos)
    for file in try Files.named(by: ["\(folder)/\(subfolder)"]) { try expect(verdict, of: file, with: [[]]) }
  }

  /// Expects the same verdict with each list of command-line flags. `--whole` checks all keys together, and
  /// `--strict-cas` treats a failed compare-and-swap as proof that the register held another value.
  private func expect(_ verdict: String, of file: String, with flagSets: [[String]]) throws {
    let history = try Files.history(in: file)
    for flags in flagSets {
      let result = HistoryResult(history, try Options(parsing: [file] + flags))
      #expect(result.verdict.rawValue == verdict, "\(file) \(flags)")
      #expect((result.violation == nil) == (verdict == "linearizable"), "\(file) \(flags)")
    }
  }
}
