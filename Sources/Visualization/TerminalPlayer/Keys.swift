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

/// Parses terminal input into keys. An arrow key sends three bytes, which may arrive in separate reads.
struct KeyParser: Hashable, Sendable {
  private enum State: Hashable {
    case text
    /// After an escape byte.
    case escape
    /// In a sequence that began with an escape byte and `[` or `O`. It ends with a letter, or a sign such as `~`.
    case sequence
  }

  private var state = State.text

  /// Returns the keys that were pressed, ignoring unknown input.
  mutating func parse(_ bytes: some Sequence<UInt8>) -> [Key] { bytes.compactMap { consume($0) } }

  private mutating func consume(_ byte: UInt8) -> Key? {
    switch (state, byte) {
    case (_, 0x1B): state = .escape
    case (.escape, UInt8(ascii: "[")), (.escape, UInt8(ascii: "O")): state = .sequence
    case (.sequence, 0x40...0x7E):
      state = .text
      return byte == UInt8(ascii: "C") ? .step : byte == UInt8(ascii: "D") ? .back : nil
    case (.sequence, _): break
    case (.text, _), (.escape, _):
      state = .text
      return Self.key(byte)
    }
    return nil
  }

  fileprivate static func key(_ byte: UInt8) -> Key? {
    switch byte {
    case UInt8(ascii: " "): .pause
    case UInt8(ascii: "n"): .step
    case UInt8(ascii: "b"): .back
    case UInt8(ascii: ":"): .commandPrompt
    case UInt8(ascii: "+"), UInt8(ascii: "="): .faster
    case UInt8(ascii: "-"): .slower
    case UInt8(ascii: "s"): .nextScene
    case UInt8(ascii: "1")...UInt8(ascii: "9"): .server(Int(byte - UInt8(ascii: "0")))
    case UInt8(ascii: "c"): .partition
    case UInt8(ascii: "w"): .pauseLeader
    case UInt8(ascii: "p"): .propose
    // Ctrl-C and Ctrl-D arrive as bytes if the terminal does not turn them into signals.
    case UInt8(ascii: "q"), 3, 4: .quit
    default: nil
    }
  }
}
