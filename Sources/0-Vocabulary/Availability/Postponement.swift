/// Why a leader accepts no command at the moment (from lesson 7 on). Try again in a moment.
public enum Postponement: Hashable, Sendable {
  /// The leadership is being transferred to this server.
  case leadershipTransfer(to: ServerID)
  /// Too many bytes of the log are not committed yet.
  case tooMuchUncommitted
}

extension Postponement: CustomStringConvertible {
  /// The reason in a few words.
  public var description: String {
    switch self {
    case .leadershipTransfer(let target): "a leadership transfer to \(target) is in progress"
    case .tooMuchUncommitted: "too many bytes are uncommitted"
    }
  }
}
