import LeaderElection
import LogReplication
import Vocabulary

// Servers without value semantics: their state is in global variables, which all copies share and a crash preserves.

/// The state of every server in this process.
nonisolated(unsafe) private var electingServers: [ServerID: LeaderElection.ElectingServer] = [:]
nonisolated(unsafe) private var replicatingServers: [ServerID: ReplicatingServer] = [:]

/// A server of lesson 1 that is correct, except that it keeps its state in a global variable.
struct ElectingServer: RaftServer {
  let id: ServerID

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ElectingServer, [Effect]) {
    let (server, effects) = LeaderElection.ElectingServer.boot(id, in: configuration, settings: settings, from: disk)
    electingServers[id] = server
    return (ElectingServer(id: id), effects)
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    electingServers[id]?.receive(message, from: sender) ?? []
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { electingServers[id]?.timerFired(timer) ?? [] }

  var persistent: PersistentState { electingServers[id]?.persistent ?? PersistentState() }

  var status: Status {
    electingServers[id]?.status ?? Status(term: 0, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: 0)
  }
}

/// A server of lesson 3 that never writes to disk. It recovers its term, vote and log from a global variable.
struct Durable<Server: ReplicatedLog>: ReplicatedLog {
  static var writesToDisk: Bool { true }
  let id: ServerID

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (Durable, [Effect]) {
    let savedState = replicatingServers[id]?.persistent ?? PersistentState()
    let (server, effects) = ReplicatingServer.boot(
      id, in: configuration, settings: settings, from: DiskImage(savedState: savedState))
    replicatingServers[id] = server
    return (Durable(id: id), effects)
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    replicatingServers[id]?.receive(message, from: sender) ?? []
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { replicatingServers[id]?.timerFired(timer) ?? [] }

  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    replicatingServers[id]?.propose(command) ?? (.refused(leader: nil), [])
  }

  var persistent: PersistentState { replicatingServers[id]?.persistent ?? PersistentState() }

  var status: Status {
    replicatingServers[id]?.status
      ?? Status(term: 0, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: 0)
  }
}
