import Console
import Course
import Foundation

/// A recording of the demo or of a story, for students who have not written a server yet.
struct RecordedRun {
  /// The recording, which is the output of `swift run lab demo --plain`.
  static let path = StoryFile.demoTranscript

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
    var last = 0.0
    for line in try context.checkout.text(of: Self.path).split(separator: "\n", omittingEmptySubsequences: false) {
      if let time = Self.time(of: line) {
        // The final verdict also starts with a number, which is not a timestamp.
        let pause = min(max(0, time - last) * Self.slowdownFactor / 1000, Self.maxPause)
        if isatty(1) == 1 { usleep(UInt32(pause * 1_000_000)) }
        last = time
      }
      try terminal.printLine(String(line))
    }
    return ExitCode(isSuccess: true)
  }

  /// Prints the story that the arguments name, with its stored output. Returns false unless it is one of the lesson's
  /// stories and has been recorded.
  func printStory(namedIn arguments: [String], of lesson: Lesson, because reason: String) throws -> Bool {
    let story = try StoryFile.all(of: context.checkout).first { story in arguments.contains { $0.hasSuffix(story.path) }
    }
    guard let story, story.lesson == lesson.number, story.recording != nil else { return false }
    explain(reason)
    try context.terminal.printLine(
      story.readableText.lines.filter { !$0.hasPrefix("```") }.joined(separator: "\n").trimmed)
    return true
  }

  private func explain(_ reason: String) {
    let beginning = reason.prefix(1).uppercased() + reason.dropFirst()
    context.terminal.printStatus("\(beginning), so this is a recording of the reference solution.\n")
  }

  /// The timestamp at the start of a line, in milliseconds.
  private static func time(of line: Substring) -> Double? {
    line.prefix(11).split(separator: " ").first.flatMap { Double($0) }
  }
}
