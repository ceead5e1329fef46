/// A server that contains a state machine and serves clients (lesson 6 and later).
///
/// The server receives client requests and sends responses. It applies committed entries to its own state machine, but
/// still emits `apply` effects so that the host and the checkers can observe them.
public protocol Service: Reconfigurable {}

/// The interface between a service's client and its host. Like a server, a client is a value that receives events and
/// returns effects.
public protocol ServiceClient: Hashable, Sendable {
  /// Submits a command on behalf of the user. If another call is still pending, this call is queued behind it.
  mutating func call(_ command: [UInt8]) -> [ClientEffect]

  /// Handles a response from a server.
  mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect]

  /// Handles the expiration of the retry timer.
  mutating func retryTimerFired() -> [ClientEffect]
}

/// An action that a client asks its host to perform.
public enum ClientEffect: Hashable, Sendable {
  /// Send a request to a server.
  case send(Request, to: ServerID)
  /// Arm or restart the retry timer. The host picks a random duration from the range.
  case armRetry(ClosedRange<Duration>)
  /// Cancel the retry timer.
  case disarmRetry
  /// Report the outcome of the oldest pending call to the user.
  case report(CallOutcome)
}

/// The outcome of a call, as reported to the user.
public enum CallOutcome: Hashable, Sendable {
  /// The command was executed exactly once and returned this result.
  case done([UInt8])
  /// The command was not executed and never will be. The string gives the reason.
  case refused(String)
  /// The command may have been executed or may still be executed, but at most once.
  case unknown
}

extension CallOutcome: CustomStringConvertible {
  /// A short description of the outcome.
  public var description: String {
    switch self {
    case .done(let result): "done, \(result.contentInWords)"
    case .refused(let reason): "refused, \(reason)"
    case .unknown: "unknown"
    }
  }
}
