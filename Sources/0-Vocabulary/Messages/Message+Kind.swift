extension Message {
  /// The kind of a message, without its payload.
  public enum Kind: Hashable, Sendable, CaseIterable {
    case requestVote, requestVoteReply, appendEntries, appendEntriesReply, installSnapshot, installSnapshotReply
    case preVote, preVoteReply, timeoutNow, requestVoteInTransfer
    case confirmLeadership, confirmLeadershipReply, readIndex, readIndexReply
  }

  /// The kind of this message.
  public var kind: Kind {
    switch self {
    case .requestVote: .requestVote
    case .requestVoteReply: .requestVoteReply
    case .appendEntries: .appendEntries
    case .appendEntriesReply: .appendEntriesReply
    case .installSnapshot: .installSnapshot
    case .installSnapshotReply: .installSnapshotReply
    case .preVote: .preVote
    case .preVoteReply: .preVoteReply
    case .timeoutNow: .timeoutNow
    case .requestVoteInTransfer: .requestVoteInTransfer
    case .confirmLeadership: .confirmLeadership
    case .confirmLeadershipReply: .confirmLeadershipReply
    case .readIndex: .readIndex
    case .readIndexReply: .readIndexReply
    }
  }
}

extension Message.Kind: CustomStringConvertible {
  /// The name of the RPC, followed by "reply" for a reply.
  public var description: String {
    switch self {
    case .requestVote: "RequestVote"
    case .requestVoteReply: "RequestVote reply"
    case .appendEntries: "AppendEntries"
    case .appendEntriesReply: "AppendEntries reply"
    case .installSnapshot: "InstallSnapshot"
    case .installSnapshotReply: "InstallSnapshot reply"
    case .preVote: "PreVote"
    case .preVoteReply: "PreVote reply"
    case .timeoutNow: "TimeoutNow"
    case .requestVoteInTransfer: "RequestVote in a transfer"
    case .confirmLeadership: "ConfirmLeadership"
    case .confirmLeadershipReply: "ConfirmLeadership reply"
    case .readIndex: "ReadIndex"
    case .readIndexReply: "ReadIndex reply"
    }
  }
}

extension Message.Kind {
  /// The name with an indefinite article, such as "an AppendEntries".
  public var withArticle: String {
    switch self {
    case .requestVote, .requestVoteReply, .preVote, .preVoteReply, .timeoutNow, .requestVoteInTransfer,
      .confirmLeadership, .confirmLeadershipReply, .readIndex, .readIndexReply:
      "a \(self)"
    case .appendEntries, .appendEntriesReply, .installSnapshot, .installSnapshotReply: "an \(self)"
    }
  }
}
