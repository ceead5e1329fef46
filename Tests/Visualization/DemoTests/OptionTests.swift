import Console
import Course
import TestTraits
import Testing

@testable import demo

@Suite("Demo options", .deadline)
struct OptionTests {
  private func parse(_ line: String) throws -> Options {
    try Options(parsing: line.split(separator: " ").map(String.init))
  }

  @Test("the default is the full demo with five servers")
  func defaults() throws {
    let options = try parse("")
    #expect(options == Options())
    #expect(options.scenario == .all && options.servers == 5 && options.speed == nil && !options.isPlain)
  }

  /// `--story` selects a scenario; in `storm`, a leader crashes on an unreliable network.
  @Test("every option is parsed")
  func parsesOptions() throws {
    let options = try parse("--seed 18446744073709551615 --servers 7 --plain --story storm --speed 1/4")
    #expect(options.seed == .max && options.servers == 7 && options.isPlain && options.scenario == .storm)
    #expect(options.speed?.factor == 0.25)
    #expect(options.command == "swift run lab demo --story storm --servers 7 --seed 18446744073709551615")
    let lessonOptions = try parse("3 --servers 4")
    #expect(lessonOptions.lesson == 3 && lessonOptions.command == "swift run lab demo 3 --servers 4 --seed 1")
  }

  @Test(
    "an invalid option produces a one-line error that lists the valid input",
    arguments: [
      ("9", "the guided demo covers lessons 1 to 8, but not lesson 9"),
      ("fast", "an optional lesson number from 1 to \(Lesson.all.count), not \"fast\""),
      ("\(Lesson.all.count + 1)", "from 1 to \(Lesson.all.count)"),
      ("1 2", "unexpected argument \"2\""), ("1 --story crash", "omit either --story or 1"),
      (
        "--spede 2",
        "it accepts --plain, --story, --servers, --seed, --speed, --record, --format, --script; did you mean --speed?"
      ),
      ("--speed", "--speed needs a value"), ("--speed fast", "1/10"), ("--speed 1/0", "1/10"), ("--speed 0", "1/10"),
      ("--servers 2", "from 3 to 7"), ("--servers 8", "from 3 to 7, not \"8\""), ("--servers many", "\"many\""),
      ("--seed -1", "an integer"), ("--plian", "; did you mean --plain?"), ("--format xml", "text or json"),
      ("--story strom", "all, crash, partition, change, storm, not \"strom\"; did you mean storm?"),
    ])
  func rejectsInvalidOption(line: String, expectedMessage: String) throws {
    let error = try #require(throws: CommandError.self) { try parse(line) }
    #expect(error.kind == .usage)
    #expect(error.message.contains(expectedMessage), "\(error.message)")
    #expect(!error.message.contains("\n"))
  }

  @Test("the full-screen display needs a capable terminal, and NO_COLOR disables colors")
  func outputModes() throws {
    func outputMode(_ line: String, _ environment: [String: String], isTerminal: Bool = true) throws -> OutputMode {
      OutputMode(try parse(line), environment: environment, isTerminal: isTerminal)
    }
    #expect(try outputMode("", ["TERM": "xterm"]) == .fullScreen(hasColours: true))
    #expect(try outputMode("", ["NO_COLOR": ""]) == .fullScreen(hasColours: true))
    #expect(try outputMode("", ["NO_COLOR": "1"]) == .fullScreen(hasColours: false))
    #expect(try outputMode("", ["TERM": "dumb"]) == .plain)
    #expect(try outputMode("--plain", ["TERM": "xterm"]) == .plain)
    #expect(try outputMode("", ["TERM": "xterm"], isTerminal: false) == .plain)
  }
}
