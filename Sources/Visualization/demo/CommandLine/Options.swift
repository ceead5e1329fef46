import Console
import Course
import TerminalPlayer

/// What the command line asks for.
struct Options: Equatable {
  /// The lesson whose servers are played; nil for the story of all of them together, with clients.
  var lesson: Int?
  var story = DemoScript.all
  /// How many servers are the cluster at the beginning.
  var servers = 5
  var seed: UInt64 = 1
  /// The speed; nil for the usual one: lines come at once, pictures at a tenth of real time.
  var speed: Speed?
  var isPlain = false
  /// The option that says whose servers are played, with a space before it. `lab` has built the demo with these.
  var source = ""
  /// The file into which the run is recorded, for a page.
  var recording: String?
  var format = OutputFormat.text
  /// The path of a story file to run instead of the demo.
  var script: String?
}

extension Options {
  init(parsing words: [String]) throws {
    let arguments = try Arguments(
      words, of: "demo", flags: ["--plain"],
      values: ["--story", "--servers", "--seed", "--speed", "--record", "--format", "--script"])
    try arguments.refuseOperands(after: 1)
    lesson = try arguments.operands.first.map(Self.lesson)
    if let name = try arguments.choice("--story", of: DemoScript.allCases.map(\.rawValue)),
      let chosen = DemoScript(rawValue: name)
    {
      guard lesson == nil else {
        throw CommandError.usage(
          "--story belongs to the demo of all lessons; leave out the \(lesson ?? 0), or the story")
      }
      story = chosen
    }
    servers =
      try arguments.number("--servers", atLeast: DemoServers.sizes.lowerBound, atMost: DemoServers.sizes.upperBound)
      ?? servers
    seed = try arguments.number("--seed", atLeast: 0) ?? seed
    speed = try arguments.text("--speed").map { text in
      guard let speed = Speed(parsing: text) else {
        throw CommandError.usage(
          "--speed is a fraction of real time such as 1/10, or a multiple such as 2, from 1/10000 to 1000, not"
            + " \"\(text)\"")
      }
      return speed
    }
    isPlain = arguments.has("--plain")
    recording = arguments.text("--record")
    format = try arguments.format()
    script = arguments.text("--script")
    guard script != nil else { return }
    guard lesson != nil else {
      throw CommandError.usage("--script needs a lesson, as in `swift run lab demo 1 --script FILE`")
    }
    let unsupported = ["--servers", "--seed", "--speed", "--record", "--format"]
    if let other = unsupported.first(where: { arguments.text($0) != nil }) {
      throw CommandError.usage("--script cannot be combined with \(other)")
    }
  }

  private static func lesson(_ word: String) throws -> Int {
    guard let number = Int(word), Lesson.all.contains(where: { $0.number == number }) else {
      throw CommandError.usage(
        "demo takes the number of a lesson, from 1 to \(Lesson.all.count), or nothing, not \"\(word)\"")
    }
    return number
  }

  /// The command that plays the same run again.
  var command: String {
    let what = lesson.map { "\($0)" } ?? "--story \(story.rawValue)"
    return "swift run lab demo \(what) --servers \(servers) --seed \(seed)\(source)"
  }
}

/// The form in which a show is played.
enum Manner: Equatable {
  /// As lines, one after another.
  case lines
  /// As JSON, a document in each line.
  case documents
  /// As pictures on a terminal.
  case pictures(hasColours: Bool)

  /// Whether keys are read.
  var hasKeyboard: Bool { if case .pictures = self { true } else { false } }

  /// Pictures need a terminal with a keyboard that can place a letter anywhere on the screen.
  init(_ options: Options, environment: [String: String], isTerminal: Bool) {
    guard options.format == .text else {
      self = .documents
      return
    }
    guard isTerminal, !options.isPlain, environment["TERM"] != "dumb" else {
      self = .lines
      return
    }
    self = .pictures(hasColours: environment["NO_COLOR", default: ""].isEmpty)
  }
}
