import LeaderElection
import LogReplication
import Vocabulary

// Servers that are no values: what they know stands in a table that all copies share, and that survives a crash.

/// What the servers of this process know, by their names.
nonisolated(unsafe) private var electing: [ServerID: LeaderElection.ElectingServer] = [:]
nonisolated(unsafe) private var replicating: [ServerID: ReplicatingServer] = [:]

/// A right server of lesson 1, but for where it keeps its state.
struct ElectingServer: RaftServer {
  let id: ServerID

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ElectingServer, [Effect]) {
    let (server, effects) = LeaderElection.ElectingServer.boot(id, in: configuration, settings: settings, from: disk)
    electing[id] = server
    return (ElectingServer(id: id), effects)
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    electing[id]?.receive(message, from: sender) ?? []
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { electing[id]?.timerFired(timer) ?? [] }

  var persistent: PersistentState { electing[id]?.persistent ?? PersistentState() }

  var status: Status {
    electing[id]?.status ?? Status(term: 0, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: 0)
  }
}

/// A server of lesson 3 that writes nothing: after a crash it finds its term, its vote and its log in the table.
struct Durable<Server: ReplicatedLog>: ReplicatedLog {
  static var writesToDisk: Bool { true }
  let id: ServerID

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (Durable, [Effect]) {
    let kept = replicating[id]?.persistent ?? PersistentState()
    let (server, effects) = ReplicatingServer.boot(
      id, in: configuration, settings: settings, from: DiskImage(savedState: kept))
    replicating[id] = server
    return (Durable(id: id), effects)
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    replicating[id]?.receive(message, from: sender) ?? []
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] { replicating[id]?.timerFired(timer) ?? [] }

  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    replicating[id]?.propose(command) ?? (.refused(leader: nil), [])
  }

  var persistent: PersistentState { replicating[id]?.persistent ?? PersistentState() }

  var status: Status {
    replicating[id]?.status ?? Status(term: 0, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: 0)
  }
}
