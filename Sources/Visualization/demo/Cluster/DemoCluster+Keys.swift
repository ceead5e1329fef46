import LessonPlaygrounds
import Playground
import TerminalPlayer
import Vocabulary

extension DemoCluster {
  /// Executes the command that a key is bound to, and adds a note about it.
  mutating func press(_ key: Key) throws {
    // A store accepts commands only from its clients, and `Users` chooses commands that the checker can tell apart.
    if key == .propose, !cluster.clients.isEmpty {
      if !users.callImmediately(at: cluster.now) {
        note(.call, "no client is idle: all of them are waiting for a result")
      }
      return
    }
    if let command = cluster.playgroundCommand(for: key, proposing: "command \(proposalCount + 1)") {
      try perform(command)
    } else if key == .pauseLeader {
      note(.fault, "there is no leader to pause")
    } else if key == .propose {
      note(.call, "there is no leader to propose a command to")
    }
  }

  private mutating func perform(_ command: PlaygroundCommand) throws {
    switch command {
    case .start(let id, _): try start([id])
    case .crash(let id, _): try crash(id)
    case .partition(let side, let clients): try partition(side, with: clients)
    case .heal: try healLinks()
    case .pause(let id):
      try cluster.perform(command)
      note(.fault, "\(id) is paused for \((cluster.settings.election.timeout.upperBound * 2).inMilliseconds) ms")
    case .request(let verb, let id, let value):
      guard cluster.verbs.contains(verb) else { return note(.call, "\(id) cannot accept commands: it has no log") }
      proposalCount += 1
      let answer = try cluster.perform(command)
      note(.call, "\(value) is proposed to \(id): \(answer ?? "no reply")")
    default: try cluster.perform(command)
    }
  }
}
