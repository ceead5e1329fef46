import Foundation
import RaftTesting
import Synchronization
import TestTraits
import Testing

private let globalCounter = Atomic(0)

/// A reference type, which copies of a state share.
private final class SharedCounter: Sendable {
  let count = Atomic(0)
}

/// A lock service that is correct unless `Bug.injected` selects a mistake.
private struct Locks: ReplicatedStateMachine {
  enum Command: Codable { case acquire(String, by: String), release(String) }

  private struct Saved: Codable {
    var holders: [String: String]
    var waiters: Set<String>
    var grants: Int
  }

  var holders: [String: String] = [:]
  var waiters: Set<String> = []
  var grants = Bug.injected == .randomInitialState ? Int.random(in: 1...1_000_000) : 0
  /// A cache that snapshots rightly omit.
  private var cachedCount: Int?
  private let sharedCounter = SharedCounter()

  init() {}

  mutating func apply(_ command: Command, at position: Int) -> Int? {
    switch command {
    case .acquire(let lock, let owner):
      guard holders[lock] == nil else {
        waiters.insert(owner)
        return cachedCount ?? holders.count
      }
      holders[lock] = Bug.injected == .wrongValue ? "nobody" : owner
      grants += 1
      cachedCount = holders.count
      if Bug.injected == .sharedState { sharedCounter.count.add(1, ordering: .relaxed) }
      return token
    case .release(let lock):
      let nextHolder = Bug.injected == .hashOrder ? waiters.first : waiters.min()
      holders[lock] = nextHolder.flatMap { waiters.remove($0) }
      cachedCount = nil
      return nil
    }
  }

  /// The number that a successful `acquire` returns: normally, how many locks have been granted.
  private var token: Int {
    switch Bug.injected {
    case .randomToken: .random(in: 0...999)
    case .clock: Int(Date().timeIntervalSinceReferenceDate * 1e9)
    case .globalCounter: globalCounter.add(1, ordering: .relaxed).newValue
    default: grants
    }
  }

  func answer(_ lock: String) -> String? {
    switch Bug.injected {
    case .constantAnswer: nil
    case .randomAnswer: UUID().uuidString
    default: holders[lock]
    }
  }

  func snapshot() throws -> [UInt8] {
    if Bug.injected == .unwritableSnapshot, grants > 2 { throw CancellationError() }
    let grants = Bug.injected == .omittedFromSnapshot ? 0 : grants + sharedCounter.count.load(ordering: .relaxed)
    let saved = Saved(holders: holders, waiters: waiters, grants: grants)
    return try Bug.injected == .unsortedSnapshot ? Array(JSONEncoder().encode(saved)) : CanonicalJSON.encode(saved)
  }

  init(snapshot: [UInt8]) throws {
    let saved: Saved = try CanonicalJSON.decode(Bug.injected == .unreadableSnapshot ? Array("{}".utf8) : snapshot)
    holders = Bug.injected == .forgottenOnRestore ? [:] : saved.holders
    waiters = saved.waiters
    grants = saved.grants
  }

  @discardableResult
  static func runSimulation(seeds: ClosedRange<UInt64> = 1...3) throws(SimulationFailure) -> SimulationReport {
    try simulate(seeds: seeds) { _, random in
      let lock = "lock\(random.next() % 3)"
      return random.next() % 3 == 0 ? .release(lock) : .acquire(lock, by: "C\(random.next() % 5)")
    } queries: { _, random in
      "lock\(random.next() % 3)"
    } postcondition: { _, _, locks in
      !locks.holders.values.contains("nobody")
    }
  }
}

@Suite("Simulating a typed state machine", .deadline)
struct SimulateTests {
  @Test("a correct state machine passes under faults, and the seed determines the run")
  func correct() throws {
    let report = try Locks.runSimulation()
    #expect(report.calls == 600)
    #expect(report.crashes > 3 && report.leaders > 6 && report.installedSnapshots > 3)
    #expect(try Locks.runSimulation(seeds: 2...2) == Locks.runSimulation(seeds: 2...2))
  }

