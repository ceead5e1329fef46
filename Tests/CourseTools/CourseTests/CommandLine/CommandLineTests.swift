import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("The command line", .deadline)
struct CommandLineTests {
  private static let firstLesson = Lesson.all[0]

  private static let validCommandLines: [(String, any Command)] = [
    ("", MapCommand()),
    ("map", MapCommand()),
    ("--format json", MapCommand(format: .json)),
    ("start 1", StartCommand(lesson: firstLesson)),
    ("start 1 --no-build", StartCommand(lesson: firstLesson, builds: false)),
    ("edit --off", EditCommand(lesson: nil)),
    ("test all --reference", TestCommand(lesson: firstLesson, isAll: true, source: .reference)),
    ("start 1 --format json", StartCommand(lesson: firstLesson, format: .json)),
    ("hint", HintCommand()),
    ("hint 1", HintCommand(target: .lesson(firstLesson))),
    ("hint 1.10", HintCommand(target: .hole("1.10", of: firstLesson))),
    ("hint 1.3 --again", HintCommand(target: .hole("1.3", of: firstLesson), mode: .again)),
    ("hint --all --format json", HintCommand(mode: .all, format: .json)),
    ("submit", SubmitCommand()),
    ("submit 2 1 2", SubmitCommand(lessons: Array(Lesson.all.prefix(2)))),
    ("submit 1 --output a.zip --force", SubmitCommand(lessons: [firstLesson], output: "a.zip", force: true)),
    ("test 1", TestCommand(lesson: firstLesson)),
    ("test 1 --reference --release", TestCommand(lesson: firstLesson, source: .reference, release: true)),
    ("test --only A/b 1 --format json", TestCommand(lesson: firstLesson, only: "A/b", format: .json)),
    ("test 1 --only=A/b", TestCommand(lesson: firstLesson, only: "A/b")),
    (
      "test 1 --seeds 10 --seed-base 18446744073709551615",
      TestCommand(lesson: firstLesson, seeds: 10, seedBase: .max)
    ),
    ("test 1 --mine", TestCommand(lesson: firstLesson, source: .allLabs)),
    ("test 1 --seed 7", TestCommand(lesson: firstLesson, seeds: 1, seedBase: 7)),
    ("watch 1", WatchCommand(test: TestCommand(lesson: firstLesson))),
    (
      "watch 1 --mine --only A --seed 0 --release --format json",
      WatchCommand(
        test: TestCommand(
          lesson: firstLesson, source: .allLabs, only: "A", seeds: 1, seedBase: 0, release: true, format: .json))
    ),
    ("diff 1", DiffCommand(lesson: firstLesson)),
    ("diff 1 1.4 --spoil --format json", DiffCommand(lesson: firstLesson, only: "1.4", spoil: true, format: .json)),
    ("replay 1 A/b", ReplayCommand(lesson: firstLesson, test: "A/b")),
    (
      "replay 1 A/b --mine --format json",
      ReplayCommand(lesson: firstLesson, test: "A/b", source: .allLabs, format: .json)
    ),
    (
      "replay 1 A/b --servers 3 --seed 7 --reference",
      ReplayCommand(lesson: firstLesson, test: "A/b", run: Run(servers: 3, seed: 7), source: .reference)
    ),
  ]

  private let commands = Commands(in: .repository)

  @Test("a valid command line is parsed", arguments: validCommandLines)
  func parsesValidCommandLine(line: String, expected: any Command) throws {
    guard case .command(let command) = try commands.invocation(of: splitArguments(line)) else {
      Issue.record("\(line) was not parsed as a command")
      return
    }
    #expect(command.isSame(as: expected))
  }

  @Test(
    "--help prints the help too",
    arguments: [
      ("help", "help"), ("--help", "help"), ("help cut", "cut"), ("test 1 --help", "test"), ("grade -h", "grade"),
    ])
  func printsHelp(line: String, subject: String) throws {
    guard case .help(let text) = try commands.invocation(of: splitArguments(line)) else {
      Issue.record("\(line) prints no help")
      return
    }
    #expect(text.hasPrefix(subject == "help" ? "RaftLabs, a course on" : "swift run lab \(subject) "))
  }

  @Test("a tool, which is a separate program that `lab` launches, receives its arguments unchanged")
  func forwardsToolArguments() throws {
    let invocation = try commands.invocation(of: splitArguments("grade a.zip --output g --seeds 3"))
    guard case .tool(let tool, let arguments) = invocation else {
      Issue.record("grade was not parsed as a tool")
      return
    }
    #expect(tool == .grade && arguments == ["a.zip", "--output", "g", "--seeds", "3"])
  }

