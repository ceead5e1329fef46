import Checkers
import Console
import Course
import CourseTestSupport
import Foundation
import LessonPlaygrounds
import Playground
import Simulator
import TestTraits
import Testing

@testable import Challenges

/// Checks that the output and the recording of each story in `Notes/stories` match what the servers do.
///
/// RAFTLABS_TELL=1 regenerates both. The tests run serially, because all simulations share the coverage counters.
@Suite("Stories", .deadline, .serialized)
struct StoryTests {
  static let isUpdating = ProcessInfo.processInfo.environment["RAFTLABS_TELL"] == "1"
  static let paths = Checkout.own.files(below: StoryFile.folder).filter { $0.hasSuffix(".md") }
  /// The story that runs on servers with a deliberate bug.
  private static let withoutRule = "\(StoryFile.folder)/2-figure-8-without-the-rule.md"
  /// The story that leaves the failure model, and so makes the reference solution violate a rule.
  private static let lyingServer = "\(StoryFile.folder)/2-lying-server.md"
  /// The stories in which a client gets a wrong result.
  private static let wrongResults = ["8-unequal-clocks", "10-copy-and-switch"].map { "\(StoryFile.folder)/\($0).md" }

  static func run(_ path: String, counters: CounterReadings? = nil) throws -> StoryRun {
    let text = try Checkout.own.text(of: path)
    var story = try #require(Story(text), "the story needs a line such as: Lesson 1, 3 servers, seed 1.")
    story.counters = counters
    guard path == withoutRule else { return try story.run() }
    return story.run { trace in
      var playground = Playground<ReplicaCounting>(
        servers: story.servers, seed: story.seed, trace: trace, abilities: [.propose])
      playground.cluster.tolerateOldTermCommits()
      playground.cluster.tolerateIncompleteLeaders()
      return playground
    }
  }

  @Test("a story's output and recording match its run", arguments: paths)
  func story(path: String) throws {
    let text = try Checkout.own.text(of: path)
    let run = try Self.run(path)
    let recording = StoryFile.heading(for: text) + run.recording
    #expect(run.succeeded == !([Self.withoutRule, Self.lyingServer] + Self.wrongResults).contains(path))
    #expect(run.text.contains("\nLinearizability (") == Self.wrongResults.contains(path))
    if Self.isUpdating {
      try Checkout.own.write(run.text, to: path)
      try Checkout.own.write(recording, to: StoryFile.recordingPath(of: path))
    } else {
      let difference = zip(run.text.lines, text.lines).first { $0 != $1 }
      #expect(difference == nil && run.text.count == text.count, "first the servers' line, then the story's")
      let isRecorded = try StoryFile(at: path, in: .own)?.recording == recording
      #expect(isRecorded, "the recording is out of date; set RAFTLABS_TELL=1 to regenerate it")
    }
  }

  @Test("Figure 8 loses a committed entry without the rule, and the same schedule is safe with it")
  func figure8() throws {
    let broken = try Self.run(Self.withoutRule).blocks
    #expect(broken[broken.count - 3].contains("  S1 leader     term 4   1 2 2|4"))
    #expect(broken[broken.count - 1].contains("  S2 follower   term 5  |1 3 5"))
    #expect(broken[broken.count - 1].contains { $0.hasPrefix("State Machine Safety") })
    #expect(try #require(Story(Checkout.own.text(of: Self.withoutRule))).run().succeeded)
  }

  @Test("a lying server becomes leader without a committed entry")
  func lie() throws {
    #expect(try Self.run(Self.lyingServer).blocks.last?.contains { $0.hasPrefix("Leader Completeness") } == true)
  }

  @Test("`rewind` undoes the previous block, and is valid only as the first command of a later block")
  func rewind() throws {
    func run(_ blocks: String...) throws -> StoryRun {
      try #require(Story("Lesson 1, 2 servers, seed 1." + blocks.map { "\n```\n\($0)\n```" }.joined())).run()
    }
    let rewound = ["> rewind", "  S1 follower   term 0  |", "  S2 down"]
    #expect(try run("> start S1", "> crash S1", "> rewind").blocks.last == rewound)
    #expect(try !run("> rewind").succeeded)
    #expect(try !run("> start S1", "> crash S1\n> rewind").succeeded)
  }

  @Test("a recording is not used after its story's commands or settings change")
  func staleRecording() throws {
    let path = "\(StoryFile.folder)/1-split-vote.md"
    let text = try Checkout.own.text(of: path)
    try withCheckout(of: []) { checkout in
      let recording = StoryFile.recordingPath(of: path)
      try checkout.write(Checkout.own.text(of: recording), to: recording)
      func isRecorded(_ old: String, _ new: String) throws -> Bool {
        try checkout.write(text.replacing(old, with: new), to: path)
        return try StoryFile(at: path, in: checkout)?.recording != nil
      }
      #expect(try isRecorded("# A split vote", "# A tie\n\n> A quotation is not a command."))
      #expect(try isRecorded("\n", "\r"))
      #expect(try !isRecorded("> fire S4", "> fire S3"))
      #expect(try !isRecorded("seed 1", "seed 12"))
    }
  }

  @Test("stories are in teaching order, and an instructor's own follow those of their lesson")
  func teachingOrder() throws {
    let names = { (stories: [StoryFile]) in stories.map { String($0.path.split(separator: "/")[2].dropLast(3)) } }
    let listed = Lesson.all.flatMap(\.storyOrder)
    #expect(try names(StoryFile.all(of: .own)).filter(listed.contains) == listed)
    let expected = ["8-stale-read", "8-lease", "8-a", "10-move", "10-interrupted-move"]
    try withCheckout(of: []) { checkout in
      for name in expected {
        let text = "# A story\n\nLesson \(name.prefix(while: \.isNumber)), 3 servers, seed 1.\n"
        try checkout.write(text, to: "\(StoryFile.folder)/\(name).md")
      }
      #expect(try names(StoryFile.all(of: checkout)) == expected)
    }
  }

  @Test("each lesson has a story, and each recording has a story")
  func lessons() throws {
    #expect(Set(try StoryFile.all(of: .own).map(\.lesson)) == Set(Lesson.all.map(\.number)))
    #expect(Set(Checkout.own.files(below: StoryFile.recordingFolder)) == Set(Self.paths.map(StoryFile.recordingPath)))
  }

  @Test("a story for a lesson that does not exist is an error", arguments: [0, Lesson.all.count + 1])
  func unknownLesson(number: Int) throws {
    let story = try #require(Story("Lesson \(number), 3 servers, seed 1."))
    let problem = try #require(throws: CommandError.self) { try story.run() }
    #expect(problem.message.hasSuffix("without the servers of lesson \(number)"))
  }
}
