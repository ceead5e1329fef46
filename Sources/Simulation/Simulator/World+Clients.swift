import Vocabulary

/// The links and retry timers of clients.
extension World {
  /// The number of clients.
  public var clients: Int { network.linkIndex.clients }

  /// Grows the network to at least `count` clients.
  mutating func ensureClients(_ count: Int) {
    guard count > clients else { return }
    network.setClients(count)
    usage += Array(repeating: LinkUsage(), count: network.linkIndex.count - usage.count)
    retryTimers += Array(repeating: TimerState(), count: count - retryTimers.count)
    trace?.setClients(count)
  }

  /// The requests and responses in flight, in the order they were sent.
  public var inFlightOfClients: [ClientEnvelope] { queue.clientEnvelopes }

  /// Returns the traffic that a client has sent to a server.
  public func traffic(ofRequestsFrom client: ClientID, to server: ServerID) -> Traffic {
    usage[network.linkIndex.requests(of: client, to: server)].traffic
  }

  /// Returns the traffic that a server has sent to a client.
  public func traffic(ofResponsesFrom server: ServerID, to client: ClientID) -> Traffic {
    usage[network.linkIndex.responses(of: server, to: client)].traffic
  }

  /// Returns when a client's retry timer expires, or nil if it is not armed.
  public func retryDeadline(of client: ClientID) -> Instant? {
    let deadline = retryTimers[client.position].deadline
    return deadline == .never ? nil : deadline
  }

  /// Cuts the links between a client and these servers, in both directions.
  public mutating func cutOff(_ client: ClientID, from group: ServerSet) {
    coverage[.partition] += 1
    network.cut(client, from: group)
    note("the network is partitioned between \(client) and \(group)")
  }

  /// Restores the cut links between a client and these servers, in both directions.
  public mutating func reconnect(_ client: ClientID, to group: ServerSet) {
    network.reconnect(client, to: group)
    note("\(client) is reconnected to \(group)")
  }

  /// Removes an in-flight request or response from the network. The caller can still deliver a copy later.
  public mutating func withhold(_ envelope: ClientEnvelope) {
    _ = queue.cancel(.clientArrival(envelope))
  }

  /// Drops an in-flight request or response.
  public mutating func drop(_ envelope: ClientEnvelope) {
    if queue.cancel(.clientArrival(envelope)) { lose(envelope, because: .dropped) }
  }

  // MARK: Events

  mutating func arrive(_ envelope: ClientEnvelope) -> DueEvent? {
    switch envelope.content {
    case .request(let request): return arrive(request, envelope)
    case .response(let response):
      recordArrival(of: envelope)
      return .response(response, from: envelope.server, to: envelope.client)
    }
  }

  private mutating func arrive(_ request: Request, _ envelope: ClientEnvelope) -> DueEvent? {
    let server = envelope.server
    guard machines[server.position].isUp else {
      lose(envelope, because: .receiverIsDown)
      return nil
    }
    if let until = machines[server.position].stalledUntil {
      queue.schedule(.clientArrival(envelope), at: until)
      return nil
    }
    recordArrival(of: envelope)
    return .server(.request(request, from: envelope.client), server)
  }

  mutating func fire(_ client: ClientID) -> DueEvent? {
    switch retryTimers[client.position].expire(at: now) {
    case .stale: return nil
    case .postponed(let due):
      queue.schedule(.retry(client), at: due)
      return nil
    case .fired: return .retry(client)
    }
  }

  private mutating func recordArrival(of envelope: ClientEnvelope) {
    trace?.willDeliver(envelope.number)
    if usage[linkIndex(of: envelope)].isReordered(envelope.number) { coverage[.reorderedMessage] += 1 }
  }

  mutating func lose(_ envelope: ClientEnvelope, because reason: Trace.Loss) {
    coverage[.lostMessage] += 1
    trace?.add(.clientMessageLost(envelope, reason), at: now)
  }

  private func linkIndex(of envelope: ClientEnvelope) -> Int {
    switch envelope.content {
    case .request: network.linkIndex.requests(of: envelope.client, to: envelope.server)
    case .response: network.linkIndex.responses(of: envelope.server, to: envelope.client)
    }
  }

  // MARK: Effects

  /// Performs a client's effects. `report` is only traced here, because `Simulation` records call outcomes.
  mutating func perform(_ effects: [ClientEffect], of client: ClientID) {
    for effect in effects {
      switch effect {
      case .send(let request, let server): send(.request(request), between: client, and: server)
      case .armRetry(let range): arm(range, of: client)
      case .disarmRetry:
        trace?.add(.retryStopped(client), at: now)
        retryTimers[client.position].deadline = .never
      case .report(let outcome): trace?.add(.reported(outcome, client), at: now)
      }
    }
  }

  private mutating func arm(_ range: ClosedRange<Duration>, of client: ClientID) {
    let deadline = now.later(by: random.nanoseconds(in: range))
    trace?.add(.retryStarted(client, until: deadline), at: now)
    if retryTimers[client.position].set(to: deadline) { queue.schedule(.retry(client), at: deadline) }
  }

  /// Sends a request or a response over its link.
  mutating func send(_ content: ClientEnvelope.Content, between client: ClientID, and server: ServerID) {
    let envelope = ClientEnvelope(number: coverage[.message], client: client, server: server, content: content)
    let size = envelope.size
    trace?.add(.clientMessageSent(envelope), at: now)
    count(size)
    guard servers.contains(server), client.number <= clients else {
      return lose(envelope, because: .receiverIsDown)
    }
    guard manual == nil else {
      manual?.messages.append(.client(envelope))
      return
    }
    if let reason = transmit(.clientArrival(envelope), over: linkIndex(of: envelope), size: size) {
      lose(envelope, because: reason)
    }
  }
}
