import Console
import Course
import Digest
import Foundation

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
    var variables = environment(for: selection, in: context.checkout)
    variables[CommandName.labVariable] = source.option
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
    let usesStudentCode = selection?.own.isEmpty == false
    let folder = try BuildFolder(
      scratch(for: context.checkout, usesStudentCode: usesStudentCode),
      configuration: isOptimized ? .release : .debug, selecting: .selected(), of: .find())
    let build = try PackageBuild(
      of: context.checkout.root, in: folder, environment: environment(for: selection, in: context.checkout))
    return try FolderLock.withLock(folder.root, on: terminal) {
      let stamp = usesStudentCode ? nil : ProgramStamp(of: target, in: build)
      if stamp?.isCurrent == true { return folder.program(target) }
      terminal.printStatus("Building \(target) …")
      let product = ["--product", target]
      // A server spends much of its time in runtime calls, which are slower through a shared library.
      let errors =
        try isOptimized ? build.runLinkingStatically(product, on: terminal) : build.run(product, on: terminal)
      try errors?.requireEvidence(against: selection?.own ?? [], in: context.checkout)
      if let errors { try terminal.printLine(errors.summary) } else { try stamp?.record() }
      return errors == nil ? folder.program(target) : nil
    }
  }

  /// The build folder. Optimized programs use other compiler flags than everything else, so they have their own. The
  /// others share the simulator with the suites, or else `Course` with `lab`. A read-only checkout builds in the user's
  /// cache folder.
  private func scratch(for checkout: Checkout, usesStudentCode: Bool) throws -> URL {
    let shared = needsLessons ? BuildFolder.lessons : ".build"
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
