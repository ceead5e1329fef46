extension Property {
  /// The guarantees to the cluster's users, most visible first. Every other rule is a means to them, so a violation of
  /// one of these is the best evidence of harm.
  package static let guarantees: [Property] = [
    .linearizability, .acknowledgedEdits, .finalizedSegments, .singleOwner, .electionSafety, .leaderCompleteness,
    .stateMachineSafety, .exactlyOnce, .ownEntry, .logMatching,
  ]

  /// What a safety violation of this rule can lead to: a broken property of Figure 3, or a wrong result for a client.
  /// A rule without a consequence must have no safety checks.
  package var consequence: String? {
    switch self {
    case .majority, .electionSafety, .oneVote, .monotonicTerms, .roles:
      "Two servers can lead in the same term (Election Safety)."
    case .latestConfiguration, .oneChange, .succession, .learners:
      "Two disjoint quorums can each elect a leader (Election Safety)."
    case .termRule, .staleTerm, .currentTerm:
      "A deposed leader can still commit or overwrite entries (Leader Completeness)."
    case .voteRule, .leaderCompleteness: "A later leader can lack a committed entry (Leader Completeness)."
    case .followerProgress, .snapshotSending, .durability:
      "An entry can be committed without a quorum, and lost (Leader Completeness)."
    case .persistBeforeReply, .recovery:
      "A crash can undo a vote (Election Safety) or a committed entry (Leader Completeness)."
    case .logMatching, .leaderAppendOnly: "Logs that seem to match can hold different entries (Log Matching)."
    case .stateMachineSafety, .commitIndex, .replication, .compaction, .installation, .serviceSnapshot:
      "The servers' state machines can diverge (State Machine Safety)."
    case .proposals, .ownEntry: "A client can get the result of another command."
    case .linearizability, .store: "A client can get a wrong result."
    case .exactlyOnce, .sessions, .clientRequests, .limits:
      "A command can run twice, or its client can be told the wrong outcome."
    case .changesComplete: "An administrator can shut down servers that the cluster still needs."
    case .readIndex, .lease, .followerReads: "A client can read a stale value."
    case .requestNumbers, .stickiness, .leadershipTransfer: "A lease of lab 8 can let a client read a stale value."
    case .oneWriter, .fencing, .finalizedSegments, .acknowledgedEdits, .segmentRecovery, .journalReads, .nodeReplies,
      .writerProgress:
      "A reader can miss an acknowledged edit, or see another in its place."
    case .singleOwner, .handoff, .moveOrder, .oneMap: "A write to a shard can be lost, or a read can miss it."
    default: nil
    }
  }
}