  @Test(
    "a failure names the mistake, shows the difference, and gives the seed",
    arguments: [
      (Bug.randomToken, SimulationFailure.Kind.nondeterminism, "result, replica 2: "),
      (.clock, .nondeterminism, "disagree on the result of call"),
      (.globalCounter, .nondeterminism, ".acquire(\"lock"),
      (.hashOrder, .nondeterminism, "holders, replica 2: [\"lock"),
      (.randomInitialState, .nondeterminism, "differ after `init()`"),
      (.randomAnswer, .nondeterminism, "disagree on the result"),
      (.forgottenOnRestore, .snapshot, "holders, restored:"),
      (.omittedFromSnapshot, .snapshot, "grants, restored:"),
      (.unsortedSnapshot, .snapshot, "snapshot, replica 2: {"),
      (.unreadableSnapshot, .snapshot, "the property \"holders\" is missing"),
      (.unwritableSnapshot, .snapshot, "cannot be encoded"),
      (.sharedState, .snapshot, "An earlier copy of the state changed"),
      (.constantAnswer, .query, "No command affected any query"),
      (.wrongValue, .postcondition, "\"nobody\""),
    ])
  func injected(bug: Bug, kind: SimulationFailure.Kind, phrase: String) throws {
    let failure = try #require(throws: SimulationFailure.self) {
      try Bug.$injected.withValue(bug) { try Locks.runSimulation() }
    }
    // `RAFTLABS_TELL` makes tests emit their generated output: here the message, so that its wording can be reviewed.
    if ProcessInfo.processInfo.environment["RAFTLABS_TELL"] != nil { print("\(bug): \(failure)\n") }
    #expect(failure.kind == kind)
    #expect(failure.description.contains(phrase))
    #expect(failure.description.hasSuffix("pass `seeds: 1...1`."))
    #expect(!failure.description.contains("AppendEntries"))
  }

  @Test("a growing state, missing queries, constant answers and NaN are not mistakes")
  func unusualButCorrect() throws {
    struct Samples: ReplicatedStateMachine, Codable {
      var values: [Double] = []

      mutating func apply(_ value: Double, at position: Int) -> Bool {
        values.append(value)
        return true
      }
    }
    try Samples.simulate(seeds: 1...1) { _, random in Bool.random(using: &random) ? .nan : Double(random.next()) }
    try Bug.$injected.withValue(.constantAnswer) {
      _ = try Locks.simulate(
        seeds: 1...1, commands: { _, _ in .release("a") }, queries: { _, _ in "a" }, queriesAreConstant: true)
    }
  }

  @Test("a long state is shown by the path to its difference, and Foundation's values are readable")
  func readableDifference() {
    struct Ledger: ReplicatedStateMachine, Codable {
      struct Entry: Codable {
        var amount = Decimal(string: "12.34")
        var tag = Data([1, 2])
      }
      var entries = Dictionary(uniqueKeysWithValues: (1...20).map { ("account \($0)", Entry()) })

      mutating func apply(_ name: String, at position: Int) -> Bool {
        entries[name]?.tag += withUnsafeBytes(of: UUID().uuid, Array.init)
        return true
      }
    }
    let failure = #expect(throws: SimulationFailure.self) { try Ledger.simulate { _, _ in "account 7" } }
    let expected = #"entries["account 7"], replica 2: Entry(amount: 12.34, tag: Data([1, 2, "#
    #expect(failure?.description.contains(expected) == true)
  }

  /// Its `Job` omits `priority` from its encoding, so a receiver decodes a different value than was sent.
  private struct Queue: ReplicatedStateMachine, Codable {
    struct Job: Codable {
      enum CodingKeys: CodingKey { case id }
      var id = 0
      var priority = 0
    }
    var total = 0

    mutating func apply(_ job: Job, at position: Int) -> Job {
      total += job.id + job.priority
      return Job(id: job.priority, priority: 9)
    }

    func answer(_ job: Job) -> Int { total * job.priority }
  }

  @Test("commands, results and queries are used as their receivers decode them")
  func lossy() throws {
    func run(withQueries: Bool = false, _ check: (Queue.Job) -> Bool) throws(SimulationFailure) {
      let job = { (_: Queue, _: inout SeededRandom) in Queue.Job(id: 1, priority: 5) }
      try Queue.simulate(
        seeds: 1...1, calls: 20, commands: job, queries: withQueries ? job : nil,
        postcondition: { _, result, _ in check(result) })
    }
    let failure = #expect(throws: SimulationFailure.self) { try run { $0.id == 5 } }
    #expect(failure?.description.contains("command, generated: Job(id: 1, priority: 5)") == true)

    let postconditionFailure = #expect(throws: SimulationFailure.self) { try run { $0.priority == 9 } }
    #expect(postconditionFailure?.kind == .postcondition)

    let queryFailure = #expect(throws: SimulationFailure.self) { try run(withQueries: true) { _ in true } }
    #expect(queryFailure?.kind == .query)
    try run { $0.id == 0 && $0.priority == 0 }
  }

  @Test("a Decimal NaN is accepted in a state and a result, but not in a command")
  func decimalNaN() throws {
    struct Price: ReplicatedStateMachine, Codable {
      var price = Decimal(0)

      mutating func apply(_ units: Decimal, at position: Int) -> Decimal {
        price = 10 / units
        return price
      }
    }
    try Price.simulate(seeds: 1...1, calls: 40) { _, random in Decimal(random.next() % 4) }
    let failure = #expect(throws: SimulationFailure.self) { try Price.simulate { _, _ in .nan } }
    // `.workload` blames the generated calls.
    #expect(failure?.kind == .workload)
  }

  @Test("a run without calls does not pass")
  func empty() {
    let failure = #expect(throws: SimulationFailure.self) { try Locks.simulate(calls: 0) { _, _ in .release("a") } }
    #expect(failure?.kind == .workload)
  }
}
