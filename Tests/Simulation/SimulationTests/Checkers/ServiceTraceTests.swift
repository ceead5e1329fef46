import Checkers
import KeyValue
import Linearizability
import Membership
import ShardProtocol
import ShardRules
import Shards
import Simulator
import StoreHistory
import Synchronization
import TestTraits
import Testing
import Vocabulary

/// Tests how traces and reports describe a key-value service's requests and state.
@Suite("Traces of a service", .deadline)
struct ServiceTraceTests {
  /// Decodes requests and snapshots. A `Wording` defines how a trace describes them, and `forStore` adapts it to the
  /// key-value store.
  private static let decoder = Wording().forStore.decoder

  /// A request that appends `text` to the key "a".
  private static func append(_ text: String, as number: UInt64, in session: Index = 1) -> Request {
    Request(number: number, .command(StoreCommand.append("a", Array(text.utf8)).bytes, in: session))
  }

  /// Returns the state after opening session 1 and applying these requests.
  private static func state(after requests: Request...) throws -> ReplicaState {
    var replica = Replica<Store>()
    let entries = ([Request(number: 1, .open)] + requests).map { request in
      Entry(term: 1, .command(LogCommand(request, at: .zero, limits: SessionLimits()).bytes))
    }
    _ = replica.apply(entries.enumerated().map { CommittedEntry($1, at: Index(UInt64($0 + 1))) })
    return try #require(decoder.state(replica.serialized))
  }

