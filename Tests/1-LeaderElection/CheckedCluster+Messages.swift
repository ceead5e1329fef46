import Checkers
import Vocabulary

/// Messages that tests inject into a server.
extension CheckedCluster {
  /// A heartbeat from the leader of the given term.
  func heartbeat(term: Term, number: RequestNumber = .zero) -> Message {
    .appendEntries(AppendEntries(term: term, number: number, previous: .origin, commitIndex: .zero))
  }

  /// A vote request from a candidate with an empty log in the given term.
  func voteRequest(term: Term) -> Message {
    .requestVote(RequestVote(term: term, last: .origin))
  }

  /// A RequestVote reply from a voter in the given term.
  func voteReply(granted: Bool, term: Term) -> Message {
    .requestVoteReply(RequestVote.Reply(term: term, granted: granted))
  }
}
