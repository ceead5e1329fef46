import Checkers
import Foundation
import LeaderElection
import Simulator
import TestTraits
import Testing
import Vocabulary

/// The same seed gives the same run: twice in a process, in another process, in debug and in release, on every machine.
///
/// The digests below are the expected hashes of traces. After a deliberate change to runs or to the text of a trace,
/// `RAFTLABS_TELL=1 swift test --filter DeterminismTests` writes the new ones into this file.
@Suite("Determinism", .deadline)
struct DeterminismTests {
  private static let recorded: [UInt64: String] = [
    1: "99d7def4cbf5d0b6", 2: "5a641bcd5a0181e5", 3: "bf45d0eddef7a646",
  ]
  private static let isUpdating = ProcessInfo.processInfo.environment["RAFTLABS_TELL"] == "1"

  /// Runs five seconds with every kind of fault and two without, and returns the hash of the trace.
  private static func digest(seed: UInt64) throws -> String {
    var cluster = CheckedCluster<ElectingServer>(of: 5, seed: seed, trace: Trace(servers: 5))
    try cluster.startAll()
    var faults = FaultMix()
    faults.loss = 0.2
    faults.duplication = 0.2
    faults.delay = 0.1
    faults.disturbances = FaultMix.Disturbance.allCases
    try cluster.run(for: .seconds(5), under: faults)
    try cluster.heal()
    try cluster.run(for: .seconds(2))
    return cluster.trace?.digest.description ?? ""
  }

  @Test("runs match their recorded digests")
  func matchesRecordedDigests() throws {
    for (seed, recorded) in Self.recorded.sorted(by: <) {
      let digest = try Self.digest(seed: seed)
      if Self.isUpdating {
        let source = try String(contentsOfFile: #filePath, encoding: .utf8)
        try source.replacing(recorded, with: digest).write(toFile: #filePath, atomically: true, encoding: .utf8)
      } else {
        #expect(digest == recorded, "seed \(seed)")
      }
    }
  }

  @Test(
    "a seed produces the same run in another process", .exitTest,
    .disabled(if: isUpdating, "the digests are being rewritten"))
  func matchesInAnotherProcess() async {
    await #expect(processExitsWith: .success) {
      for seed in DeterminismTests.recorded.keys.sorted() {
        let digest = try DeterminismTests.digest(seed: seed)
        guard digest == DeterminismTests.recorded[seed] else { exit(1) }
      }
    }
  }

  @Test("the same seed produces the same run, and different seeds produce different runs")
  func isRepeatable() throws {
    let digests = try (10...29).map { try Self.digest(seed: $0) }
    #expect(Set(digests).count == 20)
    #expect(try digests == (10...29).map { try Self.digest(seed: $0) })
  }

  @Test("tracing does not change a run")
  func untraced() throws {
    var traced = CheckedCluster<ElectingServer>(of: 3, seed: 4, trace: Trace(servers: 3))
    var untraced = CheckedCluster<ElectingServer>(of: 3, seed: 4)
    try traced.startAll()
    try untraced.startAll()
    try traced.run(for: .seconds(3))
    try untraced.run(for: .seconds(3))
    #expect(traced.coverage == untraced.coverage)
    for id in traced.servers { #expect(traced.simulation.server(id) == untraced.simulation.server(id)) }
  }
}
