/// Membership changes.
extension Property {
  /// The latest configuration in the log is in force.
  public static let latestConfiguration = Property(
    "The latest configuration in the log", "§6",
    meaning: """
      A server uses the latest configuration in its log, committed or not. When that is truncated, the one before it \
      is in force; without one in the log, that of the snapshot; without a snapshot, the one that it was started with.
      """,
    advice: "When does an entry take effect, when is it undone, and what is in force after a snapshot or a restart?")

  /// One change after another.
  public static let oneChange = Property(
    "One change at a time", "§6, thesis §4.1 (and its erratum of 2015)",
    meaning: """
      A leader appends a configuration only when the one before it is committed, and after it has committed an entry \
      of its own term.
      """,
    advice: "What does the leader know to be committed at this moment, and of which term is it?")

  /// C_old, C_old,new, C_new.
  public static let succession = Property(
    "C_old, C_old,new, C_new", "§6, Figure 11",
    meaning: """
      C_old is followed by C_old,new, which needs a majority of both, and C_old,new by C_new, once. Only where a \
      single server is added or removed may C_new follow C_old at once (thesis §4.1).
      """,
    advice: "Which configuration is in force, and which one may follow it?")

  /// Which servers may start elections.
  public static let candidacy = Property(
    "Which servers start elections", "§6, thesis §4.2.2",
    meaning: """
      A server starts an election only if it votes in the configuration that it knows to be committed, or in a later \
      one of its log.
      """,
    advice: "Is the server yet to be added, is its removal committed, or not yet?")

  /// A removed leader steps down.
  public static let removedLeader = Property(
    "A removed leader steps down", "§6, thesis §4.2.2",
    meaning: """
      A leader that is not in C_new leads, without counting itself, until C_new is committed. Then it becomes a \
      follower in its term.
      """,
    advice: "When does it step down, and which servers can be elected then?")

  /// Leader stickiness.
  public static let stickiness = Property(
    "Leader stickiness", "§6, thesis §4.2.3",
    meaning: """
      A server that leads, or received a message of its leader within the minimum election timeout, ignores \
      RequestVote: it does not vote, and does not adopt the term. So does a server without a configuration and without \
      an entry. If it knows PreVote, it ignores that too, but not the candidate of a leadership transfer.
      """,
    advice: "When does stickiness begin, and when does it end? Which messages may change the state meanwhile?")

  /// A change that is accepted is made, or given up.
  public static let changesComplete = Property(
    "Every membership change completes", "§6, thesis §4.2",
    meaning: """
      A change that a leader accepts is made, or is given up and announced so. New servers catch up before they vote. \
      The cluster goes on meanwhile.
      """,
    advice: "Which step of the change is next, what does it wait for, and what if that never comes?")
}
