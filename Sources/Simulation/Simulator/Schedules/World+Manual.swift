import Vocabulary

/// A message between servers, or between a client and a server.
package enum AnyMessage: Sendable {
  case server(Envelope)
  case client(ClientEnvelope)

  package var route: ScheduledCommand.Route {
    switch self {
    case .server(let envelope): envelope.route
    case .client(let envelope): envelope.route
    }
  }

  fileprivate var arrival: Event {
    switch self {
    case .server(let envelope): .arrival(envelope)
    case .client(let envelope): .clientArrival(envelope)
    }
  }
}

/// Replaces the network and the seed while one command of a schedule executes.
package struct ManualControl: Sendable {
  /// The crash that ends the command, if any.
  let crash: ScheduledCommand.Crash?
  /// The messages that were sent. They do not enter the network.
  package internal(set) var messages: [AnyMessage] = []
  /// The snapshots that the state machine has taken, and that the server has yet to receive.
  package internal(set) var snapshots: [Step.Event] = []

  package init(crash: ScheduledCommand.Crash?) { self.crash = crash }
}

/// Support for executing schedules.
extension World {
  /// Advances the clock without processing events. Overdue timers stay due, and other overdue events are discarded.
  package mutating func skip(to time: Instant) {
    now = max(now, time)
    while let due = queue.nextTime, due < now {
      switch queue.takeNext() {
      case .timer(let slot, let id)? where machines[id.position].timers[slot].scheduledAt == due:
        machines[id.position].timers[slot].scheduledAt = now
        queue.schedule(.timer(slot, of: id), at: now)
      case .retry(let client)? where retryTimers[client.position].scheduledAt == due:
        retryTimers[client.position].scheduledAt = now
        queue.schedule(.retry(client), at: now)
      default: break
      }
    }
  }

  /// Returns a server's armed timers, sorted by name.
  package func armedTimers(of id: ServerID) -> [Timer] { machines[id.position].timers.armed }

  /// Puts a message in flight until the given time, or reports it as lost if the time is nil.
  package mutating func dispatch(_ message: AnyMessage, arriving time: Instant?) {
    switch (message, time) {
    case (_, let time?): queue.schedule(message.arrival, at: time)
    case (.server(let envelope), nil): lose(envelope, because: .dropped)
    case (.client(let envelope), nil): lose(envelope, because: .dropped)
    }
  }

  /// Removes a message from the network, if it is in flight.
  package mutating func withhold(_ message: AnyMessage) {
    _ = queue.cancel(message.arrival)
  }

  /// Decides which of a crashing server's unsynced writes survive, as the current command specifies.
  mutating func crashAsCommanded(_ id: ServerID, keeping savedState: PersistentState) {
    var random = random
    if let parameters = manual?.crash?.disk {
      machines[id.position].disk.faults = parameters.faults
      random = parameters.random
    } else {
      machines[id.position].disk.discardUnsynced()
    }
    machines[id.position].crash(keeping: savedState, &random)
    machines[id.position].disk.faults = MemoryDisk.Faults()
  }
}
