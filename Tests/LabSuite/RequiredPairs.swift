import AuditRules
import Checkers

/// The pairs of feature and situation that a lesson's mixed runs must produce with the reference solution. A feature is
/// something that a server does, and a situation is its state at that time.
///
/// A pair is listed unless it is impossible, such as accepting a change in a joint configuration, or occurs in less
/// than about one run in twenty, such as granting a vote as a learner. Scripted tests cover those that matter.
struct RequiredPairs {
  /// The optional capabilities of the lesson's servers.
  let scope: Audit.Scope

  /// Returns a violation that names a missing pair, or nil if all have occurred.
  func coverageGap(in combinations: Combinations) -> Violation? {
    let impossible: [Situation] = scope.contains(.availability) ? [] : [.learner, .hasLearners, .transfer]
    for feature in Feature.allCases where feature.isAvailable(in: scope) {
      let required = feature.situations.filter { !impossible.contains($0) }
      guard let missing = required.first(where: { !combinations.contains(feature, in: $0) }) else { continue }
      return Violation(
        .progress(.coverage),
        "Expected a run in which a server \(feature.rawValue) while \(missing.rawValue), but none occurred.",
        advice: "Check the actions and the settings of the mixed runs, in Tests/LabSuite/Mix.swift.")
    }
    return nil
  }
}

extension Feature {
  fileprivate func isAvailable(in scope: Audit.Scope) -> Bool {
    switch self {
    // `.victory` is winning an election, `.change` is a membership change, and `.expiry` is an expired session.
    case .vote, .victory, .commit, .restart, .compaction, .installation, .changeRequest, .change: true
    case .result, .redirect, .busy, .retryAfterBusy, .duplicate, .expiry: scope.contains(.service)
    case .preVote, .quorumLoss, .transferRequest, .timeoutNow: scope.contains(.availability)
    // A postponement means that a leader cannot accept a command yet. A service answers "busy" instead.
    case .postponement: scope.contains(.availability) && !scope.contains(.service)
    case .read, .confirmedRead, .leaseRead, .forwardedRead, .staleRead, .readIndexRequest, .leaseReadIndex:
      scope.contains(.reads)
    }
  }

  /// The situations in which this feature must occur.
  fileprivate var situations: [Situation] {
    // `.outside` means that the server is not in its own configuration. See `Situation` for the other cases.
    let common: [Situation] = [.joint, .uncommitted, .compacted, .voterDown, .hasLearners]
    let anyServer = common + [.singleVoter, .outside, .learner]
    return switch self {
    case .changeRequest, .transferRequest, .postponement, .commit, .compaction, .redirect, .read, .readIndexRequest,
      .staleRead:
      anyServer + [.newLeader, .transfer]
    case .restart, .retryAfterBusy, .duplicate: anyServer
    case .forwardedRead: anyServer + [.unknownSender]
    case .installation:
      [.joint, .uncommitted, .compacted, .hasLearners, .singleVoter, .outside, .learner, .unknownSender]
    case .vote: common + [.unknownSender, .transfer]
    case .preVote: common + [.unknownSender]
    case .victory: common + [.singleVoter, .outside]
    case .change: [.singleVoter, .compacted, .voterDown, .hasLearners]
    case .result: common + [.singleVoter, .outside, .newLeader, .transfer]
    case .busy: common + [.outside, .learner, .newLeader, .transfer]
    case .expiry: [.uncommitted, .singleVoter, .compacted, .hasLearners]
    case .quorumLoss: common + [.newLeader]
    case .timeoutNow: [.uncommitted, .singleVoter, .unknownSender, .compacted, .voterDown, .hasLearners]
    case .confirmedRead: anyServer + [.transfer]
    case .leaseRead, .leaseReadIndex: common
    }
  }
}
