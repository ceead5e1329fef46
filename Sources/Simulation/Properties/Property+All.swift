extension Property {
  /// All rules that the suites check, in the order in which the lessons need them.
  public static let all: [Property] = [
    .majority, .electionSafety, .oneVote, .monotonicTerms, .termRule, .staleTerm, .currentTerm, .voteRule, .roles,
    .liveness,
    .stability, .electionTimer, .cost,
    .logMatching, .leaderAppendOnly, .leaderCompleteness, .stateMachineSafety, .commitIndex, .followerProgress,
    .requestNumbers, .replication, .proposals,
    .durability, .persistBeforeReply, .recovery, .compaction, .installation, .snapshotSending, .chunkPacing,
    .latestConfiguration, .oneChange, .succession, .candidacy, .removedLeader, .stickiness, .changesComplete,
    .linearizability, .exactlyOnce, .sessions, .clientRequests, .exponentialBackoff, .callsComplete, .routes,
    .ownEntry, .serviceSnapshot, .store, .limits, .notifications,
    .preVote, .quorumCheck, .leadershipTransfer, .learners, .flowControl, .readIndex, .lease, .followerReads,
    .oneWriter, .fencing, .finalizedSegments, .acknowledgedEdits, .segmentRecovery, .journalReads, .nodeReplies,
    .writerProgress,
    .singleOwner, .handoff, .moveOrder, .oneMap, .shardReplies, .rebalancing,
    .determinism, .coverage,
  ]
}
