import Simulator
import Vocabulary

/// A run by hand: deliver this, drop that, fire this timer. No time passes meanwhile.
extension CheckedCluster {
  /// Makes a timer run out now.
  ///
  /// - Throws: a violation if the timer does not run, or by what follows.
  @discardableResult
  public mutating func fire(_ timer: Timer, of id: ServerID) throws(Violation) -> Step {
    guard let step = simulation.fire(timer, of: id) else {
      throw Violation(.running(timer), "Expected \(id)'s \(timer) timer to be armed, but it is not.")
    }
    return try check(step)
  }

  /// Delivers the oldest message of a kind that is on its way from one server to another.
  ///
  /// - Throws: a violation if there is none, or by what follows.
  @discardableResult
  public mutating func deliver(_ kind: Message.Kind, from sender: ServerID, to receiver: ServerID) throws(Violation)
    -> Step
  {
    let envelope = try oldest(kind, from: sender, to: receiver)
    guard let step = simulation.deliver(envelope) else {
      throw Violation(.coverage, "\(receiver) cannot receive the \(kind), because it is down.")
    }
    return try check(step)
  }

  /// Delivers a request from one server to another, and then the reply to it.
  @discardableResult
  public mutating func exchange(_ request: Message.Kind, from sender: ServerID, to receiver: ServerID) throws(Violation)
    -> Step
  {
    try deliver(request, from: sender, to: receiver)
    return try deliver(request == .requestVote ? .requestVoteReply : .appendEntriesReply, from: receiver, to: sender)
  }

  /// Delivers all messages of a kind that are on their way.
  public mutating func deliverAll(_ kind: Message.Kind) throws(Violation) {
    for envelope in inFlight(kind) {
      if let step = simulation.deliver(envelope) { try check(step) }
    }
  }

  /// Loses the messages of a kind that are on their way to or from these servers.
  public mutating func drop(_ kind: Message.Kind, of group: ServerSet? = nil) {
    let group = group ?? servers
    for envelope in inFlight(kind) where group.contains(envelope.sender) || group.contains(envelope.receiver) {
      simulation.world.drop(envelope)
    }
  }

  /// Loses all messages that are on their way.
  public mutating func dropAll() {
    for envelope in simulation.world.inFlight { simulation.world.drop(envelope) }
    for envelope in simulation.world.inFlightOfClients { simulation.world.drop(envelope) }
  }

  /// Takes a message of a kind from its way, so that it can be delivered later, more than once, or never.
  ///
  /// - Throws: a violation if there is none.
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
    guard let step = simulation.deliverCopy(of: envelope) else {
      throw Violation(
        .coverage, "\(envelope.receiver) cannot receive the \(envelope.message.kind), because it is down.")
    }
    return try check(step)
  }

  /// Delivers a copy of a request or a response now that is, or once was, on its way.
  public mutating func deliver(_ envelope: ClientEnvelope) throws(Violation) {
    if let step = simulation.deliverCopy(of: envelope) { try check(step) }
  }

  /// Delivers a message to a server that the test made up.
  @discardableResult
  public mutating func hand(_ message: Message, from sender: ServerID, to receiver: ServerID) throws(Violation) -> Step
  {
    guard let step = simulation.hand(message, from: sender, to: receiver) else {
      throw Violation(.coverage, "\(receiver) cannot receive the \(message.kind), because it is down.")
    }
    return try check(step)
  }

  /// The messages of a kind that are on their way, the oldest first.
  public func inFlight(_ kind: Message.Kind) -> [Envelope] {
    simulation.world.inFlight.filter { $0.message.kind == kind }
  }

  private func oldest(_ kind: Message.Kind, from sender: ServerID, to receiver: ServerID) throws(Violation) -> Envelope
  {
    guard let envelope = inFlight(kind).first(where: { $0.sender == sender && $0.receiver == receiver }) else {
      throw Violation(
        .sending(kind),
        "Expected \(kind.withArticle) from \(sender) to \(receiver) to be in flight, but there is none.",
        advice: "Which event should have made \(sender) send it?")
    }
    return envelope
  }
}

/// Clients that the test plays: any number of them, which need not be added before.
extension CheckedCluster {
  /// Delivers a client's request to a server at once. The response goes over the network.
  @discardableResult
  public mutating func send(_ request: Request, from client: ClientID, to server: ServerID) throws(Violation) -> Step {
    guard let step = simulation.send(request, from: client, to: server) else {
      throw Violation(.coverage, "\(server) cannot handle \(client)'s request, because it is down or paused.")
    }
    return try check(step)
  }

  /// The responses that have arrived at a client that the test plays, the oldest first.
  public func responses(to client: ClientID) -> [(response: Response, server: ServerID)] {
    simulation.clients.responses(to: client)
  }
}
