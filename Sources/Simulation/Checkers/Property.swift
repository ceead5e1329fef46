/// Something that must hold in every run: its name, the section of the paper, and what to ask when it does not hold.
public struct Property: Hashable, Sendable {
  /// The paper's name, if it has one.
  public let name: String
  /// The paper's section, figure, or both.
  public let section: String
  /// What must hold, in a sentence or two.
  public let meaning: String
  /// What to ask when it does not hold. It is true in every lesson, and for everything that can break the property.
  public let advice: String

  /// A property that must hold.
  public init(_ name: String, _ section: String, meaning: String, advice: String) {
    self.name = name
    self.section = section
    self.meaning = meaning
    self.advice = advice
  }
}

/// Elections.
extension Property {
  /// What a decision takes.
  public static let majority = Property(
    "Majorities", "§5.2, §6",
    meaning: """
      A decision takes more than half of the servers of each voter group, so that any two decisions share a server.
      """,
    advice: "Count the members of each group that agree, and no other servers. What is more than half of four?")

  /// At most one leader per term.
  public static let electionSafety = Property(
    "Election Safety", "§5.2, Figure 3",
    meaning: "At most one leader can be elected in a given term.",
    advice: """
      Follow the votes of that term: was one counted twice, was one of another term counted, did a server vote twice, \
      or were there too few?
      """)

  /// One vote per server and term.
  public static let oneVote = Property(
    "One vote per term", "§5.2, Figure 2",
    meaning: """
      A server votes for at most one candidate in a term, itself included, and does not forget its vote in a crash.
      """,
    advice: """
      Every place that sets the vote: only a new term clears it, only an election or a grant sets it, and \
      only a restart brings it back.
      """)

  /// Terms only increase.
  public static let monotonicTerms = Property(
    "Terms increase monotonically", "§5.1",
    meaning: "A server's term never decreases, also across crashes.",
    advice: """
      Every place that sets the term: it is set to a newer one, to the next, or, at a start, to the one that \
      was kept.
      """)

  /// A newer term makes any server a follower in it.
  public static let termRule = Property(
    "Newer terms are adopted", "§5.1, Figure 2 (All Servers)",
    meaning: """
      A server that handles a request or a reply of a newer term becomes a follower in this term.
      """,
    advice: """
      Which way does this message take through the code, and where on it is its term compared with the server's own?
      """)

  /// Requests of older terms are refused.
  public static let staleTerm = Property(
    "Older terms are refused", "§5.1, Figure 2 (Receiver implementation, 1)",
    meaning: "A server refuses a request of an older term than its own, and replies with its own term.",
    advice: "Is the request's term compared with the server's own before anything else is done with the request?")

  /// Messages carry their sender's current term.
  public static let currentTerm = Property(
    "Messages carry the current term", "§5.1, Figure 2",
    meaning: "Every message carries the term that its sender is in after the event that the message responds to.",
    advice: "Is the message created before or after the server adopts a newer term?")

  /// Granting votes.
  public static let voteRule = Property(
    "Votes", "§5.2, §5.4.1, Figure 2 (RequestVote RPC)",
    meaning: """
      A server grants its vote in its own term, to the first candidate that requests it, if the candidate's log is at \
      least as up-to-date as its own.
      """,
    advice: "Compare Figure 2, RequestVote RPC, with your code: which terms, which vote, and which last entries count?")

  /// Followers, candidates and leaders.
  public static let roles = Property(
    "Rules for Servers", "§5.2, Figure 2 and Figure 4",
    meaning: """
      Only candidates send RequestVote, only leaders send heartbeats, and a server becomes leader, candidate or \
      follower only as Figure 4 says.
      """,
    advice: "What was the server before this event, what is it now, and which events may change that?")

  /// A leader is elected in a bounded time.
  public static let liveness = Property(
    "Liveness", "§5.2, §5.6",
    meaning: "When a majority can communicate, it has a leader within a few election timeouts.",
    advice: "Which timer should have run out, which vote should have been granted, or which one counted?")

  /// A healthy leader stays.
  public static let stability = Property(
    "Stability", "§5.2",
    meaning: "As long as a leader's heartbeats arrive, no server starts an election.",
    advice: "Which server received no heartbeat in time, and why? Or why did the leader step down?")

  /// When the election timer restarts.
  public static let electionTimer = Property(
    "Election timer", "§5.2, Figure 2 (Followers, Candidates)",
    meaning: """
      A running election timer restarts when the server receives a message of its leader, grants a vote, or starts an \
      election, and on no other occasion. Its duration is drawn anew each time.
      """,
    advice: "Every place that starts or stops the election timer.")

  /// Elections and idle leaders cost little.
  public static let cost = Property(
    "Bounded cost", "§5.2",
    meaning: """
      A server sends and writes no more than is needed: a request and a reply for each other server in an election, \
      for a heartbeat, and for the commands that are sent together.
      """,
    advice: "What is sent, written or repeated although it is not needed, and which event causes it?")
}

/// The tests themselves.
extension Property {
  /// A run can be repeated.
  public static let determinism = Property(
    "Determinism", "§2, Figure 1",
    meaning: "A server in the same state that handles the same event has the same effects.",
    advice: "Look for a clock, for random numbers, and for the order of a Set or a Dictionary.")

  /// A test covers what it is about.
  public static let coverage = Property(
    "Coverage", "no vacuous pass",
    meaning: "A scenario passes only if the events that it tests have occurred.",
    advice: """
      Which rule of the lesson leads to such an event, and what keeps your servers from following it?
      """)
}
