import Console

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// The terminal of this program: keys come one by one, and a picture takes the place of what was on the screen, until
/// it is restored.
package final class RawTerminal {
  /// What there was to read.
  enum Input {
    case bytes([UInt8])
    case nothing
    /// The terminal is gone.
    case closed
  }

  private var former = termios()
  private var isRaw = false

  /// Another screen, which scrolls nothing away, without a cursor.
  private static let enterScreen = "\u{1B}[?1049h\u{1B}[?25l\u{1B}[H\u{1B}[2J"
  private static let leaveScreen = "\u{1B}[?25h\u{1B}[?1049l"

  /// Whether there is a screen and a keyboard.
  package static var isThere: Bool { isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 }

  deinit { restore() }

  /// Takes the terminal. False if there is none.
  func take() -> Bool {
    guard tcgetattr(STDIN_FILENO, &former) == 0 else { return false }
    var raw = former
    // Signals stay: a user can always end the program.
    raw.c_lflag &= ~tcflag_t(ICANON | ECHO)
    // Keys that were pressed before were not for the show.
    guard tcsetattr(STDIN_FILENO, TCSAFLUSH, &raw) == 0 else { return false }
    isRaw = true
    return Self.show(Self.enterScreen)
  }

  /// Writes to the screen. False if the terminal is gone.
  static func show(_ text: String) -> Bool { (try? Output.write(text, to: STDOUT_FILENO)) != nil }

  /// Restores the terminal. To do so twice does no harm.
  func restore() {
    guard isRaw else { return }
    isRaw = false
    _ = Self.show(Self.leaveScreen)
    // Keys that were pressed for the show are not for the shell.
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &former)
  }

  /// How large it is now.
  var size: Size {
    var found = winsize()
    guard ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &found) == 0, found.ws_col > 0, found.ws_row > 0 else { return .least }
    return Size(columns: Int(found.ws_col), lines: Int(found.ws_row))
  }

  /// Waits for keys, at most this many milliseconds.
  func read(within milliseconds: Int) -> Input {
    var wanted = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
    guard poll(&wanted, 1, Int32(max(0, milliseconds))) > 0 else { return .nothing }
    guard Int32(wanted.revents) & POLLIN != 0 else { return .closed }
    var bytes = [UInt8](repeating: 0, count: 256)
    let count = bytes.withUnsafeMutableBytes { buffer in
      #if canImport(Darwin)
        Darwin.read(STDIN_FILENO, buffer.baseAddress, buffer.count)
      #elseif canImport(Musl)
        Musl.read(STDIN_FILENO, buffer.baseAddress, buffer.count)
      #else
        Glibc.read(STDIN_FILENO, buffer.baseAddress, buffer.count)
      #endif
    }
    if count < 0 { return errno == EINTR || errno == EAGAIN ? .nothing : .closed }
    return count == 0 ? .closed : .bytes(Array(bytes.prefix(count)))
  }
}
