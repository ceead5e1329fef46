import LeaderElection
import Vocabulary

extension Timer {
  /// A leader counts the followers that have replied when this timer runs out.
  public static let quorumCheck = Timer("quorum check")
}

/// CheckQuorum: a leader that a quorum does not reply to steps down (thesis §6.2).
///
/// It can commit nothing. But its clients wait for it; and if its own heartbeats still arrive, its followers wait too,
/// and elect no other leader.
///
/// The leader counts in periods of the maximum election timeout. In that time a follower receives several heartbeats,
/// and one reply is enough.
public struct QuorumCheck: Hashable, Sendable {
  /// The servers that have replied in this period.
  public private(set) var active: ServerSet = []
  /// The servers that replied in the period before.
  private var formerlyActive: ServerSet = []

  /// A period that begins.
  public init() {}

  /// The servers that have replied lately: in this period, or in the one before.
  public var recentlyActive: ServerSet { active.union(formerlyActive) }

  /// Notes that a follower has replied to this leader, whatever it said.
  public mutating func receivedReply(from follower: ServerID) { active.insert(follower) }

  /// Ends the period, and begins the next. False if the leader has to step down: it and the followers that have replied
  /// are no quorum. Every voter group counts, and learners do not.
  public mutating func endPeriod(of leader: ServerID, in configuration: Configuration) -> Bool {
    // hole 7.5: return true
    formerlyActive = active
    active = []
    return configuration.hasQuorum(formerlyActive.union([leader]))
    // end of hole 7.5
  }
}
