import Vocabulary

/// The rule that a server breaks by not doing something: the one for which the thing is there. A student who reads
/// that a PreVote is missing should read about PreVote, and not about servers in general.
extension Property {
  /// What is broken if a message of this kind is not sent.
  static func sending(_ kind: Message.Kind) -> Property {
    switch kind {
    case .requestVote, .requestVoteReply, .appendEntries, .appendEntriesReply: .roles
    case .installSnapshot, .installSnapshotReply: .installation
    case .preVote, .preVoteReply: .preVote
    case .timeoutNow, .requestVoteInTransfer: .leadershipTransfer
    case .confirmLeadership, .confirmLeadershipReply: .readIndex
    case .readIndex, .readIndexReply: .followerReads
    }
  }

  /// What is broken if this timer does not run.
  static func running(_ timer: Timer) -> Property {
    switch timer {
    case .stickiness: .stickiness
    case .quorumCheck: .quorumCheck
    case Timer("transfer"): .leadershipTransfer
    case Timer("first lease"), Timer("second lease"): .lease
    case Timer("read retry"): .followerReads
    default: .liveness
    }
  }
}
