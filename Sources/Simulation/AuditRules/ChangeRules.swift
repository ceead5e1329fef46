import Checkers
import Simulator
import Vocabulary

/// Checks how servers handle requests to change the membership.
///
/// 1. A server accepts a change unless a documented reason to refuse it applies, and a refusal names such a reason.
/// 2. A new server becomes a voter only after it has the entries that the leader had when it accepted the change.
/// 3. The leader announces exactly one outcome, at the latest when it steps down, and that outcome is true.
struct ChangeRules: Sendable {
  var conventions = Conventions.all

  /// An accepted change that has no outcome yet.
  private struct Change {
    let request: MembershipChange
    let term: Term
    /// The leader's last log index and its configuration when it accepted the change.
    let index: Index
    let old: Configuration

    var new: Configuration { old.result(of: request) }
    var added: ServerSet { new.voters.subtracting(old.voters) }
  }

  /// The change in progress at each server, indexed by server number minus one.
  private var changes: [Change?]
  private let method: MembershipSettings.Method

  init(servers: Int, method: MembershipSettings.Method) {
    changes = Array(repeating: nil, count: servers)
    self.method = method
  }

  /// Returns whether a server has accepted a change and not announced its outcome.
  func hasPendingChange(_ id: ServerID) -> Bool { changes[id.number - 1] != nil }

  /// Returns whether a leader is in the middle of a change, which an earlier leader may have started.
  func isChanging(_ id: ServerID, _ server: ServerView) -> Bool {
    hasPendingChange(id) || server.configuration?.isJoint == true || server.configurationIndex > server.commitIndex
  }

  /// Checks a step. `active` has the servers that replied to this server recently, or is nil without CheckQuorum.
  mutating func check(
    _ step: Step, _ reply: Step.Reply?, logs: LogRules, active: ServerSet?, isTransferring: Bool
  ) throws(Violation) {
    let id = step.server
    let serverIndex = step.server.number - 1
    guard let before = step.before, let after = step.after else { return changes[serverIndex] = nil }
    if case .change(let request) = step.event, case .change(let answer) = reply {
      let reasons = (isTransferring ? [.leadershipTransfer] : []) + refusals(of: request, at: id, before, logs)
      try check(answer, to: request, at: id, before, reasons: reasons, active: active)
    }
    if let change = changes[serverIndex], after.leads(in: change.term), before.configuration == change.old,
      after.configuration != change.old
    {
      let behind = after.followers.first { change.added.contains($0.id) && $0.matchIndex < change.index }
      try conventions.require(
        behind == nil, .convention(.changesComplete),
        """
        Expected \(id) to make \(change.added) voters only after they have its log through index \(change.index), but \
        one of them has a matchIndex of \(behind?.matchIndex ?? .zero).
        """)
    }
    for case .announce(let outcome) in step.effects { try check(outcome, of: id, after, logs) }
    guard let change = changes[serverIndex] else { return }
    if !after.leads(in: change.term) { changes[serverIndex] = nil }
    try conventions.require(
      after.leads(in: change.term), .convention(.changesComplete),
      "\(id) stepped down while it was asked to \(change.request). Expected it to announce an outcome, but it did not.")
  }

