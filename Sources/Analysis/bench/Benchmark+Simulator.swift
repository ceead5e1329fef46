import Checkers
import Console
import LeaderElection
import Simulator
import Vocabulary

extension Benchmark {
  /// All benchmarks, starting with the baseline.
  static let all: [Benchmark] =
    [
      .randomNumbers,
      .simulation(servers: 3), .simulation(servers: 5),
      .checkedCluster(servers: 3), .checkedCluster(servers: 5),
      .elections(servers: 5),
    ]
    + [1, 10, 100, 1000].flatMap {
      [
        replication(inFlight: $0), durableReplication(inFlight: $0), durableMembership(inFlight: $0),
        durableAvailability(inFlight: $0),
      ]
    }
    + [10_000, 1_000_000].flatMap {
      [replication(inFlight: 10, after: $0), durableReplication(inFlight: 10, after: $0)]
    }
    + [durableMembership(inFlight: 10, payload: 1 << 10), durableMembership(inFlight: 10, payload: 1 << 16)]
    + [10, 100, 1000].map { durableMembership(inFlight: $0, groupCommit: true) }
    + [service(clients: 1), service(clients: 60)] + ReadSettings.Mode.allCases.map { reads(by: $0) }
    + [.partitionedHistory, .unpartitionedHistory]

  /// The baseline and the benchmarks whose names contain the text, or all benchmarks if it is nil.
  static func all(named text: String?) throws -> [Benchmark] {
    guard let text else { return all }
    let chosen = all.dropFirst().filter { $0.name.contains(text) }
    guard !chosen.isEmpty else { throw CommandError.usage("no benchmark name contains \"\(text)\"") }
    return all.prefix(1) + chosen
  }

  /// The baseline: arithmetic whose speed does not depend on the Raft code.
  private static let randomNumbers = Benchmark(name: "baseline: random numbers", unit: "draws") {
    var random = Random(seed: 1)
    var sum: UInt64 = 0
    for _ in 0..<20_000_000 { sum &+= random.next() }
    return sum == 0 ? 0 : 20_000_000
  }

  /// Simulates a stable cluster that only exchanges heartbeats, without checking rules.
  private static func simulation(servers: Int) -> Benchmark {
    Benchmark(name: "simulation, \(servers) servers", unit: "events") {
      var simulation = Simulation<ElectingServer>(servers: servers, seed: 1)
      for id in simulation.world.servers { _ = try? simulation.boot(id) }
      while simulation.world.coverage.events < 1_000_000, simulation.step(until: .distantFuture) != nil {}
      return simulation.world.coverage.events
    }
  }

  /// Simulates the same cluster, and checks all rules.
  private static func checkedCluster(servers: Int) -> Benchmark {
    Benchmark(name: "checked cluster, \(servers) servers", unit: "events") {
      var cluster = CheckedCluster<ElectingServer>(of: servers, seed: 1)
      try? cluster.startAll()
      while cluster.coverage.events < 500_000 {
        guard (try? cluster.run(for: .seconds(600))) != nil else { break }
      }
      return cluster.coverage.events
    }
  }

  /// Simulates repeated elections by crashing each new leader.
  private static func elections(servers: Int) -> Benchmark {
    Benchmark(name: "elections, \(servers) servers", unit: "leaders") {
      var cluster = CheckedCluster<ElectingServer>(of: servers, seed: 1)
      try? cluster.startAll()
      for _ in 0..<2000 {
        guard let leader = try? cluster.awaitLeader() else { break }
        try? cluster.crash(leader)
        try? cluster.start(leader)
      }
      return cluster.coverage[.electedLeader]
    }
  }
}
