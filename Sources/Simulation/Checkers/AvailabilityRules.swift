import Simulator
import Vocabulary

/// Checks the invariants of PreVote, CheckQuorum and leadership transfer (lesson 7). Servers from earlier lessons pass
/// trivially, because they use none of these messages or timers.
///
/// 1. A PreVote does not change its receiver. The reply reports whether the receiver would vote for the sender.
/// 2. At the end of a quorum check period, a leader steps down if and only if no quorum replied during the period.
/// 3. A leader that is not stepping down sends TimeoutNow only to a server that has acknowledged its whole log.
/// 4. A server starts a leadership-transfer election only on a TimeoutNow from its current leader.
struct AvailabilityRules: Sendable {
  var conventions = Conventions.all

  /// For each leader, the servers that have replied in the current period.
  private var active = [ServerSet](repeating: [], count: ServerID.allowedNumbers.upperBound)

  mutating func check(_ step: Step) throws(Violation) {
    guard let before = step.before, let after = step.after else { return }
    let serverIndex = step.server.number - 1
    switch step.event {
    case .message(.preVote(let request), let sender) where !step.isIgnoredVoteRequest:
      try checkPreVote(request, from: sender, to: before, in: step)
    case .message(.appendEntriesReply(let reply), let sender) where reply.term == after.term:
      active[serverIndex].insert(sender)
    case .message(.installSnapshotReply(let reply), let sender) where reply.term == after.term:
      active[serverIndex].insert(sender)
    case .timer(.quorumCheck) where before.isLeader: try checkQuorum(of: before, in: step)
    default: break
    }
    if after.isLeader, !before.isLeader || before.term != after.term { active[serverIndex] = [] }
    try checkTransfer(from: before, to: after, in: step)
  }

  /// Rule 1. `ElectionRules` checks the receivers that must ignore the request.
  private func checkPreVote(
    _ request: PreVote, from sender: ServerID, to receiver: ServerView, in step: Step
  ) throws(Violation) {
    let id = step.server
    let replies = step.sent.compactMap { if case .preVoteReply(let reply) = $0.message { reply } else { nil } }
    try conventions.require(
      !step.isChange && replies.count == step.effects.count, .convention(.preVote),
      """
      Expected \(id) to reply to the PreVote from \(sender) and do nothing else, but it changed its state, changed a \
      timer, or produced another effect.
      """)
    let mayHaveVoted = receiver.term >= request.term
    let mustRefuse = mayHaveVoted || receiver.last > request.last
    for reply in replies {
      try conventions.require(
        reply.granted != mustRefuse && reply.number == request.number, .convention(.preVote),
        """
        \(id) is in term \(receiver.term), and its log ends at \(receiver.last). \(sender), whose log ends at \
        \(request.last), sent it PreVote number \(request.number) for term \(request.term). Expected a reply with \
        the same number that \(mustRefuse ? "refuses" : "grants") the PreVote, but the reply has number \
        \(reply.number) and \(reply.granted ? "grants" : "refuses") it.
        """)
    }
  }

  /// Rule 2.
  private mutating func checkQuorum(of leader: ServerView, in step: Step) throws(Violation) {
    let serverIndex = step.server.number - 1
    let id = step.server
    let others = active[serverIndex]
    active[serverIndex] = []
    let hasQuorum = leader.configuration?.isQuorum(others.union([id])) ?? true
    try conventions.require(
      step.after?.isLeader == hasQuorum, .convention(.quorumCheck),
      """
      \(id) is the leader of \(leader.configuration ?? .none), and received replies from \(others) in the last quorum \
      check period. Expected it to \(hasQuorum ? "remain the leader" : "step down"), but it \
      \(hasQuorum ? "stepped down" : "remained the leader").
      """)
  }

  /// Rules 3 and 4.
  private func checkTransfer(from before: ServerView, to after: ServerView, in step: Step) throws(Violation) {
    for effect in step.effects {
      switch effect {
      case .send(.timeoutNow, let target) where after.isLeader:
        let match = after.followers.first { $0.id == target }?.matchIndex
        try conventions.require(
          match == after.last.index, .convention(.leadershipTransfer),
          """
          Expected leader \(step.server) to send TimeoutNow only after \(target) has acknowledged the whole log, which \
          ends at \(after.last), but \(target)'s matchIndex is \(match.map { "\($0)" } ?? "unknown").
          """)
      case .send(.requestVoteInTransfer, _) where after.term > before.term:
        var sender: ServerID?
        if case .message(.timeoutNow(TimeoutNow(term: before.term)), let leader) = step.event { sender = leader }
        try conventions.require(
          sender != nil, .convention(.leadershipTransfer),
          "\(step.server) started a leadership-transfer election without a TimeoutNow for its term, \(before.term).")
        // Only the leader of a term sends TimeoutNow, so comparing terms is enough.
        try conventions.requireIfStrict(
          before.role == .follower(of: sender), .leadershipTransfer,
          "\(step.server) acted on a TimeoutNow from a server that it did not follow.")
      default: break
      }
    }
  }
}

extension Timer {
  /// The timer that ends a leader's quorum check period (lesson 7).
  static let quorumCheck = Timer("quorum check")
}

extension Step {
  /// Whether a leader stepped down because it did not hear from a quorum.
  package var isQuorumLoss: Bool {
    event == .timer(.quorumCheck) && before?.isLeader == true && after?.isLeader == false
  }

  /// Whether the server sent PreVote requests.
  var sendsPreVote: Bool { effects.contains { if case .send(.preVote, _) = $0 { true } else { false } } }
}

extension Configuration {
  /// Returns whether these servers are a quorum. The checkers must not rely on the code under test.
  package func isQuorum(_ servers: ServerSet) -> Bool {
    let margins = groups.lazy.map { $0.reduce(0) { $0 + (servers.contains($1) ? 1 : -1) } }
    return (margins.min() ?? 0) > 0
  }
}
