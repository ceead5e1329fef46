import LogReplication
import Vocabulary

/// Lesson 2's server with one bug: it forgets its vote when it restarts.
struct ForgetfulServer: ReplicatedLog {
  private var server: ReplicatingServer

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ForgetfulServer, [Effect]) {
    var disk = disk
    disk.savedState.vote = nil
    let (server, effects) = ReplicatingServer.boot(id, in: configuration, settings: settings, from: disk)
    return (ForgetfulServer(server: server), effects)
  }

  var persistent: PersistentState { server.persistent }
  var status: Status { server.status }
  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { server.receive(message, from: sender) }
  mutating func timerFired(_ timer: Timer) -> [Effect] { server.timerFired(timer) }
  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { server.propose(command) }
}
