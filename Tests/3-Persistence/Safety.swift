import LabSuite
import SafetyScenarios
import Testing

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite.
///
/// A `CrashingRun` delivers events to a stub of a later lab's server that saves its state with the code under test. It
/// crashes copies of that server, and checks what they recover.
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
      for firstEvent in tracked(LaterLabEvent.allCases) {
        var run = try CrashingRun()
        for event in [.receiveCommands, .overwrite, .vote, .receiveConfigurations] as [LaterLabEvent] {
          try run.perform(event)
        }
        // Crash after each effect, and have the restarted server save more state.
        try run.perform(firstEvent, crashing: .everywhereAndContinuing)
        if firstEvent == .compactSome { try run.damageEveryByte() }
        // The leader then sends a heartbeat. The closure replaces the event's usual change of state, here with none.
        if firstEvent == .lead { try run.perform(.lead) { _ in } }

        var restartedRun = run
        try restartedRun.restart()
        for secondEvent in tracked(LaterLabEvent.allCases) {
          var withoutRestart = run
          try withoutRestart.perform(secondEvent, crashing: .everywhere)
          var withRestart = restartedRun
          try withRestart.perform(secondEvent)
        }
      }
      try replaceSnapshotsWithinTerm()
    }
  }

  /// Saves two snapshots in the same term, each followed by entries. Tries every pair of ways to get a snapshot, with
  /// and without a restart in between.
  private func replaceSnapshotsWithinTerm() throws {
    let snapshotActions: [(inout CrashingRun) throws -> Void] = [
      { try $0.perform(.compactSome) },
      { try $0.perform(.compactAll) },
      { try $0.perform(.install) { $0.installWithinTerm() } },
    ]
    for saveFirstSnapshot in snapshotActions {
      var sharedRun = try CrashingRun()
      for event in [LaterLabEvent.vote, .receiveCommands] { try sharedRun.perform(event) }
      try saveFirstSnapshot(&sharedRun)
      try sharedRun.perform(.receiveCommands)
      for shouldRestart in [false, true] {
        if shouldRestart { try sharedRun.restart() }
        for saveSecondSnapshot in snapshotActions {
          var run = sharedRun
          try saveSecondSnapshot(&run)
          for event in [LaterLabEvent.serveClient, .overwrite] { try run.perform(event) }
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

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("Figure 3"))
  func adversary() { lab.attack([3: 16, 5: 4, 1: 4]) }
}
