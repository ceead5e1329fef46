import Simulator
import Vocabulary

/// All messages that the commands of a schedule have sent. Each can be delivered any number of times.
package struct SentMessages {
  struct Item {
    let message: AnyMessage
    let route: ScheduledCommand.Route
    let origin: ScheduledCommand.Origin
    var isDelivered = false
  }

  /// The messages, ordered by the commands that sent them.
  private(set) var items: [Item] = []

  /// How many of the latest messages are considered as a substitute for one that was not sent.
  private static let maxSubstitutes = 32

  /// Adds a message and returns its origin.
  mutating func add(_ message: AnyMessage, sentBy command: Int) -> ScheduledCommand.Origin {
    let route = message.route
    let origin = ScheduledCommand.Origin(command: command, ordinal: items(of: command).count { $0.route == route })
    items.append(Item(message: message, route: route, origin: origin))
    return origin
  }

  /// Returns the message to deliver. Removing commands may have made a different command send it, so if it does not
  /// exist, the latest undelivered message on the same route takes its place.
  mutating func take(_ route: ScheduledCommand.Route, _ origin: ScheduledCommand.Origin?) -> Item? {
    let exact = origin.flatMap { origin in
      items(of: origin.command).firstIndex { $0.origin == origin && $0.route == route }
    }
    guard
      let index = exact ?? items.suffix(Self.maxSubstitutes).lastIndex(where: { !$0.isDelivered && $0.route == route })
    else { return nil }
    items[index].isDelivered = true
    return items[index]
  }

  /// Returns the origin of the latest message with this content.
  package func origin(of message: Message, from sender: ServerID, to receiver: ServerID) -> ScheduledCommand.Origin? {
    items.last {
      guard case .server(let envelope) = $0.message else { return false }
      return envelope.sender == sender && envelope.receiver == receiver && envelope.message == message
    }?.origin
  }

  private func items(of command: Int) -> ArraySlice<Item> {
    let earlier = items.lastIndex { $0.origin.command < command } ?? -1
    return items[(earlier + 1)...].prefix { $0.origin.command == command }
  }
}
