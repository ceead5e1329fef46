import Checkers
import Foundation
import Holes
import Schedules
import Simulator
import SuiteProtocol
import Testing
import Vocabulary

/// A run that failed, and the scenario that repeats it.
struct FailedRun<Server: RaftServer> {
  var scenario: Scenario<Server>
  let run: Run
  var violation: Violation
  let events: Int
  /// Whether the run has random parts, which shrinking may remove.
  var isRandom: Bool
  /// The broken rule that started the search for this harm.
  var lead: Violation?
  /// How the scenario stalled after it had broken a rule.
  var stall: Violation?
}

/// Investigating and reporting failures.
extension Lab {
  /// Follows up the leads among failed runs until one ends in harm, and returns the most severe result.
  func mostSevere(of failures: [FailedRun<Server>]) -> FailedRun<Server>? {
    // A crash that caps the mark takes precedence over the failures that do not.
    if let crash = failures.first(where: \.violation.capsMark) { return crash }
    var results: [FailedRun<Server>] = []
    for failure in failures where results.last?.violation.capsMark != true {
      let hasSearched = results.contains { $0.violation.category == .rule }
      // The scenarios of one test tend to meet the same bug, so each gets half of the previous one's budget.
      results.append(investigated(failure, budget: hasSearched ? 0 : searchBudget >> IssueReporter.failureCount))
    }
    return results.first(where: \.violation.capsMark)
      ?? results.min { ($0.violation.category, $0.events) < ($1.violation.category, $1.events) }
  }

  private func investigated(_ original: FailedRun<Server>, budget: Int) -> FailedRun<Server> {
    guard original.violation.isLead else { return original }
    var failure = original
    // Reaching an open hole during the search must not excuse a rule that was broken before.
    defer { Holes.forget() }
    let inquiry = TrapGuard(test: failure.scenario.test, lead: failure.violation).run {
      failure.scenario.inquire(into: failure.violation, in: failure.run, budget: budget) {
        [run = failure.run] attempt in
        guard options.isPostMortem == true else { return nil }
        let lead = attempt.firstBrokenRule(in: run) { streamedTrace(of: run, log: $0) }
        return streamedTrace(of: run, log: RunLog(lead: lead))
      }
    }
    switch inquiry {
    case .harm(let scenario, let harm):
      failure.scenario = scenario
      failure.violation = harm
      failure.lead = original.violation
      failure.isRandom = true
    case .none(let stall) where failure.violation.category == .rule: failure.stall = stall
    case .none(let stall): if stall == nil { failure.violation.category = .convention }
    }
    return failure
  }

  /// Reports a schedule that a search has found, like the failing run of a randomized test. No adversary continues it.
  package func report(_ schedule: Schedule, from start: CheckedCluster<Server>, at location: SourceLocation) {
    let run = Run(servers: start.servers.count, seed: 1)
    let emptyScenario = Scenario<Server>(
      test: Test.current?.shortName ?? "?", absent: [], makeCluster: { start.tracing($1) }, script: { _ in },
      support: schedules)
    let scenario = emptyScenario.following(schedule, setup: start.simulation)
    var lab = self
    lab.searchBudget = 0
    if let player = options.player { return lab.openPlayer(scenario, run, isRandom: true, for: player) }
    let violation =
      scenario.execute(run, trace: streamedTrace(of: run)).result.violation
      ?? Violation(.progress(.determinism), "The search found a failing schedule, but it passed when it was repeated.")
    let failure = FailedRun(scenario: scenario, run: run, violation: violation, events: schedule.count, isRandom: true)
    var (explained, evidence) = explain(investigated(failure, budget: 0))
    evidence.isFromSearch = true
    fail(scenario.test, run, explained, failingSeeds: [run.seed], seedCount: 1, with: evidence, at: location)
  }

  /// Repeats a failing run to collect evidence. The run is shrunk first if that was requested and is possible.
  func explain(_ failure: FailedRun<Server>) -> (Violation, Evidence) {
    let run = failure.run
    let shrunk = shrink(failure)
    let (scenario, expected) = shrunk ?? (failure.scenario, failure.violation)
    let lead = failure.lead == nil || expected.isCrash ? nil : scenario.firstBrokenRule(in: run)
    var recording: String?
    var (violation, evidence) = scenario.replay(run, expected, after: lead) { log in
      if let trace = streamedTrace(of: run, log: log) { return trace }
      recording = recordingFile(for: scenario.test + (shrunk == nil ? "" : "-short"), run)
      var trace = Trace(servers: run.servers)
      trace.recording = recording.flatMap { Recording(of: run, to: $0) }
      log.follow(&trace)
      return trace
    }
    evidence.recording = recording
    // Only a violation that a single event caused has a `moment`, the time of that event.
    evidence.canShrink = failure.isRandom && violation.moment != nil && Holes.reached.isEmpty
    evidence.stall = failure.stall
    if !violation.isCrash { evidence.lead = lead?.violation ?? failure.lead }
    return (violation, evidence)
  }

  /// Shrinks a run if that was requested. A run that reaches an open hole proves nothing, so it is never used.
  private func shrink(_ failure: FailedRun<Server>) -> (Scenario<Server>, Violation)? {
    guard options.shrinks == true, failure.isRandom, Holes.reached.isEmpty else { return nil }
    return failure.scenario.shrunk(failure.run, failure.violation) {
      defer { Holes.forget() }
      return Holes.reached.isEmpty
    }
  }

  /// Opens a run in the interactive player and then exits. Passing runs are skipped unless `selection` is `.any`.
  func openPlayer(_ original: Scenario<Server>, _ run: Run, isRandom: Bool, for selection: SuiteOptions.Player) {
    let failure = original.record(of: run).violation.map { violation in
      let failure = FailedRun(scenario: original, run: run, violation: violation, events: 0, isRandom: isRandom)
      return OutputCapture.discard { investigated(failure, budget: searchBudget) }
    }
    guard selection == .any || failure != nil else { return }
    let scenario = failure.flatMap(shrink)?.0 ?? failure?.scenario ?? original
    var player = RunPlayer(scenario, run, customCommands: customCommands)
    player.play()
    _exit(0)
  }

  /// Reports the output of the code under test, so that it can be shown even if the test passes.
  func reportOutput(_ printed: String, of test: String) {
    if !printed.isEmpty { EventStream.write(.printed(printed), of: test) }
  }

  /// A test that reached an unfilled hole cannot pass, even if it found no violation.
  var openHoleViolation: Violation? {
    Holes.reached.isEmpty
      ? nil : Violation(.progress(.unjudged), "Not judged yet: this test also needs \(Holes.reached.holeList).")
  }

  /// Reports a failure to the event stream and to Swift Testing.
  func fail(
    _ test: String, _ run: Run, _ violation: Violation, failingSeeds: [UInt64], seedCount: Int,
    with evidence: Evidence = Evidence(), at location: SourceLocation
  ) {
    var violation = violation
    violation.checkTitle = violation.checkTitle ?? title
    let check =
      violation.site.isInHarness ? CodeOrigin.fileAndLine(location.filePath, location.line) : violation.site.fileAndLine
    let failure = FailureReport(
      lesson: lesson, test: test, run: run, violation: violation, evidence: evidence, check: check,
      failingSeeds: failingSeeds, seedCount: seedCount, holes: Holes.reached
    ).failure
    Holes.forget()
    FailureFiles.save(options.trace, of: test)
    EventStream.write(.failed(failure), of: test)
    // For a student's own test, `lab` reads Swift Testing's issues too, and would report the failure twice.
    if options.isOwnTest != true { IssueReporter.record(failure, at: location) }
  }
}
