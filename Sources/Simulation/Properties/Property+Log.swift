/// Logs.
extension Property {
  /// Logs that agree on an entry agree on all earlier ones.
  public static let logMatching = Property(
    "Log Matching", "§5.3, Figure 3", kind: .safety,
    meaning: """
      If two logs contain an entry with the same index and term, they are identical up to and including that entry. \
      This holds because a leader creates at most one entry per index in its term, and a follower appends entries only \
      if the preceding entry matches the leader's.
      """,
    remark: """
      Storing the whole request is a convention: etcd's followers answer a request that starts below their commit \
      index without storing it.
      """)

  /// A leader only appends to its log.
  public static let leaderAppendOnly = Property(
    "Leader Append-Only", "§5.3, Figure 3", kind: .safety,
    meaning: "A leader never overwrites or deletes entries in its log. It only appends entries with its own term.")

  /// Every later leader has all committed entries.
  public static let leaderCompleteness = Property(
    "Leader Completeness", "§5.4, Figure 3", kind: .safety,
    meaning: """
      An entry that is committed in one term is in the log of every leader of a later term. A leader therefore \
      commits an entry only if a majority stores it and it is from the current term, or if it precedes such an entry \
      (§5.4.2).
      """)

  /// All state machines apply the same entry at each index.
  public static let stateMachineSafety = Property(
    "State Machine Safety", "§5.4.3, Figure 3", kind: .safety,
    meaning: """
      If a server has applied an entry at an index, no server ever applies a different entry at that index. Each \
      server applies committed entries in order, once each.
      """)

  /// The commit index is monotonic and within the log.
  public static let commitIndex = Property(
    "The commit index increases monotonically", "Figure 2, volatile state on all servers", kind: .safety,
    meaning: """
      The commit index never decreases while a server is running, and never exceeds the index of its last log entry.
      """,
    remark: "A lower commit index is harmless as long as no entry is applied twice.")

  /// The leader's view of each follower is accurate.
  public static let followerProgress = Property(
    "matchIndex and nextIndex", "§5.3, Figure 2 (volatile state on leaders)", kind: .safety,
    meaning: """
      A follower's log matches the leader's at least up to matchIndex. A new leader initializes matchIndex to zero, \
      and lowers it only if the follower has lost acknowledged entries. nextIndex is greater than matchIndex, and at \
      most one past the leader's last index.
      """,
    remark: "Only a matchIndex that is too high is unsafe. Other wrong values delay replication.")

  /// Replies can be matched to requests.
  public static let requestNumbers = Property(
    "Request numbers", "lesson 2", kind: .courseChoice,
    meaning: """
      A leader gives each AppendEntries and InstallSnapshot request a higher number than its previous request to the \
      same server. A reply carries the number of its request.
      """,
    remark: "etcd has no request numbers; it compares log indexes.")

  /// Acknowledged entries are not lost.
  public static let durability = Property(
    "Acknowledged entries stay", "§5.3, Figure 2 (AppendEntries RPC)", kind: .safety,
    meaning: """
      A follower keeps the entries that it has acknowledged, even across crashes, until a leader of a later term \
      replaces them.
      """)

  /// Entries are replicated, committed and applied.
  public static let replication = Property(
    "Replication", "§5.3", kind: .courseChoice,
    meaning: """
      The leader sends its entries to all followers, and commits an entry from its own term once a majority stores \
      it. Every server then learns the commit index and applies the entry.
      """,
    remark: """
      How soon that happens is a convention. A heartbeat may carry a lower commit index than the leader has, as in \
      etcd.
      """)

  /// How servers respond to commands.
  public static let proposals = Property(
    "Proposals", "§5.3, §8", kind: .courseChoice,
    meaning: """
      A leader appends a client's command to its log and returns the entry's position. Any other server refuses the \
      command and names the leader, if it knows one.
      """,
    remark: "etcd's followers forward commands to the leader instead.")
}
