/// A server with a state machine that clients use (from lesson 6 on).
///
/// It receives their requests and sends responses. It applies committed entries itself; its effects still name them, so
/// that the host and the checkers can observe them.
public protocol Service: Reconfigurable {}

/// A client of a service, as its host sees it. Like a server it is a value: state × event → state × effects.
public protocol ServiceClient: Hashable, Sendable {
  /// Calls the service for the user. A call that is made while another one is open waits for its turn.
  mutating func call(_ command: [UInt8]) -> [ClientEffect]

  /// Handles a server's response.
  mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect]

  /// Handles the timeout of the retry timer.
  mutating func retryTimerFired() -> [ClientEffect]
}

/// What a client asks of its host.
public enum ClientEffect: Hashable, Sendable {
  /// Send a request to a server.
  case send(Request, to: ServerID)
  /// Start the retry timer, or restart it, with a duration that the host draws from the range.
  case armRetry(ClosedRange<Duration>)
  /// Stop the retry timer.
  case disarmRetry
  /// Report the outcome of the oldest open call to the user.
  case report(CallOutcome)
}

/// The outcome of a call, for the user.
public enum CallOutcome: Hashable, Sendable {
  /// The command was executed, once, with this result.
  case done([UInt8])
  /// The command was not executed, and will not be. Why, in words.
  case refused(String)
  /// The command may have been executed, or may be executed later, but not twice.
  case unknown
}

extension CallOutcome: CustomStringConvertible {
  /// The outcome in a few words.
  public var description: String {
    switch self {
    case .done(let result): "done, \(result.contentInWords)"
    case .refused(let reason): "refused, \(reason)"
    case .unknown: "unknown"
    }
  }
}
