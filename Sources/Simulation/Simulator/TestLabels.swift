import Vocabulary

extension Trace {
  /// What a test did to bring about a record, where a reader would otherwise attribute it to the servers.
  package enum Label: Hashable, Sendable, CustomStringConvertible {
    /// The test wrote the message or the request.
    case written
    /// The test made the timer expire.
    case forced
    case dropped
    /// The message has already been delivered or lost once.
    case copy
    /// The crash prevented this many effects of the server's last event, or came between a write and its sync.
    case interrupting(effects: Int, isUnsynced: Bool)

    package var description: String {
      switch self {
      case .written: " (written by the test)"
      case .forced: " (forced by the test)"
      case .dropped: " by the test"
      case .copy: " (a copy)"
      case .interrupting(let effects, let isUnsynced):
        (effects == 0 ? "" : " before its last \(effects == 1 ? "effect" : "\(effects) effects")")
          + (isUnsynced ? ", with unsynced writes" : "")
      }
    }
  }
}

/// Derives the labels of a test's run from the run itself, so that no test can forget one.
package struct TestLabels: Sendable {
  /// The number of the message being delivered. Nil for a message that the test constructed.
  var arriving: Int?
  /// The number of effects that the next crash prevents.
  var unperformed = 0
  /// The numbers of the messages that were delivered or lost.
  private var finished: Set<Int> = []
  /// The clients that run code. The test writes the requests of all others.
  private var callers: Set<ClientID> = []
  private var unsynced: ServerSet = []
  private var timers: [ServerID: [Timer: Instant]] = [:]
  private var retries: [ClientID: Instant] = [:]

  package init() {}

  mutating func label(for activity: Trace.Activity, at time: Instant) -> Trace.Label? {
    switch activity {
    case .called(_, let client): callers.insert(client)
    case .started(let timer, let id, let deadline): timers[id, default: [:]][timer] = deadline
    case .retryStarted(let client, let deadline): retries[client] = deadline
    case .met(.timer(let timer), let id): return time < timers[id]?[timer] ?? time ? .forced : nil
    case .fired: return .forced
    case .retried(let client): return time < retries[client] ?? time ? .forced : nil
    case .wrote(_, let id): unsynced.insert(id)
    case .synced(let id): unsynced.remove(id)
    case .crashed(let id):
      defer { unsynced.remove(id) }
      guard unperformed > 0 || unsynced.contains(id) else { return nil }
      return .interrupting(effects: unperformed, isUnsynced: unsynced.contains(id))
    case .lost(let envelope, let loss): return label(forLossOf: envelope.number, loss)
    case .clientMessageLost(let envelope, let loss): return label(forLossOf: envelope.number, loss)
    case .met(.request(_, let client), _): return labelForArrival() ?? (callers.contains(client) ? nil : .written)
    case .met(.message, _), .responded: return labelForArrival()
    default: break
    }
    return nil
  }

  private mutating func labelForArrival() -> Trace.Label? {
    guard let number = arriving.take() else { return .written }
    return finished.insert(number).inserted ? nil : .copy
  }

  private mutating func label(forLossOf number: Int, _ loss: Trace.Loss) -> Trace.Label? {
    finished.insert(number)
    return loss == .dropped ? .dropped : nil
  }
}
