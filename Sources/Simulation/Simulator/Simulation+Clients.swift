import Vocabulary

/// Clients of the service.
extension Simulation {
  /// Adds clients to the network under the next free identifiers: C1, C2 and so on.
  public mutating func add(_ clients: [Server.Client]) {
    for client in clients { self.clients.add(client) }
    world.ensureClients(self.clients.count)
  }

  /// Returns a client, or nil if it is scripted.
  public func client(_ id: ClientID) -> Server.Client? { clients[id] }

  /// Starts a call on a client. The client must have been added with `add(_:)`.
  public mutating func call(_ command: [UInt8], by id: ClientID) {
    precondition(clients[id] != nil, "\(id) was not added to the simulation")
    world.beginCall(command, by: id)
    perform(clients.call(command, by: id, at: world.now), of: id)
  }

  /// Sets the workload that generates commands for idle clients. Nil stops it.
  public mutating func setWorkload(_ workload: Workload?) {
    clients.workload = workload
    for id in clients.ids { startNextCall(of: id) }
  }

  /// Delivers a scripted request to a server immediately, as if `client` had sent it. The response travels over the
  /// network. Returns nil if the server is down or paused.
  public mutating func send(_ request: Request, from client: ClientID, to server: ServerID) -> Step? {
    clients.ensureExists(client)
    world.ensureClients(clients.count)
    guard world.handlesEvents(server) else { return nil }
    recordScripted(request, from: client)
    return handle(.request(request, from: client), by: server)
  }

  /// Any client of a service may open a session, or read without one. Such a read becomes part of the history. Other
  /// requests are valid only in the right context.
  private mutating func recordScripted(_ request: Request, from client: ClientID) {
    switch (request.call, request.consistency) {
    case (.open, nil) where Server.holdsStateMachine: break
    case (.command(let command, .zero), let consistency?):
      clients.beginRead(command, consistency, numbered: request.number, by: client, at: world.now)
    default: world.observeScriptedInput?("\(client)'s request", world.now)
    }
  }

  /// Sends a scripted client's read over the network. The read needs no session, and is never retried.
  /// It becomes part of the history unless it is allowed to be stale.
  package mutating func read(_ command: [UInt8], _ consistency: ReadConsistency, from client: ClientID, at id: ServerID)
  {
    post(.command(command, in: .zero), consistency, from: client, to: id)
  }

  /// Sends a scripted client's next request over the network, once, and returns its number.
  @discardableResult
  package mutating func post(
    _ call: Request.Call, _ consistency: ReadConsistency? = nil, from client: ClientID, to id: ServerID
  ) -> UInt64 {
    clients.ensureExists(client)
    world.ensureClients(clients.count)
    let sent = world.servers.reduce(0) { $0 + world.traffic(ofRequestsFrom: client, to: $1).messages }
    let request = Request(number: UInt64(sent + 1), call, consistency: consistency)
    world.send(.request(request), between: client, and: id)
    recordScripted(request, from: client)
    return request.number
  }

  /// Immediately delivers a copy of a request or response that was sent earlier. Returns nil if the receiver is a
  /// client, or a server that is down or paused.
  public mutating func deliverCopy(of envelope: ClientEnvelope) -> Step? {
    switch world.arrive(envelope) {
    case .server(let event, let id)?: return handle(event, by: id)
    case .response(let response, let server, let client)?: deliver(response, from: server, to: client)
    case .retry?, nil: break
    }
    return nil
  }

  /// Makes a client's retry timer expire now.
  package mutating func expireRetryTimer(of id: ClientID) {
    world.retryTimers[id.position].deadline = .never
    fireRetryTimer(of: id)
  }

  // MARK: Events

  @usableFromInline
  mutating func deliver(_ response: Response, from server: ServerID, to id: ClientID) {
    world.begin(response, from: server, at: id)
    perform(clients.receive(response, from: server, at: id, now: world.now), of: id)
  }

  @usableFromInline
  mutating func fireRetryTimer(of id: ClientID) {
    world.beginRetry(at: id)
    perform(clients.retryTimerFired(at: id), of: id)
  }

  private mutating func perform(_ effects: [ClientEffect], of id: ClientID) {
    world.endHandler()
    world.perform(effects, of: id)
    for case .report(let outcome) in effects where clients.end(outcome, of: id, at: world.now) {
      world.coverage[.completedCall] += 1
      startNextCall(of: id)
    }
  }

  private mutating func startNextCall(of id: ClientID) {
    if let command = clients.next(of: id, &world.random) { call(command, by: id) }
  }
}

extension World {
  /// Records that a client is about to handle a call.
  fileprivate mutating func beginCall(_ command: [UInt8], by id: ClientID) {
    beginHandler()
    trace?.add(.called(command, id), at: now)
  }

  /// Records that a client is about to handle a response.
  fileprivate mutating func begin(_ response: Response, from server: ServerID, at id: ClientID) {
    beginHandler()
    switch response.answer {
    case .redirected: coverage[.redirect] += 1
    case .expired: coverage[.expiredSession] += 1
    case .opened, .done, .resultNotKept, .refused, .busy: break
    }
    trace?.add(.responded(response, server, id), at: now)
  }

  /// Records that a client is about to handle the expiration of its retry timer.
  fileprivate mutating func beginRetry(at id: ClientID) {
    beginHandler()
    coverage[.retry] += 1
    trace?.add(.retried(id), at: now)
  }
}
