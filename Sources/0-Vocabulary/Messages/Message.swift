/// What servers send to each other: the requests of Figures 2 and 13, and the replies.
public enum Message: Hashable, Sendable {
  /// A candidate requests a vote.
  case requestVote(RequestVote)
  /// A voter replies to a candidate.
  case requestVoteReply(RequestVote.Reply)
  /// A leader sends entries, or a heartbeat.
  case appendEntries(AppendEntries)
  /// A follower replies to a leader.
  case appendEntriesReply(AppendEntries.Reply)
  /// A leader sends a chunk of a snapshot. It is stored apart, because it is rare and large.
  indirect case installSnapshot(InstallSnapshot)
  /// A follower replies to a leader about a snapshot.
  case installSnapshotReply(InstallSnapshot.Reply)
  /// A server asks whether it would be elected (from lesson 7 on).
  case preVote(PreVote)
  /// A voter replies to that question.
  case preVoteReply(PreVote.Reply)
  /// A leader asks a follower to succeed it at once (from lesson 7 on).
  case timeoutNow(TimeoutNow)
  /// The candidate of a leadership-transfer election requests a vote, with the leader's consent (from lesson 7 on).
  case requestVoteInTransfer(RequestVote)
  /// A leader asks a voter whether there is a newer leader (from lesson 8 on).
  case confirmLeadership(ConfirmLeadership)
  /// A voter replies to that question.
  case confirmLeadershipReply(ConfirmLeadership.Reply)
  /// A server asks its leader about a client's read (from lesson 8 on).
  case readIndex(ReadIndex)
  /// A leader replies to that question.
  case readIndexReply(ReadIndex.Reply)

  /// The sender's term, which every message carries (§5.1), and every receiver adopts if it is newer. A PreVote is
  /// about a term that has not begun, and has none to adopt.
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
  /// The message in a few words, without the term.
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
  /// The request in a few words, without the term.
  public var description: String {
    var words = entries.isEmpty ? "heartbeat" : "AppendEntries, \(entries.count)"
    if !entries.isEmpty || previous != .origin { words += " after \(previous)" }
    if commitIndex != .zero { words += ", committed \(commitIndex)" }
    return words
  }
}

extension AppendEntries.Reply.Outcome: CustomStringConvertible {
  /// The outcome in a few words.
  public var description: String {
    switch self {
    case .matched(let index): "matched through \(index)"
    case .conflict(let previous, let hint): "conflict at \(previous), hint \(hint)"
    case .refused: "refused"
    }
  }
}

extension InstallSnapshot.Reply.Outcome: CustomStringConvertible {
  /// The outcome in a few words.
  public var description: String {
    switch self {
    case .received(let last, let bytes): "\(last) received up to byte \(bytes)"
    case .installed(let index): "installed through \(index)"
    case .refused: "refused"
    }
  }
}
