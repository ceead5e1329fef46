import Checkers
import KeyValue
import LessonPlaygrounds
import Playground
import Simulator
import TestTraits
import Testing
import Vocabulary

/// A playground checks that its clients' history
/// is linearizable. `read` is a linearizable read, and `peek` is a read that may be stale. `copy` duplicates a message,
/// and `lose` drops it.
@Suite("The playgrounds' history check", .deadline)
struct PlaygroundHistoryTests {
  /// Leaves S1 with a lease and the value "old", while S2 leads the others.
  private static let deposeS1 = """
    set reads lease;start all;fire S1 election;deliver all;put S1 old;run 120;isolate S1;fire S2 stickiness;\
    fire S3 stickiness;fire S2 election;deliver all
    """
  /// Sends a write of "new" to S2, after the client's first attempt at S1 is lost.
  private static let writeNewValue = "put S2 new;lose C1 S1;fire C1 retry"

  /// Runs commands that are separated by semicolons, and returns the calls that together violate linearizability, if
  /// any.
  private func violatingCalls(after script: String, lesson: Int = 8) throws -> [String]? {
    var playground = try LessonServers(lesson: lesson).playground(servers: 3)
    for command in script.split(separator: ";") { #expect(playground.execute(String(command)) == 1, "\(command)") }
    return playground.violation?.calls.filter(\.isInConflict).map(\.text)
  }

  @Test(
    "a stale read is reported, however its response arrives",
    arguments: ["deliver all", "run 20", "deliver C2 S1;copy S1 C2", "deliver C2 S1;crash S1;crash S2;crash S3;step"])
  func staleRead(ending: String) throws {
    let calls = try violatingCalls(after: "\(Self.deposeS1);\(Self.writeNewValue);deliver all;read S1;\(ending)")
    #expect(calls == [#"put a "new""#, #"get a → "old""#])
  }

  @Test("an old value is allowed if the read may be stale, or overlaps the write")
  func allowedReads() throws {
    #expect(
      try violatingCalls(after: "\(Self.deposeS1);\(Self.writeNewValue);deliver all;peek S1;deliver all") == nil)
    let commit = "deliver C1 S2;deliver S2 S3;deliver S3 S2;deliver S2 C1"
    #expect(try violatingCalls(after: "\(Self.deposeS1);read S1;\(Self.writeNewValue);\(commit);deliver all") == nil)
  }

  @Test("if the write is still pending, the violation includes the read that has seen it")
  func pendingWrite() throws {
    let commit = "deliver C1 S2;deliver S2 S3;deliver S3 S2;lose S2 C1"
    let calls = try violatingCalls(
      after: "\(Self.deposeS1);\(Self.writeNewValue);\(commit);read S2;deliver all;read S1;deliver all")
    #expect(calls == [#"put a "new" → ?"#, #"get a → "new""#, #"get a → "old""#])
  }

  @Test("lesson 6 checks its client's results")
  func unexplainedValue() {
    var playground = Playground<Lesson6Server>.ofLesson(servers: 1, seed: 1, trace: Trace(servers: 1))
    playground.execute("start all")
    // The test sends this write itself (`post`), so it is not in the history, so nothing explains a read that sees it.
    for call in [Request.Call.open, .command(StoreCommand.put("a", [1]).bytes, in: 2)] {
      playground.cluster.simulation.post(call, from: 2, to: 1)
      playground.execute("deliver all")
    }
    for command in ["get S1", "deliver all"] { playground.execute(command) }
    #expect(playground.violation?.property == .linearizability)
  }

  @Test("correct servers pass under random calls and faults", arguments: [6, 8, 10])
  func correctServers(lesson: Int) throws {
    for seed: UInt64 in 1...3 {
      var playground = try LessonServers(lesson: lesson).playground(servers: 3, seed: seed)
      var random = Random(seed: seed)
      playground.execute(lesson == 10 ? "bootstrap S1" : "start all")
      for value in 1...120 {
        let server = "S\(1 + random.below(3))"
        let client = "C\(1 + random.below(2))"
        let target = lesson == 10 ? "\(client) a" : server
        let commands = [
          "put \(target) \(value)", "append \(target) \(value)", "get \(target)", "read \(server)", "peek \(server)",
          "move C3 1 \(1 + random.below(2))", "crash \(server)", "start all", "isolate \(server)", "heal", "lose all",
          "copy all", "run 5", "run 300",
        ]
        playground.execute(commands[Int(random.below(UInt64(commands.count)))])
      }
      for command in ["heal", "start all", "run 3000"] { playground.execute(command) }
      #expect(playground.violation == nil, "seed \(seed)")
      #expect(playground.endedCalls > 10)
    }
  }
}

extension AnyPlayground {
  fileprivate var endedCalls: Int { cluster.simulation.clients.ended }
}
