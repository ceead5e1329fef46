import Checkers
import Classroom
import Console
import Course
import CourseTestSupport
import Foundation
import LessonPlaygrounds
import Playground
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import Challenges

/// Checks that the output and the recording of each scenario file in `Notes/stories` match what the servers do.
/// `ScenarioFile` locates such a file and its recording, and `NarratedScenario` parses and runs it.
///
/// RAFTLABS_TELL=1 regenerates the output and the recordings. The tests run serially, because all simulations share
/// the coverage counters.
@Suite("Scenario files", .deadline, .serialized)
struct StoryTests {
  static let isUpdating = ProcessInfo.processInfo.environment["RAFTLABS_TELL"] == "1"
  static let paths = Checkout.repository.files(below: ScenarioFile.folder).filter { $0.hasSuffix(".md") }
  /// The scenario whose servers, `ReplicaCounting`, commit any entry that a majority stores, whatever its term.
  private static let figure8WithoutRule = "\(ScenarioFile.folder)/2-figure-8-without-the-rule.md"
  /// The scenario that leaves the failure model, and so makes the reference solution violate a rule.
  private static let lyingServer = "\(ScenarioFile.folder)/2-lying-server.md"
  /// The scenarios in which a client gets a wrong result.
  private static let wrongResults = ["8-unequal-clocks", "10-copy-and-switch"].map { "\(ScenarioFile.folder)/\($0).md" }

