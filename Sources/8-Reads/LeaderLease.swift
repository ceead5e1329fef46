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
/// A follower that receives a request from its leader is sticky for the minimum election timeout, as measured by its
/// own clock. The leader treats the reply as a promise not to vote during that time. With enough promises, it can
/// answer reads without contacting any other server.
///
/// Invariant: a lease ends no later than any promise that counts toward it. This holds only if clock drift is within
/// the configured bound, and *no server's minimum election timeout is shorter than the leader's*. No Raft message
/// reveals a timeout, so only the host can check that. A server that restarts with a shorter timeout than before must
/// first stay down for the old one.
///
/// Leases overlap: the server starts the next one when about half of a lease has passed, so two timers are enough. If a
/// round trip takes longer than that overlap, there are gaps between leases, in which reads need a confirmation round.
public struct LeaderLease: Hashable, Sendable {
  /// A lease whose timer has not expired yet.
  private struct Lease: Hashable, Sendable {
    let timer: Timer
    /// The number of the first round of heartbeats sent under this lease.
    let first: RequestNumber
    /// The followers whose promises are known to last at least as long as this lease.
    var followers: ServerSet = []
  }

  /// The unexpired leases. No two of them have the same timer.
  private var leases: [Lease] = []
  /// Whether the leader has given up leases for the rest of its term.
  private var isRevoked = false
  private let settings: Settings

  /// Creates the lease state of a new leader, which has no lease yet.
  public init(_ settings: Settings) {
    self.settings = settings
  }

  /// Starts a lease, unless leases have been revoked. The only effect is to arm the lease's timer (thesis §6.4.1).
  ///
  /// The server calls this just before it sends a round of heartbeats; `first` is that round's number, higher than all
  /// before. The newest of the existing leases must be unaffected. An older one may end early, but never late. If both
  /// timers are free, the lease gets `.firstLease`.
  ///
  /// The timer runs as long as the invariant allows, with no floating-point error. While a follower's clock advances by
  /// 100 ms, the leader's may fall behind it by up to `settings.reads.clockDrift` ms.
  public mutating func begin(with first: RequestNumber, into effects: inout Effects) {
    // hole 8.6
    guard !isRevoked else { return }
    // The previous lease serves reads until the new one is acknowledged, so it keeps its timer. Arming the other timer
    // would extend any lease that is still on it, so that lease ends now.
    let timer: Timer = leases.last?.timer == .firstLease ? .secondLease : .firstLease
    leases.removeAll { $0.timer == timer }
    leases.append(Lease(timer: timer, first: first))
    // A promise starts when the heartbeat arrives. The leader knows only that this is after now, so the lease starts
    // now, and a late reply does not extend it. In the worst case the heartbeat arrives at once and the leader's clock
    // is slow: with a drift of 10%, it shows only 135 ms when the follower's 150 ms are over.
    let duration = settings.election.minimumTimeout * (100 - settings.reads.clockDrift) / 100
    effects.arm(timer, duration)
    // end of hole 8.6
  }

  /// Records that `follower` acknowledged a request, for every lease that can safely rely on that.
  ///
  /// The reply may have been delayed for any length of time. The request is from this term. All that is known about its
  /// age is that it was not sent before round `number` of the heartbeats.
  public mutating func receivedReply(to number: RequestNumber, from follower: ServerID) {
    // hole 8.8
    // A request from round `first` or later was sent after the lease began, so the follower's promise outlasts the
    // lease. The promise for an earlier request may already be over.
    for i in leases.indices where leases[i].first <= number { leases[i].followers.insert(follower) }
    // end of hole 8.8
  }

  /// Returns whether `leader` holds an unexpired lease that a quorum of `configuration` supports (thesis §6.4.1).
  ///
  /// A leader that is no longer a voter holds no lease, whatever it has been promised.
  public func isValid(for leader: ServerID, in configuration: Configuration) -> Bool {
    // hole 8.7: return false
    // The leader's removal may have left a single voter. That voter is a quorum by itself and becomes leader
    // immediately after a restart, so its stickiness prevents nothing.
    guard configuration.voters.contains(leader) else { return false }
    // Every election needs a vote from this quorum. The followers in it are sticky, and so is the leader, which needs
    // no reply from itself. The newest lease may not be acknowledged yet, so any unexpired lease will do.
    return leases.contains { configuration.hasQuorum($0.followers.union([leader])) }
    // end of hole 8.7
  }

  /// Ends the lease whose timer has expired.
  public mutating func timerFired(_ timer: Timer) {
    leases.removeAll { $0.timer == timer }
  }

  /// Handles the start of a leadership transfer, whose target can be elected despite all promises (thesis §6.4.1).
  ///
  /// No lease may be valid at any time at which that election can still happen, however the transfer ends.
  public mutating func revoke() {
    // hole 8.9
    // Sticky followers vote for the target of a transfer, so their promises no longer prevent an election. That stays
    // true if the transfer is aborted, because its TimeoutNow message may arrive at any later time in this term.
    isRevoked = true
    leases = []
    // end of hole 8.9
  }
}
