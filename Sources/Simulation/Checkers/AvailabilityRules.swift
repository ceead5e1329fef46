import Simulator
import Vocabulary

/// What must hold of leaders that come and go by lesson 7's rules. Servers of the earlier lessons send none of its
/// messages and start none of its timers, so nothing is asked of them.
///
/// 1. A PreVote changes nothing at its receiver. The reply says whether the receiver would vote for the sender.
/// 2. A leader steps down at the end of a period in which no quorum has replied to it, and at the end of no other.
/// 3. A leader that leads on sends TimeoutNow only to a server that is known to hold its whole log.
/// 4. A leadership-transfer election begins only when the server's own leader has asked for it.
struct AvailabilityRules: Sendable {
  /// The servers that have replied to each leader since its last period began.
  private var active = [ServerSet](repeating: [], count: ServerID.allowedNumbers.upperBound)

  mutating func check(_ step: Step) throws(Violation) {
    guard let before = step.before, let after = step.after else { return }
    let place = step.server.number - 1
    switch step.event {
    case .message(.preVote(let question), let sender):
      try checkQuestion(question, from: sender, to: before, in: step)
    case .message(.appendEntriesReply(let reply), let sender) where reply.term == after.term:
      active[place].insert(sender)
    case .message(.installSnapshotReply(let reply), let sender) where reply.term == after.term:
      active[place].insert(sender)
    case .timer(.quorumCheck) where before.isLeader: try checkQuorum(of: before, in: step)
    default: break
    }
    if after.isLeader, !before.isLeader || before.term != after.term { active[place] = [] }
    try checkTransfer(from: before, to: after, in: step)
  }

  /// Rule 1.
  private func checkQuestion(
    _ question: PreVote, from sender: ServerID, to receiver: ServerView, in step: Step
  ) throws(Violation) {
    let id = step.server
    let replies = step.sent.compactMap { if case .preVoteReply(let reply) = $0.message { reply } else { nil } }
    try require(
      !step.isChange && replies.count == step.effects.count, .preVote,
      """
      \(id) receives a PreVote of \(sender). Expected: it replies, and nothing else changes. Its state changes, or its \
      timers do, or it sends something else.
      """)
    let expected = question.term > receiver.term && question.last >= receiver.last
    for reply in replies {
      try require(
        reply.granted == expected && reply.number == question.number, .preVote,
        """
        \(id) is in term \(receiver.term), and its log ends at \(receiver.last). \(sender), whose log ends at \
        \(question.last), sends it PreVote number \(question.number) for term \(question.term). Expected: \
        \(expected ? "granted" : "refused"), with this number. It is \(reply.granted ? "granted" : "refused"), with \
        number \(reply.number).
        """)
    }
  }

  /// Rule 2.
  private mutating func checkQuorum(of leader: ServerView, in step: Step) throws(Violation) {
    let place = step.server.number - 1
    let (id, others) = (step.server, active[place])
    active[place] = []
    let groups = leader.configuration?.groups ?? []
    let hasQuorum = groups.allSatisfy { 2 * $0.intersection(others.union([id])).count > $0.count }
    try require(
      step.after?.isLeader == hasQuorum, .quorumCheck,
      """
      \(id) leads \(leader.configuration ?? .none). In the last period \(others) replied. Expected: it \
      \(hasQuorum ? "leads on" : "steps down"). It \(hasQuorum ? "steps down" : "leads on").
      """)
  }

  /// Rules 3 and 4.
  private func checkTransfer(from before: ServerView, to after: ServerView, in step: Step) throws(Violation) {
    for effect in step.effects {
      switch effect {
      case .send(.timeoutNow, let target) where after.isLeader:
        let match = after.followers.first { $0.id == target }?.matchIndex
        try require(
          match == after.last.index, .leadershipTransfer,
          """
          \(step.server) leads, and its log ends at \(after.last). It asks \(target) to start an election. Expected: \
          \(target) is known to hold the whole log. matchIndex is \(match.map { "\($0)" } ?? "not known").
          """)
      case .send(.requestVoteInTransfer, _):
        if case .message(.timeoutNow(let request), let leader) = step.event, request.term == before.term,
          before.role == .follower(of: leader)
        {
          return
        }
        throw Violation(
          .leadershipTransfer,
          "\(step.server) starts a leadership-transfer election. Its leader has not asked for one.")
      default: break
      }
    }
  }
}

extension Timer {
  /// Lesson 7's timer: a leader looks whether a quorum has replied when it runs out.
  static let quorumCheck = Timer("quorum check")
}

extension Step {
  /// Whether a leader steps down because no quorum has replied to it.
  var isQuorumLoss: Bool { event == .timer(.quorumCheck) && before?.isLeader == true && after?.isLeader == false }

  /// Whether the server asks for an election with PreVote, instead of starting one.
  var asksForElection: Bool { effects.contains { if case .send(.preVote, _) = $0 { true } else { false } } }
}
