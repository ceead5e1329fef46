import ServerTable

/// What a `Player` shows: a story of the demo, or the run of a test.
package protocol Playable {
  /// Whether the player ends.
  var isOver: Bool { get }

  /// Lets simulated time pass.
  mutating func play(for duration: Duration) throws

  /// Does what a key stands for. The keys for the pace and for the end are the player's own.
  mutating func press(_ key: Key) throws

  /// How it looks now. The picture is never larger than the terminal.
  func picture(at pace: Pace, in size: Size) -> [Line]
}

extension Line {
  /// The line that says what keys do.
  package init(keys: [(String, String)]) {
    self.init()
    for (key, meaning) in keys {
      add(width == 0 ? " " : "  ")
      add(key, .strong)
      add(" " + meaning, .faint)
    }
  }
}
