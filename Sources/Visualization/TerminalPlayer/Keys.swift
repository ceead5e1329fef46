/// What a user can do while a story plays.
package enum Key: Hashable, Sendable {
  case pause, step, faster, slower, nextScene, end
  /// Crashes a server, or starts it.
  case server(Int)
  /// Cuts the network, or heals it.
  case cut
  /// Has the leader stand still.
  case stall
  case propose
  /// Goes back by one event, in a run that can be played again.
  case back
  /// Goes on with orders that are typed, in such a run.
  case orders
}

extension Key {
  /// The key that a typed line names: a server's number, or a single character.
  package init?(typed line: String) {
    let character = line.utf8.count == 1 ? line.utf8.first : nil
    guard let key = Int(line).map(Key.server) ?? character.flatMap(KeyParser.key) else { return nil }
    self = key
  }
}

/// Makes keys of the bytes that a terminal sends. An arrow is three bytes, which may come in several pieces.
struct KeyParser: Hashable, Sendable {
  private enum State: Hashable {
    case text
    /// After an escape byte.
    case escape
    /// In a sequence that began with an escape byte and `[` or `O`. It ends with a letter, or a sign such as `~`.
    case sequence
  }

  private var state = State.text

  /// The keys that were pressed. What means nothing is left out.
  mutating func parse(_ bytes: some Sequence<UInt8>) -> [Key] { bytes.compactMap { take($0) } }

  private mutating func take(_ byte: UInt8) -> Key? {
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
    case UInt8(ascii: ":"): .orders
    case UInt8(ascii: "+"), UInt8(ascii: "="): .faster
    case UInt8(ascii: "-"): .slower
    case UInt8(ascii: "s"): .nextScene
    case UInt8(ascii: "1")...UInt8(ascii: "9"): .server(Int(byte - UInt8(ascii: "0")))
    case UInt8(ascii: "c"): .cut
    case UInt8(ascii: "w"): .stall
    case UInt8(ascii: "p"): .propose
    // Where control keys send no signals, they are bytes: these stand for Ctrl-C and Ctrl-D.
    case UInt8(ascii: "q"), 3, 4: .end
    default: nil
    }
  }
}
