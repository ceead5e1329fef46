import LessonPlaygrounds
import Playground
import TerminalPlayer
import Vocabulary

extension DemoCluster {
  /// Carries out the order that a key stands for, and adds a note about it.
  mutating func press(_ key: Key) throws {
    // A store accepts commands only from its clients, and `Users` chooses commands that the checker can tell apart.
    if key == .propose, !cluster.clients.isEmpty {
      if !users.hurry(at: cluster.now) { note(.call, "no client can make a call: all wait for a result") }
      return
    }
    if let order = cluster.order(for: key, proposing: "command \(proposed + 1)") {
      try perform(order)
    } else if key == .stall {
      note(.fault, "there is no leader to halt")
    } else if key == .propose {
      note(.call, "there is no leader to propose a command to")
    }
  }

  private mutating func perform(_ order: PlaygroundCommand) throws {
    switch order {
    case .start(let id, _): try start([id])
    case .crash(let id, _): try crash(id)
    case .partition(let side, let clients): try cut(side, with: clients)
    case .heal: try healLinks()
    case .pause(let id):
      try cluster.perform(order)
      note(.fault, "\(id) stands still for \((cluster.settings.election.timeout.upperBound * 2).inMilliseconds) ms")
    case .request(let verb, let id, let command):
      guard cluster.verbs.contains(verb) else { return note(.call, "\(id) takes no commands: its lesson has no log") }
      proposed += 1
      let answer = try cluster.perform(order)
      note(.call, "\(command) is proposed to \(id): \(answer ?? "no answer")")
    default: try cluster.perform(order)
    }
  }
}
