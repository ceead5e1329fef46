import Vocabulary

extension Timer {
  /// Leader stickiness ends when this timer runs out (§6).
  public static let stickiness = Timer("stickiness")
}

/// Leader stickiness: a server that received a message of its leader within the minimum election timeout ignores
/// RequestVote (§6, last paragraphs).
///
/// It does not even adopt the term of the request. Otherwise a removed server that does not know of its removal could
/// depose one leader after another. A leader is sticky for as long as it leads.
public struct LeaderStickiness: Hashable, Sendable {
  /// Whether the server received a message of its leader within the minimum election timeout.
  public private(set) var isActive = false
  private let duration: Duration

  /// No message of a leader has arrived.
  public init(_ settings: ElectionSettings) {
    duration = settings.minimumTimeout
  }

  /// Notes a message of the server's leader.
  public mutating func receivedFromLeader(into effects: inout Effects) {
    // hole 5.8
    isActive = true
    effects.arm(.stickiness, duration)
    // end of hole 5.8
  }

  /// Handles the timeout.
  public mutating func timerFired() {
    isActive = false
  }
}
