import Vocabulary

/// A client's attempts at one membership change or leadership transfer. The client supplies the I/O and the deadline.
///
/// Each attempt asks a server for its status, and then sends it the command. The status keeps the command away from a
/// paused server, which would execute it much later, and shows whether an earlier attempt has succeeded. Admin commands
/// have no session, but they name a goal, so the leader refuses a repetition instead of executing it again.
///
/// Once an attempt may have taken effect, the call can end only as `done` or `unknown`.
package struct AdminCall {
  /// What the client does next.
  package enum Step: Equatable {
    /// Send the command to the server that has just reported its status, and pass the reply to `receive(result:)`.
    case send
    /// Wait, ask the next server for its status, and pass the reply to `receive(status:)`.
    case retry(after: Duration)
    /// End the call.
    case end(AdminResult)
  }

  private let command: AdminCommand
  /// Whether an attempt may have taken effect, or may still do so.
  package internal(set) var mayHaveEffect = false
  /// Why the call has not ended yet.
  package private(set) var retryReason: String?
  /// The status in the current attempt, and in the first one that may have taken effect.
  private var view: ClusterView?, firstView: ClusterView?
  /// The highest commit index in any status. A server that is behind it may show an obsolete configuration.
  private var maxCommitIndex = Index.zero
  /// The latest term whose leader has reported stepping down.
  private var endedTerm = Term.zero

  /// How long to wait for a result. The server or its leader may have failed; if not, a later attempt finds the result.
  package static let resultTimeout = Duration.seconds(3)
  /// The usual delay between attempts.
  package static let retryInterval = Duration.milliseconds(100)
  /// A leader accepts no commands during a transfer, so it gets this long to serve them before the next attempt.
  private static let transferInterval = Duration.seconds(1)

  package init(_ command: AdminCommand) { self.command = command }

  /// The leader according to the latest status.
  package var leader: ServerID? { view?.leader }

  /// The result if the deadline passes between two attempts.
  var resultAtDeadline: AdminResult {
    let reason = retryReason ?? "no server replied"
    return mayHaveEffect ? .unknown("the command timed out but may still take effect (\(reason))") : .tooEarly(reason)
  }

  /// Handles the reply to `STATUS`.
  package mutating func receive(status: AdminResult) -> Step {
    guard status.kind == .done else {
      return status.kind == .failed && !mayHaveEffect ? .end(status) : retry(because: status.text)
    }
    view = ClusterView(status: status.text)
    maxCommitIndex = max(maxCommitIndex, view?.report.committed.index ?? .zero)
    guard case .transfer(let target) = command, let firstView else { return .send }
    guard let view, view.report.term > endedTerm else { return retry(because: "no new leader is known yet") }
    let hasMoved = target.map { $0 == view.leader } ?? (view.leader != firstView.leader)
    return hasMoved && view.report.term > firstView.report.term ? transferred(to: view.leader) : .send
  }

  /// Handles the result of the command. A missing reply counts as `unknown`.
  package mutating func receive(result: AdminResult) -> Step {
    if result.kind == .tooEarly { return retry(because: result.text) }
    return switch command {
    case .change(let change): changeEnded(change, with: result)
    case .transfer(let target): transferEnded(to: target, with: result)
    default: .end(result)
    }
  }

  private mutating func changeEnded(_ change: MembershipChange, with result: AdminResult) -> Step {
    if result.kind == .unknown { recordPossibleEffect() }
    guard mayHaveEffect, result.kind != .done else { return .end(result) }
    // A refusal alone proves nothing: only a current status shows that the earlier attempt succeeded.
    guard result.kind == .failed, let view, view.hasCompleted(change), view.report.committed.index == maxCommitIndex
    else { return retry(because: result.text) }
    let configuration = Configuration(voters: view.report.configuration.voters, learners: view.learners)
    return .end(.done("\(ChangeOutcome.done(configuration))"))
  }

  private mutating func transferEnded(to target: ServerID?, with result: AdminResult) -> Step {
    if result.kind == .done {
      guard let view else { return .end(result) }
      // The leader has stepped down, but the target has yet to win the election.
      recordPossibleEffect()
      endedTerm = view.report.term
      return retry(because: result.text)
    }
    if result.kind == .failed {
      guard mayHaveEffect else { return .end(result) }
      if let target, target == leader { return transferred(to: target) }
      // If the status does not explain the refusal, it is out of date, and the next one may show the new leader.
      guard view?.allowsTransfer(to: target) == true else {
        return .end(.unknown("\(result.text), but an earlier attempt may have taken effect"))
      }
    }
    recordPossibleEffect()
    return retry(because: result.text, after: Self.transferInterval)
  }

  private func transferred(to leader: ServerID) -> Step { .end(.done("\(TransferOutcome.steppedDown(for: leader))")) }

  private mutating func recordPossibleEffect() {
    mayHaveEffect = true
    firstView = firstView ?? view
  }

  private mutating func retry(because reason: String, after delay: Duration = retryInterval) -> Step {
    retryReason = reason
    return .retry(after: delay)
  }
}
