import Vocabulary

// A safe, working solution needs the following, besides the paper. Each item names its tests and their points. Optional
// refinements are at the end of this file.
//
// - Arm the timers with exactly the configured durations.
//   [Timers/range, Timers/pace: 2 points]
// - Echo a request's number in the reply. `request.reply(_:in:)` does that.
//   [NewerTerms/echoesNumber: 2 points]
// - Support a cluster of one, which gets no replies: count the server's own vote at once.
//   [FirstLeader/alone: 2 points]
// - A candidate that hears from the leader of its term becomes a follower, and keeps its vote.
//   [NewerTerms/candidate, Timers/election: 3 points]

/// The server for lesson 1. It elects a leader, which then maintains its authority with heartbeats (§5.2). The design
/// is up to you.
///
/// There is no log yet. Every log ends at `.origin`, and nothing is ever committed.
public struct ElectingServer: RaftServer {
  /// Starts or restarts a server. After a crash, `disk.savedState` contains the last value of `persistent`.
  ///
  /// A server starts as a follower and arms its election timer. If its own vote is a quorum, it may become leader
  /// immediately instead.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ElectingServer, [Effect]) {
    (ElectingServer(), [])
  }

  /// The state that must survive a crash (Figure 2, persistent state). The host saves it after every event.
  public var persistent: PersistentState { PersistentState() }

  /// The server's current state, as defined in Figure 2.
  public var status: Status {
    Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  /// Handles RequestVote requests, heartbeats, and the replies to both (Figure 2).
  ///
  /// A heartbeat is an `AppendEntries` request with no entries, `.origin` as its previous position, and a commit index
  /// of `.zero`. Reply with `.matched(through: .zero)` if the sender is the leader of the current term, and with
  /// `.refused` otherwise. Build the reply with `request.reply(_:in:)`.
  ///
  /// All other messages belong to later lessons. Adopt their term if it is higher, and you may ignore the rest.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Handles an expired timer.
  ///
  /// Followers and candidates run the `.election` timer. Always arm it with the full range `settings.election.timeout`.
  /// Arm or restart it only when the server boots, receives a message from the current leader, grants a vote, starts an
  /// election, or steps down as leader.
  ///
  /// A leader runs the `.heartbeat` timer with `settings.election.heartbeatInterval`, and sends its first heartbeats as
  /// soon as it is elected. When the role changes, cancel or ignore the timer that the new role does not use.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - Restart the election timer only for the reasons listed at `timerFired`. A higher term alone is not one of them.
//   [Timers/replies, Timers/election: 2 points]
// - Reply to a request from an older term, as Figure 2 does. Some implementations drop it instead.
//   [NewerTerms/formerLeader, NewerTerms/partitionedLeader, Votes/outdated: 5 points]
// - Send only one RequestVote and one first heartbeat to each server, and nothing in response to a late vote.
//   [FirstLeader/cost, Votes/reordered: 3 points]
// - Ignore unknown timers, and adopt a higher term even from a message that you do not handle.
//   [NewerTerms/laterLessons: 2 points]
