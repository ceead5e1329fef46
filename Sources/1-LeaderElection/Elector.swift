import Vocabulary

/// An election with its timers and messages: the part of a server that elects a leader (§5.2).
///
/// `Election` has the rules of terms and votes; the elector acts by them. It is the only part that starts and stops the
/// two timers. The heartbeat timer runs while the server leads, and the election timer while it does not. A running
/// election timer restarts when the server receives a message of its leader, grants a vote, or starts an election, *and
/// on no other occasion*: a server that restarts it for candidates that it refuses may never start an election.
public struct Elector: Hashable, Sendable {
  /// The server's term, vote and role.
  public private(set) var election: Election
  private let settings: ElectionSettings

  /// The elector of a server that starts, with the term and the vote that its disk kept.
  public init(_ id: ServerID, recovering state: PersistentState, settings: ElectionSettings) {
    election = Election(id, recovering: state)
    self.settings = settings
  }

  /// The server's own identifier.
  public var id: ServerID { election.id }

  /// The latest term the server has seen.
  public var term: Term { election.term }

  /// Whether the server leads.
  public var isLeader: Bool { election.isLeader }

  // MARK: Follower, candidate, leader

  /// Waits for a leader. A server that is a quorum by itself waits for no other and starts an election at once.
  public mutating func start(in configuration: Configuration, last: LogPosition, into effects: inout Effects) {
    // hole 1.7
    if configuration.hasQuorum([id]) {
      startElection(in: configuration, last: last, into: &effects)
    } else {
      restartElectionTimer(into: &effects)
    }
    // end of hole 1.7
  }

  /// Starts an election, and requests the vote of every other voter (Figure 2, Candidates). A leader does not.
  ///
  /// The election timer restarts, so that another election follows if this one has no winner. The host draws its
  /// duration from a range, so that one of several candidates is likely to be first.
  public mutating func startElection(in configuration: Configuration, last: LogPosition, into effects: inout Effects) {
    // hole 1.8
    guard !isLeader else { return }
    election.start(in: configuration)
    guard !isLeader else { return lead(into: &effects) }
    restartElectionTimer(into: &effects)
    let request = RequestVote(term: term, last: last)
    for voter in configuration.voters.subtracting([id]) { effects.send(.requestVote(request), to: voter) }
    // end of hole 1.8
  }

  /// Stops leading, and waits for another leader like every follower.
  public mutating func stepDown(into effects: inout Effects) {
    election.stepDown()
    // hole 1.9
    effects.disarm(.heartbeat)
    restartElectionTimer(into: &effects)
    // end of hole 1.9
  }

  /// Adopts the term of a message, if it is newer. A leader steps down (§5.1).
  public mutating func observe(_ newer: Term, into effects: inout Effects) {
    // hole 1.10
    if newer > term, isLeader { stepDown(into: &effects) }
    // end of hole 1.10
    election.observe(newer)
  }

  // MARK: Messages

  /// Replies to a candidate. Only a granted vote restarts the election timer: the candidate that is refused may never
  /// win, and then this server has to start an election.
  public mutating func receiveRequestVote(
    _ request: RequestVote, from candidate: ServerID, last: LogPosition, into effects: inout Effects
  ) {
    // hole 1.11
    let reply = election.receiveRequestVote(request, from: candidate, last: last)
    if reply.granted { restartElectionTimer(into: &effects) }
    effects.send(.requestVoteReply(reply), to: candidate)
    // end of hole 1.11
  }

  /// Counts a vote, and leads if it completes a quorum.
  public mutating func receiveRequestVoteReply(
    _ reply: RequestVote.Reply, from voter: ServerID, in configuration: Configuration, into effects: inout Effects
  ) {
    // hole 1.12
    let wasLeader = isLeader
    election.receiveRequestVoteReply(reply, from: voter, in: configuration)
    if isLeader, !wasLeader { lead(into: &effects) }
    // end of hole 1.12
  }

  /// Follows the leader of `leaderTerm`, and waits for its next message. False if that leader is not this server's
  /// leader: then the election timer goes on.
  public mutating func follow(_ leader: ServerID, in leaderTerm: Term, into effects: inout Effects) -> Bool {
    // hole 1.13: return false
    guard election.follow(leader, in: leaderTerm) else { return false }
    restartElectionTimer(into: &effects)
    return true
    // end of hole 1.13
  }

  // MARK: Timers

  /// Starts the timer of a leader's next heartbeat.
  public func restartHeartbeatTimer(into effects: inout Effects) {
    effects.arm(.heartbeat, settings.heartbeatInterval)
  }

  private func restartElectionTimer(into effects: inout Effects) {
    effects.arm(.election, settings.timeout)
  }

  /// Starts to lead: a leader sends heartbeats, and waits for no leader.
  private func lead(into effects: inout Effects) {
    effects.disarm(.election)
    restartHeartbeatTimer(into: &effects)
  }
}
