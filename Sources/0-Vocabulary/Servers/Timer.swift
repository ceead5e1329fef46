/// A timer that a server can ask its host for. A server never has two timers of the same name.
///
/// A timer is a name. A lesson that needs a further timer names one; the lessons before it ignore the new name.
public struct Timer: Hashable, Sendable {
  /// The timer's name. Two timers of the same name are the same timer.
  public let name: String

  /// The timer of this name.
  public init(_ name: String) {
    self.name = name
  }

  /// The server starts an election when this timer runs out (§5.2).
  public static let election = Timer("election")
  /// The leader sends heartbeats when this timer runs out (§5.2).
  public static let heartbeat = Timer("heartbeat")
}

extension Timer: CustomStringConvertible {
  /// The name.
  public var description: String { name }
}
