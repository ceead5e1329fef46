import Console
import Course
import Foundation

/// A recording of the demo or of a narrated scenario (a `ScenarioFile`), for students who have not written a server yet.
struct RecordedRun {
  /// The recording, which is the output of `swift run lab demo --plain`.
  static let path = ScenarioFile.demoTranscript

  /// The factor by which playback is slower than simulated time.
  private static let slowdownFactor = 10.0
  /// The maximum pause before a line, in seconds.
  private static let maxPause = 2.0

  private let context: Context

  init(_ context: Context) { self.context = context }

  /// Plays the recording, at reading speed on a terminal. `reason` explains why the demo cannot run live.
  func play(because reason: String) throws -> ExitCode {
    let terminal = context.terminal
    explain(reason)
    var previousTime = 0.0
    for line in try context.checkout.text(of: Self.path).split(separator: "\n", omittingEmptySubsequences: false) {
      if let time = Self.time(of: line) {
        // The final verdict also starts with a number, which is not a timestamp.
        let pause = min(max(0, time - previousTime) * Self.slowdownFactor / 1000, Self.maxPause)
        if isatty(1) == 1 { usleep(UInt32(pause * 1_000_000)) }
        previousTime = time
      }
      try terminal.printLine(String(line))
    }
    return ExitCode(isSuccess: true)
  }

  /// Prints the scenario that the arguments name, with its stored output. Returns false unless it is one of the
  /// lesson's scenarios and has been recorded.
  func printScenario(namedIn arguments: [String], of lesson: Lesson, because reason: String) throws -> Bool {
    let scenarios = try ScenarioFile.all(of: context.checkout)
    let scenario = scenarios.first { scenario in arguments.contains { $0.hasSuffix(scenario.path) } }
    guard let scenario, scenario.lesson == lesson.number, scenario.recording != nil else { return false }
    explain(reason)
    try context.terminal.printLine(
      scenario.readableText.lines.filter { !$0.hasPrefix("```") }.joined(separator: "\n").trimmed)
    return true
  }

  private func explain(_ reason: String) {
    let capitalizedReason = reason.prefix(1).uppercased() + reason.dropFirst()
    context.terminal.printStatus("\(capitalizedReason), so this is a recording of the reference solution.\n")
  }

  /// The timestamp at the start of a line, in milliseconds.
  private static func time(of line: Substring) -> Double? {
    line.prefix(11).split(separator: " ").first.flatMap { Double($0) }
  }
}
