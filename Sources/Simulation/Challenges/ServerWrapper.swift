import Simulator
import Vocabulary

/// A server that passes every event to another. A flaw implements only the methods in which it differs.
protocol ServerWrapper: ReplicatedLog {
  associatedtype Server: RaftServer

  var server: Server { get set }
  /// What the viewer shows besides Raft's state.
  var marks: [Presentation.Mark] { get }

  init(server: Server)

  /// Returns what the wrapped server finds on its disk when it starts.
  static func altering(_ disk: DiskImage) -> DiskImage
  /// Returns the effects to perform in place of those that the wrapped server returned for an event.
  mutating func altering(_ effects: [Effect]) -> [Effect]
}

extension ServerWrapper {
  var persistent: PersistentState { server.persistent }
  var status: Status { server.status }
  var membership: MembershipStatus? { server.membership }
  var marks: [Presentation.Mark] { [] }

  static func altering(_ disk: DiskImage) -> DiskImage { disk }
  mutating func altering(_ effects: [Effect]) -> [Effect] { effects }

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect]) {
    let (server, effects) = try Server.boot(id, in: configuration, settings: settings, from: altering(disk))
    return (Self(server: server), effects)
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    altering(server.receive(message, from: sender))
  }

  mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    altering(server.receive(request, from: client))
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { altering(server.timerFired(timer)) }

  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (.refused(leader: nil), []) }

  /// `boot`, with the server's type erased.
  static var erased: AnyServer.Boot {
    { id, configuration, settings, disk throws(BootFailure) in
      let (server, effects) = try boot(id, in: configuration, settings: settings, from: disk)
      return (AnyServer(server), effects)
    }
  }
}

extension ServerWrapper where Server: ReplicatedLog {
  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    let (answer, effects) = server.propose(command)
    return (answer, altering(effects))
  }
}
