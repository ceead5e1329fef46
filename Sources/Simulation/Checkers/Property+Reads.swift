/// Reads that need no entry in the log.
extension Property {
  /// A leader makes sure that it still leads.
  public static let readIndex = Property(
    "ReadIndex", "Thesis §6.4",
    meaning: """
      A leader answers a read when an entry of its own term is committed, and when a quorum has replied to a question \
      that it asked after the read had arrived. A read takes no entry in the log.
      """,
    advice: """
      Does the leader know what is committed? When did the round begin, when did the read arrive, and which replies \
      belong to that round?
      """)

  /// A leader relies on its clock.
  public static let lease = Property(
    "Leader lease", "Thesis §6.4.1",
    meaning: """
      A lease lasts for the minimum election timeout, less the difference of the clocks, from the moment before the \
      heartbeats leave to which a quorum replies. A leadership transfer ends it for the rest of the term, and a server \
      that restarts keeps what it promised.
      """,
    advice: "From which moment is the time counted, and which server could be elected before it is over?")

  /// Other servers answer too.
  public static let followerReads = Property(
    "Reads at any server", "Thesis §6.4",
    meaning: """
      A follower or learner asks its leader for an index, waits until it has applied the log up to there, and answers \
      from its own state.
      """,
    advice: "What does the server wait for before it answers, and what if that does not come, or is not needed?")
}
