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
      return Self.arrowKey(endingIn: byte)
    case (.sequence, _): break
    case (.text, _), (.escape, _):
      state = .text
      return Self.key(byte)
    }
    return nil
  }

  /// The right arrow steps forward, and the left arrow steps back.
  private static func arrowKey(endingIn byte: UInt8) -> Key? {
    switch byte {
    case UInt8(ascii: "C"): .step
    case UInt8(ascii: "D"): .back
    default: nil
    }
  }

  static func key(_ byte: UInt8) -> Key? {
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
