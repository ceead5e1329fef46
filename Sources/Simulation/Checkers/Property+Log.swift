/// Logs.
extension Property {
  /// The same position holds the same entry in every log.
  public static let logMatching = Property(
    "Log Matching", "§5.3, Figure 3",
    meaning: """
      If two logs contain an entry with the same index and term, the logs are identical in all entries up through it. \
      This follows from two rules: a leader creates one entry for an index in its term, and a follower stores entries \
      only after one that it shares with the leader.
      """,
    advice: """
      Compare the logs entry by entry, by index and term. Where do they first differ, and which code put that entry \
      there, or removed it?
      """)

  /// A leader does not change its log.
  public static let leaderAppendOnly = Property(
    "Leader Append-Only", "§5.3, Figure 3",
    meaning: "A leader never overwrites or deletes entries in its log; it only appends new entries, of its own term.",
    advice: "Which code changes the log while the server leads?")

  /// Committed entries are in the log of every later leader.
  public static let leaderCompleteness = Property(
    "Leader Completeness", "§5.4, Figure 3",
    meaning: """
      An entry that is committed in a term is in the logs of the leaders of all later terms. So an entry is committed \
      only when a majority holds it, and it is of the leader's own term or precedes one that is (§5.4.2).
      """,
    advice: "Which servers hold the entry, and of which term is it? Could a server without it be elected?")

  /// No two state machines apply different entries at an index.
  public static let stateMachineSafety = Property(
    "State Machine Safety", "§5.4.3, Figure 3",
    meaning: """
      If a server has applied an entry at an index, no other server will ever apply a different entry there. Each \
      server applies the committed entries, in order, each once.
      """,
    advice: """
      Which entries does the server know to be committed, are they its leader's, and which of them has it applied \
      already?
      """)

  /// Committed entries stay committed.
  public static let commitIndex = Property(
    "The commit index increases monotonically", "Figure 2, volatile state on all servers",
    meaning: "The commit index never decreases while a server runs, and is never beyond the end of its log.",
    advice: "Every place that sets the commit index. What if the message is old, or the log ends earlier?")

  /// What a leader knows of its followers is true.
  public static let progress = Property(
    "matchIndex and nextIndex", "§5.3, Figure 2 (volatile state on leaders)",
    meaning: """
      A follower's log matches the leader's at least up to matchIndex. matchIndex is zero in a new leadership, and \
      does not decrease in it, unless the follower lost what it acknowledged. nextIndex is greater than matchIndex, \
      and at most one greater than the leader's last index.
      """,
    advice: "What is known about the follower's log: by which reply, in which leadership, and could that reply be old?")

  /// Replies are matched to requests.
  public static let requestNumbers = Property(
    "Request numbers", "§5.1 (RPCs)",
    meaning: """
      A leader numbers its AppendEntries and InstallSnapshot, each to a server with a higher number than the one \
      before. A reply echoes the number of its request.
      """,
    advice: "Every place that creates a request or a reply. Which number does it take?")

  /// Acknowledged entries are held.
  public static let durability = Property(
    "Acknowledged entries stay", "§5.3, Figure 2 (AppendEntries RPC)",
    meaning: """
      A follower holds the entries that it has acknowledged, across crashes, until the leader of a newer term replaces \
      them.
      """,
    advice: """
      What did the log hold when the server last replied, and what has changed it since: a message, a crash, or a \
      restart?
      """)

  /// Entries are replicated, and committed.
  public static let replication = Property(
    "Replication", "§5.3",
    meaning: """
      The leader sends the entries of its log to all followers. An entry that a majority holds, and that is of the \
      leader's term, is committed. All servers receive the commit index, and apply the entries.
      """,
    advice: """
      Follow one entry: from the leader's log into the other logs, by a reply into the commit index, and from there \
      to all state machines. Which step is missing?
      """)

  /// Clients' commands.
  public static let proposals = Property(
    "Proposals", "§5.3, §8",
    meaning: """
      A leader appends a client's command to its log and answers with the position. Every other server answers with \
      the leader that it knows.
      """,
    advice: "What does the server answer if it leads, follows, or knows no leader?")
}