  private static let invalidCommandLines: [(line: String, message: String)] = [
    ("test all --only Votes", "need a lesson number"), ("watch all", "there is no lesson"),
    ("tset 1", "commands are start, test, watch, hint, submit, map, "),
    ("test all --only Votes", "need a lesson number"), ("watch all", "there is no lesson"),
    ("tset 1", "; did you mean test?"),
    ("hlep", "; did you mean help?"),
    ("--version", "map does not accept \"--version\""),
    ("help tset", "the commands are start, test, watch, hint, submit, map, "),
    ("help tset", "; did you mean test?"),
    ("help test 1", "no help for"),
    ("start", "needs a lesson number"),
    ("start 99", "lessons are numbered 1 to \(Lesson.all.count)"),
    ("start 1 2", "unexpected argument \"2\""),
    ("strat 1", "; did you mean start?"),
    ("hint 99", "lessons are numbered 1 to \(Lesson.all.count)"),
    ("hint 99.1", "lessons are numbered 1 to \(Lesson.all.count)"),
    ("hint 1.0", "a hole number such as 1.3 or a lesson number such as 1, not \"1.0\""),
    ("hint 1.3.1", "a hole number such as 1.3"),
    ("hint one", "a hole number such as 1.3"),
    ("hint 1.3 1.4", "unexpected argument \"1.4\""),
    ("hint 1.3 --again --all", "--again and --all cannot be combined"),
    ("hint 1 --all", "as in `swift run lab hint 1.1 --all`"),
    ("submit 99", "lessons are numbered 1 to \(Lesson.all.count)"),
    ("submit --ouput a.zip", "; did you mean --output?"),
    ("submit --output", "--output needs a value"),
    ("submit --format zip", "text or json"),
    ("test", "needs a lesson number"),
    ("test 0", "lessons are numbered 1 to \(Lesson.all.count)"),
    ("test 99", "lessons are numbered 1 to \(Lesson.all.count)"),
    ("test one", "there is no lesson \"one\""),
    ("test 1 2", "unexpected argument \"2\""),
    ("test 1 --refrence", "it accepts --latest, --reference, --verbose, --mine, --release, --problems"),
    ("test 1 --refrence", "; did you mean --reference?"),
    ("test 1 --sedes 3", "; did you mean --seeds?"),
    ("test 1 --seed -1", "of at least 0"),
    ("test 1 --seed 3 --seeds 2", "--seed is a single seed"),
    ("test 1 --seed 3 --seed-base 2", "--seed is a single seed"),
    ("test 1 --mine --reference", "--mine and --reference cannot be combined"),
    ("watch", "watch needs a lesson number"),
    (
      "watch 1 --reference", "watch does not accept \"--reference\"; it accepts --mine, --release, --problems, --play"
    ),
    ("watch 1 2", "unexpected argument \"2\""),
    ("diff", "diff needs a lesson number"),
    ("diff 1 1.4 1.5", "unexpected argument \"1.5\""),
    ("diff 1 --spiol", "; did you mean --spoil?"),
    ("replay 1 A/b --mine --reference", "--mine and --reference cannot be combined"),
    ("replay 1 A/b --format xml", "text or json"),
    ("test 1 --ony=A", "; did you mean --only?"),
    ("test 1 --reference=yes", "does not accept"),
    ("test 1 --only", "--only needs a value"),
    ("test 1 --only=", "--only needs a value"),
    ("test 1 --only A --only B", "given more than once"),
    ("test 1 --release --release", "given more than once"),
    ("test 1 --seeds 0", "from 1 to 1000000, not \"0\""),
    ("test 1 --seeds many", "an integer"),
    ("test 1 --seed-base -1", "of at least 0"),
    ("test 1 --seed-base 18446744073709551616", "an integer"),
    ("test 1 --format xml", "text or json"),
    ("replay", "needs a lesson number"),
    ("replay 1", "needs the name of a test"),
    ("replay 1 A/b c", "unexpected argument \"c\""),
    ("replay 1 A/b --seed 3", "must be used together"),
    ("replay 1 A/b --servers 3", "must be used together"),
    ("replay 1 A/b --servers 0 --seed 3", "of at least 1"),
    ("test 1 --seeds 1000001", "from 1 to 1000000"),
    ("histroy a", "; did you mean history?"),
  ]

  @Test("invalid arguments produce a one-line usage error", arguments: invalidCommandLines)
  func rejectsInvalidCommandLine(line: String, expectedMessage: String) throws {
    let error = try #require(throws: CommandError.self) { try commands.invocation(of: splitArguments(line)) }
    #expect(error.kind.rawValue == 64)  // EX_USAGE
    #expect(error.message.contains(expectedMessage), "\(error.message)")
    #expect(!error.message.contains("\n"))
  }

