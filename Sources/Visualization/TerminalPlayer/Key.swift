/// An action that the user can trigger with a key during playback.
package enum Key: Hashable, Sendable {
  case pause, step, faster, slower, nextScene, quit
  /// Crashes or restarts a server.
  case server(Int)
  /// Partitions or heals the network.
  case partition
  /// Pauses the leader.
  case pauseLeader
  case propose
  /// Goes back one event. Available only in a replay.
  case back
  /// Switches to typed commands. Available only in a replay.
  case commandPrompt
}

extension Key {
  /// Parses a typed line: a server's number or a single character.
  package init?(typed line: String) {
    let character = line.utf8.count == 1 ? line.utf8.first : nil
    guard let key = Int(line).map(Key.server) ?? character.flatMap(KeyParser.key) else { return nil }
    self = key
  }
}
