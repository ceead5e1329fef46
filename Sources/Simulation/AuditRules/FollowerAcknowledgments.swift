import Checkers
import Simulator
import Vocabulary

/// What a leader can know about its followers in one term, derived from the messages that it sent and received.
struct FollowerAcknowledgments: Sendable {
  /// A numbered request to one server. Confirmation rounds are numbered separately from the log's requests.
  private struct Request: Hashable {
    let receiver: ServerID
    let number: RequestNumber
    var isRound = false
  }

  let term: Term
  /// Whether the leader has accepted a transfer in this term.
  private(set) var hasTransferred = false
  /// Whether the leader has sent TimeoutNow, which lets its receiver be elected regardless of stickiness.
  private(set) var hasSentTimeoutNow = false
  /// Whether ConfirmLeadership makes its receivers sticky. It does not in the reference solution.
  var roundsAreSticky = false
  /// The servers that have replied in the current CheckQuorum period, and in the previous one.
  private var periods: (current: ServerSet, previous: ServerSet) = ([], [])
  /// When each request was first sent, as the number of its step and as a time.
  private var sent: [Request: (step: Int, time: Instant)] = [:]
  /// For each server, the step that sent the latest request that it has replied to.
  private var confirmed: [ServerID: Int] = [:]
  /// For each server, when the latest request was sent that made it sticky and that it has replied to.
  private var stickySince: [ServerID: Instant] = [:]
  /// The leader's earlier configurations in this term, each with the step that replaced it.
  private var replaced: [(configuration: Configuration, step: Int, time: Instant)] = []

  init(term: Term) { self.term = term }

  /// The servers that have replied in the current or the previous CheckQuorum period.
  var recentlyActive: ServerSet { periods.current.union(periods.previous) }

  /// Returns the servers that replied to a request that was sent in step `number` or later.
  func confirming(sinceStep number: Int) -> ServerSet { ServerSet(confirmed.filter { $0.value >= number }.keys) }

  /// Returns the servers that are certain to be sticky at `now`, if stickiness lasts for `duration`.
  func sticky(at now: Instant, for duration: Duration) -> ServerSet {
    ServerSet(stickySince.filter { $0.value + duration > now }.keys)
  }

  /// Returns the configurations that the leader has replaced in step `number` or later.
  func configurations(sinceStep number: Int) -> [Configuration] {
    replaced.filter { $0.step >= number }.map { $0.configuration }
  }

  /// Returns the configurations that the leader has replaced less than `duration` before `now`.
  func configurations(at now: Instant, within duration: Duration) -> [Configuration] {
    replaced.filter { $0.time + duration > now }.map { $0.configuration }
  }

  /// Records the leader's step, which is the `number`th of the run.
  mutating func record(_ step: Step, number: Int, _ reply: Step.Reply?) {
    if case .transfer(.accepted) = reply { hasTransferred = true }
    if step.isChange, let old = step.before?.configuration, old != step.after?.configuration {
      replaced.append((old, number, step.time))
    }
    switch step.event {
    case .timer(.quorumCheck): periods = ([], periods.current)
    case .message(.appendEntriesReply(let reply), let sender) where reply.term == term:
      periods.current.insert(sender)
      // A refusal echoes the number of a request from an earlier term.
      if reply.outcome != .refused { acknowledge(Request(receiver: sender, number: reply.number)) }
    case .message(.installSnapshotReply(let reply), let sender) where reply.term == term:
      periods.current.insert(sender)
      if reply.outcome != .refused { acknowledge(Request(receiver: sender, number: reply.number)) }
    case .message(.confirmLeadershipReply(let reply), let sender) where reply.term == term:
      acknowledge(Request(receiver: sender, number: reply.round, isRound: true))
    default: break
    }
    for case .send(let message, let receiver) in step.effects {
      if case .timeoutNow = message { hasSentTimeoutNow = true }
      let request: Request? =
        switch message {
        case .appendEntries(let request): Request(receiver: receiver, number: request.number)
        case .installSnapshot(let chunk): Request(receiver: receiver, number: chunk.number)
        case .confirmLeadership(let confirmation):
          Request(receiver: receiver, number: confirmation.round, isRound: true)
        default: nil
        }
      if let request, sent[request] == nil { sent[request] = (number, step.time) }
    }
  }

  private mutating func acknowledge(_ request: Request) {
    guard let (step, time) = sent[request] else { return }
    let id = request.receiver
    confirmed[id] = max(confirmed[id] ?? step, step)
    if !request.isRound || roundsAreSticky { stickySince[id] = max(stickySince[id] ?? time, time) }
  }
}
