import Holes
import Vocabulary

/// The component that runs leader election. It adds timers and messages to the rules in `Election` (§5.2).
///
/// No other component arms or cancels the election and heartbeat timers. A leader runs only the heartbeat timer;
/// followers and candidates run only the election timer.
///
/// A running election timer restarts in *exactly three cases*: the server receives a message from the current leader,
/// grants a vote, or starts an election. If it also restarted when the server refused a vote, a candidate that cannot
/// win could prevent the server from ever starting an election.
public struct Elector: Hashable, Sendable {
  /// The server's term, vote and role.
  public private(set) var election: Election
  private let settings: ElectionSettings

  /// Creates an `Elector` with the term and vote recovered from disk.
  public init(_ id: ServerID, recovering state: PersistentState, settings: ElectionSettings) {
    election = Election(id, recovering: state)
    self.settings = settings
  }

  /// This server's ID.
  public var id: ServerID { election.id }

  /// The latest term the server has seen.
  public var term: Term { election.term }

  /// Whether this server is the leader.
  public var isLeader: Bool { election.isLeader }

  // MARK: Follower, candidate, leader

  /// Arms the election timer when the server boots.
  ///
  /// If the server's own vote is a quorum, it has no other server to wait for, and starts an election immediately
  /// instead.
  public mutating func start(in configuration: Configuration, last: LogPosition, into effects: inout Effects) {
    hole("1.7")
  }

  /// Starts an election, unless this server is already the leader (Figure 2, Candidates).
  ///
  /// If the server wins with its own vote alone, it switches to the leader's timers and sends no requests. Otherwise it
  /// restarts the election timer and sends every other voter a RequestVote with the new term and `last`.
  ///
  /// The timer triggers another election if this one has no winner. The host picks a random timeout each time, so
  /// competing candidates are unlikely to retry at the same moment.
  public mutating func startElection(in configuration: Configuration, last: LogPosition, into effects: inout Effects) {
    hole("1.8")
  }

  /// Steps down as leader: becomes a follower, cancels the heartbeat timer, and arms the election timer.
  public mutating func stepDown(into effects: inout Effects) {
    election.stepDown()
    hole("1.9")
  }

  /// Adopts the term of an incoming message if it is higher than the current term (§5.1).
  ///
  /// A leader that sees a higher term steps down first, which switches its timers. A follower or candidate leaves its
  /// election timer unchanged.
  public mutating func observe(_ newer: Term, into effects: inout Effects) {
    hole("1.10")
    election.observe(newer)
  }

  // MARK: Messages

  /// Handles a vote request and replies to the candidate, whether or not the vote is granted.
  ///
  /// Granting the vote restarts the election timer. Refusing it does not: the refused candidate may be unable to win,
  /// in which case this server must time out and start its own election.
  public mutating func receiveRequestVote(
    _ request: RequestVote, from candidate: ServerID, last: LogPosition, into effects: inout Effects
  ) {
    hole("1.11")
  }

  /// Counts a vote. If this vote completes a quorum, the server switches to the leader's timers. No other reply affects
  /// a timer, including a vote that arrives after the election is won.
  public mutating func receiveRequestVoteReply(
    _ reply: RequestVote.Reply, from voter: ServerID, in configuration: Configuration, into effects: inout Effects
  ) {
    hole("1.12")
  }

  /// Handles a message from the leader of `leaderTerm`, and returns whether this server follows that leader.
  ///
  /// If `Election` accepts the sender as the current leader, the election timer restarts. Otherwise the timer is
  /// unchanged.
  public mutating func follow(_ leader: ServerID, in leaderTerm: Term, into effects: inout Effects) -> Bool {
    return hole("1.13", false)
  }

  // MARK: Timers

  /// Arms the heartbeat timer for one heartbeat interval.
  public func restartHeartbeatTimer(into effects: inout Effects) {
    effects.arm(.heartbeat, settings.heartbeatInterval)
  }

  private func restartElectionTimer(into effects: inout Effects) {
    effects.arm(.election, settings.timeout)
  }

  /// Switches to the leader's timers: cancels the election timer and arms the heartbeat timer.
  private func lead(into effects: inout Effects) {
    effects.disarm(.election)
    restartHeartbeatTimer(into: &effects)
  }
}
