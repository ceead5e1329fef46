import Cluster

/// A call for which a task is waiting.
final class PendingCall {
  enum Kind: Hashable {
    case command, query
    /// A membership change or a leadership transfer.
    case change
    case status(of: ServerID)

    var hasEffect: Bool { self == .command || self == .change }
  }

  typealias Outcome = Result<[UInt8], RaftError>

  let kind: Kind
  /// A command or a query as JSON, or the arguments of an admin command.
  let request: [UInt8]
  let deadline: MonotonicInstant
  let continuation: CheckedContinuation<Outcome, Never>
  /// Whether a server may have received the request. Until then, the call can be withdrawn without a trace.
  var isSent = false
  /// Whether the call needs a batch of its own, because a batch that contained it was refused.
  var needsOwnBatch = false
  /// Set once, when the call ends.
  private(set) var outcome: Outcome?
  private let onEnd: (PendingCall) -> Void

  init(
    _ kind: Kind, _ request: [UInt8], deadline: MonotonicInstant, continuation: CheckedContinuation<Outcome, Never>,
    onEnd: @escaping (PendingCall) -> Void
  ) {
    self.kind = kind
    self.request = request
    self.deadline = deadline
    self.continuation = continuation
    self.onEnd = onEnd
  }

  var hasEnded: Bool { outcome != nil }

  func succeed(with result: [UInt8]) { end(.success(result)) }

  /// Ends the call with the most definite error that is certain to be true.
  func fail(_ cause: RaftError.Cause) {
    end(.failure(isSent && kind.hasEffect ? .outcomeUnknown(cause) : .notExecuted(cause)))
  }

  private func end(_ outcome: Outcome) {
    guard !hasEnded else { return }
    self.outcome = outcome
    onEnd(self)
  }
}
