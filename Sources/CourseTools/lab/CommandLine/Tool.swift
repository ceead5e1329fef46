import Console
import Course
import Digest
import Foundation

/// An executable that `lab` builds and runs on demand. A tool is separate from `lab` either because most students never
/// need it, or because it links the lessons, and a compile error in a lesson must not break `lab`.
struct Tool: Equatable, Sendable {
  /// The `lab` subcommand that runs the tool.
  let name: String
  /// The target in `Sources/`.
  let target: String
  /// A sample invocation for the help overview, without `swift run lab`.
  let example: String
  /// A summary for the help overview, at most 58 characters long.
  let purpose: String
  /// Whether the tool is built in release mode.
  var isOptimized = false
  /// Whether it draws on the terminal and reads keys.
  var usesTerminal = false
  /// Whether it links the lessons' servers.
  var needsLessons = false
  /// Whether the executable has several subcommands, and takes `name` as its first argument.
  var isSubcommand = false

  static let demo = Tool(
    name: "demo", target: "demo", example: "demo", purpose: "watch a simulated cluster in the terminal",
    usesTerminal: true, needsLessons: true)
  static let cluster = Tool(
    name: "cluster", target: "raft", example: "cluster",
    purpose: "run a real local cluster that Redis clients can use", isOptimized: true, needsLessons: true)
  static let grade = Tool(
    name: "grade", target: "grader", example: "grade FILE …",
    purpose: "grade submitted archives or folders")
  static let history = Tool(
    name: "history", target: "history", example: "history FILE …",
    purpose: "check recorded client histories for linearizability", isOptimized: true)
  static let bench = Tool(
    name: "bench", target: "bench", example: "bench", purpose: "benchmark the simulator and the servers",
    isOptimized: true)

  static let handout = author(
    "handout", example: "handout DIR", purpose: "generate a student repository without the solutions")
  static let bugs = author(
    "bugs", example: "bugs 1", purpose: "check that lesson 1's tests catch the known bugs")
  static let mutate = author(
    "mutate", example: "mutate 1", purpose: "run mutation testing on lesson 1")
  static let cut = author("cut", example: "cut", purpose: "generate Labs/ from Sources/")
  static let steps = author("steps", example: "steps 1", purpose: "check that each hole in lesson 1 makes a test pass")

  static let hunt = author(
    "hunt", example: "hunt 1", purpose: "find a bug planted in lesson 1's reference solution",
    usesTerminal: true)

  static let book = Tool(
    name: "book", target: "book", example: "book", purpose: "generate a website of the notes and annotated source")

  static let quiz = Tool(
    name: "quiz", target: "quiz", example: "quiz 1", purpose: "predict what a server does next in a simulated run",
    usesTerminal: true, needsLessons: true)

  /// A subcommand of the `author` executable.
  private static func author(
    _ name: String, example: String, purpose: String, usesTerminal: Bool = false
  ) -> Tool {
    Tool(
      name: name, target: "author", example: example, purpose: purpose, usesTerminal: usesTerminal, isSubcommand: true
    )
  }

  private var folder: String { Layout.folder(of: target) }

  func isAvailable(_ checkout: Checkout) -> Bool { checkout.exists(folder) }

  /// The error for a tool that is not in this checkout.
  var unavailableError: CommandError {
    let remedy = self == .cluster ? "; it is handed out with the lab on the key-value service" : ""
    return .environment("`lab \(name)` is not available in this checkout (\(folder) is missing)\(remedy)")
  }

  func help(in checkout: Checkout) throws -> String {
    Lesson.expanding(try checkout.text(of: "\(folder)/\(isSubcommand ? "Help/\(name)" : "help").txt").trimmed)
  }
}

extension Tool {
  /// Builds the tool, runs it, and returns its exit code.
  func run(_ arguments: [String], in context: Context) throws -> ExitCode {
    try needsLessons ? runWithLessons(arguments, in: context) : launch(arguments, with: nil, in: context)
  }

