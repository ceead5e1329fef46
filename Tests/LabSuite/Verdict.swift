import Checkers
import Holes
import Simulator
import Vocabulary

/// Decides what a failed check means. Only the run counts as evidence; see Notes/reference/rules.md.
extension Violation {
  /// Returns the violation in the category that its run supports.
  ///
  /// - Parameter isHarm: whether the harness, and not the test, has established the violation as harm.
  func judged(in cluster: borrowing CheckedCluster<some RaftServer>, input: InputRecorder, isHarm: Bool) -> Violation {
    var violation = self
    violation.scriptedInput = input.explanation(before: moment)
    if violation.scriptedInput != nil {
      violation.category = .convention
    } else if category == .safety, !isHarm {
      violation.category = .rule
    } else if category == .progress, !cluster.hadTime, !endsTest, property != .expectation, Holes.reached.isEmpty {
      violation.category = .convention
    }
    return violation
  }

  /// Whether the check suspects harm or a stall that the run has not shown yet. `moment` is set if one step failed it.
  var isLead: Bool { Holes.reached.isEmpty && (category == .rule || category == .progress && moment != nil) }

  /// The violation as it is shown. If an open hole may have caused it, it shows only that the lab is unfinished.
  func reported(after holes: [String]) -> Violation {
    var violation = self
    if category <= .rule, !holes.isEmpty { violation.category = .progress }
    return violation
  }

  /// The check as the cluster throws it, before it is judged.
  var unjudgedCheck: Check { category == .rule ? .safety(property) : check }
}

extension CheckedCluster {
  /// Whether the servers have run on their own timers for an election timeout since the test last directed them.
  fileprivate var hadTime: Bool {
    lastScriptedStep.map { now >= $0 + simulation.settings.election.timeout.upperBound } ?? true
  }
}
