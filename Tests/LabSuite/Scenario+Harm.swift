import Checkers
import Schedules
import Simulator
import SuiteProtocol
import Vocabulary

/// What became of a *lead*: a step that broke a rule in an honest run.
enum Inquiry<Server: RaftServer> {
  /// This scenario ends in harm.
  case harm(Scenario<Server>, Violation)
  /// No harm was found. `stall` is set if the rest of the test's scenario did not finish its work.
  case none(stall: Violation?)
}

/// The search for harm.
extension Scenario {
  /// Continues a run past its lead: first with the rest of the scenario, and then with an adversary.
  ///
  /// - Parameters:
  ///   - budget: the number of events for the adversary.
  ///   - trace: creates the trace of each run that the servers may crash in.
  func inquire(into lead: Violation, in run: Run, budget: Int, trace: (Scenario) -> Trace?) -> Inquiry<Server> {
    let rest = enforcing(.onlyHarm)
    let ending = rest.execute(run, trace: trace(rest)).result.violation
    if let ending, ending.capsMark { return .harm(rest, ending) }
    let stall = ending?.category == .progress ? ending : nil
    guard budget > 0, lead.category == .rule else { return .none(stall: stall) }

    let original = execute(run, trace: Trace(schedulingServers: run.servers)).result.cluster
    // Events bound the time of an attack only if they are small. A slow attack would count as a hang.
    let snapshots = original.servers.map { original.simulation.world.stateMachine(of: $0).snapshot.count }
    guard snapshots.allSatisfy({ $0 < 1 << 16 }), original.coverage.bytes < 1 << 21 else { return .none(stall: stall) }
    let schedule = original.trace?.schedule ?? []
    var random = Random(seed: test.utf8.reduce(UInt64(schedule.count)) { $0 &* 31 &+ UInt64($1) })
    var remaining = budget
    while remaining > 0 {
      // A third of the attacks start afresh, because the state of the lead may be a dead end, or too far in.
      let start = random.chance(1 / 3) || schedule.count > 1_000 ? [] : schedule
      let attack = rest.attacking(after: start, setup: original.simulation, seed: random.next())
      let (cluster, violation) = attack.execute(run, trace: trace(attack)).result
      if let violation, violation.capsMark { return .harm(attack, violation) }
      remaining -= max(50, cluster.coverage.events)
    }
    return .none(stall: stall)
  }

  /// Returns a scenario that executes a schedule, and then leaves the cluster to an adversary.
  private func attacking(after schedule: Schedule, setup: Simulation<Server>, seed: UInt64) -> Scenario {
    continuing(from: setup) { [support] cluster in
      support.users?.join(&cluster)
      try cluster.attack(after: schedule, support, seed: seed)
    }
  }
}

extension CheckedCluster {
  /// Executes a schedule, and continues it with an adversary. The lesson's users must have joined.
  mutating func attack(after schedule: Schedule = [], _ support: ScheduleSupport<Server>, seed: UInt64) throws {
    var runner = ScheduleRunner(self, requests: support.requests)
    do {
      defer { self = runner.cluster }
      for command in schedule { try runner.execute(command) }
    }
    var adversary = Adversary(continuing: runner, users: support.users, seed: seed)
    defer { self = adversary.runner.cluster }
    try adversary.attack()
  }
}
