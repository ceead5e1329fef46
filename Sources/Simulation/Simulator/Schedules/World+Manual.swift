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
  package internal(set) var parcels: [AnyMessage] = []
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
      case .alarm(let slot, let id)? where machines[id.position].alarms[slot].planned == due:
        machines[id.position].alarms[slot].planned = now
        queue.plan(.alarm(slot, of: id), at: now)
      case .retry(let client)? where retryAlarms[client.position].planned == due:
        retryAlarms[client.position].planned = now
        queue.plan(.retry(client), at: now)
      default: break
      }
    }
  }

  /// Returns a server's armed timers, sorted by name.
  package func armedTimers(of id: ServerID) -> [Timer] { machines[id.position].alarms.armed }

  /// Puts a message in flight until the given time, or reports it as lost if the time is nil.
  package mutating func dispatch(_ parcel: AnyMessage, arriving time: Instant?) {
    switch (parcel, time) {
    case (_, let time?): queue.plan(parcel.arrival, at: time)
    case (.server(let envelope), nil): lose(envelope, because: .dropped)
    case (.client(let envelope), nil): lose(envelope, because: .dropped)
    }
  }

  /// Removes a message from the network, if it is in flight.
  package mutating func withhold(_ parcel: AnyMessage) {
    _ = queue.cancel(parcel.arrival)
  }

  /// Decides which of a crashing server's unsynced writes survive, as the current command specifies.
  mutating func crashAsCommanded(_ id: ServerID, keeping kept: PersistentState) {
    var random = random
    if let fate = manual?.crash?.disk {
      (machines[id.position].disk.faults, random) = (fate.faults, fate.random)
    } else {
      machines[id.position].disk.discardUnsynced()
    }
    machines[id.position].crash(keeping: kept, &random)
    machines[id.position].disk.faults = MemoryDisk.Faults()
  }
}
