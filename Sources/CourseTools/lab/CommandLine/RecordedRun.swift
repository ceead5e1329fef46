import Console
import Course
import Foundation

/// A run of the demo that was written down: there is something to see before the first server is written.
struct RecordedRun {
  /// The file, which is the output of `swift run lab demo --plain`.
  static let path = "\(Layout.folder(of: "Generated"))/demo-run.txt"

  /// How many times as slowly as the servers the run is played.
  private static let slowness = 10.0
  /// The longest time before a line, in seconds.
  private static let maxPause = 2.0

  private let context: Context

  init(_ context: Context) { self.context = context }

  /// Plays the run, at a reader's speed if there is one. The reason says why no servers of this checkout play.
  func play(because reason: String) throws -> ExitCode {
    let terminal = context.terminal
    let beginning = reason.prefix(1).uppercased() + reason.dropFirst()
    terminal.note("\(beginning), so this is a run of the course's own servers, written down.\n")
    var last = 0.0
    for line in try context.checkout.text(of: Self.path).split(separator: "\n", omittingEmptySubsequences: false) {
      if let time = Self.time(of: line) {
        // The verdict at the end begins with a number that is no time.
        let pause = min(max(0, time - last) * Self.slowness / 1000, Self.maxPause)
        if isatty(1) == 1 { usleep(UInt32(pause * 1_000_000)) }
        last = time
      }
      try terminal.say(String(line))
    }
    return ExitCode(isGood: true)
  }

  /// The milliseconds at the beginning of a line.
  private static func time(of line: Substring) -> Double? {
    line.prefix(11).split(separator: " ").first.flatMap { Double($0) }
  }
}
