import Checkers
import Simulator
import SuiteProtocol
import Vocabulary

/// Repeating a failed run for its report.
extension Scenario {
  /// Repeats a failed run with a trace. If the result differs from the first run, the violation reports that.
  ///
  /// - Parameters:
  ///   - lead: the run's first broken rule, if it did harm.
  ///   - makeTrace: creates a trace that the given log follows.
  func replay(
    _ run: Run, _ violation: Violation, after lead: RunExcerpt.Lead? = nil, makeTrace: (RunLog) -> Trace
  ) -> (Violation, Evidence) {
    guard !violation.exceededLimit, violation.property != .determinism else { return (violation, Evidence()) }
    let log = RunLog(isShrunk: shrinking != nil)
    let history = ExecutionHistory()
    let ((cluster, repeatedViolation), printed) = execute(run, trace: makeTrace(log), isRepetition: true)
    var evidence = Evidence(printed: printed, events: cluster.coverage.events, shrinking: shrinking)
    if let trace = cluster.trace, !trace.records.isEmpty {
      evidence.chart = trace.chart(last: 24, until: violation.moment, columns: SuiteOptions.current.columns)
      evidence.excerpt = RunExcerpt(of: log.contents, endingIn: violation, at: cluster.now, after: lead)
      evidence.executed = evidence.excerpt.executed
      if let (first, text) = evidence.excerpt.lead, let harm = evidence.excerpt.offending {
        trace.recording?.mark(first: first.ordinal, harm: harm.ordinal, explanation: text)
      }
    } else {
      // The test has called its servers directly.
      evidence.executed = history.executed
    }
    if violation.property.isAboutLogs { evidence.logs = cluster.logs }
    // The repetition has no inquiry, which may have changed the category.
    guard repeatedViolation?.explanation != violation.explanation, !violation.isCrash else {
      return (violation, evidence)
    }
    let difference = repeatedViolation.map { "it failed differently: \($0.explanation)" } ?? "it passed."
    let explanation = """
      The run failed: \(violation.explanation) Expected the same failure when the run was repeated, but \(difference)
      """
    // Harm or a broken rule counts, whatever a repetition does.
    let check = violation.category <= .rule ? violation.check : .progress(.determinism)
    return (Violation(check, explanation), evidence)
  }

  /// Repeats a harmful run with the checks of single steps, until the first one fails.
  func firstBrokenRule(in run: Run, makeTrace: (RunLog) -> Trace? = { _ in nil }) -> RunExcerpt.Lead? {
    let log = RunLog(isShrunk: shrinking != nil)
    let trace = makeTrace(log) ?? log.newTrace(of: run)
    let violation = enforcing(.ignored).execute(run, trace: trace, isRepetition: true).result.violation
    return violation.flatMap { $0.category == .rule ? ($0, log.contents) : nil }
  }
}

extension Property {
  /// Whether the servers' logs help to explain a violation of this property.
  fileprivate var isAboutLogs: Bool {
    [
      .logMatching, .leaderAppendOnly, .leaderCompleteness, .stateMachineSafety, .commitIndex, .followerProgress,
      .durability, .replication, .compaction, .installation,
    ].contains(self)
  }
}

extension CheckedCluster {
  /// The servers' logs, one per line. Empty logs are omitted.
  fileprivate var logs: String {
    let lines = servers.filter { !log($0).isEmpty }.map { id in
      let snapshot = state(id)?.snapshot.map { "  (snapshot through \($0.last.index))" } ?? ""
      return "\(id)  \(termSummary(of: log(id), committed: status(id)?.commitIndex))\(snapshot)"
    }
    return lines.joined(separator: "\n")
  }

  /// Formats the terms of a log's last entries, with `|` after the commit index.
  private func termSummary(of log: [Entry], committed: Index?) -> String {
    let first = max(0, log.count - 16)
    let beginning = first > 0 ? ["from index \(first + 1):"] : []
    let terms = log.indices.dropFirst(first).flatMap { offset in
      ["\(log[offset].term)"] + (committed?.number == UInt64(offset + 1) ? ["|"] : [])
    }
    return (beginning + terms).joined(separator: " ")
  }
}
