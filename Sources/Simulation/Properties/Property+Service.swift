/// The service and its clients.
extension Property {
  /// The service behaves like a single server that executes one command at a time.
  public static let linearizability = Property(
    "Linearizability", "§8; Herlihy and Wing 1990", kind: .safety,
    meaning: """
      Each call appears to take effect at one instant between its invocation and its response, so that one sequential \
      order of all calls explains every result.
      """)

  /// Retries are deduplicated.
  public static let exactlyOnce = Property(
    "Exactly-once execution", "§8, thesis §6.3", kind: .safety,
    meaning: "A command is executed once, no matter how often its request arrives or appears in the log.")

  /// All servers agree on which sessions exist.
  public static let sessions = Property(
    "Sessions", "thesis §6.3", kind: .safety,
    meaning: """
      A log entry opens a session. The session expires based on timestamps in the log, or when there are too many \
      sessions. Every server expires the same sessions at the same point in the log. A command for an unknown session \
      is not executed. Its outcome is unknown (`expired`), because an earlier copy may have been executed.
      """,
    remark: "The expiry policy is specific to this course.")

  /// A retry repeats the original request.
  public static let clientRequests = Property(
    "A retry is the same request", "§8, thesis §6.3", kind: .safety,
    meaning: """
      A client that gets no response retries with the same session, sequence number and command. It reports success \
      or failure only if it knows the outcome.
      """)

  /// Clients back off.
  public static let exponentialBackoff = Property(
    "Exponential backoff", "lesson 6", kind: .courseChoice,
    meaning: """
      A client doubles its timeout with each attempt, up to a limit. The timeout is always picked at random from a \
      range, so that clients do not retry in lockstep.
      """)

  /// Calls finish in bounded time.
  public static let callsComplete = Property(
    "Every call completes", "§8", kind: .courseChoice,
    meaning: """
      When a majority of the servers can communicate with each other and with the client, a call completes within \
      seconds.
      """)

  /// Clients find the leader.
  public static let routes = Property(
    "Clients find the leader", "§8, thesis §6.2", kind: .courseChoice,
    meaning: """
      A client sends its requests to the leader. If it does not know the leader, it tries the members of the newest \
      configuration that it has seen. A wrong leader hint causes only a temporary delay.
      """)

  /// A client gets the result of its own entry.
  public static let ownEntry = Property(
    "A response belongs to its entry", "§8", kind: .safety,
    meaning: """
      A client receives the result of a log entry only if that entry has the same index and term as the one created \
      for its request.
      """)

  /// Snapshots contain the sessions.
  public static let serviceSnapshot = Property(
    "Snapshots include the sessions", "§7, §8", kind: .safety,
    meaning: """
      A server that restores a snapshot behaves as if it had applied every entry in the snapshot. In particular, it \
      still detects duplicate requests.
      """)

  /// The key-value store's commands.
  public static let store = Property(
    "The store", "lesson 6", kind: .courseChoice,
    meaning: "Get, put, append, delete and compare-and-swap behave as documented.")

  /// Limits on requests.
  public static let limits = Property(
    "Limits", "lesson 6", kind: .courseChoice,
    meaning: """
      A server refuses an oversized request with a reason, and does not execute it. A server with too many pending \
      requests responds that it is busy.
      """)

  /// The events that a state machine is notified of.
  public static let notifications = Property(
    "State machine notifications", "lesson 6", kind: .courseChoice,
    meaning: """
      The state machine is notified of leader changes, of each committed configuration, and of snapshots that are \
      saved, loaded or unreadable.
      """)
}
