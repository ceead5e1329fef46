import Vocabulary

/// Clients of the service.
extension Simulation {
  /// Puts clients on the network. Their names are the next that are free: C1, C2 and so on.
  public mutating func add(_ clients: [Server.Client]) {
    for client in clients { self.clients.add(client) }
    world.makeClients(self.clients.count)
  }

  /// A client itself, or nil if a script plays it.
  public func client(_ id: ClientID) -> Server.Client? { clients[id] }

  /// Has a client call the service, which has to be one that was added.
  public mutating func call(_ command: [UInt8], by id: ClientID) {
    precondition(clients[id] != nil, "\(id) was not added to the simulation")
    world.beginCall(command, by: id)
    perform(clients.call(command, by: id, at: world.now), of: id)
  }

  /// Sets what idle clients call for from now on. Nil: nothing.
  public mutating func setPlan(_ plan: CallPlan?) {
    clients.plan = plan
    for id in clients.ids { followPlan(of: id) }
  }

  /// Delivers a request to a server now that the script made up, as if a client had sent it; the response goes over the
  /// network. Nil if the server is down or paused.
  public mutating func send(_ request: Request, from client: ClientID, to server: ServerID) -> Step? {
    clients.make(client)
    world.makeClients(clients.count)
    return world.handlesEvents(server) ? handle(.request(request, from: client), by: server) : nil
  }

  /// Delivers a copy of a request or a response now that is, or once was, on its way. Nil if it went to a client, or if
  /// the server is down or paused.
  public mutating func deliverCopy(of envelope: ClientEnvelope) -> Step? {
    switch world.arrive(envelope) {
    case .server(let event, let id)?: return handle(event, by: id)
    case .response(let response, let server, let client)?: deliver(response, from: server, to: client)
    case .retry?, nil: break
    }
    return nil
  }

  // MARK: Events

  @usableFromInline
  mutating func deliver(_ response: Response, from server: ServerID, to id: ClientID) {
    world.begin(response, from: server, at: id)
    perform(clients.receive(response, from: server, at: id), of: id)
  }

  @usableFromInline
  mutating func fireRetryTimer(of id: ClientID) {
    world.beginRetry(at: id)
    perform(clients.retryTimerFired(at: id), of: id)
  }

  private mutating func perform(_ effects: [ClientEffect], of id: ClientID) {
    world.perform(effects, of: id)
    for case .report(let outcome) in effects where clients.end(outcome, of: id, at: world.now) {
      world.coverage[.completedCall] += 1
      followPlan(of: id)
    }
  }

  private mutating func followPlan(of id: ClientID) {
    if let command = clients.next(of: id, &world.random) { call(command, by: id) }
  }
}

extension World {
  /// Notes that a client is about to handle a call.
  fileprivate mutating func beginCall(_ command: [UInt8], by id: ClientID) {
    coverage.events += 1
    trace?.add(.called(command, id), at: now)
  }

  /// Notes that a client is about to handle a response.
  fileprivate mutating func begin(_ response: Response, from server: ServerID, at id: ClientID) {
    coverage.events += 1
    switch response.answer {
    case .redirected: coverage[.redirect] += 1
    case .expired: coverage[.expiredSession] += 1
    case .opened, .done, .resultNotKept, .refused, .busy: break
    }
    trace?.add(.responded(response, server, id), at: now)
  }

  /// Notes that a client is about to handle the timeout of its retry timer.
  fileprivate mutating func beginRetry(at id: ClientID) {
    coverage.events += 1
    coverage[.retry] += 1
    trace?.add(.retried(id), at: now)
  }
}
