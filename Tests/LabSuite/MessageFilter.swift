import Checkers
import Simulator
import Vocabulary

/// Selects one kind of message to some servers, so that a test can lose those messages while all others arrive.
///
/// A filter for AppendEntries never matches heartbeats, like a link that loses only large packets.
package struct MessageFilter {
  private let kind: Message.Kind
  private let receivers: ServerSet

  package init(_ kind: Message.Kind, to receivers: ServerSet) {
    self.kind = kind
    self.receivers = receivers
  }

  func matches(_ message: Message, to receiver: ServerID) -> Bool {
    if case .appendEntries(let request) = message, request.entries.isEmpty { return false }
    return receivers.contains(receiver) && message.kind == kind
  }
}

extension CheckedCluster {
  /// Drops the messages in flight that match a filter.
  package mutating func drop(_ filter: MessageFilter) {
    for envelope in simulation.world.inFlight where filter.matches(envelope.message, to: envelope.receiver) {
      world { $0.drop(envelope) }
    }
  }

  /// Runs and drops every message of one kind, for long enough that a server with a limit on its retries gives up.
  package mutating func runWhileDropping(_ kind: Message.Kind) throws {
    let end = now + .seconds(10)
    repeat { drop(kind) } while try step(until: end) != nil
  }
}
