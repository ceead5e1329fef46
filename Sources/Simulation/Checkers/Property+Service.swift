/// What must hold of a service and its clients.
extension Property {
  /// The service behaves like a single server that executes one command at a time.
  public static let linearizability = Property(
    "Linearizability", "§8; Herlihy and Wing 1990",
    meaning: """
      Each call takes effect at one moment between its invocation and its response: there is an order of all calls \
      that explains every result.
      """,
    advice: """
      Which server gave this result? Was the command committed by then, was it executed once, and how could the server \
      know that its state was the latest?
      """)

  /// A command is executed once.
  public static let exactlyOnce = Property(
    "Exactly-once execution", "§8, thesis §6.3",
    meaning: """
      However often a request arrives, and however often it is in the log, its command is executed once.
      """,
    advice: "Follow the session and the number: where are they looked up, and when is the result stored with them?")

  /// The sessions that the service keeps.
  public static let sessions = Property(
    "Sessions", "thesis §6.3",
    meaning: """
      A session begins with an entry of the log, and expires by the time in the log or when there are too many, on all \
      servers alike. A command of a session that does not exist is refused.
      """,
    advice: """
      Only the entries decide which sessions exist: by their time, their limits, and their order. What else does \
      your code use?
      """)

  /// A client's requests.
  public static let clientRequests = Property(
    "A retry is the same request", "§8, thesis §6.3",
    meaning: """
      A client without a response sends the same session, number and command again. It reports an outcome only if it \
      is known.
      """,
    advice: """
      What changes from one attempt to the next, and from one call to the next? What does the client know when it \
      reports an outcome?
      """)

  /// Clients do not overload the service.
  public static let exponentialBackoff = Property(
    "Exponential backoff", "lesson 6",
    meaning: """
      With each attempt a client doubles its timeout, up to a limit. The timeout is always drawn from a range: clients \
      that waited for the same time must not retry at the same moment.
      """,
    advice: "Follow both ends of the range: from attempt to attempt, at the limit, and with the next call.")

  /// Calls end.
  public static let callsComplete = Property(
    "Every call completes", "§8",
    meaning: "When a majority can communicate, also with the client, a call completes within seconds.",
    advice: "Follow the request: which server received it last, and which event should have made that server respond?")

  /// Clients find the leader.
  public static let routes = Property(
    "Clients find the leader", "§8, thesis §6.2",
    meaning: """
      A client sends its requests to the leader, and to the members of the newest configuration that it knows. A wrong \
      hint delays it only for a while.
      """,
    advice: """
      What does the server know of the leader and the members when it responds, and what does the client remember of \
      it?
      """)

  /// The entry that a response is about.
  public static let ownEntry = Property(
    "A response belongs to its entry", "§8",
    meaning: """
      A client receives the result of the entry at an index only if this entry is its own, with the same index and term.
      """,
    advice:
      "What happens to pending requests when the leader is deposed, and another leader's entry is committed there?")

  /// Snapshots of a service.
  public static let serviceSnapshot = Property(
    "Snapshots include the sessions", "§7, §8",
    meaning: """
      A server that restores a snapshot behaves as one that applied every entry: it detects duplicate requests as well.
      """,
    advice: "What belongs to the state machine, what to the sessions, and is all of it in the serialized state?")

  /// The store.
  public static let store = Property(
    "The store", "lesson 6",
    meaning: "Get, put, append, delete and compare-and-swap do what their documentation says.",
    advice: "Compare with the documentation of `StoreCommand` and `StoreResult`.")

  /// Limits of requests.
  public static let limits = Property(
    "Limits", "lesson 6",
    meaning: """
      A request that is too large is refused with a reason, and is not executed. A server with too many pending \
      requests responds that it is busy.
      """,
    advice: "When is a request refused, when is the server only busy, and what does the client do then?")

  /// What a state machine is notified of.
  public static let notifications = Property(
    "State machine notifications", "lesson 6",
    meaning: """
      The state machine is notified of leaders that come and go, of each committed configuration, and of snapshots \
      that are saved, loaded, or cannot be read.
      """,
    advice: "Compare the server's state before an event with its state after the event.")
}
