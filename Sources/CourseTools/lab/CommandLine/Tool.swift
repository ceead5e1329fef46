import Console
import Course
import Digest
import Foundation

/// A program of this package that `lab` builds and runs when it is asked for: most students never need it, or it is
/// built from the lessons, and a mistake in a lesson must not take `lab` away.
struct Tool: Equatable, Sendable {
  /// The command of `lab`.
  let name: String
  /// The target in `Sources/`.
  let target: String
  /// How to call it, after `swift run lab`.
  let example: String
  /// What it is for, in half a line.
  let purpose: String
  /// Whether speed is worth a slower build.
  var isOptimized = false
  /// Whether it draws on the terminal and reads keys.
  var usesTerminal = false
  /// Whether it runs the servers of lessons.
  var needsLessons = false
  /// Whether the program has several commands, and is told which one is meant.
  var isOneOfSeveral = false

  static let demo = Tool(
    name: "demo", target: "demo", example: "demo", purpose: "a cluster and its clients, played in the terminal",
    usesTerminal: true, needsLessons: true)
  static let cluster = Tool(
    name: "cluster", target: "raft", example: "cluster",
    purpose: "real servers on this machine, for any Redis client", isOptimized: true, needsLessons: true)
  static let grade = Tool(
    name: "grade", target: "grader", example: "grade FILE …",
    purpose: "grade submissions: archives, or folders")
  static let history = Tool(
    name: "history", target: "history", example: "history FILE …",
    purpose: "are recorded histories of clients linearizable?", isOptimized: true)
  static let bench = Tool(
    name: "bench", target: "bench", example: "bench", purpose: "how fast the simulator and the servers are",
    isOptimized: true)

  static let handout = author(
    "handout", example: "handout DIR", purpose: "a repository for students, without solutions")
  static let bugs = author(
    "bugs", example: "bugs 1", purpose: "does the suite of lesson 1 catch known bugs?")
  static let mutate = author(
    "mutate", example: "mutate 1", purpose: "which mechanical edits of lesson 1 does its suite miss?")
  static let cut = author("cut", example: "cut", purpose: "generate Labs/ from Sources/")
  static let steps = author("steps", example: "steps 1", purpose: "does each hole of lesson 1 make a test pass?")

  static let hunt = author(
    "hunt", example: "hunt 1", purpose: "find the bug that was put into the solution of lesson 1",
    usesTerminal: true)

  static let book = Tool(
    name: "book", target: "book", example: "book", purpose: "for readers: the annotated source as a site")

  static let quiz = Tool(
    name: "quiz", target: "quiz", example: "quiz 1", purpose: "a run stops: what happens next?", usesTerminal: true,
    needsLessons: true)

  /// A command of the program for those who maintain the course.
  private static func author(
    _ name: String, example: String, purpose: String, usesTerminal: Bool = false
  ) -> Tool {
    Tool(
      name: name, target: "author", example: example, purpose: purpose, usesTerminal: usesTerminal, isOneOfSeveral: true
    )
  }

  private var folder: String { Layout.folder(of: target) }

  func isHere(_ checkout: Checkout) -> Bool { checkout.exists(folder) }

  /// The problem of a command whose program is not in this checkout.
  var absence: CommandError { .environment("`lab \(name)` is not part of this checkout (\(folder) is not here)") }

  func help(in checkout: Checkout) throws -> String {
    try checkout.text(of: "\(folder)/\(isOneOfSeveral ? "Help/\(name)" : "help").txt").trimmed
  }
}

extension Tool {
  /// Builds it and runs it to its end. Its exit code is that of the command.
  func run(_ words: [String], in context: Context) throws -> ExitCode {
    try needsLessons ? runWithLessons(words, in: context) : launch(words, with: nil, in: context)
  }

  /// Builds it with these servers, or with the course's own of all lessons, and runs it.
  func launch(
    _ words: [String], with selection: LessonSelection?, from source: CodeSource = .labs, in context: Context
  ) throws -> ExitCode {
    guard let program = try build(with: selection, in: context) else { return ExitCode(isGood: false) }
    let settings = usesTerminal ? Self.terminalSettings : nil
    let variables = environment(for: selection).merging([CommandName.labVariable: source.option]) { $1 }
    let child = Child(
      program: program, arguments: (isOneOfSeveral ? [name] : []) + words,
      environment: ProcessInfo.processInfo.environment.merging(variables) { $1 },
      output: usesTerminal ? .terminal : .inherited)
    switch try child.run(endingWith: { ProcessTree.ask($0, within: 10) }) {
    case .exited(let code): return ExitCode(code)
    case .signalled(let signal):
      if let settings { try restore(settings, on: context.terminal) }
      throw CommandError.environment("\(target) was ended by signal \(signal); did it use too much memory?")
    }
  }

  /// The environment in which it is built with these servers.
  private func environment(for selection: LessonSelection?) -> [String: String] {
    func list(_ lessons: [Lesson]) -> String { lessons.map { "\($0.number)" }.joined(separator: ",") }
    var environment = PackageBuild.inheritedEnvironment
    environment["RAFTLABS_MINE"] = list(selection?.own ?? [])
    environment["RAFTLABS_PLAYED"] = selection.map { list($0.lesson.stack) }
    environment["RAFTLABS_VARIANT"] = isOptimized ? "fast" : nil
    return environment
  }

  /// Builds it. If it does not compile, prints the errors and returns nil.
  private func build(with selection: LessonSelection?, in context: Context) throws -> URL? {
    let terminal = context.terminal
    let folder = BuildFolder(
      try scratch(for: context.checkout, isMine: selection?.own.isEmpty == false),
      configuration: isOptimized ? .release : .debug, system: try .selected())
    let build = try PackageBuild(of: context.checkout.root, in: folder, environment: environment(for: selection))
    return try FolderLock.hold(folder.root, on: terminal) {
      terminal.note("Building \(target) …")
      let product = ["--product", target]
      // A server spends much of its time in runtime calls, which are slower through a shared library.
      let broken =
        try isOptimized ? build.runLinkingStatically(product, on: terminal) : build.run(product, on: terminal)
      if let broken { try terminal.say(broken.summary) }
      return broken == nil ? folder.program(target) : nil
    }
  }

  /// The build folder. Optimized programs use other compiler flags than everything else, so they have their own. A
  /// read-only checkout builds in the user's cache folder.
  private func scratch(for checkout: Checkout, isMine: Bool) throws -> URL {
    let path = isOptimized ? ".build/lab/programs\(isMine ? "-mine" : "")" : ".build"
    if let folder = try? checkout.makeFolder(path) { return folder }
    let caches = FileManager.default.urls(for: .cachesDirectory, in: .userDomainMask)
    let digest = SHA256.hexadecimal(of: Array(checkout.root.path.utf8)).prefix(16)
    return try Checkout(root: caches.first ?? FileManager.default.temporaryDirectory).makeFolder("RaftLabs/\(digest)")
  }

  /// The settings of the terminal, if there is one.
  private static var terminalSettings: termios? {
    var settings = termios()
    return isatty(1) == 1 && tcgetattr(0, &settings) == 0 ? settings : nil
  }

  /// Restores the terminal after a program that was killed: the settings, the screen, the cursor.
  private func restore(_ settings: termios, on terminal: Terminal) throws {
    var settings = settings
    tcsetattr(0, TCSANOW, &settings)
    try terminal.say("\u{1B}[?1049l\u{1B}[?25h")
  }
}
