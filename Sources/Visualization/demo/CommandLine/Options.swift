import Console
import Course
import TerminalPlayer

/// The command-line options of `lab demo`.
struct Options: Equatable {
  /// The lesson to tour, or nil for the full demo with clients.
  var lesson: Int?
  /// The scenario that `--story` selects.
  var scenario = DemoScript.all
  /// The initial number of servers.
  var servers = 5
  var seed: UInt64 = 1
  /// The speed, or nil for the default: no delay for plain output, and a tenth of real time on a terminal.
  var speed: Speed?
  var isPlain = false
  /// The option that `lab` used to select the servers' code, with a leading space.
  var source = ""
  /// The file to record the run in.
  var recording: String?
  var format = OutputFormat.text
  /// The path of a scenario file to run instead of the demo.
  var script: String?
}

extension Options {
  init(parsing commandLine: [String]) throws {
    let arguments = try Arguments(
      commandLine, of: "demo", flags: ["--plain"],
      values: ["--story", "--servers", "--seed", "--speed", "--record", "--format", "--script"])
    try arguments.rejectOperands(after: 1)
    lesson = try arguments.operands.first.map(Self.lesson)
    if let name = try arguments.choice("--story", of: DemoScript.allCases.map(\.rawValue)),
      let chosen = DemoScript(rawValue: name)
    {
      guard lesson == nil else {
        throw CommandError.usage(
          "--story cannot be combined with a lesson number; omit either --story or \(lesson ?? 0)")
      }
      scenario = chosen
    }
    servers =
      try arguments.number("--servers", atLeast: DemoServers.sizes.lowerBound, atMost: DemoServers.sizes.upperBound)
      ?? servers
    seed = try arguments.number("--seed", atLeast: 0) ?? seed
    speed = try arguments.text("--speed").map { text in
      guard let speed = Speed(parsing: text) else {
        throw CommandError.usage(
          "--speed must be a fraction of real time, such as 1/10, or a multiple, such as 2, between 1/10000 and 1000;"
            + " got \"\(text)\"")
      }
      return speed
    }
    isPlain = arguments.has("--plain")
    recording = arguments.text("--record")
    format = try arguments.format()
    script = arguments.text("--script")
    guard script != nil else {
      if let lesson { try Lesson.named("\(lesson)").require(.demo) }
      return
    }
    guard lesson != nil else {
      throw CommandError.usage("--script needs a lesson, as in `swift run lab demo 1 --script FILE`")
    }
    let unsupported = ["--servers", "--seed", "--speed", "--record", "--format"]
    if let other = unsupported.first(where: { arguments.text($0) != nil }) {
      throw CommandError.usage("--script cannot be combined with \(other)")
    }
  }

  private static func lesson(_ argument: String) throws -> Int {
    guard let number = Int(argument), Lesson.all.contains(where: { $0.number == number }) else {
      throw CommandError.usage(
        "demo takes an optional lesson number from 1 to \(Lesson.all.count), not \"\(argument)\"")
    }
    return number
  }

  /// The command that reproduces the run.
  var command: String {
    let selection = lesson.map { "\($0)" } ?? "--story \(scenario.rawValue)"
    return "swift run lab demo \(selection) --servers \(servers) --seed \(seed)\(source)"
  }
}