  private mutating func check(
    _ answer: ChangeAnswer, to request: MembershipChange, at id: ServerID, _ server: ServerView,
    reasons: [ChangeAnswer.Refusal], active: ServerSet?
  ) throws(Violation) {
    let current = server.configuration ?? .none
    let change = Change(request: request, term: server.term, index: server.last.index, old: current)
    // Refusing for lack of an active quorum is optional, because solutions for earlier releases accept such a change.
    let lacksActiveQuorum = active.map { !change.new.isQuorum($0.union(change.added).union([id])) } ?? false
    switch answer {
    case .accepted where reasons.isEmpty: changes[id.number - 1] = change
    case .refused(let reason) where reasons.contains(reason): break
    // A demotion goes through a joint configuration, but the single-server method may also refuse several at once.
    case .refused(.moreThanOne)
    where method == .singleServer && current.voters.subtracting(change.new.voters).count > 1: break
    case .refused(.noVoterLeft) where server.isLeader && lacksActiveQuorum: break
    default:
      let isOverlap = answer == .accepted && (reasons.contains(.tooEarly) || reasons.contains(.anotherChange))
      // `LogRules` checks whether the leader goes on to append an unsafe configuration.
      if answer == .accepted { changes[id.number - 1] = change }
      try conventions.require(
        false, .convention(isOverlap ? .oneChange : .changesComplete),
        """
        \(id) is \(server.role) with the configuration \(current), and was asked to \(request). Expected the answer \
        "\(reasons.first.map { ChangeAnswer.refused($0) } ?? .accepted)", but got "\(answer)".
        """,
        advice: "Check which reasons for refusing a change apply in this state.")
    }
  }

  /// Returns each of lesson 5's reasons to refuse a change that applies.
  private func refusals(
    of request: MembershipChange, at id: ServerID, _ server: ServerView, _ logs: LogRules
  ) -> [ChangeAnswer.Refusal] {
    guard server.isLeader, let current = server.configuration else { return [.notLeader(server.role.followed)] }
    let new = current.result(of: request)
    var reasons: [ChangeAnswer.Refusal] = []
    if !logs.hasCommittedInTerm(server) { reasons.append(.tooEarly) }
    if isChanging(id, server) { reasons.append(.anotherChange) }
    if case .add(let added) = request, current.voters.contains(added) { reasons.append(.alreadyMember(added)) }
    if case .remove(let removed) = request, !current.voters.contains(removed) { reasons.append(.notMember(removed)) }
    if new.voters.isEmpty { reasons.append(.noVoterLeft) }
    if new == current { reasons.append(.unchanged) }
    if case .replace = request, method == .singleServer, new.voters.symmetricDifference(current.voters).count > 1 {
      reasons.append(.moreThanOne)
    }
    return reasons
  }

  private mutating func check(
    _ outcome: ChangeOutcome, of id: ServerID, _ server: ServerView, _ logs: LogRules
  ) throws(Violation) {
    guard let change = changes[id.number - 1] else {
      return try conventions.require(
        false, .convention(.changesComplete),
        "No administrator is waiting for \(id). Expected no announcement, but got \"\(outcome)\".")
    }
    changes[id.number - 1] = nil
    let isAccurate =
      switch outcome {
      case .done(let new):
        new == change.new && logs.configurations.contains { $0.index > change.index && $0.configuration == new }
      case .notCaughtUp(let servers):
        !servers.isEmpty && servers.isSubset(of: change.added) && server.configuration == change.old
      case .undecided: !server.leads(in: change.term)
      }
    // An administrator who is told that a change is done may shut down the removed servers.
    if case .done(let new) = outcome {
      try require(
        logs.configurations.contains { $0.configuration == new }, .safety(.changesComplete),
        "\(id) announced \"\(outcome)\", but that configuration has not been committed.")
    }
    try conventions.require(
      isAccurate, .convention(.changesComplete),
      """
      \(id) was asked to \(change.request) in \(change.old). Expected it to announce what really happened, but it \
      announced "\(outcome)". It is \(server.role) with the configuration \(server.configuration ?? .none), and the \
      last committed configuration is \(logs.configurations.last?.configuration ?? change.old).
      """, advice: "Check when each case of `ChangeOutcome` applies.")
  }
}

extension Configuration {
  /// Returns the configuration that a successful change ends with.
  fileprivate func result(of change: MembershipChange) -> Configuration {
    switch change {
    case .add(let id): Configuration(voters: voters.union([id]), learners: learners)
    case .remove(let id): Configuration(voters: voters.subtracting([id]), learners: learners)
    case .replace(let servers): Configuration(voters: servers, learners: learners)
    case .setLearners(let servers): Configuration(voters: voters.subtracting(servers), learners: servers)
    }
  }
}
