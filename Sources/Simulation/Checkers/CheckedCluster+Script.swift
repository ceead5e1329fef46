import Simulator
import Vocabulary

/// Manual control of messages and timers. These methods do not advance time.
extension CheckedCluster {
  /// Makes a timer expire immediately.
  ///
  /// - Throws: a violation if the timer is not armed or the resulting step breaks a rule.
  @discardableResult
  public mutating func fire(_ timer: Timer, of id: ServerID) throws(Violation) -> Step {
    lastScriptedStep = now
    guard let step = simulation.fire(timer, of: id) else {
      throw Violation(
        .progress(.running(timer)), "Expected \(id)'s \(timer) timer to be armed, but it is not.",
        advice: "Check which events arm this timer and which cancel it.")
    }
    return try check(step)
  }

  /// Delivers the oldest in-flight message of the given kind from `sender` to `receiver`.
  ///
  /// - Throws: a violation if there is no such message or the resulting step breaks a rule.
  @discardableResult
  public mutating func deliver(_ kind: Message.Kind, from sender: ServerID, to receiver: ServerID) throws(Violation)
    -> Step
  {
    let envelope = try oldest(kind, from: sender, to: receiver)
    guard let step = simulation.deliver(envelope) else {
      throw Violation(.progress(.coverage), "\(receiver) cannot receive the \(kind), because it is down.")
    }
    return try check(step)
  }

  /// Delivers a request from one server to another, and then delivers the reply.
  @discardableResult
  public mutating func exchange(_ request: Message.Kind, from sender: ServerID, to receiver: ServerID) throws(Violation)
    -> Step
  {
    try deliver(request, from: sender, to: receiver)
    return try deliver(request == .requestVote ? .requestVoteReply : .appendEntriesReply, from: receiver, to: sender)
  }

  /// Delivers all in-flight messages of the given kind.
  public mutating func deliverAll(_ kind: Message.Kind) throws(Violation) {
    lastScriptedStep = now
    for envelope in inFlight(kind) {
      if let step = simulation.deliver(envelope) { try check(step) }
    }
  }

  /// Drops the in-flight messages of the given kind that are to or from these servers.
  public mutating func drop(_ kind: Message.Kind, of group: ServerSet? = nil) {
    let group = group ?? servers
    for envelope in inFlight(kind) where group.contains(envelope.sender) || group.contains(envelope.receiver) {
      simulation.world.drop(envelope)
    }
  }

  /// Drops all in-flight messages.
  public mutating func dropAll() {
    for envelope in simulation.world.inFlight { simulation.world.drop(envelope) }
    for envelope in simulation.world.inFlightOfClients { simulation.world.drop(envelope) }
  }

  /// Removes a message from the network, so that the test can deliver it later, repeatedly, or never.
  ///
  /// - Throws: a violation if there is no such message.
  public mutating func intercept(
    _ kind: Message.Kind, from sender: ServerID, to receiver: ServerID
  ) throws(Violation) -> Envelope {
    let envelope = try oldest(kind, from: sender, to: receiver)
    simulation.world.withhold(envelope)
    return envelope
  }

  /// Delivers a message that was intercepted.
  @discardableResult
  public mutating func deliver(_ envelope: Envelope) throws(Violation) -> Step {
    lastScriptedStep = now
    guard let step = simulation.deliverCopy(of: envelope) else {
      throw Violation(
        .progress(.coverage), "\(envelope.receiver) cannot receive the \(envelope.message.kind), because it is down.")
    }
    return try check(step)
  }

  /// Immediately delivers a copy of a request or response that was sent earlier.
  public mutating func deliver(_ envelope: ClientEnvelope) throws(Violation) {
    if let step = simulation.deliverCopy(of: envelope) { try check(step) } else { try checkCalls() }
  }

  /// Delivers a message that the test constructed.
  @discardableResult
  public mutating func inject(_ message: Message, from sender: ServerID, to receiver: ServerID) throws(Violation)
    -> Step
  {
    guard let step = simulation.inject(message, from: sender, to: receiver) else {
      throw Violation(.progress(.coverage), "\(receiver) cannot receive the \(message.kind), because it is down.")
    }
    return try check(step)
  }

  /// Returns the in-flight messages of the given kind, oldest first.
  public func inFlight(_ kind: Message.Kind) -> [Envelope] {
    simulation.world.inFlight.filter { $0.message.kind == kind }
  }

  private mutating func oldest(_ kind: Message.Kind, from sender: ServerID, to receiver: ServerID) throws(Violation)
    -> Envelope
  {
    lastScriptedStep = now
    guard let envelope = inFlight(kind).first(where: { $0.sender == sender && $0.receiver == receiver }) else {
      throw Violation(
        .progress(.sending(kind)),
        "Expected \(kind.withArticle) from \(sender) to \(receiver) to be in flight, but there is none.",
        advice: "Which event should have made \(sender) send it?")
    }
    return envelope
  }
}

/// Scripted clients. A test can use any client identifier without adding the client first.
extension CheckedCluster {
  /// Delivers a client's request to a server immediately. The response travels over the network.
  @discardableResult
  public mutating func send(_ request: Request, from client: ClientID, to server: ServerID) throws(Violation) -> Step {
    guard let step = simulation.send(request, from: client, to: server) else {
      throw Violation(
        .progress(.coverage), "\(server) cannot handle \(client)'s request, because it is down or paused.")
    }
    return try check(step)
  }

  /// Returns the responses that a scripted client has received, oldest first.
  public func responses(to client: ClientID) -> [(response: Response, server: ServerID)] {
    simulation.clients.responses(to: client)
  }
}
