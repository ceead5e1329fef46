import KeyValue
import Vocabulary

/// A request addressed to a group's server.
package typealias StoreRequest = (request: Request, in: GroupID, to: ServerID, from: ClientID)

/// Runs lesson 6's `Client` with a real retry timer.
///
/// It makes one call at a time in its own session, so the service executes each command at most once. Reads also go to
/// the leader, which serves them without a log entry (lesson 8). A follower could have to wait up to a heartbeat
/// interval to learn the commit index.
package final class StoreCaller {
  /// The group that the calls go to.
  let group: GroupID
  /// The client ID to which servers respond.
  let clientID: ClientID
  /// When the retry timer expires, or nil if it is not armed.
  package private(set) var retry: MonotonicInstant?
  /// When the latest call started.
  private var lastUse = MonotonicInstant.now
  private var random = FastRandom()
  private var client: Client
  /// Whether no call is in progress.
  package private(set) var isFree = true
  private var requests: [StoreRequest] = []
  /// The maximum idle time: half the session lifetime.
  private let maxIdleTime: Duration
  /// The number of timeouts after which a call is abandoned, or nil to retry forever.
  private let maxTimeouts: Int?
  /// The number of timeouts in the current call.
  private var timeouts = 0
  private var hasGivenUp = false
  /// The log index of the latest list of members.
  private var membersIndex = Index.zero
  /// Whether the current call is a batch.
  private var isBatched = true
  /// The latest request of the current call, and its timeout.
  private var latest: Request?
  private var timeout: ClosedRange<Duration>
  /// The latest term whose leader was announced, and that leader if no request has been sent to it yet.
  private var announced: (term: Term, untried: ServerID?) = (.zero, nil)

  package init(_ clientID: ClientID, of group: GroupID, at servers: ServerSet, _ settings: ServiceSettings) {
    self.group = group
    self.clientID = clientID
    // Without a leader, the client tries every server before it waits, so the number of attempts depends on the cluster
    // size. Count timeouts instead.
    maxTimeouts = settings.attempts
    timeout = settings.retry
    var settings = settings
    settings.attempts = nil
    client = Client(of: servers, settings)
    maxIdleTime = settings.sessions.lifetime / 2
  }

  /// Whether the caller must be replaced: either it abandoned a call that may still get a response, or it has been idle
  /// so long that its session may have expired.
  var needsReplacement: Bool { isFree && (hasGivenUp || .now - lastUse > maxIdleTime) }

  /// The voters, as far as the client knows.
  package var members: ServerSet { client.members }

  /// Whether the client has a session. It has none after a call that ended because the session had expired.
  package private(set) var hasSession = false

  /// Starts a call. If `isBatched`, the command is sent as a batch of one, and the result is unwrapped.
  package func call(_ command: [UInt8], isBatched: Bool = true) {
    precondition(isFree, "a session has one call at a time")
    isFree = false
    lastUse = .now
    timeouts = 0
    self.isBatched = isBatched
    var batch: [UInt8] = []
    if isBatched { Batch.append(command, to: &batch) }
    let effects = client.call(isBatched ? batch : command)
    _ = perform(effects)
  }

  /// Whether a request is waiting to be sent.
  var hasRequest: Bool { !requests.isEmpty }

  /// Removes and returns the next request to send.
  package func takeRequest() -> StoreRequest? { requests.isEmpty ? nil : requests.removeFirst() }

  /// Handles a server's response. Returns the outcome of the call, if the call has ended.
  package func receive(_ response: Response, from server: ServerID) -> CallOutcome? {
    // A late response must not resume a call that was already reported as refused.
    guard !hasGivenUp else { return nil }
    // A redirect from an earlier attempt must not replace the request for the new leader before it has been sent.
    if case .redirected = response.answer, hasRequest { return nil }
    if !response.members.isEmpty { membersIndex = max(membersIndex, response.membersIndex) }
    let effects = client.receive(response, from: server)
    let outcome = perform(effects)
    if outcome != nil, case .expired = response.answer { hasSession = false }
    return outcome
  }

  /// Handles a server's notice. The lesson's client is not involved: to it, a resent request is a duplicated message.
  package func receive(_ notice: Notice) {
    guard case .leader(let leader, let term) = notice, term > announced.term else { return }
    announced = (term, leader)
    if let latest { _ = perform([.armRetry(timeout), .send(latest, to: leader)]) }
    // The old leader may still answer this call, but the next one must not go there.
    announced.untried = leader
  }

  /// Handles an expired retry timer. If no session was opened, the command was never sent.
  ///
  /// The `connected` servers count as the members until a response lists the real ones. A list of addresses keeps the
  /// servers that were replaced long ago, and each of those would cost another timeout.
  package func retryTimerFired(connected: ServerSet) -> CallOutcome? {
    retry = nil
    timeouts += 1
    if let maxTimeouts, timeouts >= maxTimeouts {
      hasGivenUp = true
      return end(with: hasSession ? .unknown : .refused(StoreFailure.noLeader))
    }
    if let server = connected.min() {
      // No request has the number 0, so this only updates the members.
      _ = client.receive(Response(to: 0, .busy, members: connected, asOf: membersIndex), from: server)
    }
    let effects = client.retryTimerFired()
    return perform(effects)
  }

  private func perform(_ effects: [ClientEffect]) -> CallOutcome? {
    var result: CallOutcome?
    for effect in effects {
      switch effect {
      case .send(let request, let server):
        if case .command = request.call { hasSession = true }
        latest = request
        requests.append((request, in: group, to: announced.untried.take() ?? server, from: clientID))
      case .armRetry(let range):
        timeout = range
        retry = .now + random.duration(in: range)
      case .disarmRetry: retry = nil
      case .report(let outcome): result = end(with: outcome)
      }
    }
    return result
  }

  private func end(with outcome: CallOutcome) -> CallOutcome {
    isFree = true
    latest = nil
    requests = []
    guard isBatched, case .done(let bytes) = outcome else { return outcome }
    return (try? Batch(decoding: bytes))?.items.first.map { .done($0) } ?? .unknown
  }
}
