import Simulator
import Vocabulary

/// Checks request numbers, which let a leader distinguish current replies from stale ones.
extension LogRules {
  /// The numbers of one leader's requests to one follower.
  struct RequestNumberState: Sendable {
    /// The leader's term.
    var term = Term.zero
    /// The number of the last request, or nil if there was none.
    var last: RequestNumber?
    /// The number of the last request sent before matchIndex last changed, or nil if it has not changed yet.
    var confirmed: RequestNumber?
  }

  /// Rule 14: a reply echoes the number of the request, and a leader's requests to a server have increasing numbers.
  mutating func checkRequestNumbers(of step: Step) throws(Violation) {
    for case .send(let message, let receiver) in step.effects {
      if let number = message.replyNumber { try checkEcho(message, number, to: receiver, in: step) }
      if let number = message.requestNumber { try checkIncrease(message, number, to: receiver, in: step) }
    }
  }

  private func checkEcho(
    _ reply: Message, _ number: RequestNumber, to receiver: ServerID, in step: Step
  ) throws(Violation) {
    guard case .message(let request, receiver) = step.event, let expected = request.requestNumber else { return }
    try conventions.require(
      number == expected, .convention(.requestNumbers),
      """
      Expected \(step.server)'s reply to \(receiver)'s \(request.kind) to echo request number \(expected), but it has \
      number \(number).
      """)
  }

  /// A lesson 1 leader is exempt, because it tracks no follower progress and does not number its heartbeats.
  private mutating func checkIncrease(
    _ request: Message, _ number: RequestNumber, to receiver: ServerID, in step: Step
  ) throws(Violation) {
    guard let after = step.after, after.isLeader, !after.followers.isEmpty else { return }
    let index = pairIndex(step.server, receiver)
    if numbers[index].term != after.term { numbers[index] = RequestNumberState(term: after.term) }
    if let last = numbers[index].last {
      try conventions.require(
        number > last, .convention(.requestNumbers),
        """
        \(step.server), the leader of term \(after.term), already sent request number \(last) to \(receiver). Expected \
        its next \(request.kind) to have a higher number, but it has number \(number).
        """)
    }
    numbers[index].last = number
  }

  /// Records a change of a follower's matchIndex from `earlier`. Call this before checking the step's messages.
  mutating func recordMatch(_ follower: Status.Follower, at leader: ServerID, from earlier: Index) {
    let index = pairIndex(leader, follower.id)
    if follower.matchIndex != earlier { numbers[index].confirmed = numbers[index].last }
  }

  /// Returns whether the leader correctly reset matchIndex to zero because the follower lost acknowledged entries.
  ///
  /// A follower whose disk was wiped reports a conflict at or below matchIndex. That reply is current if its request
  /// was sent after matchIndex was last updated.
  func isProgressReset(_ follower: Status.Follower, of leader: ServerID, from earlier: Index, in step: Step) -> Bool {
    guard follower.matchIndex == .zero, case .message(.appendEntriesReply(let reply), follower.id) = step.event,
      case .conflict(let position, _) = reply.outcome
    else { return false }
    let confirmed = numbers[pairIndex(leader, follower.id)].confirmed
    return reply.term == step.after?.term && position.index <= earlier && confirmed.map { reply.number > $0 } ?? true
  }

  /// Returns the index into `numbers` for a leader and a follower.
  private func pairIndex(_ leader: ServerID, _ follower: ServerID) -> Int {
    (leader.number - 1) * ServerID.allowedNumbers.upperBound + follower.number - 1
  }
}

extension Message {
  /// The request number, if this is a numbered request.
  fileprivate var requestNumber: RequestNumber? {
    switch self {
    case .appendEntries(let request): request.number
    case .installSnapshot(let request): request.number
    default: nil
    }
  }

  /// The echoed request number, if this is a reply to a numbered request.
  fileprivate var replyNumber: RequestNumber? {
    switch self {
    case .appendEntriesReply(let reply): reply.number
    case .installSnapshotReply(let reply): reply.number
    default: nil
    }
  }
}
