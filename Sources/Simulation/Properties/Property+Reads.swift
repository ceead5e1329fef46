/// Reads that bypass the log.
extension Property {
  /// A leader confirms its leadership before it serves a read.
  public static let readIndex = Property(
    "ReadIndex", "Thesis §6.4", kind: .safety,
    meaning: """
      A leader serves a read only after it has committed an entry from its own term. Unless it has a lease, it also \
      waits until a quorum has answered a confirmation round that started after the read arrived. A read adds no log \
      entry.
      """,
    remark: "This course chooses to serve reads without going through the log.")

  /// A lease ends before another leader can be elected.
  public static let lease = Property(
    "Leader lease", "Thesis §6.4.1", kind: .safety,
    meaning: """
      A lease lasts at most for the minimum election timeout minus the allowed clock drift, measured from just before \
      the leader sent a round of heartbeats. The lease is valid once a quorum acknowledges that round. A leadership \
      transfer cancels leases for the rest of the term. A server that restarts still honors its promise not to vote.
      """,
    remark: """
      This rule applies only if reads use leases, and assumes that no server has a shorter minimum election timeout \
      than the leader. The thesis does not discuss restarts.
      """)

  /// Followers and learners serve reads.
  public static let followerReads = Property(
    "Reads at any server", "Thesis §6.4", kind: .safety,
    meaning: """
      A follower or learner asks the leader for a read index, waits until it has applied the log up to that index, \
      and then answers from its own state.
      """,
    remark: "Raft does not require follower reads; this course chooses to support them.")
}
