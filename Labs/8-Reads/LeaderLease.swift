import Holes
import LeaderElection
import Vocabulary

extension Timer {
  /// One of the two lease timers. Consecutive leases overlap, so they alternate between the two, starting with this
  /// one.
  public static let firstLease = Timer("first lease")
  /// The timer that alternates with `firstLease`.
  public static let secondLease = Timer("second lease")
}

/// A leader lease: a period during which no other server can become leader (thesis §6.4.1).
///
/// A follower that receives a heartbeat does not vote for another server for the minimum election timeout (leader
/// stickiness). Once a quorum has received heartbeats, no other leader can be elected during that time, so the leader
/// can answer reads without contacting any other server.
///
/// The lease starts *before the heartbeats are sent*. Each follower's timeout starts when it receives the heartbeat,
/// and the leader cannot know when that is, only that it is after the heartbeat was sent. A late reply therefore does
/// not extend the lease. To allow for clock drift, the lease is `settings.reads.clockDrift` percent shorter than the
/// followers' timeout.
public struct LeaderLease: Hashable, Sendable {
  /// A lease whose timer has not expired yet.
  private struct Lease: Hashable, Sendable {
    let timer: Timer
    /// The request number of the first heartbeat sent under this lease.
    let first: RequestNumber
    /// The followers that have acknowledged request `first` or a later one.
    var followers: ServerSet = []
  }

  private var leases: [Lease] = []
  private var isRevoked = false
  private let duration: Duration

  /// Creates the lease state of a new leader, which has no lease yet.
  public init(_ settings: Settings) {
    duration = settings.election.minimumTimeout * (100 - settings.reads.clockDrift) / 100
  }

  /// Starts a lease and arms its timer for `duration`. Does nothing after `revoke()`.
  ///
  /// Call this just before sending a round of heartbeats; `first` is the request number of the first of them. The new
  /// lease uses `.secondLease` if the latest unexpired lease uses `.firstLease`, and `.firstLease` otherwise. It
  /// replaces any older lease on the same timer.
  public mutating func begin(with first: RequestNumber, into effects: inout Effects) {
    hole("8.6")
  }

  /// Records that `follower` acknowledged request `number`. The reply counts toward every lease whose first heartbeat
  /// is that request or an earlier one.
  public mutating func receivedReply(to number: RequestNumber, from follower: ServerID) {
    hole("8.8")
  }

  /// Returns whether a quorum, counting the leader itself, has acknowledged an unexpired lease. Acknowledgments of
  /// different leases cannot be combined.
  ///
  /// A leader that is no longer a voter has no lease. Its removal may have left a single voter, which is a quorum by
  /// itself and becomes leader immediately after a restart, regardless of leader stickiness.
  public func isValid(for leader: ServerID, in configuration: Configuration) -> Bool {
    guard configuration.voters.contains(leader) else { return false }
    return hole("8.7", false)
  }

  /// Ends the lease whose timer has expired.
  public mutating func timerFired(_ timer: Timer) {
    leases.removeAll { $0.timer == timer }
  }

  /// Ends all leases and prevents new ones for the rest of the term.
  ///
  /// Call this when the leader accepts a leadership transfer. From then on another server may be elected at any moment,
  /// even if the transfer is aborted, because the TimeoutNow message may still be in flight.
  public mutating func revoke() {
    hole("8.9")
  }
}
