import Vocabulary

/// Maps a missing message or timer to the most specific rule, so that a report about a missing PreVote request explains
/// PreVote instead of the general rules for servers.
extension Property {
  /// The rule that is violated if a message of this kind is not sent.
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

  /// The rule that is violated if this timer is not running.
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
