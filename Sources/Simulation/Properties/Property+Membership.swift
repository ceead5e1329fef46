/// Membership changes.
extension Property {
  /// A server uses the latest configuration in its log.
  public static let latestConfiguration = Property(
    "The latest configuration in the log", "§6", kind: .safety,
    meaning: """
      A server uses the latest configuration in its log, whether or not it is committed. If that entry is truncated, \
      the previous configuration applies again. If the log contains no configuration, the server uses the one in its \
      snapshot, or its initial configuration if it has no snapshot.
      """,
    remark: """
      This is the paper's design. etcd switches configurations when the entry is applied, and needs further rules to \
      stay safe.
      """)

  /// Membership changes do not overlap.
  public static let oneChange = Property(
    "One change at a time", "§6, thesis §4.1 (and its erratum of 2015)", kind: .safety,
    meaning: """
      A leader appends a configuration only after the previous one is committed, and after it has committed an entry \
      from its own term.
      """,
    remark: """
      Joint consensus is safe even before the leader commits an entry from its own term, but this course requires that \
      for both joint consensus and single-server changes.
      """)

  /// The order of configurations in a change.
  public static let succession = Property(
    "C_old, C_old,new, C_new", "§6, Figure 11", kind: .safety,
    meaning: """
      C_old is followed by C_old,new, which requires majorities of both the old and the new configuration. The leader \
      then appends C_new exactly once. C_new may directly follow C_old only if a single server is added or removed \
      (thesis §4.1).
      """)

  /// Which servers may start elections.
  public static let candidacy = Property(
    "Which servers start elections", "§6, thesis §4.2.2", kind: .courseChoice,
    meaning: """
      A server starts an election only if it is a voter in a configuration that may still be in effect: the last one \
      known to be committed, or a later one in its log.
      """)

  /// A removed leader steps down.
  public static let removedLeader = Property(
    "A removed leader steps down", "§6, thesis §4.2.2", kind: .courseChoice,
    meaning: """
      A leader that is not in C_new remains leader until C_new is committed, without counting itself in majorities. \
      It then becomes a follower in the same term.
      """,
    remark: "Safety requires that the leader not count itself, but does not depend on when it steps down.")

  /// Servers with a live leader ignore candidates.
  public static let stickiness = Property(
    "Leader stickiness", "§6, thesis §4.2.3", kind: .courseChoice,
    meaning: """
      A leader ignores RequestVote: it neither votes nor adopts the term. Any other server ignores RequestVote if it \
      has heard from its leader within the minimum election timeout, or if it has no configuration and no entries. \
      From lesson 7 on, the rule also covers PreVote. The target of a leadership transfer is ignored only by a server \
      with no configuration and no entries.
      """,
    remark: "Lesson 8's leases are safe only with this rule.")

  /// An accepted change finishes or is aborted.
  public static let changesComplete = Property(
    "Every membership change completes", "§6, thesis §4.2", kind: .courseChoice,
    meaning: """
      Once a leader accepts a change, it either completes the change or reports that the change was aborted. New \
      servers catch up before they vote, and the cluster keeps committing commands meanwhile.
      """)
}