  static func run(_ path: String, counters: CounterReadings? = nil) throws -> NarratedRun {
    let text = try Checkout.repository.text(of: path)
    var scenario = try #require(
      NarratedScenario(text), "the scenario needs a line such as: Lesson 1, 3 servers, seed 1.")
    scenario.counters = counters
    func run<Server: ReplicatedLog>(on _: Server.Type) -> NarratedRun {
      scenario.run { trace in
        var playground = Playground<Server>(
          servers: scenario.servers, seed: scenario.seed, trace: trace,
          wording: Wording(showing: [.progress], prompt: ""),
          abilities: [.propose])
        playground.cluster.conventions = .onlyHarm
        return playground
      }
    }
    if ScenarioFile.isClassroom(path) { return run(on: ClassroomServer.self) }
    return path == figure8WithoutRule ? run(on: ReplicaCounting.self) : try scenario.run()
  }

  @Test("a scenario's output and recording match its run", arguments: paths)
  func matchesRun(path: String) throws {
    let text = try Checkout.repository.text(of: path)
    let run = try Self.run(path)
    let recording = ScenarioFile.heading(for: text) + run.recording
    let violatesRule = ([Self.figure8WithoutRule, Self.lyingServer] + Self.wrongResults).contains(path)
    #expect(run.succeeded == !violatesRule)
    #expect(run.text.contains("\nLinearizability (") == Self.wrongResults.contains(path))
    if Self.isUpdating {
      try Checkout.repository.write(run.text, to: path)
      try Checkout.repository.write(recording, to: ScenarioFile.recordingPath(of: path))
    } else {
      let difference = zip(run.text.lines, text.lines).first { $0 != $1 }
      #expect(difference == nil && run.text.count == text.count, "the pair is (actual line, line in the file)")
      let isRecorded = try ScenarioFile(at: path, in: .repository)?.recording == recording
      #expect(isRecorded, "the recording is out of date; set RAFTLABS_TELL=1 to regenerate it")
    }
  }

  @Test("Figure 8 loses a committed entry without the commit rule (§5.4.2), and the same schedule is safe with it")
  func figure8() throws {
    let outputBlocks = try Self.run(Self.figure8WithoutRule).blocks
    #expect(outputBlocks[outputBlocks.count - 3].contains("  S1 leader     term 4   1 2 2|4"))
    #expect(outputBlocks[outputBlocks.count - 1].contains("  S2 follower   term 5  |1 3 5"))
    #expect(outputBlocks[outputBlocks.count - 1].contains { $0.hasPrefix("State Machine Safety") })
    #expect(try #require(NarratedScenario(Checkout.repository.text(of: Self.figure8WithoutRule))).run().succeeded)
  }

  @Test("a lying server becomes leader without a committed entry")
  func lyingServerIsElected() throws {
    #expect(try Self.run(Self.lyingServer).blocks.last?.contains { $0.hasPrefix("Leader Completeness") } == true)
  }

  @Test("`rewind` undoes the previous block, and is valid only as the first command of a later block")
  func rewind() throws {
    func run(_ blocks: String...) throws -> NarratedRun {
      try #require(NarratedScenario("Lesson 1, 2 servers, seed 1." + blocks.map { "\n```\n\($0)\n```" }.joined())).run()
    }
    let rewound = ["> rewind", "  S1 follower   term 0  |", "  S2 down"]
    #expect(try run("> start S1", "> crash S1", "> rewind").blocks.last == rewound)
    #expect(try !run("> rewind").succeeded)
    #expect(try !run("> start S1", "> crash S1\n> rewind").succeeded)
  }

  @Test("a recording is not used after its scenario's commands or settings change")
  func staleRecording() throws {
    let path = "\(ScenarioFile.folder)/1-split-vote.md"
    let text = try Checkout.repository.text(of: path)
    try withCheckout(of: []) { checkout in
      let recording = ScenarioFile.recordingPath(of: path)
      try checkout.write(Checkout.repository.text(of: recording), to: recording)
      func isRecorded(afterReplacing old: String, with new: String) throws -> Bool {
        try checkout.write(text.replacing(old, with: new), to: path)
        return try ScenarioFile(at: path, in: checkout)?.recording != nil
      }
      #expect(try isRecorded(afterReplacing: "# A split vote", with: "# A tie\n\n> A quotation is not a command."))
      #expect(try isRecorded(afterReplacing: "\n", with: "\r"))
      #expect(try !isRecorded(afterReplacing: "> fire S4", with: "> fire S3"))
      #expect(try !isRecorded(afterReplacing: "seed 1", with: "seed 12"))
    }
  }

  @Test("scenarios are in teaching order, and an instructor's own follow those of their lesson")
  func order() throws {
    func names(_ files: [ScenarioFile]) -> [String] {
      files.map { String($0.path.split(separator: "/")[2].dropLast(".md".count)) }
    }
    let teachingOrder = Lesson.all.flatMap(\.scenarioOrder)
    #expect(try names(ScenarioFile.all(of: .repository)).filter(teachingOrder.contains) == teachingOrder)
    let expected = ["8-stale-read", "8-lease", "8-a", "10-move", "10-interrupted-move"]
    try withCheckout(of: []) { checkout in
      for name in expected {
        let text = "# A scenario\n\nLesson \(name.prefix(while: \.isNumber)), 3 servers, seed 1.\n"
        try checkout.write(text, to: "\(ScenarioFile.folder)/\(name).md")
      }
      #expect(try names(ScenarioFile.all(of: checkout)) == expected)
    }
  }

  @Test("each lesson has a scenario, and each recording has a scenario")
  func lessons() throws {
    #expect(Set(try ScenarioFile.all(of: .repository).map(\.lesson)) == Set(Lesson.all.map(\.number)))
    #expect(
      Set(Checkout.repository.files(below: ScenarioFile.recordingFolder))
        == Set(Self.paths.map(ScenarioFile.recordingPath)))
  }

  @Test("a scenario for a lesson that does not exist is an error", arguments: [0, Lesson.all.count + 1])
  func unknownLesson(number: Int) throws {
    let scenario = try #require(NarratedScenario("Lesson \(number), 3 servers, seed 1."))
    let error = try #require(throws: CommandError.self) { try scenario.run() }
    #expect(error.message.hasSuffix("without the servers of lesson \(number)"))
  }
}
