import Vocabulary

/// A client of the service: it sends a user's calls, and retries until it knows the outcome (§8, thesis §6.2 and §6.3).
///
/// A request can be lost, and so can the response. The client cannot tell one from the other. So it retries, with the
/// same server or another one, and sends the very same request. The service executes it once.
public struct Client: ServiceClient {
  private struct Call: Hashable, Sendable {
    let command: [UInt8]
    /// How often the present request of this call was sent.
    var attempts = 0
  }

  /// What the client knows of the cluster.
  public private(set) var routes: RouteTable
  /// The session in which the client numbers its calls, if it has one.
  public private(set) var session: Request.Session?
  /// The calls that have no outcome yet. The first one is open, the others wait for their turn.
  private var calls: [Call] = []
  /// The number of the latest request.
  private var lastNumber: UInt64 = 0
  /// The server to which the latest request was sent.
  private var asked: ServerID?
  /// Whether that server has responded, in whatever way.
  private var hasResponded = false
  private var timeout: ClosedRange<Duration>
  private let settings: ServiceSettings

  /// A client of the service on these servers.
  public init(of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    routes = RouteTable(servers)
    timeout = settings.retry
    self.settings = settings
  }

  /// The members of the cluster, as far as the client knows.
  public var members: ServerSet { routes.members }

  // MARK: Events

  /// Calls the service for the user. A call that is made while another one is open waits for its turn.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    var effects: [ClientEffect] = []
    calls.append(Call(command: command))
    if calls.count == 1 { begin(into: &effects) }
    return effects
  }

  /// Handles a server's response. A response to another request than the latest one is late, and only its members
  /// count.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    routes.update(members: response.members, asOf: response.membersIndex)
    guard response.number == lastNumber, !calls.isEmpty else { return [] }
    if server == asked { hasResponded = true }
    var effects: [ClientEffect] = []
    switch response.answer {
    case .opened(let session): opened(session, by: server, into: &effects)
    case .done(let result): end(.done(result), by: server, into: &effects)
    // The command was executed, and the user cannot learn its result.
    case .resultNotKept: end(.unknown, by: server, into: &effects)
    case .refused(let reason): end(.refused(reason), by: server, into: &effects)
    case .expired: expired(by: server, into: &effects)
    case .redirected(let hint): redirected(by: server, to: hint, into: &effects)
    // The retry timer runs: the client sends the request again when it runs out.
    case .busy: break
    }
    return effects
  }

  /// Handles the timeout of the retry timer: sends the request again, and waits for longer than before.
  ///
  /// Both ends of the timeout double, up to `longestRetry`. At the limit a range from half of it is left: clients that
  /// have waited for equally long must not all retry at the same moment. A server that was asked and has not responded
  /// at all has timed out.
  public mutating func retryTimerFired() -> [ClientEffect] {
    // hole 6.15: return []
    if let asked, !hasResponded { routes.timedOut(asked) }
    let longest = settings.longestRetry
    timeout = min(timeout.lowerBound * 2, longest / 2)...min(timeout.upperBound * 2, longest)
    var effects: [ClientEffect] = []
    send(into: &effects)
    return effects
    // end of hole 6.15
  }

  // MARK: Requests

  /// Begins the next call; if there is no session, with a request that opens one. Each of the two is a request of its
  /// own, with its own number, timeout, and count of attempts.
  private mutating func begin(into effects: inout [ClientEffect]) {
    guard !calls.isEmpty else { return effects.append(.disarmRetry) }
    // hole 6.14
    lastNumber += 1
    calls[0].attempts = 0
    timeout = settings.retry
    // end of hole 6.14
    send(into: &effects)
  }

  /// Sends the latest request, for the first time or again; or gives up, after as many attempts as the settings allow.
  private mutating func send(into effects: inout [ClientEffect]) {
    guard let call = calls.first else { return }
    if let attempts = settings.attempts, call.attempts >= attempts { return giveUp(into: &effects) }
    calls[0].attempts += 1
    hasResponded = false
    asked = routes.nextServer(after: asked)
    effects.append(.armRetry(timeout))
    guard let asked else { return }
    var request = Request(number: lastNumber, .open)
    if let session { request = Request(number: lastNumber, .command(call.command, in: session)) }
    effects.append(.send(request, to: asked))
  }

  /// Ends the call without a response.
  private mutating func giveUp(into effects: inout [ClientEffect]) {
    // hole 6.16
    // Without a session the command was never sent.
    let outcome: CallOutcome = session == nil ? .refused("no server has opened a session") : .unknown
    end(outcome, by: nil, into: &effects)
    // end of hole 6.16
  }

  // MARK: Responses

  /// The session is open: sends the call itself.
  private mutating func opened(
    _ session: Request.Session, by server: ServerID, into effects: inout [ClientEffect]
  ) {
    routes.foundLeader(server)
    self.session = session
    begin(into: &effects)
  }

  /// Reports the outcome of the call to the user, and begins the next call.
  private mutating func end(_ outcome: CallOutcome, by server: ServerID?, into effects: inout [ClientEffect]) {
    if let server { routes.foundLeader(server) }
    calls.removeFirst()
    effects.append(.report(outcome))
    begin(into: &effects)
  }

  /// The session does not exist any more. The command may have been executed in it, so it must not be sent in another.
  private mutating func expired(by server: ServerID, into effects: inout [ClientEffect]) {
    // hole 6.17
    session = nil
    end(.unknown, by: server, into: &effects)
    // end of hole 6.17
  }

  /// The server does not lead: tries the next one, if the round goes on. Otherwise the client waits for its timer, and
  /// then begins the next round. Only the server that was asked last is believed.
  private mutating func redirected(
    by server: ServerID, to hint: ServerID?, into effects: inout [ClientEffect]
  ) {
    // hole 6.18
    guard server == asked, routes.redirected(by: server, to: hint) else { return }
    send(into: &effects)
    // end of hole 6.18
  }
}
