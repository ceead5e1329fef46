/// A named timer that a server asks its host to arm or cancel. A server has at most one timer with each name.
///
/// A lesson adds a timer by defining a new name. Servers from earlier lessons ignore names that they do not know.
public struct Timer: Hashable, Sendable {
  /// The name that identifies the timer.
  public let name: String

  /// Creates a timer with the given name.
  public init(_ name: String) {
    self.name = name
  }

  /// When this timer expires, the server starts an election (§5.2).
  public static let election = Timer("election")
  /// When this timer expires, the leader sends heartbeats (§5.2).
  public static let heartbeat = Timer("heartbeat")
}

extension Timer: CustomStringConvertible {
  /// The timer's name.
  public var description: String { name }
}
