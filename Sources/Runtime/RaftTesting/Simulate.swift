// The RaftTesting module tests a service's state machine in the simulator, with one call to `simulate`.
//
// For each seed, it generates a list of calls. `ReplicaChecks` executes them on copies of the state machine without a
// cluster, so that a failure names the state machine's own mistake. `ClusterRun` then sends them to three servers
// under faults, and checks the results against a sequential replay. Both work on the lessons' byte-level protocol, to
// which `TypedMachine` adapts a `ReplicatedStateMachine`.
//
// Start with this file, then read ReplicaChecks.swift.

import Cluster
@_exported import RaftCluster
import Reads
import Simulator

extension ReplicatedStateMachine {
  /// Tests the state machine with generated calls, on simulated servers that crash and lose messages.
  ///
  /// It checks that the state machine is deterministic, that its snapshots are complete, and that all results are
  /// linearizable. The state machine is its own model, so only `postcondition` can tell whether its logic is right.
  ///
  /// - Parameters:
  ///   - calls: the number of commands and queries per seed.
  ///   - commands: generates a command for a state. Concurrent clients reorder the commands, so `apply` must handle any
  ///     command in any state.
  ///   - queries: generates a query for a state. `answer` must likewise handle any query in any state.
  ///   - queriesAreConstant: set it if no command should change any answer. Otherwise that counts as a wrong `answer`.
  ///   - postcondition: returns whether the result of a command and the state after it are correct. It receives the
  ///     command as a server decodes it, and the result as a client decodes it.
  /// - Throws: `SimulationFailure` for the first mistake.
  @discardableResult
  public static func simulate(
    seeds: ClosedRange<UInt64> = 1...10, calls: Int = 200, commands: (Self, inout SeededRandom) -> Command,
    queries: ((Self, inout SeededRandom) -> Query)? = nil, queriesAreConstant: Bool = false,
    postcondition: (Command, Output, Self) -> Bool = { _, _, _ in true }
  ) throws(SimulationFailure) -> SimulationReport {
    var report = SimulationReport()
    var workload = TypedWorkload<Self>()
    for seed in seeds {
      try SimulationFailure.attribute(to: seed) { () throws(CheckFailure) in
        let list = try workload.generate(calls, seed: seed, commands, queries, postcondition)
        try report.add(list, using: workload.formatter, seed: seed)
      }
    }
    try SimulationFailure.attribute(to: seeds.lowerBound) { () throws(CheckFailure) in
      if !queriesAreConstant { try workload.checkThatAnswersChange() }
    }
    return report
  }
}

extension ReadableMachine {
  /// Tests a byte-level state machine like `ReplicatedStateMachine.simulate`. It also checks that `read` agrees with
  /// `apply`, and that batching does not change a result.
  ///
  /// - Parameter commands: generates a command for a state, which may be read-only.
  /// - Throws: `SimulationFailure` for the first mistake.
  @discardableResult
  public static func simulate(
    seeds: ClosedRange<UInt64> = 1...10, calls: Int = 200, commands: (Self, inout SeededRandom) -> [UInt8]
  ) throws(SimulationFailure) -> SimulationReport {
    var report = SimulationReport()
    for seed in seeds {
      var machine = Self()
      var random = SeededRandom(seed: seed)
      var list: [[UInt8]] = []
      for _ in 0..<max(0, calls) where machine.fatalErrorMessage == nil {
        let command = commands(machine, &random)
        guard machine.validationError(for: command) == nil else { continue }
        _ = machine.apply([command])
        list.append(command)
      }
      try SimulationFailure.attribute(to: seed) { () throws(CheckFailure) in
        try report.add(list, using: MachineFormatter<Self>(), seed: seed)
      }
    }
    return report
  }
}

/// The random numbers for generating calls, as in `Int.random(in: 1...9, using: &random)`. The seed determines them.
public struct SeededRandom: RandomNumberGenerator, Sendable {
  private var random: Random

  init(seed: UInt64) { random = Random(seed: seed) }

  /// Returns the next 64 random bits.
  public mutating func next() -> UInt64 { random.next() }
}

/// What a successful simulation exercised, summed over its seeds.
public struct SimulationReport: Hashable, Sendable {
  /// The number of commands and queries that the cluster completed.
  public private(set) var calls = 0
  /// The number of times that a server crashed.
  public private(set) var crashes = 0
  /// The number of leaders that were elected.
  public private(set) var leaders = 0
  /// The number of snapshots that a server received from its leader.
  public private(set) var installedSnapshots = 0

  /// Runs all checks on one seed's calls.
  fileprivate mutating func add<Machine>(_ list: [[UInt8]], using formatter: MachineFormatter<Machine>, seed: UInt64)
    throws(CheckFailure)
  {
    guard !list.isEmpty else { throw CheckFailure(.workload, "No valid call was generated, so nothing was tested.") }
    if let size = list.map(\.count).max(), case let limit = ClusterClient.maxCommandSize, size > limit {
      throw CheckFailure(.workload, "A command cannot be sent: it has \(size) bytes, but the limit is \(limit).")
    }
    try ReplicaChecks(formatter).check(list)
    var run = ClusterRun(formatter, seed: seed)
    let coverage = try run.check(list)
    calls += coverage[.completedCall]
    crashes += coverage[.crash]
    leaders += coverage[.electedLeader]
    installedSnapshots += coverage[.installedSnapshot]
  }
}
