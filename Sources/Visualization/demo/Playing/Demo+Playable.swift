import ServerTable
import TerminalPlayer
import Vocabulary

extension Demo: Playable {
  mutating func press(_ key: Key) throws {
    switch key {
    case .step: try step()
    case .nextScene: try skip()
    // The key of a server that does not exist does not interrupt the script.
    case .server(let number) where !demoCluster.visibleServers.contains(ServerID(number)): break
    case .server, .partition, .pauseLeader, .propose: try performUserAction { try $0.press(key) }
    case .back, .commandPrompt, .pause, .faster, .slower, .quit: break
    }
  }

  func render(at pace: Pace, in size: Size) -> [Line] { Frame(of: self, at: pace, in: size).lines }
}
