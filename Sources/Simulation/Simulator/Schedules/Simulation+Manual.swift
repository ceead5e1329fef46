import Vocabulary

/// Support for executing schedules.
extension Simulation {
  /// Makes a running server handle an event that every kind of server supports. Returns nil if the event is impossible.
  package mutating func perform(_ event: Step.Event, at id: ServerID) -> Step? {
    switch event {
    case .crash: crash(id)
    case .timer(let timer): world.stop(timer, of: id) ? handle(event, by: id) : nil
    case .request(let request, let client): send(request, from: client, to: id)
    case .message, .snapshot: world.isUp(id) ? handle(event, by: id) : nil
    case .boot, .proposal, .change, .reset, .transfer, .resumption: nil
    }
  }

  /// Makes a client's retry timer expire immediately. Returns false if it is not armed.
  package mutating func retry(_ id: ClientID) -> Bool {
    guard world.retryDeadline(of: id) != nil else { return false }
    world.retryTimers[id.position].deadline = .never
    fireRetryTimer(of: id)
    return true
  }

  /// Gives the servers the clock rates with which they ended in another simulation.
  package mutating func adoptClocks(of other: Simulation) {
    for id in world.servers {
      let rate = other.world.machines[id.position].clockRate
      if rate != 1 { world.setClockRate(rate, of: id) }
    }
  }

  /// Gives a new simulation the clients and the snapshot sizes that a scenario set up in another one.
  package mutating func adoptSetup(of other: Simulation) {
    clients = other.clients.restarted
    world.ensureClients(clients.count)
    for id in world.servers { world.setSnapshotSize(other.world.stateMachine(of: id).snapshotSize, of: id) }
  }
}

/// A server and its machine, without times or statistics. Equal nodes react to an event in the same way.
package struct Node<Server: RaftServer>: Hashable, Sendable {
  package let id: ServerID
  /// The server, or nil if it is down.
  package let server: Server?
  /// The armed timers.
  package let timers: [Timer]
  fileprivate let disk: MemoryDisk
  fileprivate let applier: Applier
}

extension Simulation {
  /// Returns the current state of a server and its machine.
  package func node(_ id: ServerID) -> Node<Server> {
    let machine = world.machines[id.position]
    return Node(
      id: id, server: servers[id.position], timers: machine.timers.armed,
      disk: machine.disk.contents(isRunning: machine.isUp), applier: machine.applier)
  }

  /// Replaces a server and its machine, and discards all queued events.
  package mutating func install(_ node: Node<Server>) {
    var machine = Machine(applier: node.applier)
    machine.isUp = node.server != nil
    machine.disk = node.disk
    for timer in node.timers {
      let slot = machine.timers.slot(for: timer)
      machine.timers[slot].deadline = world.now
    }
    world.machines[node.id.position] = machine
    world.queue = EventQueue()
    servers[node.id.position] = node.server
    views[node.id.position] = node.server.map { ServerView(of: $0) }
  }
}
