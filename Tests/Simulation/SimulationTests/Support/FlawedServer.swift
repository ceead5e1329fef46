import LogReplication
import Vocabulary

/// A change to the messages or the effects of lesson 2's server. By default, there is none.
protocol ServerFlaw: Hashable, Sendable {
  static func distort(_ message: Message, at status: Status) -> Message
  static func distort(_ effect: Effect, at status: Status, of id: ServerID) -> Effect?
}

extension ServerFlaw {
  static func distort(_ message: Message, at status: Status) -> Message { message }
  static func distort(_ effect: Effect, at status: Status, of id: ServerID) -> Effect? { effect }
}

/// Lesson 2's server with a flaw.
struct FlawedServer<Flaw: ServerFlaw>: ReplicatedLog {
  private let id: ServerID
  private var server: ReplicatingServer

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (FlawedServer, [Effect]) {
    let (server, effects) = ReplicatingServer.boot(id, in: configuration, settings: settings, from: disk)
    return (FlawedServer(id: id, server: server), effects)
  }

  var persistent: PersistentState { server.persistent }
  var status: Status { server.status }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    let effects = server.receive(Flaw.distort(message, at: status), from: sender)
    return effects.compactMap { Flaw.distort($0, at: status, of: id) }
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { server.timerFired(timer) }
  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { server.propose(command) }
}
