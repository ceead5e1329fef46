/// Leaders that stay, and go at the right time.
extension Property {
  /// The question before an election.
  public static let preVote = Property(
    "PreVote", "Thesis §9.6",
    meaning: """
      A server starts an election only when a quorum would vote for it. The question changes nothing: no term, no \
      vote, no timer of the receiver, and not the sender's term.
      """,
    advice: "Which servers would vote for this one, at this moment, and in which term? What may the question change?")

  /// A leader without a quorum steps down.
  public static let quorumCheck = Property(
    "CheckQuorum", "Thesis §6.2",
    meaning: """
      A leader to which no quorum has replied for a whole period becomes a follower in its own term. Each period \
      begins with no reply, and a majority of every voter group is needed.
      """,
    advice: "Which replies count, of which servers, and since when?")

  /// Moving the leadership.
  public static let leadershipTransfer = Property(
    "Leadership transfer", "Thesis §3.10",
    meaning: """
      The leader accepts no commands, brings the target's log up to its own, and asks the target to start an election \
      at once. If the target does not take over within an election timeout, the leader leads on.
      """,
    advice: "When may the target be asked, what may the leader accept meanwhile, and when is the transfer over?")

  /// Servers that do not vote.
  public static let learners = Property(
    "Learners", "Thesis §4.2.1",
    meaning: "A learner receives the log, and never counts towards a majority. Through a change it can become a voter.",
    advice: "In which configuration is the server a learner, and which servers decide about the change?")

  /// What a leader accepts is bounded.
  public static let flowControl = Property(
    "Flow control", "Thesis §10.2",
    meaning: """
      A leader postpones commands while too many bytes of its log are not committed, and sends a follower only so much \
      before the follower replies. When entries are committed, it accepts commands again.
      """,
    advice: "What is added to the count, what is subtracted, and when? Which reply opens the window again?")
}
