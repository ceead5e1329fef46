import Vocabulary

/// A client of the service. It sends the user's calls to the cluster, one at a time, and retries each until it has an
/// outcome (§8, thesis §6.2 and §6.3).
///
/// A client cannot distinguish a lost request from a lost response. Whatever happens to its messages, each call's
/// command is executed at most once, and the outcome that it reports is true.
public struct Client: ServiceClient {
  private struct Call: Hashable, Sendable {
    let command: [UInt8]
    /// The number of times that this call's current request has been sent.
    var attempts = 0
  }

  /// The number of "busy" responses after which the client tries another server.
  private static let maxBusyResponses = 3

  /// The client's view of the cluster's members and leader.
  public private(set) var routes: RouteTable
  /// The client's session, or nil if it has none.
  public private(set) var session: Request.Session?
  /// The unfinished calls. The first is in progress, and the others are queued behind it.
  private var calls: [Call] = []
  /// The number of the latest request.
  private var lastNumber: UInt64 = 0
  /// The server that the latest request was sent to.
  private var asked: ServerID?
  /// Whether `asked` has sent any response to the latest attempt.
  private var hasResponded = false
  /// Every server that has ever responded to a request while it was in progress.
  private var responders: ServerSet = []
  /// The number of "busy" responses since the client last got a result or left a busy server. It spans calls, because a
  /// call may run out of attempts first.
  private var busyResponses = 0
  /// The range from which the host picks the duration of the retry timer.
  private var timeout: ClosedRange<Duration>
  private let settings: ServiceSettings

  /// Creates a client for the cluster that consists of `servers`.
  public init(of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    routes = RouteTable(servers)
    timeout = settings.retry
    self.settings = settings
  }

  /// The members of the cluster, as far as the client knows.
  public var members: ServerSet { routes.members }

  // MARK: Events

