import Checkers
import Simulator
import Vocabulary

/// An in-flight message, either between servers or between a client and a server.
enum InFlightMessage {
  case server(Envelope)
  case client(ClientEnvelope)

  /// The number of the message.
  var number: Int {
    switch self {
    case .server(let envelope): envelope.number
    case .client(let envelope): envelope.number
    }
  }

  /// The names of the sender and of the receiver.
  var endpoints: (sender: String, receiver: String) {
    switch self {
    case .server(let envelope): ("\(envelope.sender)", "\(envelope.receiver)")
    case .client(let envelope):
      switch envelope.content {
      case .request: ("\(envelope.client)", "\(envelope.server)")
      case .response: ("\(envelope.server)", "\(envelope.client)")
      }
    }
  }
}

extension CheckedCluster {
  /// Returns the selected in-flight messages, oldest first.
  func inFlightMessages(_ messages: PlaygroundCommand.Messages) -> [InFlightMessage] {
    let serverMessages = simulation.world.inFlight.map { InFlightMessage.server($0) }
    let clientMessages = simulation.world.inFlightOfClients.map { InFlightMessage.client($0) }
    let all = (serverMessages + clientMessages).sorted { $0.number < $1.number }
    return switch messages {
    case .all: all
    case .numbered(let number): all.filter { $0.number == number }
    case .oldest(let sender, let receiver): Array(all.filter { $0.endpoints == (sender, receiver) }.prefix(1))
    }
  }

  /// Returns the selected messages whose receiver is not down.
  func deliverableMessages(_ messages: PlaygroundCommand.Messages) -> [InFlightMessage] {
    let down = servers.subtracting(running).map { "\($0)" }
    return inFlightMessages(messages).filter { !down.contains($0.endpoints.receiver) }
  }

  /// Delivers a copy of a message. The original stays in flight.
  mutating func deliverCopy(of message: InFlightMessage) throws(Violation) {
    switch message {
    case .server(let envelope): try deliver(envelope)
    case .client(let envelope): try deliver(envelope)
    }
  }

  /// Delivers a message.
  mutating func deliver(_ message: InFlightMessage) throws(Violation) {
    switch message {
    case .server(let envelope): simulation.world.withhold(envelope)
    case .client(let envelope): simulation.world.withhold(envelope)
    }
    try deliverCopy(of: message)
  }

  /// Drops a message.
  mutating func lose(_ message: InFlightMessage) {
    switch message {
    case .server(let envelope): simulation.world.drop(envelope)
    case .client(let envelope): simulation.world.drop(envelope)
    }
  }
}