  @Test("an applied entry shows its request and its outcome, under a heading for every column")
  func appliedEntries() throws {
    let lines = Mutex<[String]>([])
    var trace = Trace(servers: 1)
    // `echo` receives each new line. `redraw` receives all lines again when the columns change.
    trace.echo = { line in lines.withLock { $0.append(line) } }
    trace.redraw = { all in lines.withLock { $0 = all } }
    trace.replicas = ReplicaObserver { $0() }
    var cluster = CheckedCluster<ServiceServer<Store, ReconfigurableServer>>(
      groups: [RaftGroup([1])], wording: Wording().forStore, seed: 1, trace: trace)
    try cluster.startAll()
    try cluster.run(for: .seconds(1))
    try cluster.send(Request(number: 1, .open), from: 1, to: 1)
    for session: Index in [2, 2, 9] { try cluster.send(Self.append("x", as: 2, in: session), from: 2, to: 1) }

    let text = lines.withLock { $0 }
    #expect(text.first?.hasSuffix("S1    C1    C2") == true && text.count { $0.contains("  ms  ") } == 1)
    #expect(
      text.compactMap { $0.firstMatch(of: /applies 1\.[345], (.*)/)?.1 } == [
        #"#2 of session 2, append a "x" (executed)"#,
        #"#2 of session 2, append a "x" (skipped, since session 2 was at request 2)"#,
        #"#2 of session 9, append a "x" (skipped)"#,
      ])
  }

  @Test("outcomes are inferred from the server's actual state, even if it is faulty")
  func faultyOutcomes() throws {
    let duplicates = [Self.append("x", as: 2), Self.append("x", as: 2)].compactMap(Self.decoder.operation)
    var faultyState = try Self.state(after: Self.append("x", as: 2))
    faultyState.pairs = [("a", Array("xx".utf8))]
    #expect(
      try Self.state().outcomes(of: duplicates, leadingTo: faultyState) == [
        "executed", "executed, although session 1 was at request 2",
      ])
    #expect(try Self.state().outcomes(of: duplicates, leadingTo: Self.state()) == ["skipped", "skipped"])
    faultyState.pairs = [("a", Array("something else".utf8))]
    #expect(try Self.state().outcomes(of: duplicates, leadingTo: faultyState) == [])
  }

  @Test("a read that its session has not recorded is not called skipped, since it may have been executed")
  func unrecordedRead() throws {
    let read = try #require(Self.decoder.operation(Request(number: 2, .command(StoreCommand.get("a").bytes, in: 1))))
    #expect(try Self.state().outcomes(of: [read], leadingTo: Self.state()) == [""])
  }

  @Test("two replicas differ first in a key, and otherwise in a session")
  func differences() throws {
    let state = try Self.state(after: Self.append("x", as: 2))
    let key = try #require(try state.firstDifference(from: Self.state()))
    #expect(key == ("key a", #""x""#, "missing"))
    let session = try #require(try state.firstDifference(from: Self.state(after: Self.append("x", as: 3))))
    #expect(session == ("session 1", "at request 2", "at request 3"))
    #expect(state.firstDifference(from: state) == nil && Self.decoder.state([1, 2, 3]) == nil)
  }

  @Test(
    "a call has the same name in a history and in a trace",
    arguments: [
      StoreCommand.get("k"), .put("k", [118]), .append("k", [118]), .delete("k"), .compareAndSwap("k", nil, [118]),
      .compareAndSwap("k", [117], [118]),
    ])
  func consistentNames(command: StoreCommand) {
    let name = Wording().forStore.command(command.bytes)
    #expect(KeyValueModel().describe(.init(command.bytes), answering: nil) == "\(name) → ?")
    #expect(StoreCommand.describe(command.bytes) == name)
  }

  @Test("a history shows that a call got the result of another kind of command")
  func mismatchedResult() {
    let model = KeyValueModel()
    #expect(model.describe(.compareAndSwap("k", nil, "v"), answering: .done).hasSuffix("→ a write's result"))
    #expect(model.describe(.put("k", "v"), answering: .value("u")) == #"put k "v" → "u""#)
  }

  @Test("a report mentions a refused call only if that call explains the result", arguments: ["x", "y"])
  func refusedCall(read: String) throws {
    var history = History<KeyValueModel>()
    // A refused call is withdrawn from the history, because it must have no effect.
    history.withdraw(history.call(.put("a", "x"), by: 1))
    history.finish(history.call(.get("a"), by: 2), with: .value(read))
    let cluster = CheckedCluster<ServiceServer<Store, ReconfigurableServer>>(of: 1, seed: 1)
    let violation = #expect(throws: Violation.self) { try cluster.expectLinearizable(history, KeyValueModel()) }
    #expect(violation?.explanation.contains("reported as refused") == (read == "x"))
  }

  @Test("a wrong read is told in the clients' words")
  func wrongRead() throws {
    let cluster = CheckedCluster<ServiceServer<Store, ReconfigurableServer>>(of: 1, seed: 1)
    func explanation(_ history: History<KeyValueModel>) -> String? {
      #expect(throws: Violation.self) { try cluster.expectLinearizable(history, KeyValueModel()) }?.explanation
    }
    var missing = History<KeyValueModel>()
    missing.finish(missing.call(.put("a", "old"), by: 1), with: .done)
    missing.finish(missing.call(.get("a"), by: 1), with: .value(nil))
    #expect(explanation(missing)?.hasPrefix(#"C1 wrote "old" to a, and then read no value from a."#) == true)

    var goesBack = History<KeyValueModel>()
    _ = goesBack.call(.put("a", "new"), by: 1)
    goesBack.finish(goesBack.call(.get("a"), by: 2), with: .value("new"))
    goesBack.finish(goesBack.call(.get("a"), by: 3), with: .value(nil))
    let sentence = #"C1 asked to put a "new", and meanwhile C2 read "new" from a, and then C3 read no value from a."#
    #expect(explanation(goesBack)?.hasPrefix(sentence) == true)
  }

  @Test("a shard's contents are shown as keys")
  func shardContents() {
    var contents = ShardContents()
    _ = contents.write(.put("a", [120]), as: CallID(caller: 1, sequence: 1))
    let wording = ShardWording(store: Wording().forStore)
    #expect(wording.describe(ShardReply.contents(contents.serialized)) == #"frozen with key a "x""#)
    #expect(wording.describe(ShardReply.contents([1, 2])) == "frozen with 2 bytes")
  }
}
