import Holes
import Vocabulary

extension Timer {
  /// The timer that ends leader stickiness when it expires (§6).
  public static let stickiness = Timer("stickiness")
}

/// Leader stickiness: a server ignores RequestVote if it has heard from its leader within the minimum election timeout
/// (end of §6).
///
/// A server in this state is called *sticky*. It neither votes nor adopts the candidate's term. Without this rule, a
/// server that is unaware of its own removal could depose one leader after another. A leader is always sticky.
public struct LeaderStickiness: Hashable, Sendable {
  /// Whether the server has heard from its leader within the minimum election timeout.
  public private(set) var isActive = false
  private let duration: Duration

  /// Creates the state of a server that has not heard from a leader.
  public init(_ settings: ElectionSettings) {
    duration = settings.minimumTimeout
  }

  /// Records a message from the leader: makes the server sticky and arms the stickiness timer for the minimum election
  /// timeout.
  public mutating func receivedFromLeader(into effects: inout Effects) {
    hole("5.8")
  }

  /// Ends stickiness when the stickiness timer expires.
  public mutating func timerFired() {
    isActive = false
  }
}
