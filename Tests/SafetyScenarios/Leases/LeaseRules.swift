import Checkers
import LabSuite
import Simulator
import Vocabulary

/// Checks the promises behind lesson 8's leases that do not depend on time. `Scenarios.everyAcknowledgment` checks the
/// remaining one, stickiness.
///
/// 1. A heartbeat has a higher number than every earlier AppendEntries to that follower in that term.
/// 2. A reply other than a refusal has no higher number than a request that its sender has received in that term.
/// 3. A leader that remains one sends TimeoutNow only in a term in which it has accepted a transfer, unless it is no
///    longer a voter.
/// 4. A transfer election, whose vote requests bypass stickiness, follows a TimeoutNow from the term just before it.
/// 5. A sticky server starts no election on a PreVote that it began before it last acknowledged its leader.
package struct LeaseRules: Auditor {
  /// What a server has done in its current term.
  private struct TermHistory {
    var term = Term.zero
    /// The highest request number that it has sent to each follower.
    var highestSent: [ServerID: RequestNumber] = [:]
    /// The highest request number that it has received from its leader.
    var highestReceived: RequestNumber?
    var hasAcceptedTransfer = false
    /// Whether it has acknowledged its leader since it last sent a PreVote.
    var hasPromised = false
  }

  private var histories = [TermHistory](repeating: TermHistory(), count: ServerID.allowedNumbers.upperBound + 1)
  /// The terms whose leaders have given up their leases by sending TimeoutNow.
  private var transferredTerms: Set<Term> = []

  package init() {}

  /// Does nothing, because none of these rules is a convention.
  package func enforce(_ conventions: Conventions) {}

  package mutating func check(_ step: Step, _ reply: Step.Reply?, logs: LogRules, in world: World) throws(Violation) {
    // `after` is the server's state after the event.
    guard let server = step.after else { return }
    let serverIndex = step.server.number
    if histories[serverIndex].hasPromised { try checkLatePreVote(step) }
    if histories[serverIndex].term != server.term { histories[serverIndex] = TermHistory(term: server.term) }
    if case .transfer(.accepted) = reply { histories[serverIndex].hasAcceptedTransfer = true }
    switch step.event {
    case .message(.timeoutNow(let request), _): transferredTerms.insert(request.term)
    case .message(.appendEntries(let request), _) where request.term == server.term:
      histories[serverIndex].highestReceived = max(histories[serverIndex].highestReceived ?? .zero, request.number)
    default: break
    }

    let history = histories[serverIndex]
    for case .send(let message, let receiver) in step.effects {
      switch message {
      case .appendEntries(let request) where request.term == server.term:
        if step.event == .timer(.heartbeat) { try checkHeartbeat(request, from: step.server, to: receiver, history) }
        let earlierNumber = histories[serverIndex].highestSent[receiver] ?? .zero
        histories[serverIndex].highestSent[receiver] = max(earlierNumber, request.number)
      case .appendEntriesReply(let reply):
        try checkReply(reply, from: step.server, history)
        if reply.outcome != .refused { histories[serverIndex].hasPromised = true }
      case .preVote: histories[serverIndex].hasPromised = false
      case .timeoutNow: try checkTimeoutNow(from: step.server, server, history)
      case .requestVoteInTransfer(let request): try checkTransferElection(request, by: step.server)
      default: break
      }
    }
  }

  /// Rule 1.
  private func checkHeartbeat(
    _ request: AppendEntries, from id: ServerID, to follower: ServerID, _ history: TermHistory
  ) throws(Violation) {
    guard let earlierNumber = history.highestSent[follower] else { return }
    try require(
      request.number > earlierNumber, .safety(.requestNumbers),
      """
      \(id) has sent \(follower) request number \(earlierNumber) in this term. Expected its heartbeat to have a \
      higher number, but it has number \(request.number). In lab 8, a late reply would then renew a lease, and allow a \
      stale read.
      """)
  }

  /// Rule 2.
  private func checkReply(_ reply: AppendEntries.Reply, from id: ServerID, _ history: TermHistory) throws(Violation) {
    guard reply.term == history.term, reply.outcome != .refused else { return }
    try require(
      reply.number <= history.highestReceived ?? .zero, .safety(.requestNumbers),
      """
      Expected \(id) to acknowledge only requests from its own term, \(history.term), but it replied \
      "\(reply.outcome)" to number \(reply.number), which it has not received in that term. In lab 8, the leader would \
      base a lease on that reply, and could serve a stale read.
      """, advice: "Echo the request's number, and answer a request from an earlier term with `.refused`.")
  }

  /// Rule 3.
  private func checkTimeoutNow(from id: ServerID, _ server: ServerView, _ history: TermHistory) throws(Violation) {
    guard server.isLeader, server.configuration?.voters.contains(id) == true else { return }
    try require(
      history.hasAcceptedTransfer, .safety(.leadershipTransfer),
      """
      \(id) has accepted no transfer in term \(history.term). Expected it to send no TimeoutNow, but it did. In lab 8, \
      it would keep its lease while the receiver takes over, and serve stale reads.
      """)
  }

  /// Rule 4.
  private func checkTransferElection(_ request: RequestVote, by id: ServerID) throws(Violation) {
    try require(
      transferredTerms.contains { $0.next == request.term }, .safety(.leadershipTransfer),
      """
      \(id) started a transfer election for term \(request.term). Expected that only after a TimeoutNow from the term \
      before, but there was none. Such an election bypasses stickiness, so in lab 8 it could replace a leader that \
      still serves reads under a lease.
      """, advice: "Compare the term of a TimeoutNow with your own. It permits only one election.")
  }

  /// Rule 5.
  private func checkLatePreVote(_ step: Step) throws(Violation) {
    guard case .message(.preVoteReply, _) = step.event, let before = step.before, let after = step.after else { return }
    try require(
      !before.isSticky || after.term == before.term || after.vote != step.server, .safety(.stickiness),
      """
      \(step.server) has just acknowledged the leader of term \(before.term). Expected it to ignore a reply to an \
      earlier PreVote, but it started an election. In lab 8, that leader would still hold a lease.
      """)
  }
}
