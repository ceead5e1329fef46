import Console
import Course
import CourseTestSupport
import Foundation
import LabSuite
import Simulator
import Synchronization
import Testing

/// Generates the files in `Notes/stories/code` by running the scenarios with coverage counters.
extension StoryTests {
  private static let isInstrumented = ProcessInfo.processInfo.environment["RAFTLABS_VARIANT"] == "scenario-code"

  @Test(
    "each scenario's code file has the lines that its events execute",
    .enabled(if: isInstrumented, "needs RAFTLABS_VARIANT=scenario-code"))
  func executedCode() throws {
    try withCheckout(of: []) { scratch in
      let profile = scratch.url("counters.profraw")
      nonisolated(unsafe) let counters = try #require(ExecutionCounts.findCounters(writingMapTo: profile.path))
      let program = try InstrumentedProgram(#require(Self.testProgram), profile: profile, toolchain: .find())
      // Otherwise, a lazy global's initializer would count for whichever scenario happens to run first.
      for path in Self.paths { _ = try Self.run(path) }
      for scenario in try ScenarioFile.allWithCode(of: .repository) {
        let run = try Self.run(scenario.path, counters: CounterReadings { Array(counters) })
        let recording = CounterRecording(ScenarioFile.heading(for: scenario.text) + run.recording)
        let evaluation = CoverageEvaluation(of: program, in: .repository) { Self.origin(of: $0, in: scenario) }
        try expectCurrent(evaluation.executedCode(in: recording), at: ScenarioFile.codePath(of: scenario.path))
      }
    }
  }

  @Test("a recording has one record of counters for each event that a server or a client handles")
  func counterRecords() throws {
    let readCount = Atomic<UInt64>(0)
    let counters = CounterReadings { [7, readCount.add(1, ordering: .relaxed).newValue] }
    let path = "\(ScenarioFile.folder)/6-lost-response.md"
    let recording = try Self.run(path, counters: counters).recording
    let handledEventCount = recording.lines.count { $0.contains(/^\{"is":"(start|receive|timeout|event|call)"/) }
    #expect(recording.lines.count { $0 == #"{"is":"counters","increments":[1,1]}"# } == handledEventCount)
    #expect(try CounterRecording(recording).text == Self.run(path).recording)
  }

  private func expectCurrent(_ code: ExecutedCode, at path: String) throws {
    let json = try code.jsonLine() + "\n"
    if Self.isUpdating { try Checkout.repository.write(json, to: path) }
    let isCurrent = (try? Checkout.repository.text(of: path)) == json
    #expect(isCurrent, "\(path) is out of date. Regenerate it with `\(ScenarioFile.codeCommand)`.")
  }

  /// Whether a function is given code, or a hole of this or an earlier lesson. A deliberate bug is this lesson's.
  private static func origin(of function: SourceFunction, in scenario: ScenarioFile) -> SourceFunction.Origin {
    let path = function.path(in: Checkout.repository.root)
    guard let lesson = Lesson.all.first(where: { path.hasPrefix($0.sourceFolder + "/") }) else {
      return path.hasSuffix("/Lesson\(scenario.lesson).swift") || ScenarioFile.isClassroom(scenario.path)
        ? .lesson : .given
    }
    guard function.text.lines.contains(where: HoleMarkers.isMarker) else { return .given }
    return lesson.number == scenario.lesson ? .lesson : .earlierLesson
  }

  /// The file that contains these tests and the lessons.
  private static var testProgram: URL? {
    final class Marker {}
    #if os(macOS)
      return Bundle(for: Marker.self).executableURL
    #else
      // With Swift Build, the executable only loads the tests.
      let library = Bundle.main.bundleURL.appending(path: "ScenarioTests.so")
      return FileManager.default.fileExists(atPath: library.path) ? library : Bundle.main.executableURL
    #endif
  }
}
