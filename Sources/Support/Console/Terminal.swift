import Foundation

/// A program's output: results go to standard output, and progress and errors to standard error.
///
/// Colors and the progress line are used only on a terminal.
package struct Terminal: Sendable {
  package enum Stream: Int32, Sendable {
    /// Standard output.
    case standardOutput = 1
    /// Standard error.
    case standardError = 2
  }

  /// Writes text to a stream, and throws if the write fails.
  package typealias Sink = @Sendable (String, Stream) throws -> Void

  /// Whether results may be colored.
  package let usesColor: Bool
  /// Whether a progress line can be shown and removed.
  package let showsProgress: Bool
  /// Whether the input and both outputs are a terminal, so that a person is probably waiting instead of a script.
  package var isInteractive: Bool { showsProgress && isatty(0) == 1 && isatty(1) == 1 }
  /// The output width, in columns.
  package let columns: Int
  /// The height of the terminal; nil if the output is not a terminal.
  package let rows: Int?
  private let sink: Sink

  package init(
    usesColor: Bool = false, showsProgress: Bool = false, columns: Int = 80, rows: Int? = nil,
    sink: @escaping Sink = { try Output.write($0, to: $1.rawValue) }
  ) {
    self.usesColor = usesColor
    self.showsProgress = showsProgress
    self.columns = columns
    self.rows = rows
    self.sink = sink
  }

  /// A terminal that discards everything, for work that runs alongside the work that reports its progress.
  package static let silent = Terminal { _, _ in }

  /// The terminal, file or pipe that the program was started with.
  package static func current() -> Terminal {
    let environment = ProcessInfo.processInfo.environment
    let plain = environment["NO_COLOR"].map { !$0.isEmpty } ?? false
    let size = size(of: 1)
    return Terminal(
      usesColor: isatty(1) == 1 && !plain && environment["TERM"] != "dumb",
      showsProgress: isatty(2) == 1 && environment["TERM"] != "dumb",
      columns: size?.columns ?? environment["COLUMNS"].flatMap { Int($0) } ?? 80, rows: size?.rows)
  }

  /// The width of a report: the terminal's width, clamped to a readable range.
  package var reportColumns: Int { min(max(columns, 60), 120) }

  /// This terminal with its current size, which the user may have changed.
  package var resized: Terminal {
    guard rows != nil, let size = Self.size(of: 1) else { return self }
    return Terminal(
      usesColor: usesColor, showsProgress: showsProgress, columns: size.columns, rows: size.rows, sink: sink)
  }

  /// The size of the terminal behind a file descriptor; nil if it is not a terminal or reports no width.
  private static func size(of file: Int32) -> (columns: Int, rows: Int?)? {
    var size = winsize()
    guard ioctl(file, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return (Int(size.ws_col), size.ws_row > 0 ? Int(size.ws_row) : nil)
  }

  /// Returns the number of rows that text occupies, including wrapped lines.
  package func height(of text: String) -> Int {
    text.lines.reduce(0) { rows, line in
      let visible = usesColor && line.contains("\u{1B}") ? line.replacing(/\e\[\d+m/, with: "") : line
      return rows + max(1, (visible.count + columns - 1) / max(1, columns))
    }
  }

  /// Returns the first lines of a text that fit into `height` rows. An ellipsis replaces the others.
  package func truncating(_ text: String, to height: Int) -> String {
    guard self.height(of: text) > height else { return text }
    var remaining = height - 1
    let kept = text.lines.prefix { line in
      remaining -= max(1, self.height(of: String(line)))
      return remaining >= 0
    }
    return (kept + ["…"]).joined(separator: "\n")
  }

  /// Writes a line of the result.
  ///
  /// - Throws: `CommandError` if the write fails. A command that loses its result has failed.
  package func printLine(_ line: String) throws { try write(line + "\n") }

  /// Writes to standard output without appending a newline.
  package func write(_ text: String) throws { try sink(text, .standardOutput) }

  /// Writes a status line to standard error.
  package func printStatus(_ line: String) { writeStatus(line + "\n") }

  /// Shows a progress line, which the next one replaces. The line is truncated so that it does not wrap.
  package func progress(_ line: String) {
    if showsProgress { writeStatus("\r\u{1B}[K" + line.prefix(max(0, columns - 1))) }
  }

  /// Removes the progress line.
  package func endProgress() { progress("") }

  /// Clears the screen if the output is a terminal.
  package func clear() {
    if showsProgress { writeStatus("\u{1B}[2J\u{1B}[3J\u{1B}[H") }
  }

  private func writeStatus(_ text: String) {
    // A failure to write a status line does not affect the result.
    try? sink(text, .standardError)
  }

  /// Colors the text if colors are enabled.
  package func styled(_ text: String, _ style: Style) -> String {
    usesColor ? "\u{1B}[\(style.rawValue)m\(text)\u{1B}[0m" : text
  }

  package enum Style: Int, Sendable {
    case bold = 1
    case faint = 2
    case red = 31
    case green = 32
    case yellow = 33
  }
}
