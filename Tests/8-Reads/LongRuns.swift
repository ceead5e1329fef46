import Checkers
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Long simulations with random faults.
@Suite("Long runs")
struct LongRuns {
  /// The read methods, with names for the test report.
  enum Way: String, CaseIterable, CustomTestStringConvertible {
    case log, readIndex, lease
    var testDescription: String { rawValue }
    var settings: ReadSettings {
      switch self {
      case .log: ReadSettings(way: .log)
      case .readIndex: ReadSettings(way: .readIndex)
      case .lease: ReadSettings(way: .lease)
      }
    }
  }

  @Test("Reads and writes are linearizable under random faults", .graded("Thesis §6.4"), arguments: Way.allCases)
  func faults(way: Way) {
    let settings = Settings(snapshots: SnapshotSettings(interval: 1500, chunkSize: 128), reads: way.settings)
    for servers in [3, 5] {
      durableLab.examine(
        servers: servers, seeds: 8, settings: settings, covering: .crash, .restart, .completedCall, .retry
      ) { cluster in
        cluster.add((1...3).map { _ in SubmittedClient(of: cluster.servers, settings.service) })
        var faults = cluster.simulation.world.drawFaults()
        // Leases require bounded clock drift, so keep the clock rates within the 10 % that the settings allow.
        faults.disturbances.removeAll { $0 == .wrongClock }
        for id in cluster.servers {
          let rate = Double(cluster.simulation.world.random.number(in: 95...104)) / 100
          cluster.world { $0.setClockRate(rate, of: id) }
        }
        cluster.setPlan(mostlyReads(keys: 2))
        var number = 0
        try cluster.run(for: .seconds(3), under: faults) { cluster throws(Violation) in
          number += 1
          if number % 7 == 0, let leader = cluster.leader { try cluster.transferLeadership(to: nil, at: leader) }
        }
        try cluster.heal()
        cluster.setPlan(nil)
        try cluster.awaitEnd()
        try cluster.expectLinearizable()
      }
    }
  }
}
