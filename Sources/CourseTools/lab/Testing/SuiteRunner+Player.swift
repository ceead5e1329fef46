import Course
import Foundation

extension SuiteRunner {
  /// Opens a run in the terminal player. If the code under test ends the player, prints `verdict`.
  func play(_ runRequest: RunRequest, isFailing: Bool, verdict: String) throws {
    var modes = termios()
    let isTerminal = tcgetattr(STDOUT_FILENO, &modes) == 0
    guard try open(runRequest, isFailing: isFailing) != .exited(0) else { return }
    if isTerminal {
      // The player died before it could restore the terminal's input mode, cursor and screen.
      tcsetattr(STDOUT_FILENO, TCSAFLUSH, &modes)
      try terminal.write("\u{1B}[?25h\u{1B}[?1047l")
    }
    try terminal.printLine("\n\nThe code under test crashed or hung. \(verdict)")
  }
}
