import ServerTable

/// Something that a `Player` can display: the demo, or the replay of a test.
package protocol Playable {
  /// Whether playback has finished.
  var isFinished: Bool { get }

  /// Advances simulated time.
  mutating func play(for duration: Duration) throws

  /// Handles a key. The player itself handles the keys for pause, speed and quit.
  mutating func press(_ key: Key) throws

  /// Renders the current state, cropped to the terminal.
  func render(at pace: Pace, in size: Size) -> [Line]
}

extension Line {
  /// Creates a key bar from pairs of a key and its label.
  package init(keys: [(String, String)]) {
    self.init()
    for (key, label) in keys {
      add(width == 0 ? " " : "  ")
      add(key, .bold)
      add(" " + label, .faint)
    }
  }
}
