import TestTraits
import Testing

@testable import TerminalPlayer
@testable import demo

@Suite("Keyboard input", .deadline)
struct KeyTests {
  /// The bytes of each read, and the expected keys. 0x1B starts an escape sequence; 3 and 4 are Ctrl-C and Ctrl-D.
  private static let inputs: [([[UInt8]], [Key])] = [
    ([Array(" n+=-sq".utf8)], [.pause, .step, .faster, .faster, .slower, .nextScene, .quit]),
    ([Array("19cwp0".utf8)], [.server(1), .server(9), .partition, .pauseLeader, .propose]),
    ([Array("\u{1B}[C".utf8)], [.step]),
    ([Array("\u{1B}OC".utf8)], [.step]),
    ([[0x1B], Array("[C".utf8)], [.step]),
    ([Array("\u{1B}[".utf8), Array("C".utf8)], [.step]),
    ([[0x1B], [0x5B], [0x43], [0x1B], [0x5B], [0x43]], [.step, .step]),
    ([Array("\u{1B}[A\u{1B}[B\u{1B}[D".utf8)], [.back]),
    ([Array("\u{1B}[1;5C".utf8)], [.step]),
    ([Array("\u{1B}[15~s".utf8)], [.nextScene]),
    ([Array("\u{1B}[3~n\u{1B}[200~".utf8)], [.step]),
    ([[0x1B], Array("q".utf8)], [.quit]),
    ([[0x1B, 0x1B], Array("[Cn".utf8)], [.step, .step]),
    ([[3]], [.quit]),
    ([[4]], [.quit]),
    ([Array("xyz§\u{7F}\n".utf8)], []),
    ([], []),
  ]

  @Test("keys are parsed regardless of how their bytes are split across reads", arguments: inputs)
  func parses(reads: [[UInt8]], keys: [Key]) {
    var parser = KeyParser()
    #expect(reads.flatMap { parser.parse($0) } == keys)
  }

  @Test("the parser recovers from arbitrary input")
  func recovers() {
    let unrecoveredInputs = (UInt16.min...UInt16.max).filter { number in
      var parser = KeyParser()
      _ = parser.parse([0x1B, UInt8(number >> 8), UInt8(number & 0xFF)])
      return parser.parse(Array("~s".utf8)) != [.nextScene]
    }
    #expect(unrecoveredInputs.isEmpty)
  }
}
