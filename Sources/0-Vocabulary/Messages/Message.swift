/// A message from one server to another.
///
/// The first six cases are the requests and replies from Figures 2 and 13. Lesson 7 adds four for PreVote and
/// leadership transfer, and lesson 8 adds four for reads.
public enum Message: Hashable, Sendable {
  /// A candidate requests a vote.
  case requestVote(RequestVote)
  /// A voter replies to a candidate.
  case requestVoteReply(RequestVote.Reply)
  /// A leader sends entries, or a heartbeat.
  case appendEntries(AppendEntries)
  /// A follower replies to a leader.
  case appendEntriesReply(AppendEntries.Reply)
  /// A leader sends a chunk of a snapshot. The case is indirect because its payload is large and rarely used.
  indirect case installSnapshot(InstallSnapshot)
  /// A follower replies to a snapshot chunk.
  case installSnapshotReply(InstallSnapshot.Reply)
  /// A server asks whether it could win an election (lesson 7 and later).
  case preVote(PreVote)
  /// A voter replies to a PreVote.
  case preVoteReply(PreVote.Reply)
  /// A leader tells a follower to start an election immediately (lesson 7 and later).
  case timeoutNow(TimeoutNow)
  /// A candidate requests a vote as part of a leadership transfer, with the leader's consent (lesson 7 and later).
  case requestVoteInTransfer(RequestVote)
  /// A leader asks a voter to confirm that it knows of no higher term (lesson 8).
  case confirmLeadership(ConfirmLeadership)
  /// A voter replies to a ConfirmLeadership request.
  case confirmLeadershipReply(ConfirmLeadership.Reply)
  /// A server asks its leader how much of the log it must apply before serving a read (lesson 8).
  case readIndex(ReadIndex)
  /// A leader replies with the read index.
  case readIndexReply(ReadIndex.Reply)

  /// The sender's current term, which the receiver adopts if it is higher than its own (§5.1). For a PreVote this is
  /// zero, because the term in that request has not started and must not be adopted.
  public var term: Term {
    switch self {
    case .requestVote(let request): request.term
    case .requestVoteReply(let reply): reply.term
    case .appendEntries(let request): request.term
    case .appendEntriesReply(let reply): reply.term
    case .installSnapshot(let request): request.term
    case .installSnapshotReply(let reply): reply.term
    case .preVote: .zero
    case .preVoteReply(let reply): reply.term
    case .timeoutNow(let request): request.term
    case .requestVoteInTransfer(let request): request.term
    case .confirmLeadership(let question): question.term
    case .confirmLeadershipReply(let reply): reply.term
    case .readIndex(let question): question.term
    case .readIndexReply(let reply): reply.term
    }
  }
}

extension Message: CustomStringConvertible {
  /// A short description of the message, without its term.
  public var description: String {
    switch self {
    case .requestVote(let request): "RequestVote, log ends at \(request.last)"
    case .requestVoteReply(let reply): reply.granted ? "vote granted" : "vote refused"
    case .appendEntries(let request): request.description
    case .appendEntriesReply(let reply): "AppendEntries \(reply.outcome)"
    case .installSnapshot(let request): "InstallSnapshot \(request.snapshot.last), bytes \(request.bytes)"
    case .installSnapshotReply(let reply): "InstallSnapshot \(reply.outcome)"
    case .preVote(let question): "PreVote for term \(question.term), log ends at \(question.last)"
    case .preVoteReply(let reply): reply.granted ? "PreVote granted" : "PreVote refused"
    case .timeoutNow: "TimeoutNow"
    case .requestVoteInTransfer(let request): "RequestVote in a transfer, log ends at \(request.last)"
    case .confirmLeadership(let question): "ConfirmLeadership, round \(question.round)"
    case .confirmLeadershipReply(let reply): "ConfirmLeadership reply, round \(reply.round)"
    case .readIndex(let question): "ReadIndex for \(question.read)"
    case .readIndexReply(let reply): "ReadIndex for \(reply.read): \(reply.index)"
    }
  }
}

extension AppendEntries: CustomStringConvertible {
  /// A short description of the request, without its term.
  public var description: String {
    var words = entries.isEmpty ? "heartbeat" : "AppendEntries, \(entries.count)"
    if !entries.isEmpty || previous != .origin { words += " after \(previous)" }
    if commitIndex != .zero { words += ", committed \(commitIndex)" }
    return words
  }
}

extension AppendEntries.Reply.Outcome: CustomStringConvertible {
  /// A short description of the outcome.
  public var description: String {
    switch self {
    case .matched(let index): "matched through \(index)"
    case .conflict(let previous, let hint): "conflict at \(previous), hint \(hint)"
    case .refused: "refused"
    }
  }
}

extension InstallSnapshot.Reply.Outcome: CustomStringConvertible {
  /// A short description of the outcome.
  public var description: String {
    switch self {
    case .received(let last, let bytes): "\(last) received up to byte \(bytes)"
    case .installed(let index): "installed through \(index)"
    case .refused: "refused"
    }
  }
}