  /// Builds and runs the tool with the selected servers, or with the reference solutions if `selection` is nil.
  func launch(
    _ arguments: [String], with selection: LessonSelection?, from source: CodeSource = .labs, in context: Context
  ) throws -> ExitCode {
    guard let program = try build(with: selection, in: context) else { return ExitCode(isSuccess: false) }
    let settings = usesTerminal ? Self.terminalSettings : nil
    let variables = environment(for: selection, in: context.checkout).merging([CommandName.labVariable: source.option])
    { $1 }
    let child = ChildProcess(
      program: program, arguments: (isSubcommand ? [name] : []) + arguments,
      environment: ProcessInfo.processInfo.environment.merging(variables) { $1 },
      output: usesTerminal ? .terminal : .inherited)
    switch try child.run(terminatingWith: { ProcessTree.terminateGracefully($0, within: 10) }) {
    case .exited(let code): return ExitCode(code)
    case .signalled(let signal):
      if let settings { try restore(settings, on: context.terminal) }
      throw CommandError.environment("\(target) was killed by signal \(signal); it may have run out of memory")
    }
  }

  /// The build environment that selects these servers.
  private func environment(for selection: LessonSelection?, in checkout: Checkout) -> [String: String] {
    func list(_ lessons: [Lesson]) -> String { lessons.map { "\($0.number)" }.joined(separator: ",") }
    var environment = PackageBuild.inheritedEnvironment
    environment["RAFTLABS_MINE"] = list(selection?.own ?? [])
    environment["RAFTLABS_PLAYED"] = selection.map { list($0.built) }
    environment["RAFTLABS_VARIANT"] = isOptimized ? "fast" : nil
    if self == .cluster, let selection {
      let open = selection.own.filter { checkout.form(of: $0) == .open }
      environment["RAFTLABS_VARIANT", default: ""] += ",cluster" + open.map { ",open-\($0.number)" }.joined()
    }
    return environment
  }

  /// Builds the tool. If the student's code does not compile, prints the errors and returns nil.
  private func build(with selection: LessonSelection?, in context: Context) throws -> URL? {
    let terminal = context.terminal
    let folder = try BuildFolder(
      scratch(for: context.checkout, usesStudentCode: selection?.own.isEmpty == false),
      configuration: isOptimized ? .release : .debug, selecting: .selected(), of: .find())
    let build = try PackageBuild(
      of: context.checkout.root, in: folder, environment: environment(for: selection, in: context.checkout))
    return try FolderLock.withLock(folder.root, on: terminal) {
      terminal.printStatus("Building \(target) …")
      let product = ["--product", target]
      // A server spends much of its time in runtime calls, which are slower through a shared library.
      let errors =
        try isOptimized ? build.runLinkingStatically(product, on: terminal) : build.run(product, on: terminal)
      try errors?.requireEvidence(against: selection?.own ?? [], in: context.checkout)
      if let errors { try terminal.printLine(errors.summary) }
      return errors == nil ? folder.program(target) : nil
    }
  }

  /// The build folder. Optimized programs use other compiler flags than everything else, so they have their own. The
  /// others share the simulator with the suites, or else `Course` with `lab`. A read-only checkout builds in the user's
  /// cache folder.
  private func scratch(for checkout: Checkout, usesStudentCode: Bool) throws -> URL {
    let shared = needsLessons || self == .book ? BuildFolder.lessons : ".build"
    let path = isOptimized ? ".build/lab/programs\(usesStudentCode ? "-mine" : "")" : shared
    if let folder = try? checkout.makeFolder(path) { return folder }
    let caches = FileManager.default.urls(for: .cachesDirectory, in: .userDomainMask)
    let digest = SHA256.hexadecimal(of: Array(checkout.root.path.utf8)).prefix(16)
    return try Folder(caches.first ?? FileManager.default.temporaryDirectory).makeFolder("RaftLabs/\(digest)")
  }

  /// The settings of the terminal, if there is one.
  private static var terminalSettings: termios? {
    var settings = termios()
    return isatty(1) == 1 && tcgetattr(0, &settings) == 0 ? settings : nil
  }

  /// Restores the terminal's settings, screen and cursor after a tool was killed.
  private func restore(_ settings: termios, on terminal: Terminal) throws {
    var settings = settings
    tcsetattr(0, TCSANOW, &settings)
    try terminal.printLine("\u{1B}[?1049l\u{1B}[?25h")
  }
}
