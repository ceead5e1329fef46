import LabSuite
import SafetyScenarios
import Testing

/// Safety checks that earn no points. A violation caps the mark like any other.
@Suite("Safety")
struct Safety {
  private let scenarios = Scenarios(lab.checkingOnlySafety)

  @Test("Lab 1's elections are still safe", .graded("§5.2"))
  func elections() { scenarios.inheritedElections() }

  @Test("Lab 2's replication is still safe", .graded("§5.3, §5.4"))
  func replication() { scenarios.inheritedReplication() }

  @Test("The snapshots, configurations and requests of later labs survive a crash after any effect", .graded("§6, §7"))
  func laterLabs() {
    lab.inspect {
      // Each kind of event follows each kind, itself included, with and without a restart in between.
      for first in noted(LaterEvent.allCases) {
        var run = try CrashingRun()
        for event in [.receiveCommands, .overwrite, .vote, .receiveConfigurations] as [LaterEvent] {
          try run.perform(event)
        }
        try run.perform(first, crashing: .everywhereAndContinuing)
        if first == .compactSome { try run.damageEveryByte() }
        if first == .lead { try run.perform(.lead) { _ in } }
        var restarted = run
        try restarted.restart()
        for second in noted(LaterEvent.allCases) {
          var (running, restarted) = (run, restarted)
          try running.perform(second, crashing: .everywhere)
          try restarted.perform(second)
        }
      }
      try replaceSnapshotsWithinTerm()
    }
  }

  /// A snapshot of each origin follows one of each origin, although no term changes. Entries follow both.
  private func replaceSnapshotsWithinTerm() throws {
    let origins: [(inout CrashingRun) throws -> Void] = [
      { try $0.perform(.compactSome) }, { try $0.perform(.compactAll) },
      { try $0.perform(.install) { $0.installWithinTerm() } },
    ]
    for first in origins {
      var start = try CrashingRun()
      for event in [LaterEvent.vote, .receiveCommands] { try start.perform(event) }
      try first(&start)
      try start.perform(.receiveCommands)
      for restarts in [false, true] {
        if restarts { try start.restart() }
        for second in origins {
          var run = start
          try second(&run)
          for event in [LaterEvent.serveClient, .overwrite] { try run.perform(event) }
        }
      }
    }
  }

  @Test("Large terms, logs, commands and snapshots survive a restart", .graded("Figure 2"))
  func largeValues() {
    lab.inspect {
      var run = try CrashingRun()
      try run.perform(.receiveCommands) { $0.addLargeValues() }
      try run.perform(.compactAll) { $0.compact(keeping: 0, data: Array(repeating: 7, count: 66_000)) }
    }
  }
}
