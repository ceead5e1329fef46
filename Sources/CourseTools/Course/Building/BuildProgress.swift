import Console
import Foundation

/// Reports the current step of a build, and the elapsed time.
///
/// A terminal gets one line that is updated in place. A file or pipe gets a new line every few seconds.
package struct BuildProgress {
  /// The minimum time between two lines in a file or pipe, in seconds.
  private static let lineInterval = 5
  /// How much of the end of the log is searched for the current step, in bytes.
  private static let tailSize: UInt64 = 4096

  /// Returns the current step, or nil if it has not changed.
  private let currentStep: () -> String?
  private let terminal: Terminal
  private let start: ContinuousClock.Instant
  private var step = "Planning the build"
  private var shown = (step: "", seconds: 0)

  package init(on terminal: Terminal, start: ContinuousClock.Instant = .now, currentStep: @escaping () -> String?) {
    self.currentStep = currentStep
    self.terminal = terminal
    self.start = start
  }

  /// Follows a build whose output goes to a log file.
  package init(log: URL, on terminal: Terminal, start: ContinuousClock.Instant = .now) {
    self.init(on: terminal, start: start) { Self.lastStep(in: log) }
  }

  /// Runs a child that writes to the log, and reports its progress until it ends.
  package mutating func follow(_ child: ChildProcess) throws -> ChildProcess.ExitStatus {
    defer { terminal.endProgress() }
    return try child.run(while: { _ in
      update()
      return true
    })
  }

  /// Shows the current step and the elapsed time, if it is time to.
  package mutating func update(at now: ContinuousClock.Instant = .now) {
    let seconds = Int((now - start).components.seconds)
    guard seconds - shown.seconds >= (terminal.showsProgress ? 1 : Self.lineInterval) else { return }
    step = currentStep() ?? step
    guard terminal.showsProgress || step != shown.step else { return }
    shown = (step, seconds)
    let line = "  \(seconds) s  \(step)"
    if terminal.showsProgress { terminal.progress(line) } else { terminal.printStatus(line) }
  }

  /// The last line of the log that names a step, such as `[12/40] Compiling Simulator World.swift`.
  private static func lastStep(in log: URL) -> String? {
    guard let file = try? FileHandle(forReadingFrom: log) else { return nil }
    defer { try? file.close() }
    let size = (try? file.seekToEnd()) ?? 0
    try? file.seek(toOffset: size - min(size, Self.tailSize))
    let tail = String(decoding: (try? file.readToEnd()) ?? Data(), as: UTF8.self).withoutEscapeSequences
    for line in tail.split(whereSeparator: \.isNewline).reversed() {
      if line.hasPrefix("["), line.dropFirst().first?.isNumber == true { return String(line).singleLine }
      if line.hasPrefix("Another instance of SwiftPM") { return "Waiting for another `swift` command to finish" }
    }
    return nil
  }
}