  /// Submits a command on behalf of the user. If another call is in progress, this call is queued.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    var effects: [ClientEffect] = []
    calls.append(Call(command: command))
    if calls.count == 1 { begin(into: &effects) }
    return effects
  }

  /// Handles a server's response. A response to an earlier request only updates the list of members.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    routes.update(members: response.members, asOf: response.membersIndex)
    guard response.number == lastNumber, !calls.isEmpty else { return [] }
    responders.insert(server)
    if server == asked { hasResponded = true }
    var effects: [ClientEffect] = []
    switch response.answer {
    case .opened(let session): opened(session, by: server, into: &effects)
    case .done(let result): end(.done(result), by: server, into: &effects)
    // The command was executed, but its result is no longer available.
    case .resultNotKept: end(.unknown, by: server, into: &effects)
    case .refused(let reason): end(.refused(reason), by: server, into: &effects)
    case .expired: expired(by: server, into: &effects)
    case .redirected(let hint): redirected(by: server, to: hint, into: &effects)
    case .busy: busy(server)
    }
    return effects
  }

  /// Handles the expiry of the retry timer with another attempt at the current request (§8, thesis §6.2).
  ///
  /// A silent server must not hold up the search for the leader, but a server that has responded has not timed out. The
  /// backoff is exponential: whether or not the server responded, each expiry doubles both bounds of the timeout,
  /// up to `settings.maxRetryTimeout` for the upper bound and half of that for the lower.
  public mutating func retryTimerFired() -> [ClientEffect] {
    // hole 6.15: return []
    // A server that answered "busy" is probably still the leader, and deserves the retry.
    if let asked, !hasResponded { routes.timedOut(asked) }
    // The bounds have different caps so that the timeout stays a range. Otherwise clients that lost the same leader
    // would keep retrying in lockstep.
    let longest = settings.maxRetryTimeout
    timeout = min(timeout.lowerBound * 2, longest / 2)...min(timeout.upperBound * 2, longest)
    // The session and the number stay the same. They are how the servers recognize a command that an earlier attempt
    // has already executed.
    var effects: [ClientEffect] = []
    send(into: &effects)
    return effects
    // end of hole 6.15
  }

  // MARK: Requests

  /// Starts the next request: the first queued call's command or, if there is no session, a request to open one (§8,
  /// thesis §6.3).
  ///
  /// Neither a server nor this client may ever mistake the request for an earlier one, or its response for an earlier
  /// response. Its retries are governed by `settings` alone, however the previous request fared.
  private mutating func begin(into effects: inout [ClientEffect]) {
    guard !calls.isEmpty else { return effects.append(.disarmRetry) }
    // hole 6.14
    // The number changes here and nowhere else, so all attempts at a request share it. It keeps increasing across
    // sessions, because `receive` matches responses by number alone, and one from an old session may be in flight.
    lastNumber += 1
    // The call may already have spent attempts on opening a session. Those do not count against its command.
    calls[0].attempts = 0
    timeout = settings.retry
    // end of hole 6.14
    send(into: &effects)
  }

  /// Sends or resends the current request, or gives up if it has already been sent `settings.attempts` times.
  private mutating func send(into effects: inout [ClientEffect]) {
    guard let call = calls.first else { return }
    if let attempts = settings.attempts, call.attempts >= attempts { return giveUp(into: &effects) }
    calls[0].attempts += 1
    hasResponded = false
    // A client that has never reached a current member depends on the former ones, so it tries them all.
    if !responders.isDisjoint(with: members) { routes.limitFormerMembers() }
    asked = routes.nextServer(after: asked)
    effects.append(.armRetry(timeout))
    guard let asked else { return }
    var request = Request(number: lastNumber, .open)
    if let session { request = Request(number: lastNumber, .command(call.command, in: session)) }
    effects.append(.send(request, to: asked))
  }

  /// Ends the current call, whose request has run out of attempts, with the most definite `CallOutcome` that is certain
  /// to be true. The wording of a reason is up to you.
  private mutating func giveUp(into effects: inout [ClientEffect]) {
    // hole 6.16
    // The command is only sent once a session exists. From then on, no silence, redirect or "busy" proves anything: an
    // earlier attempt may have been executed, or may still be on its way.
    let outcome: CallOutcome = session == nil ? .refused("no server has opened a session") : .unknown
    end(outcome, by: nil, into: &effects)
    // end of hole 6.16
  }

  // MARK: Responses

  /// Stores the newly opened session and sends the call's command.
  private mutating func opened(
    _ session: Request.Session, by server: ServerID, into effects: inout [ClientEffect]
  ) {
    routes.foundLeader(server)
    self.session = session
    begin(into: &effects)
  }

  /// Reports the current call's outcome to the user and starts the next call. `server` is the leader that responded, or
  /// nil if the client gave up.
  private mutating func end(_ outcome: CallOutcome, by server: ServerID?, into effects: inout [ClientEffect]) {
    if let server {
      routes.foundLeader(server)
      busyResponses = 0
    }
    calls.removeFirst()
    effects.append(.report(outcome))
    begin(into: &effects)
  }

  /// Handles the leader's response that the session no longer exists (thesis §6.3). The current call ends at once. The
  /// client remains usable: later calls, including those already queued, can succeed.
  private mutating func expired(by server: ServerID, into effects: inout [ClientEffect]) {
    // hole 6.17
    // Discard the session first, because `end` starts the next call, which must open a new one.
    session = nil
    // A copy of the command may have been executed before the session ended. A new session would have no record of
    // that, so the command can be neither resent nor reported as refused.
    end(.unknown, by: server, into: &effects)
    // end of hole 6.17
  }

  /// Handles a "busy" response. The retry timer is already armed, and the client resends the request when it expires.
  ///
  /// An overloaded leader soon has room again, so the client keeps its presumed leader at first. A leader that is cut
  /// off from its followers stays busy for as long as the partition lasts, so the client eventually counts it as timed
  /// out.
  private mutating func busy(_ server: ServerID) {
    guard server == asked else { return }
    busyResponses += 1
    guard busyResponses == Self.maxBusyResponses else { return }
    busyResponses = 0
    routes.timedOut(server)
  }

  /// Handles a "not leader" response to the current request (thesis §6.2).
  ///
  /// Only the server that the client contacted last can influence its search. The client never waits for its retry
  /// timer after a redirect within a round, and always waits for it between rounds.
  private mutating func redirected(
    by server: ServerID, to hint: ServerID?, into effects: inout [ClientEffect]
  ) {
    // hole 6.18
    // Following a late or duplicated redirect would start a second chain of attempts. Once the round is over, an
    // election is probably under way, and the retry timer, which is still armed, starts the next round.
    guard server == asked, routes.redirected(by: server, to: hint) else { return }
    send(into: &effects)
    // end of hole 6.18
  }
}
