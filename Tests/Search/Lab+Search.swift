// The Search module holds the predefined searches, or presets, of the model checker `lab search`, with one suite per
// lesson and one test per preset. They earn no points. A plain `swift test` runs them with a small limit on the number
// of states.

import AuditRules
import Checkers
import LabSuite
import ScheduleSearch
import Schedules
import Simulator
import SuiteProtocol
import Testing
import Vocabulary

extension Lab {
  typealias Setup = (inout CheckedCluster<Server>) throws -> Void

  /// Explores all schedules within the bounds, and fails the test if one violates a rule.
  ///
  /// - Parameter scenario: brings the cluster into the initial state, with all servers running.
  func search(
    _ bounds: SearchBounds, servers: Int = 3, voters: ServerSet? = nil, settings: Settings = .oneEntryPerMessage,
    at location: SourceLocation = #_sourceLocation,
    from scenario: Setup? = nil
  ) {
    let test = Test.current?.shortName ?? "?"
    let options = SuiteOptions.current
    let replicatesLog = Server.self is any ReplicatedLog.Type
    var bounds = bounds
    // Plain `swift test` runs only the start of the search. An interactive replay (`player`) must repeat all of it, to
    // reach the same violation.
    let isSample = !EventStream.isEnabled && options.player == nil
    bounds.maxStates = options.maxStates ?? (isSample ? 50_000 : bounds.maxStates)
    bounds.faults = options.maxFaults ?? bounds.faults
    var newCluster = CheckedCluster<Server>(of: servers, voters: voters, settings: settings, seed: 1)
    newCluster.conventions = conventions
    if let audit { newCluster.startAudit(audit) }
    // Such a search checks only for two leaders in a term and for lost entries, so a leader that commits an entry from
    // an earlier term (§5.4.2) must not end it.
    if !bounds.checksTransitions { newCluster.tolerateOldTermCommits() }
    EventStream.write(.run(Run(servers: servers, seed: 1)), of: test)

    let setupResult = Result {
      try OutputCapture.discard { try Watchdog.shared.watch(test) { try makeRunner(newCluster, scenario) } }
    }
    guard case .success(let initialRunner) = setupResult else {
      // Run the scenario as a normal test, which reports why it fails.
      return examine(servers: servers, voters: voters, settings: settings, at: location) { cluster in
        try scenario?(&cluster)
        throw Violation(
          .progress(.determinism), "The search's initial scenario failed, but it passed when it was repeated.")
      }
    }
    // Without a no-op, logs grow only by commands. Figure 8 needs two that differ.
    if replicatesLog, OutputCapture.discard({ Watchdog.shared.watch(test) { omitsNoop(newCluster) } }) {
      let hasProposal = bounds.requests.contains { if case .proposal = $0 { true } else { false } }
      if !hasProposal { bounds.requests.append(.propose("x")) }
      if !bounds.checksTransitions { bounds.requests.append(.propose("y")) }
    }

    // If the search has crashed its process before (`isPostMortem`), it is repeated with a runner that traces each
    // event.
    let tracer = { [self, newCluster] in
      let trace = streamedTrace(of: Run(servers: servers, seed: 1))
      var runner = ScheduleRunner(newCluster.tracing(trace), requests: schedules.requests)
      for command in initialRunner.executed { try? runner.execute(command) }
      return runner
    }
    var search = ScheduleSearch(
      within: bounds, from: initialRunner, requests: schedules.requests,
      tracer: options.isPostMortem == true ? tracer : nil)
    var result: SearchResult {
      SearchResult(coverage: search.coverage, bounds: bounds, servers: servers, hasScenario: scenario != nil)
    }
    // The watchdog detects hangs. It allows each part of the search four times its usual limit.
    while OutputCapture.discard({ Watchdog.shared.watch(test, times: 4) { search.advance() } }) {
      EventStream.write(.status(result.progress), of: test)
    }

    EventStream.write(.status(search.finding == nil ? result.coverageSummary : result.findingSummary), of: test)
    if let (_, schedule) = search.finding { return report(schedule, from: newCluster, at: location) }
    inspect(at: location) { try result.requireConclusive(expectsCommit: replicatesLog) }
  }

  /// Returns whether a new leader appends no entry.
  private func omitsNoop(_ newCluster: CheckedCluster<Server>) -> Bool {
    var cluster = newCluster
    let voters = newCluster.simulation.configuration.voters
    guard (try? cluster.startAll()) != nil, let leader = try? cluster.awaitLeader(of: voters) else { return false }
    return cluster.log(leader).isEmpty
  }

  /// Runs the scenario, and returns a runner that has executed its schedule.
  private func makeRunner(
    _ newCluster: CheckedCluster<Server>, _ scenario: Setup?
  ) throws -> ScheduleRunner<Server> {
    var cluster = newCluster.tracing(Trace(schedulingServers: newCluster.servers.count))
    try cluster.startAll()
    try scenario?(&cluster)
    var runner = ScheduleRunner(newCluster, requests: schedules.requests)
    for command in cluster.trace?.schedule ?? [] { try runner.execute(command) }
    return runner
  }
}

extension Settings {
  /// Settings that replicate entries one at a time, so that a follower can store an old entry without the next one.
  static let oneEntryPerMessage = Settings(replication: ReplicationSettings(batch: .init(entries: 1)))
}

extension Step.Event {
  /// A proposal of this text.
  static func propose(_ text: String) -> Step.Event { .proposal(Array(text.utf8)) }
  /// The server takes a snapshot and compacts its log.
  static let compact = Step.Event.snapshot(through: .zero, [])
}
