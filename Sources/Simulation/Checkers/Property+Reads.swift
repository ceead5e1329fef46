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
    advice: """
      Does the leader know the latest commit index? Did the round start before or after the read arrived, and which \
      replies belong to that round?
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
    advice: "From which moment is the lease measured, and could another server be elected before it ends?",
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
    advice: "What does the server wait for before it responds? Could it wait forever, or wait unnecessarily?",
    remark: "Raft does not require follower reads; this course chooses to support them.")
}
