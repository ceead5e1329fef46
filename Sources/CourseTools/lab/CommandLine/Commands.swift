import Console
import Course

/// The commands that are available in a checkout, and the parser that selects one of them.
struct Commands {
  /// A command of `lab`, or a program that `lab` builds and runs.
  enum Entry {
    case command(any Command.Type)
    case tool(Tool)
    case initialize

    var name: String {
      switch self {
      case .command(let command): command.name
      case .tool(let tool): tool.name
      case .initialize: InitCommand.name
      }
    }
  }

  /// A parsed command line.
  enum Invocation {
    case help(String)
    case command(any Command)
    case tool(Tool, [String])
    case initialize(InitCommand)
  }

  /// The commands that a student needs to complete a lab, in the order of their use.
  private static let essential: [Entry] = [
    .command(StartCommand.self), .command(TestCommand.self), .command(WatchCommand.self), .command(HintCommand.self),
    .command(SubmitCommand.self),
  ]

  /// The other commands for students.
  private static let forStudents: [Entry] = [
    .command(MapCommand.self), .tool(.demo), .command(EditCommand.self), .command(ResetCommand.self),
    .command(ReplayCommand.self), .command(SearchCommand.self), .command(PlayCommand.self), .command(ViewCommand.self),
    .command(DiffCommand.self),
    .tool(.cluster), .tool(.quiz), .tool(.book), .tool(.hunt), .initialize,
  ]

  /// The commands for instructors and course authors, and the history checker.
  private static let forInstructors: [Entry] = [
    .tool(.handout), .tool(.grade), .tool(.bugs), .tool(.mutate), .tool(.history), .tool(.bench), .tool(.cut),
    .tool(.steps),
  ]

  private static let known = essential + forStudents + forInstructors

  private let checkout: Checkout?

  /// The commands of a checkout, which may lack some tools. Outside a checkout, no tools are available.
  init(in checkout: Checkout?) { self.checkout = checkout }

  /// All available commands.
  var all: [Entry] { available(Self.known) }

  private var hasSolutions: Bool { checkout.map { !Lesson.all.allSatisfy($0.withholdsSolution) } ?? true }

  private func available(_ entries: [Entry]) -> [Entry] {
    entries.filter { entry in
      switch entry {
      case .command(let command): command != DiffCommand.self || hasSolutions
      case .tool(let tool): checkout.map(tool.isAvailable) ?? false
      case .initialize: true
      }
    }
  }

  /// Parses a command line, excluding the program name.
  func invocation(of arguments: [String]) throws -> Invocation {
    guard let name = arguments.first else { return .command(MapCommand()) }
    let rest = arguments.dropFirst()
    if name == "help" || Program.isHelpFlag(name) { return .help(try help(about: Array(rest))) }
    // The map is the default command, even if options are given.
    guard !name.hasPrefix("-") || name == "-" else { return .command(try MapCommand(parsing: arguments[...])) }
    let entry = try named(name) { suggestion in
      "unknown command \"\(name)\"; the commands are \(names) and help\(suggestion)"
    }
    if rest.contains(where: Program.isHelpFlag) { return .help(try help(about: entry)) }
    switch entry {
    case .command(let command): return .command(try command.init(parsing: rest))
    case .tool(let tool): return .tool(tool, Array(rest))
    case .initialize: return .initialize(try InitCommand(parsing: rest))
    }
  }

  private var names: String { all.map(\.name).joined(separator: ", ") }

  /// Looks up a command by name.
  private func named(_ name: String, errorMessage message: (_ suggestion: String) -> String) throws -> Entry {
    if let entry = Self.known.first(where: { $0.name == name }) {
      if case .tool(let tool) = entry, let checkout, !tool.isAvailable(checkout) { throw tool.unavailableError }
      return entry
    }
    throw CommandError.usage(message(Spelling.suggestion(for: name, among: all.map(\.name) + ["help"])))
  }
}

// MARK: Help

extension Commands {
  private func help(about arguments: [String]) throws -> String {
    guard let name = arguments.first else { return overview }
    func message(_ suggestion: String) -> String {
      "no help for \"\(arguments.joined(separator: " "))\"; the commands are \(names)\(suggestion)"
    }
    guard arguments.count == 1 else { throw CommandError.usage(message("")) }
    return try help(about: named(name, errorMessage: message))
  }

  private func help(about entry: Entry) throws -> String {
    let text: String
    switch entry {
    case .command(let command): text = command.help
    case .initialize: text = InitCommand.help
    case .tool(let tool):
      guard let checkout else { throw tool.unavailableError }
      text = try tool.help(in: checkout)
    }
    return hasSolutions ? text : Self.withoutSolutions(text)
  }

  /// Removes the options that need the reference solution, and their examples, from a help text.
  private static func withoutSolutions(_ help: String) -> String {
    let optionPattern = #/\[--mine( \| --reference)?\] | \[--mine( \| --reference)?\]|--compare \| /#
    return help.replacing(optionPattern, with: "").lines.filter { !$0.contains(/--(mine|reference|compare)/) }
      .joined(separator: "\n")
  }

  private var overview: String {
    let help = Self.row("help COMMAND", "show a command's options and examples")
    let version = Self.row("--version", "print the version of the course")
    let others =
      checkout == nil
      ? ["  Run `lab help` inside a checkout to list these commands."] : available(Self.forInstructors).map(\.row)
    return """
      RaftLabs, a course on the Raft consensus algorithm.

      Usage: swift run lab COMMAND

      \(Self.essential.map(\.row).joined(separator: "\n"))

      More commands:

      \((available(Self.forStudents).map(\.row) + [help, version]).joined(separator: "\n"))

      For instructors and authors:

      \(others.joined(separator: "\n"))

      Exit codes: 0 success; 1 a test or check failed; 64 invalid command line;
      70 an environment error, such as a missing tool or a full disk.
      """
  }

  fileprivate static func row(_ example: String, _ purpose: String) -> String {
    "  \(example)".padded(to: 22) + purpose
  }
}

extension Commands.Entry {
  fileprivate var row: String {
    switch self {
    case .command(let command): Commands.row(command.example, command.purpose)
    case .tool(let tool): Commands.row(tool.example, tool.purpose)
    case .initialize: Commands.row(InitCommand.example, InitCommand.purpose)
    }
  }
}
