import Checkers
import Holes
import Schedules
import Simulator
import SuiteProtocol
import Vocabulary

/// A test's scenario and the setup of the cluster that it runs on.
struct Scenario<Server: RaftServer> {
  let test: String
  /// The servers that are not started before the script runs.
  var absent: ServerSet
  /// Creates the cluster for a run, with all servers down.
  var makeCluster: (Run, Trace?) -> CheckedCluster<Server>
  /// The scenario's steps.
  var script: (inout CheckedCluster<Server>) throws -> Void
  var support = ScheduleSupport<Server>(requests: RequestHandlers())
  /// Set if the scenario is the shrunk version of another one.
  var shrinking: Shrinking?

  /// The result of a run.
  typealias RunResult = (cluster: CheckedCluster<Server>, violation: Violation?)

  /// Returns the same scenario on a cluster that enforces other conventions.
  func enforcing(_ conventions: Conventions) -> Scenario {
    var scenario = self
    scenario.makeCluster = { run, trace in
      var cluster = makeCluster(run, trace)
      cluster.conventions = conventions
      return cluster
    }
    return scenario
  }

  /// Runs the scenario to its end or its first violation. Also returns the output of the code under test.
  func execute(_ run: Run, trace: Trace?, isRepetition: Bool = false) -> (result: RunResult, printed: String) {
    EventStream.write(.run(run), of: test)
    var trace = trace
    if trace?.observer == nil { trace?.observer = { _ in OutputCapture.takeLines() } }
    return OutputCapture.collect { executeWithWatchdog(run, trace: trace, isRepetition: isRepetition) }
  }

  /// Returns whether a run breaks a rule or crashes when no convention is enforced.
  func isSuspectWithoutConventions(_ run: Run) -> Bool {
    enforcing(.ignored).execute(run, trace: nil).result.violation.map { $0.category == .rule || $0.capsMark } ?? false
  }

  /// Runs the scenario with tracing for the interactive player, optionally stopping after `end` events.
  func record(of run: Run, until end: Int? = nil) -> RunResult {
    let result = OutputCapture.discard {
      executeWithWatchdog(run, trace: Trace(servers: run.servers), isRepetition: true, until: end)
    }
    return (result.cluster, result.violation?.reported(after: Holes.reached))
  }

  /// Starts the servers and runs the script within the time limit, optionally stopping after `end` events.
  func executeWithWatchdog(_ run: Run, trace: Trace?, isRepetition: Bool, until end: Int? = nil) -> RunResult {
    // A run that has finished once is no hang, however much its trace slows it down.
    Watchdog.shared.watch(test, times: isRepetition && trace != nil ? 10 : 1) {
      var trace = trace
      trace?.labels = TestLabels()
      // Reading a state machine for the trace does not count as reaching a hole.
      if !TestedCode.isRemote { trace?.replicas = ReplicaObserver { Holes.ignoring($0) } }
      var cluster = makeCluster(run, trace)
      cluster.end = end
      cluster.world { world in
        world.observeScriptedInput = InputRecorder.record
        world.observeHandler = TrapGuard.current?.observeHandler
      }
      var failure: (violation: Violation, isHarm: Bool)?
      let input = InputRecorder(test: test)
      let processFailure = TestedCode.execute(isRepetition: isRepetition) {
        failure = input.run { firstFailure(in: &cluster) }
      }
      failure = processFailure.map { ($0, false) } ?? failure
      let finalViolation = failure.map { $0.judged(in: cluster, input: input, isHarm: $1) }
      cluster.world { $0.trace?.addOutput(before: nil) }
      trace?.didEnd?()
      if let finalViolation { cluster.trace?.recording?.fail(with: finalViolation.reported(after: Holes.reached)) }
      return (cluster, finalViolation)
    }
  }

  /// Runs the script. Harm takes precedence over whatever ended it, and is found only by the harness's own checks.
  private func firstFailure(in cluster: inout CheckedCluster<Server>) -> (violation: Violation, isHarm: Bool)? {
    var violation: Violation?
    do {
      try cluster.startAll(except: absent)
      try throwingFailedExpectations { try script(&cluster) }
    } catch {
      violation = Violation(error)
    }
    let isPaused = cluster.end.map { cluster.coverage.events >= $0 } ?? false
    if cluster.conventions == .onlyHarm {
      if let harm = cluster.harm ?? (isPaused ? nil : wrongResult(in: &cluster)) { return (harm, true) }
    } else if violation?.category == .progress, !isPaused, Holes.reached.isEmpty, InputRecorder.isHonest {
      // A script checks the history when its calls have ended, so one call's stall could hide another's wrong result.
      var copy = cluster.tracing(nil)
      violation = wrongResult(in: &copy) ?? violation
    }
    return violation.map { ($0, false) }
  }

  /// Checks the clients' history, once the responses that are under way have arrived.
  private func wrongResult(in cluster: inout CheckedCluster<Server>) -> Violation? {
    guard let checkHistory = support.checkHistory, cluster.hasGoodClocks else { return nil }
    do {
      for envelope in cluster.simulation.world.inFlightOfClients {
        guard case .response = envelope.content else { continue }
        cluster.world { $0.withhold(envelope) }
        try cluster.deliver(envelope)
      }
      try checkHistory(cluster)
      return nil
    } catch {
      var violation = Violation(error)
      // A check that names no call shows the harm with the latest result.
      if violation.moment == nil,
        let call = cluster.simulation.clients.calls.max(by: { $0.end ?? .start < $1.end ?? .start })
      {
        violation.moment = call.end
        violation.client = call.client
      }
      return violation.category == .safety ? violation : nil
    }
  }

  /// Repeats a passing run, and returns a determinism violation if it behaves differently.
  func checkDeterminism(of run: Run, as fingerprint: String) -> Violation? {
    let (cluster, violation) = execute(run, trace: nil, isRepetition: true).result
    guard violation != nil || cluster.fingerprint != fingerprint else { return nil }
    let difference = violation.map { "it failed: \($0.explanation)" } ?? "the servers behaved differently."
    return Violation(
      .progress(.determinism), "The run passed. Expected the same behavior when the run was repeated, but \(difference)"
    )
  }
}

extension CheckedCluster {
  /// Whether the clocks have drifted no more than the leases allow. Otherwise, a correct server may serve a stale read.
  fileprivate var hasGoodClocks: Bool {
    let (reads, rates) = (simulation.settings.reads, simulation.world.clockRates)
    return reads.mode != .lease || 100 * rates.lowerBound >= Double(100 - reads.clockDrift) * rates.upperBound
  }

  /// A one-line fingerprint of the run. Identical runs have the same fingerprint, and different runs almost never do.
  var fingerprint: String {
    var random = simulation.world.random
    let servers = simulation.world.servers.map {
      simulation.status($0).map { "\($0.term) \($0.last) \($0.commitIndex)" } ?? "down"
    }
    return "\(simulation.world.now) \(random.next()) \(coverage.events) \(coverage.bytes) \(servers)"
  }
}

extension Violation {
  /// Converts any error to a violation.
  package init(_ error: any Error) {
    let summary = error is BootFailure ? "A server failed to start" : "Unexpected error"
    self = error as? Violation ?? Violation(.progress(.recovery), "\(summary): \(error)")
  }
}
