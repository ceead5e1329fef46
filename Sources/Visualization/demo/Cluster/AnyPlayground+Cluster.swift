import Checkers
import LessonPlaygrounds
import Playground
import Simulator
import TerminalPlayer
import Vocabulary

/// The members of the cluster that do not depend on the server type, so that scenes can use them with any lesson.
extension AnyPlayground {
  var now: Instant { cluster.now }
  var servers: ServerSet { cluster.servers }
  var running: ServerSet { cluster.running }
  var leader: ServerID? { cluster.leader }
  var coverage: Coverage { cluster.coverage }
  var committed: [Entry] { cluster.committed }
  var committedVoters: ServerSet { cluster.committedVoters }
  var isPartitioned: Bool { cluster.isPartitioned }
  var calls: [Call] { cluster.simulation.clients.calls }
  var clients: [ClientID] { cluster.simulation.clients.ids }
  var settings: Settings { cluster.simulation.settings }

  var world: World {
    get { cluster.simulation.world }
    set { cluster.simulation.world = newValue }
  }

  func status(_ id: ServerID) -> ServerView? { cluster.status(id) }
  func log(_ id: ServerID) -> [Entry] { cluster.log(id) }
  func agree(_ group: ServerSet) -> Bool { cluster.agree(group) }
  func playgroundCommand(for key: Key, proposing command: String) -> PlaygroundCommand? {
    key.playgroundCommand(in: cluster, proposing: command)
  }

  mutating func step(until end: Instant) throws -> Step? { try cluster.step(until: end) }
  mutating func call(_ command: [UInt8], by client: ClientID) { cluster.simulation.call(command, by: client) }
}
