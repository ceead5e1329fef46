import KeyValue
import Vocabulary

/// A request, for a group's server.
typealias StoreRequest = (request: Request, in: GroupID, to: ServerID, from: ClientID)

/// A client of the service (lesson 6) that calls it for many connections.
///
/// It makes one call at a time, in a session of its own, so the service executes each command once. Reads go to the
/// leader, too, which answers them without an entry in the log (lesson 8): a follower would have to wait until it knows
/// what is committed, up to a heartbeat.
final class StoreCaller {
  /// The group that it calls.
  let group: GroupID
  /// The name to which servers respond.
  let name: ClientID
  /// When the client's retry timer runs out, or nil if it does not run.
  private(set) var retry: MonotonicInstant?
  /// When its latest call began.
  private var lastUse = MonotonicInstant.now
  private var chance = FastRandom()
  private var client: Client
  /// Whether no call is under way.
  private(set) var isFree = true
  private var requests: [StoreRequest] = []
  /// How long it may be idle: half of the lifetime of its session.
  private let maxRest: Duration
  /// How often the retry timer runs out before a call is given up, or nil if no call is.
  private let patience: Int?
  /// How often it has in this call.
  private var timeouts = 0
  private var hasGivenUp = false

  init(_ name: ClientID, of group: GroupID, at servers: ServerSet, _ settings: ServiceSettings) {
    self.group = group
    self.name = name
    // While there is no leader, a client asks all servers before it waits, however many there are. So this one counts
    // how often it has waited, and not its attempts.
    patience = settings.attempts
    var settings = settings
    settings.attempts = nil
    client = Client(of: servers, settings)
    maxRest = settings.sessions.lifetime / 2
  }

  /// Whether another caller has to take its place: it has given a call up, to which a response may still come, or its
  /// session may have ended because it was idle for long.
  var isSpent: Bool { isFree && (hasGivenUp || .now - lastUse > maxRest) }

  /// Calls the service with a command of `CountingStore`.
  func call(_ command: [UInt8]) {
    (isFree, lastUse, timeouts) = (false, .now, 0)
    var batch: [UInt8] = []
    Batch.append(command, to: &batch)
    let effects = client.call(batch)
    _ = perform(effects)
  }

  /// Takes the next request that is to be sent.
  func takeRequest() -> StoreRequest? { requests.isEmpty ? nil : requests.removeFirst() }

  /// Handles a server's response. Returns the outcome of the call, if the call has ended.
  func receive(_ response: Response, from server: ServerID) -> CallOutcome? {
    // A late response must not have the client go on with a call that was reported as refused.
    guard !hasGivenUp else { return nil }
    let effects = client.receive(response, from: server)
    return perform(effects)
  }

  /// Handles the timeout of the retry timer. Without a session no command was sent.
  func retryTimerFired() -> CallOutcome? {
    retry = nil
    timeouts += 1
    if let patience, timeouts >= patience {
      hasGivenUp = true
      return end(with: client.session == nil ? .refused(StoreFailure.noLeader) : .unknown)
    }
    let effects = client.retryTimerFired()
    return perform(effects)
  }

  private func perform(_ effects: [ClientEffect]) -> CallOutcome? {
    var result: CallOutcome?
    for effect in effects {
      switch effect {
      case .send(let request, let server): requests.append((request, in: group, to: server, from: name))
      case .armRetry(let range): retry = .now + chance.duration(in: range)
      case .disarmRetry: retry = nil
      case .report(let outcome): result = end(with: outcome)
      }
    }
    return result
  }

  private func end(with outcome: CallOutcome) -> CallOutcome {
    isFree = true
    guard case .done(let bytes) = outcome else { return outcome }
    return (try? Batch(decoding: bytes))?.items.first.map { .done($0) } ?? .unknown
  }
}
