import Checkers
import Schedules
import Simulator
import SuiteProtocol
import Vocabulary

extension Scenario {
  /// Returns a scenario with another script, whose servers are all down. It has the clients and settings of `setup`.
  func continuing(from setup: Simulation<Server>, _ script: @escaping (inout CheckedCluster<Server>) throws -> Void)
    -> Scenario
  {
    var scenario = self
    scenario.absent = setup.world.servers
    scenario.script = { cluster in
      cluster.simulation.adoptSetup(of: setup)
      try script(&cluster)
    }
    return scenario
  }

  /// Returns a scenario that executes a schedule on this scenario's cluster.
  func following(_ schedule: Schedule, setup: Simulation<Server>) -> Scenario {
    continuing(from: setup) { [support] cluster in
      cluster.simulation.adoptClocks(of: setup)
      var runner = ScheduleRunner(cluster, requests: support.requests)
      runner.fullSchedule = schedule
      defer { cluster = runner.cluster }
      for command in schedule { try runner.execute(command) }
      try support.checkHistory?(runner.cluster)
    }
  }

  /// Returns a scenario that violates the same rule as a failing run in fewer events, and its violation. Returns nil if
  /// the run's schedule does not reproduce the violation. `isUsable` is called after each replay, and can reject it.
  func shrunk(_ run: Run, _ violation: Violation, isUsable: @escaping () -> Bool = { true }) -> (Scenario, Violation)? {
    // `moment` is the time of the offending event. A violation without one, such as a missed deadline, cannot be
    // shrunk.
    guard let moment = violation.moment else { return nil }
    let finalCheck = violation.property == .linearizability ? support.checkHistory : nil
    return OutputCapture.discard {
      let original = executeWithWatchdog(run, trace: Trace(schedulingServers: run.servers), isRepetition: true).cluster
      var newCluster = makeCluster(run, nil)
      newCluster.simulation.adoptSetup(of: original.simulation)
      newCluster.simulation.adoptClocks(of: original.simulation)
      let schedule = Shrinker.shrink(
        original.trace?.schedule.filter { $0.time <= moment } ?? [], violating: violation.unjudgedCheck,
        from: ScheduleRunner(newCluster, requests: support.requests), finalCheck: finalCheck
      ) { [test] replay in
        Watchdog.shared.watch(test, replay)
        return isUsable()
      }
      guard var shortened = schedule.map({ following($0, setup: original.simulation) }),
        case (let cluster, let found?) = shortened.executeWithWatchdog(run, trace: nil, isRepetition: true),
        found.check == violation.check
      else { return nil }
      shortened.shrinking = Shrinking(from: original.eventCount, to: cluster.eventCount)
      return (shortened, found)
    }
  }
}

/// What is needed to execute schedules on a lesson's servers.
package struct ScheduleSupport<Server: RaftServer>: Sendable {
  package let requests: RequestHandlers<Server>
  /// Checks that the clients' history is linearizable.
  var checkHistory: Shrinker<Server>.FinalCheck?
  var users: Users<Server>?
}

extension CheckedCluster {
  /// Returns a copy of the cluster with a different trace.
  package func tracing(_ trace: Trace?) -> CheckedCluster {
    var cluster = self
    cluster.setTrace(trace)
    return cluster
  }

  /// The number of events so far, including crashes.
  fileprivate var eventCount: Int { coverage.events + coverage[.crash] }
}
