import Checkers
import Simulator
import Vocabulary

/// An in-flight message, either between servers or between a client and a server.
enum InFlightMessage {
  case ofServers(Envelope)
  case ofClient(ClientEnvelope)

  /// The number of the message.
  var number: Int {
    switch self {
    case .ofServers(let envelope): envelope.number
    case .ofClient(let envelope): envelope.number
    }
  }

  /// The names of the sender and of the receiver.
  var ends: (sender: String, receiver: String) {
    switch self {
    case .ofServers(let envelope): ("\(envelope.sender)", "\(envelope.receiver)")
    case .ofClient(let envelope):
      switch envelope.content {
      case .request: ("\(envelope.client)", "\(envelope.server)")
      case .response: ("\(envelope.server)", "\(envelope.client)")
      }
    }
  }
}

extension CheckedCluster {
  /// Returns the selected in-flight messages, oldest first.
  func onTheirWay(_ messages: PlaygroundCommand.Messages) -> [InFlightMessage] {
    let ofServers = simulation.world.inFlight.map { InFlightMessage.ofServers($0) }
    let ofClients = simulation.world.inFlightOfClients.map { InFlightMessage.ofClient($0) }
    let all = (ofServers + ofClients).sorted { $0.number < $1.number }
    return switch messages {
    case .all: all
    case .numbered(let number): all.filter { $0.number == number }
    case .oldest(let sender, let receiver): Array(all.filter { $0.ends == (sender, receiver) }.prefix(1))
    }
  }

  /// Returns the selected messages whose receiver is not down.
  func arriving(_ messages: PlaygroundCommand.Messages) -> [InFlightMessage] {
    let down = servers.subtracting(running).map { "\($0)" }
    return onTheirWay(messages).filter { !down.contains($0.ends.receiver) }
  }

  /// Delivers a copy of a message. The original stays in flight.
  mutating func deliverCopy(of transit: InFlightMessage) throws(Violation) {
    switch transit {
    case .ofServers(let envelope): try deliver(envelope)
    case .ofClient(let envelope): try deliver(envelope)
    }
  }

  /// Delivers a message.
  mutating func deliver(_ transit: InFlightMessage) throws(Violation) {
    switch transit {
    case .ofServers(let envelope): simulation.world.withhold(envelope)
    case .ofClient(let envelope): simulation.world.withhold(envelope)
    }
    try deliverCopy(of: transit)
  }

  /// Drops a message.
  mutating func lose(_ transit: InFlightMessage) {
    switch transit {
    case .ofServers(let envelope): simulation.world.drop(envelope)
    case .ofClient(let envelope): simulation.world.drop(envelope)
    }
  }
}
