import LeaderElection
import Vocabulary

extension Timer {
  /// A lease ends when its timer runs out. The next lease begins before that, so there are two timers.
  public static let firstLease = Timer("first lease")
  /// The timer of every second lease.
  public static let secondLease = Timer("second lease")
}

/// A leader's lease: for how long no other server can lead (thesis §6.4.1).
///
/// A follower that receives a heartbeat elects no other leader for the minimum election timeout (leader stickiness). So
/// after a quorum has received heartbeats, this leader is the only one for that time, and needs to ask no server before
/// it answers a read.
///
/// The time counts from the moment *before the heartbeats leave*: the followers' time begins when they receive them,
/// and the leader does not know when that is. A reply that arrives late does not extend the lease. The leader's timer
/// is shorter than the followers' by the percentage by which two clocks may differ.
public struct LeaderLease: Hashable, Sendable {
  /// A lease whose timer runs.
  private struct Lease: Hashable, Sendable {
    let timer: Timer
    /// The number of the first heartbeat that was sent as the lease began.
    let first: RequestNumber
    /// The followers that have received such a heartbeat, or a later request.
    var followers: ServerSet = []
  }

  private var leases: [Lease] = []
  private var isRevoked = false
  private let duration: Duration

  /// No lease has begun.
  public init(_ settings: Settings) {
    duration = settings.election.minimumTimeout * (100 - settings.reads.clockDrift) / 100
  }

  /// Begins a lease, before heartbeats are sent of which the first has this number. The effects of the heartbeats
  /// follow. If both timers run, the older lease makes way.
  public mutating func begin(with first: RequestNumber, into effects: inout Effects) {
    // hole 8.6
    guard !isRevoked else { return }
    let timer: Timer = leases.last?.timer == .firstLease ? .secondLease : .firstLease
    leases.removeAll { $0.timer == timer }
    leases.append(Lease(timer: timer, first: first))
    effects.arm(timer, duration)
    // end of hole 8.6
  }

  /// Notes that a follower has received the request of this number, and follows this leader.
  public mutating func receivedReply(to number: RequestNumber, from follower: ServerID) {
    // hole 8.8
    for place in leases.indices where leases[place].first <= number { leases[place].followers.insert(follower) }
    // end of hole 8.8
  }

  /// Whether a quorum has received the heartbeats of a lease that has not ended.
  ///
  /// A leader that is no voter any more has no lease. It may have left a single voter, which is a quorum by itself: if
  /// that one restarts, it leads at once, whatever it has promised.
  public func isValid(for leader: ServerID, in configuration: Configuration) -> Bool {
    guard configuration.voters.contains(leader) else { return false }
    // hole 8.7: return false
    return leases.contains { configuration.hasQuorum($0.followers.union([leader])) }
    // end of hole 8.7
  }

  /// Ends the lease of a timer that has run out.
  public mutating func timerFired(_ timer: Timer) {
    leases.removeAll { $0.timer == timer }
  }

  /// Ends all leases of this leadership, and begins no other: another server may be elected at any moment.
  ///
  /// The leader has agreed to a transfer. Even if it gives the transfer up, its TimeoutNow may still be on the way.
  public mutating func revoke() {
    // hole 8.9
    isRevoked = true
    leases = []
    // end of hole 8.9
  }
}
