import Availability
import Membership
import Vocabulary

/// A server in a cluster that is partway through an upgrade. Servers with even IDs run lesson 5's code, without
/// PreVote.
enum MixedServer: Reconfigurable {
  /// A server that has not been upgraded yet.
  case former(ReconfigurableServer)
  /// An upgraded server.
  case present(AvailableServer)

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (MixedServer, [Effect]) {
    if id.number.isMultiple(of: 2) {
      let (server, effects) = ReconfigurableServer.boot(id, in: configuration, settings: settings, from: disk)
      return (.former(server), effects)
    }
    let (server, effects) = AvailableServer.boot(id, in: configuration, settings: settings, from: disk)
    return (.present(server), effects)
  }

  private var server: any Reconfigurable {
    switch self {
    case .former(let server): server
    case .present(let server): server
    }
  }

  /// Forwards an event to the wrapped server.
  private mutating func handle<Answer>(_ event: (inout any Reconfigurable) -> Answer) -> Answer {
    var server = server
    let answer = event(&server)
    if let server = server as? ReconfigurableServer { self = .former(server) }
    if let server = server as? AvailableServer { self = .present(server) }
    return answer
  }

  var persistent: PersistentState { server.persistent }
  var status: Status { server.status }
  var base: LogPosition { server.base }
  var membership: MembershipStatus? { server.membership }
  var configuration: Configuration { server.configuration }
  var configurationIndex: Index { server.configurationIndex }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle { $0.receive(message, from: sender) }
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { handle { $0.timerFired(timer) } }

  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { handle { $0.propose(command) } }

  mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    handle { $0.compact(through: index, data) }
  }

  mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { handle { $0.change(change) } }

  mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { handle { $0.resetPeers(to: voters) } }
}
