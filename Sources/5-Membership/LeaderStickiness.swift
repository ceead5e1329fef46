import Vocabulary

extension Timer {
  /// The timer that ends leader stickiness when it expires (§6).
  public static let stickiness = Timer("stickiness")
}

/// Tracks whether a follower believes that a current leader exists, which makes it *sticky* (end of §6).
///
/// Leader stickiness keeps a server that is unaware of its own removal from deposing one leader after another.
///
/// The price is that a follower stays loyal to a leader that cannot commit. Suppose that S1 leads four servers, and
/// loses its links to S3 and S4. The other three are a connected majority, and in lesson 4 they would elect a leader.
/// Here S2 still receives S1's heartbeats and ignores every candidate, so the cluster stalls until a link returns.
/// Lesson 7 solves this with CheckQuorum, which makes S1 step down.
public struct LeaderStickiness: Hashable, Sendable {
  /// Whether the server has heard from its leader within the minimum election timeout.
  public private(set) var isActive = false
  /// The minimum election timeout.
  private let duration: Duration

  /// Creates the state of a server that has not heard from a leader.
  public init(_ settings: ElectionSettings) {
    duration = settings.minimumTimeout
  }

  /// Records a message from the current leader, with a single effect. `isActive` must hold from now until exactly the
  /// minimum election timeout has passed without another such message (§6).
  public mutating func receivedFromLeader(into effects: inout Effects) {
    // hole 5.8
    // No follower's election timer can expire sooner after the same message, so stickiness does not hold up the
    // election that follows a leader's crash. Arming the timer again replaces the earlier deadline.
    isActive = true
    effects.arm(.stickiness, duration)
    // end of hole 5.8
  }

  /// Ends stickiness when the stickiness timer expires.
  public mutating func timerFired() {
    isActive = false
  }
}
