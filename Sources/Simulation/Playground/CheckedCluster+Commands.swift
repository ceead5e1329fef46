import Checkers
import Simulator
import Vocabulary

extension CheckedCluster {
  /// Returns whether the command is possible in the current state.
  func canApply(_ command: PlaygroundCommand, _ abilities: [Ability<Server>]) -> Bool {
    switch command {
    case .step, .run, .heal: true
    case .deliver(let messages), .copy(let messages): !deliverableMessages(messages).isEmpty
    case .lose(let messages): !inFlightMessages(messages).isEmpty
    case .fire(let timer, let id): running.contains(id) && simulation.world.deadline(of: timer, at: id) != nil
    case .retry(let id): simulation.client(id) != nil && simulation.world.retryDeadline(of: id) != nil
    case .request(let verb, let id, _):
      servers.contains(id) && abilities.contains { $0.verb == verb && $0.isForServer && $0.isPossible(self, id) }
    case .set(let name, let value): coverage.events == 0 && abilities.applying(name, value, to: self) != nil
    case .call(let verb, let id, let values): simulation.client(id) != nil && abilities.command(verb, values) != nil
    case .crash(let id, _), .pause(let id): running.contains(id)
    case .startAll: running != servers
    case .start(let id, _): servers.subtracting(running).contains(id)
    case .isolate(let id), .connect(let id): servers.contains(id)
    case .partition(let side, _): servers.isSuperset(of: side)
    case .split(let side): servers.isSuperset(of: side) && side != servers
    case .clientLink(let client, let id, _): client.number <= simulation.world.clients && servers.contains(id)
    case .link(let one, let other, _): one != other && servers.isSuperset(of: [one, other])
    }
  }

  /// Executes a command that `canApply` accepts, and returns the server's reply, if any.
  mutating func apply(_ command: PlaygroundCommand, _ abilities: [Ability<Server>]) throws(Violation) -> String? {
    var answer: String?
    switch command {
    // A client may retry forever, so with all servers down, waiting for a server's event would never end.
    case .step where running.isEmpty:
      _ = simulation.handleNextEvent(until: .distantFuture)
      try checkCalls()
    case .step: try step(until: .distantFuture)
    case .run(let duration): try run(for: duration)
    case .deliver(.all): try deliverAll()
    case .deliver(let messages): for message in deliverableMessages(messages) { try deliver(message) }
    case .copy(let messages): for message in deliverableMessages(messages) { try deliverCopy(of: message) }
    case .lose(let messages): for message in inFlightMessages(messages) { lose(message) }
    case .fire(let timer, let id): try fire(timer, of: id)
    case .retry(let id):
      simulation.expireRetryTimer(of: id)
      try checkCalls()
    case .crash(let id, nil): try crash(id)
    case .crash(let id, let count?): simulation.world.crash(id, afterEffects: count)
    case .pause(let id): simulation.world.pause(id, for: simulation.settings.election.timeout.upperBound * 2)
    case .startAll: for id in servers.subtracting(running) { try start(id) }
    case .start(let id, let terms):
      if !terms.isEmpty { simulation.world.setDisk(DiskImage(savedState: PersistentState(holding: terms)), of: id) }
      try start(id)
    case .isolate(let id): isolate(id)
    case .connect(let id): simulation.world.reconnect(id)
    case .partition(let side, let clients): partition(side, with: clients)
    case .split(let side): simulation.world.split(off: side)
    case .link(let one, let other, let isCut): simulation.world.setLink(between: one, and: other, isCut: isCut)
    case .clientLink(let client, let id, isCut: true): simulation.world.cutOff(client, from: [id])
    case .clientLink(let client, let id, isCut: false): simulation.world.reconnect(client, to: [id])
    case .set(let name, let value): self = abilities.applying(name, value, to: self) ?? self
    case .heal: simulation.world.heal()
    case .request(let verb, let id, let value):
      for ability in abilities where ability.verb == verb {
        if case .request(let request) = ability.action { answer = try request(&self, id, value) }
      }
      try checkCalls()
    case .call(let verb, let id, let values):
      if let command = abilities.command(verb, values) { simulation.call(command, by: id) }
      try checkCalls()
    }
    return answer
  }

  private mutating func partition(_ side: ServerSet, with clients: [ClientID]) {
    let others = servers.subtracting(side)
    partition(side, from: others)
    for client in simulation.clients.ids {
      simulation.world.cutOff(client, from: clients.contains(client) ? others : side)
    }
  }

  /// Delivers messages until none are in flight. The loop is bounded, in case servers reply to each other forever.
  private mutating func deliverAll() throws(Violation) {
    for _ in 0..<10_000 {
      guard let message = deliverableMessages(.all).first else { return }
      try deliver(message)
    }
  }
}

extension Array {
  /// Returns the command for a client's call, or nil if no ability accepts the verb with these values.
  fileprivate func command<Server>(_ verb: String, _ values: [String]) -> [UInt8]? where Element == Ability<Server> {
    guard case .call(let command)? = first(where: { $0.verb == verb })?.action else { return nil }
    return command(values)
  }

  /// Returns the cluster with a setting changed, or nil if no ability accepts that name and value.
  fileprivate func applying<Server>(_ name: String, _ value: String, to cluster: CheckedCluster<Server>)
    -> CheckedCluster<Server>? where Element == Ability<Server>
  {
    guard case .setting(let apply)? = first(where: { $0.verb == name })?.action else { return nil }
    return apply(cluster, value)
  }
}

extension PersistentState {
  /// Creates a state whose log has one entry for each of these terms.
  fileprivate init(holding terms: [Term]) {
    let entries = zip(terms, 1...).map { term, index in Entry(term: term, .command(Array("\(term).\(index)".utf8))) }
    self.init(term: terms.max() ?? .zero, entries: entries)
  }
}
