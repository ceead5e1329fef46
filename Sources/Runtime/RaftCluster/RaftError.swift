import Foundation

/// Why a call has no result, and whether it may have taken effect.
public enum RaftError: Error, Hashable {
  /// The call has had no effect and never will, so it is safe to repeat. Every failed query throws this case.
  case notExecuted(Cause)
  /// The call may have taken effect, or may still do so. A command does so at most once, but repeating the call can
  /// execute it twice.
  case outcomeUnknown(Cause)

  /// What ended the call.
  public enum Cause: Hashable, Sendable {
    /// The deadline passed. The string describes what the call was waiting for.
    case timedOut(String)
    /// The calling task was cancelled.
    case cancelled
    /// The client already has its maximum number of pending calls.
    case queueFull
    /// The node has stopped.
    case stopped
    /// The request is invalid or not allowed, as with a wrong password. Repeating it is unlikely to help.
    case refused(String)
    /// Any other cause, such as a lost connection or result.
    case other(String)
  }
}

extension RaftError: CustomStringConvertible, LocalizedError {
  /// The outcome and its cause.
  public var description: String {
    switch self {
    case .notExecuted(let cause): "the call was not executed: \(cause)"
    case .outcomeUnknown(let cause): "the call may or may not have been executed: \(cause)"
    }
  }

  /// The same text as `description`.
  public var errorDescription: String? { description }
}

extension RaftError.Cause: CustomStringConvertible {
  /// The cause in a phrase.
  public var description: String {
    switch self {
    case .timedOut(let reason): "it timed out (\(reason))"
    case .cancelled: "its task was cancelled"
    case .queueFull: "too many calls are pending"
    case .stopped: "the node has stopped"
    case .refused(let reason), .other(let reason): reason
    }
  }
}
