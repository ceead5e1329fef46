import Console

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// Puts the process's terminal into raw mode on the alternate screen, and restores it afterward.
package final class RawTerminal {
  /// The result of a read.
  enum Input {
    case bytes([UInt8])
    case nothing
    /// The terminal was closed.
    case closed
  }

  private var savedAttributes = termios()
  private var isRaw = false

  /// Switches to the alternate screen and hides the cursor.
  private static let enterScreen = "\u{1B}[?1049h\u{1B}[?25l\u{1B}[H\u{1B}[2J"
  private static let leaveScreen = "\u{1B}[?25h\u{1B}[?1049l"

  /// Whether standard input and output are both terminals.
  package static var isAvailable: Bool { isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 }

  deinit { restore() }

  /// Enters raw mode. Returns false if there is no terminal.
  func enterRawMode() -> Bool {
    guard tcgetattr(STDIN_FILENO, &savedAttributes) == 0 else { return false }
    var raw = savedAttributes
    // Signals stay enabled so that the user can always interrupt the program.
    raw.c_lflag &= ~tcflag_t(ICANON | ECHO)
    // Discard keys that were pressed before playback began.
    guard tcsetattr(STDIN_FILENO, TCSAFLUSH, &raw) == 0 else { return false }
    isRaw = true
    return Self.write(Self.enterScreen)
  }

  /// Writes to the screen. Returns false if the terminal was closed.
  static func write(_ text: String) -> Bool { (try? Output.write(text, to: STDOUT_FILENO)) != nil }

  /// Restores the terminal. Idempotent.
  func restore() {
    guard isRaw else { return }
    isRaw = false
    _ = Self.write(Self.leaveScreen)
    // Discard unread keys so that they do not reach the shell.
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &savedAttributes)
  }

  /// The terminal's current size.
  var size: Size {
    var window = winsize()
    guard ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &window) == 0, window.ws_col > 0, window.ws_row > 0 else {
      return .standard
    }
    return Size(columns: Int(window.ws_col), lines: Int(window.ws_row))
  }

  /// Waits up to `milliseconds` for input.
  func read(within milliseconds: Int) -> Input {
    var descriptor = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
    guard poll(&descriptor, 1, Int32(max(0, milliseconds))) > 0 else { return .nothing }
    guard Int32(descriptor.revents) & POLLIN != 0 else { return .closed }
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
