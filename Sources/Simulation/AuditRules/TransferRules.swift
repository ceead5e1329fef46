import Checkers
import Simulator
import Vocabulary

/// Checks how lesson 7's leaders hand over their leadership.
///
/// 1. A leader accepts a transfer unless a documented reason to refuse it applies, and a refusal names such a reason.
///    Without a target, it picks the recently active voter with the highest match index.
/// 2. During a transfer, the leader appends nothing. It sends TimeoutNow whenever it learns that the target has its
///    whole log.
/// 3. The leader reports exactly one outcome, at the latest when it steps down, and that outcome is true.
/// 4. A leader that steps down after its own removal sends TimeoutNow to a voter, if any voter is active.
struct TransferRules: Sendable {
  var conventions = Conventions.all

  /// The accepted transfer that has no outcome yet at each server, indexed by server number minus one.
  private var transfers: [(target: ServerID, term: Term)?]

  init(servers: Int) {
    transfers = Array(repeating: nil, count: servers)
  }

  /// Returns the target of a server's transfer, or nil if it has no transfer in progress.
  func target(of id: ServerID) -> ServerID? { transfers[id.number - 1]?.target }

  /// Checks a step. `active` is the set of servers that have replied to this server recently, and `isChanging` is true
  /// if it was in the middle of a membership change when the step began.
  mutating func check(_ step: Step, _ reply: Step.Reply?, active: ServerSet, isChanging: Bool) throws(Violation) {
    let id = step.server
    let serverIndex = step.server.number - 1
    guard let before = step.before, let after = step.after else { return transfers[serverIndex] = nil }
    if case .transfer(let target) = step.event, case .transfer(let answer) = reply {
      try check(answer, to: target, at: id, before, active: active, isChanging: isChanging)
    }
    for case .reportTransfer(let outcome) in step.effects { try check(outcome, of: id, after) }
    if let (target, term) = transfers[serverIndex] {
      if !after.leads(in: term) { transfers[serverIndex] = nil }
      try conventions.require(
        after.leads(in: term), .convention(.leadershipTransfer),
        "\(id) stepped down during its transfer to \(target). Expected it to report that outcome, but it did not.")
      try conventions.require(
        after.last == before.last, .convention(.leadershipTransfer),
        "Expected \(id) to append nothing during its transfer to \(target), but it appended \(after.last).")
      try checkTimeoutNow(of: target, in: step, reply, after)
    }
    guard step.isVoluntaryStepDown, !step.isQuorumLoss, let voters = after.configuration?.voters, !voters.contains(id),
      !voters.isDisjoint(with: active)
    else { return }
    let receivers = ServerSet(step.sent.filter { $0.message.kind == .timeoutNow }.map { $0.receiver })
    try conventions.requireIfStrict(
      !receivers.isEmpty && receivers.isSubset(of: voters), .leadershipTransfer,
      """
      \(id) stepped down after its removal. Expected it to send TimeoutNow to one of the voters, \(voters), but it \
      sent it to \(receivers).
      """)
  }

  private mutating func check(
    _ answer: TransferAnswer, to target: ServerID?, at id: ServerID, _ server: ServerView, active: ServerSet,
    isChanging: Bool
  ) throws(Violation) {
    let voters = server.configuration?.voters ?? []
    let candidates = server.followers.filter { voters.intersection(active).contains($0.id) }
    let highest = candidates.map { $0.matchIndex }.max()
    let allowed = target.map { [$0] } ?? ServerSet(candidates.filter { $0.matchIndex == highest }.map { $0.id })
    var reasons: [TransferAnswer.Refusal] = server.isLeader ? [] : [.notLeader(server.role.followed)]
    if server.isLeader {
      if allowed.isEmpty { reasons.append(.noCandidate) }
      if let other = self.target(of: id) { reasons.append(.anotherTransfer(to: other)) }
      if isChanging { reasons.append(.membershipChange) }
      if target == id { reasons.append(.leadsAlready) }
      if let target, !voters.contains(target) { reasons.append(.notVoter(target)) }
    }
    if case .accepted(let chosen) = answer { transfers[id.number - 1] = (chosen, server.term) }
    switch answer {
    case .accepted(let chosen) where reasons.isEmpty && allowed.contains(chosen): break
    case .refused(let reason) where reasons.contains(reason): break
    default:
      try conventions.require(
        false, .convention(.leadershipTransfer),
        """
        \(id) is \(server.role) with the configuration \(server.configuration ?? .none), and was asked to transfer \
        leadership to \(target.map { "\($0)" } ?? "the best voter"). Expected it to \
        \(reasons.first.map { "refuse because \($0)" } ?? "choose one of \(allowed)"), but got the answer "\(answer)".
        """)
    }
  }

  private func checkTimeoutNow(of target: ServerID, in step: Step, _ answer: Step.Reply?, _ leader: ServerView)
    throws(Violation)
  {
    let isDue =
      switch step.event {
      case .message(.appendEntriesReply(let reply), target): reply.term == leader.term
      case .message(.installSnapshotReply(let reply), target): reply.term == leader.term
      default: if case .transfer(.accepted) = answer { true } else { false }
      }
    let caughtUp = leader.followers.lazy.filter { $0.matchIndex == leader.last.index }.map { $0.id }
    guard isDue, caughtUp.contains(target) else { return }
    try conventions.require(
      step.sent.contains { $0.message.kind == .timeoutNow && $0.receiver == target }, .convention(.leadershipTransfer),
      """
      \(step.server) knows that the target of its transfer, \(target), has its whole log. Expected it to send \
      TimeoutNow, but it did not.
      """)
  }

  private mutating func check(_ outcome: TransferOutcome, of id: ServerID, _ server: ServerView) throws(Violation) {
    let expected = transfers[id.number - 1].map { target, term -> TransferOutcome in
      server.leads(in: term) ? .givenUp(target) : .steppedDown(for: target)
    }
    transfers[id.number - 1] = nil
    try conventions.require(
      outcome == expected, .convention(.leadershipTransfer),
      """
      Expected \(id) to report \(expected.map { "\"\($0)\"" } ?? "nothing, because it has no transfer in progress"), \
      but it reported "\(outcome)".
      """)
  }
}
