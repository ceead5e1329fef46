// The Properties module names and describes the rules that the checkers enforce. Importing Checkers imports it too. It
// is separate so that the website can list the rules without compiling the simulator.
//
// Start with `Property` below. The other files have the rules of later lessons, and Property+All.swift lists them all.

/// A rule that must hold in every run. Failure reports name the rule that was violated.
public struct Property: Hashable, Sendable {
  /// Why the course has a rule. What a failure means depends on the individual `Check`.
  public enum Kind: Hashable, Sendable {
    /// Without it, committed data can be lost or a client can see a wrong result.
    case safety
    /// It concerns liveness, cost or this course's interfaces. A safe implementation may differ in its details.
    case courseChoice
  }

  /// The rule's name. It is the paper's name if the paper has one.
  public let name: String
  /// The source of the rule, usually a section or figure of the paper.
  public let section: String
  /// Whether Raft's safety requires the rule, or nil if its author has not classified it.
  public let kind: Kind?
  /// What must hold, in a sentence or two.
  public let meaning: String
  /// A qualification of `kind`, such as where this course is stricter than safety requires.
  public let remark: String?
  /// The protocol that the rule belongs to.
  private var protocolName = "Raft"

  /// Creates an unclassified rule.
  public init(_ name: String, _ section: String, meaning: String) {
    self.init(name, section, kind: nil, meaning: meaning)
  }

  /// Creates a rule.
  public init(_ name: String, _ section: String, kind: Kind?, meaning: String, remark: String? = nil) {
    self.name = name
    self.section = section
    self.kind = kind
    self.meaning = meaning
    self.remark = remark
  }

  /// The same rule, as a rule of another protocol than Raft.
  func of(_ protocolName: String) -> Property {
    var rule = self
    rule.protocolName = protocolName
    return rule
  }

  /// The kind as a sentence, followed by the remark. It is empty for an unclassified rule without a remark.
  public var classification: String {
    let sentence: String? =
      switch kind {
      case .safety: "Required for \(protocolName)'s safety."
      case .courseChoice: "A choice of this course, not required for \(protocolName)'s safety."
      case nil: nil
      }
    return [sentence, remark].compactMap { $0 }.joined(separator: " ")
  }
}

/// Elections.
extension Property {
  /// Decisions need a majority of every voter group.
  public static let majority = Property(
    "Majorities", "§5.2, §6", kind: .safety,
    meaning: """
      A quorum is more than half of the voters, so any two quorums overlap. A joint configuration requires majorities \
      of both C_old and C_new.
      """)

  /// At most one leader per term.
  public static let electionSafety = Property(
    "Election Safety", "§5.2, Figure 3", kind: .safety,
    meaning: "At most one leader can be elected in a given term.")

  /// One vote per server and term.
  public static let oneVote = Property(
    "One vote per term", "§5.2, Figure 2", kind: .safety,
    meaning: """
      A server votes for at most one candidate in a term, including itself, and remembers that vote after a crash.
      """)

  /// Terms never decrease.
  public static let monotonicTerms = Property(
    "Terms increase monotonically", "§5.1", kind: .safety,
    meaning: "A server's term never decreases, even across crashes.")

  /// A higher term makes any server a follower.
  public static let termRule = Property(
    "Newer terms are adopted", "§5.1, Figure 2 (All Servers)", kind: .safety,
    meaning: "A server that receives a request or reply with a higher term becomes a follower in that term.")

  /// Requests from older terms are refused.
  public static let staleTerm = Property(
    "Older terms are refused", "§5.1, Figure 2 (Receiver implementation, 1)", kind: .safety,
    meaning: "A server refuses a request from an older term, and replies with its own term.",
    remark: "The reply is a convention: etcd ignores a vote request from an older term.")

  /// Messages carry the sender's current term.
  public static let currentTerm = Property(
    "Messages carry the current term", "§5.1, Figure 2", kind: .safety,
    meaning: """
      Every message carries its sender's current term. If an event changes the term, messages sent for that event \
      carry the new term.
      """)

  /// The conditions for granting a vote.
  public static let voteRule = Property(
    "Votes", "§5.2, §5.4.1, Figure 2 (RequestVote RPC)", kind: .safety,
    meaning: """
      In its current term, a server grants its vote to the first candidate whose log is at least as up-to-date as its \
      own.
      """,
    remark: "Refusing a vote is always safe. This course also requires a server to grant it when the conditions hold.")

  /// The transitions between follower, candidate and leader.
  public static let roles = Property(
    "Rules for Servers", "§5.2, Figure 2 and Figure 4", kind: .safety,
    meaning: """
      Only candidates send RequestVote, only leaders send heartbeats, and a server changes its role only as shown in \
      Figure 4.
      """,
    remark: """
      Stepping down is always safe. The tests allow it at other times too, for example when a majority rejects a \
      candidate, as in etcd.
      """)

  /// A leader is elected in bounded time.
  public static let liveness = Property(
    "Liveness", "§5.2, §5.6", kind: .courseChoice,
    meaning: "When a majority of the servers can communicate, they elect a leader within a few election timeouts.",
    remark: "Any useful implementation must make progress; the time limit is specific to this course.")

  /// A healthy leader is not replaced.
  public static let stability = Property(
    "Stability", "§5.2", kind: .courseChoice,
    meaning: "As long as the leader's heartbeats arrive, no server starts an election.")

  /// When the election timer restarts.
  public static let electionTimer = Property(
    "Election timer", "§5.2, Figure 2 (Followers, Candidates)", kind: .courseChoice,
    meaning: """
      A running election timer restarts only when the server hears from the current leader, grants a vote, or starts \
      an election. Each restart picks a new random timeout.
      """,
    remark: "These rules come from the paper and are needed for liveness. etcd counts ticks instead of using timers.")

  /// Servers avoid unnecessary messages and writes.
  public static let cost = Property(
    "Bounded cost", "this course", kind: .courseChoice,
    meaning: """
      A server sends and writes no more than necessary: one request and one reply per peer for each election, \
      heartbeat, or batch of commands.
      """)
}

/// Requirements of the test harness.
extension Property {
  /// Runs are reproducible.
  public static let determinism = Property(
    "Determinism", "this course", kind: .courseChoice,
    meaning: "Given the same state and the same event, a server returns the same effects.",
    remark: "Replay, search and grading depend on determinism.")

  /// A test does not pass vacuously.
  public static let coverage = Property(
    "Coverage", "no vacuous pass", kind: .courseChoice,
    meaning: "A test passes only if it actually exercises the events that it targets.")
}
