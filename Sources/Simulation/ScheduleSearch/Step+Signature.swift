import Simulator
import Vocabulary

extension Step {
  /// Hashes what the checkers can see of the step, apart from request numbers.
  ///
  /// Most transitions differ from an earlier one only in those numbers or in private state, and need no second check.
  func addSignature(to hasher: inout Hasher) {
    hasher.combine(server)
    hasher.combine(before)
    hasher.combine(after)
    if case .message(let message, let sender) = event {
      message.addSignature(peer: sender, to: &hasher)
    } else {
      hasher.combine(event)
    }
    for effect in effects {
      if case .send(let message, let receiver) = effect {
        message.addSignature(peer: receiver, to: &hasher)
      } else {
        hasher.combine(effect)
      }
    }
  }
}

extension Message {
  fileprivate func addSignature(peer: ServerID, to hasher: inout Hasher) {
    hasher.combine(peer)
    hasher.combine(withoutNumber)
  }

  private var withoutNumber: Message {
    switch self {
    case .appendEntries(let request):
      .appendEntries(
        AppendEntries(
          term: request.term, previous: request.previous, entries: request.entries, commitIndex: request.commitIndex))
    case .appendEntriesReply(let reply): .appendEntriesReply(.init(term: reply.term, outcome: reply.outcome))
    case .preVote(let request): .preVote(PreVote(term: request.term, number: .zero, last: request.last))
    case .preVoteReply(let reply): .preVoteReply(.init(term: reply.term, number: .zero, granted: reply.granted))
    default: self
    }
  }
}