  @Test("every command has help with an example", arguments: Commands(in: .repository).all.map(\.name))
  func everyCommandHasHelp(name: String) throws {
    let text = try #require(try commands.invocation(of: ["help", name]).help)
    let overview = try #require(try commands.invocation(of: ["help"]).help)
    #expect(text.contains("Example"))
    #expect(text.contains("swift run lab \(name)") || name == "map")
    #expect(text.lines.allSatisfy { $0.count <= 120 })
    #expect(overview.contains("\n  \(name)"))
    #expect(overview.lines.allSatisfy { $0.count <= 80 })
  }

  @Test("before the first server is written, the demo plays a recording and explains why")
  func playsRecordedRun() throws {
    try withCheckout(of: ["Sources/Visualization/demo/main.swift"]) { checkout in
      try checkout.write("    0.000  S1 starts\n   20.000  S1 leads\n", to: RecordedRun.path)
      try checkout.write("func f() { hole(\"1.1\") }\n", to: "Labs/1-LeaderElection/A.swift")
      let printed = CapturedOutput()
      let context = Context(checkout: checkout, terminal: printed.terminal)

      #expect(try Tool.demo.run([], in: context) == ExitCode(isSuccess: true))
      #expect(printed.standardOutput.contains("0.000  S1 starts\n   20.000  S1 leads"))
      #expect(printed.standardError.contains("You have not written the server for lesson 1 yet"))

      #expect(try Tool.demo.run(["--plain", "--seed", "9", "2"], in: context) == ExitCode(isSuccess: true))
      #expect(printed.standardError.contains("You have not written the server for lesson 2 yet"))

      let error = try #require(throws: CommandError.self) { try Tool.quiz.run(["1"], in: context) }
      #expect(error.message.contains("hole 1.1 is still open (Labs/1-LeaderElection/A.swift:1)"))
    }
  }

  @Test("before a lab is started, --script prints the lesson's own scenario, and refuses any other")
  func printsRecordedScenario() throws {
    try withCheckout(of: ["Sources/Visualization/demo/main.swift"]) { checkout in
      let scenario = "\(ScenarioFile.folder)/10-copy-and-switch.md"
      for path in [scenario, ScenarioFile.recordingPath(of: scenario)] {
        try checkout.write(Checkout.repository.text(of: path), to: path)
      }
      let printed = CapturedOutput()
      let context = Context(checkout: checkout, terminal: printed.terminal)
      #expect(try Tool.demo.run(["10", "--script", scenario], in: context) == ExitCode(isSuccess: true))
      #expect(printed.standardOutput.contains("C2 reports to its user: the value \"old\""))
      #expect(printed.standardError.contains("this is a recording of the reference solution"))
      for arguments in [["9", "--script", scenario], ["10", "--script", "mine.md"]] {
        let error = try #require(throws: CommandError.self) { try Tool.demo.run(arguments, in: context) }
        #expect(error.message.hasSuffix("finish that lab first"))
      }
    }
  }

  @Test(
    "a tool's error lists the lessons that it applies to",
    arguments: [(Tool.quiz, ["9"]), (.demo, ["9", "--plain"]), (.cluster, ["--lesson", "9"])])
  func unsupportedLesson(tool: Tool, arguments: [String]) throws {
    let context = Context(checkout: .repository, terminal: CapturedOutput().terminal)
    let error = try #require(throws: CommandError.self) { try tool.run(arguments, in: context) }
    #expect(error.message.contains("covers lessons 1 to 8, but not lesson 9 (quorum journal)"))
  }

  @Test("a tool that is not in the checkout is not listed, and running it gives a one-line error")
  func missingTool() throws {
    try withCheckout(of: ["Sources/Visualization/demo/main.swift"]) { checkout in
      let commands = Commands(in: checkout)
      let toolNames = commands.all.compactMap { if case .tool(let tool) = $0 { tool.name } else { nil } }
      #expect(toolNames == ["demo"])
      let overview = try #require(try commands.invocation(of: ["help"]).help)
      #expect(!overview.contains("\n  grade"))
      for line in ["grade a --output b", "grade --help", "help grade"] {
        let error = try #require(throws: CommandError.self) { try commands.invocation(of: splitArguments(line)) }
        #expect(error.message == "`lab grade` is not available in this checkout (Sources/Grading/grader is missing)")
        #expect(error.kind == .environment)
      }
    }
  }

  private func splitArguments(_ line: String) -> [String] { line.split(separator: " ").map(String.init) }
}

extension Command {
  fileprivate func isSame(as other: any Command) -> Bool { self == other as? Self }
}

extension Commands.Invocation {
  fileprivate var help: String? { if case .help(let text) = self { text } else { nil } }
}
