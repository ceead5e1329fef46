/// The reason why a leader temporarily accepts no commands (lesson 7 and later). The caller should retry shortly.
public enum Postponement: Hashable, Sendable {
  /// A leadership transfer to this server is in progress, or the leader is leaving the voters and expects this server
  /// to succeed it.
  case leadershipTransfer(to: ServerID)
  /// The uncommitted entries would exceed `AvailabilitySettings.uncommittedBytes`.
  case tooMuchUncommitted
}

extension Postponement: CustomStringConvertible {
  /// A short description of the reason.
  public var description: String {
    switch self {
    case .leadershipTransfer(let target): "a leadership transfer to \(target) is in progress"
    case .tooMuchUncommitted: "too many bytes are uncommitted"
    }
  }
}
