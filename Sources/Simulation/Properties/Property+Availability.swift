/// Availability.
extension Property {
  /// A server checks that it can win before it starts an election.
  public static let preVote = Property(
    "PreVote", "Thesis §9.6", kind: .courseChoice,
    meaning: """
      Before it starts an election, a server checks that a quorum would vote for it. It skips that check only in a \
      leadership transfer, or if it refused a candidate with an outdated log in this term. A PreVote request does not \
      change the term of either server, and does not affect the receiver's vote or timers.
      """)

  /// A leader without a quorum steps down.
  public static let quorumCheck = Property(
    "CheckQuorum", "Thesis §6.2", kind: .courseChoice,
    meaning: """
      A leader that receives no replies from a quorum for a whole period becomes a follower in the same term. Only \
      replies from the current period count, and a joint configuration requires majorities of both C_old and C_new.
      """)

  /// A leader hands over to another server.
  public static let leadershipTransfer = Property(
    "Leadership transfer", "Thesis §3.10", kind: .courseChoice,
    meaning: """
      During a transfer, the leader accepts no commands, brings the target's log up to date, and tells the target to \
      start an election immediately. If the target has not taken over within an election timeout, the leader resumes \
      normal operation.
      """)

  /// Learners do not count toward a quorum.
  public static let learners = Property(
    "Learners", "Thesis §4.2.1", kind: .safety,
    meaning: """
      A learner receives the log but never counts toward a majority. A membership change can promote it to a voter.
      """,
    remark: "Raft does not require learners; this course chooses to support them.")

  /// A leader limits uncommitted and unacknowledged data.
  public static let flowControl = Property(
    "Flow control", "lesson 7", kind: .courseChoice,
    meaning: """
      A leader defers commands while its uncommitted entries exceed a size limit, and resumes accepting commands as \
      entries are committed. It also limits how much it sends to a follower before the follower replies.
      """)
}
