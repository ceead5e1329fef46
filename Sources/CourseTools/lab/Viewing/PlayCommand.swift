import Console
import Course
import Foundation

/// `lab play`: generates an interactive web page that runs the servers of one lesson, or of all lessons.
struct PlayCommand: Command {
  static let name = "play"
  static let example = "play 1"
  static let purpose = "run your servers in a browser and inject faults"

  /// Nil to include all lessons in one page.
  let lesson: Lesson?
  var servers = 5
  var seed: UInt64 = 1
  var source = CodeSource.labs
  /// The page's path; nil for the default.
  var output: URL?

  private static let path = ".build/lab/play.html"

  func run(in context: Context) throws -> Bool {
    guard lesson != nil || !Lesson.required.contains(where: context.checkout.withholdsSolution) else {
      throw CommandError.usage("play needs a lesson number, as in `swift run lab play 1`")
    }
    let lessons =
      lesson.map { [$0] } ?? Lesson.all.filter { !$0.isOptional || context.checkout.exists($0.sourceFolder) }
    for lesson in lessons { try context.require(lesson, from: source) }
    let scenarios = try ScenarioFile.all(of: context.checkout) { context.terminal.printStatus($0) }
    var page = Playgrounds(
      .playground, stories: scenarios.filter { lessons.map(\.number).contains($0.lesson) }, lessons: lessons)
    page.count = servers
    page.seed = "\(seed)"
    context.terminal.printStatus("Building \(subject) for the browser …")
    switch try build(lessons, in: context) {
    case .built(let module):
      page.add(module, for: lessons)
      let path = try write(page, showing: source.isOwn ? "your servers" : "reference servers", in: context.checkout)
      try context.terminal.printLine(PageOpener.current.announcement(of: path))
      return true
    case .failed(let errors):
      try context.terminal.printLine(errors.screenful + "\n\n" + Self.restriction)
      return false
    case .unsupported(let reason):
      let path = try write(page, showing: "recorded scenarios", in: context.checkout)
      throw CommandError.environment("\(reason)\nUntil then, \(path) shows recordings of the reference solution.")
    }
  }

  /// Builds the servers on the student's earlier labs, or on the reference solutions if those labs do not compile.
  private func build(_ lessons: [Lesson], in context: Context) throws -> ServersModule.Outcome {
    let checkout = context.checkout
    func build(_ selection: LessonSelection?) throws -> ServersModule.Outcome {
      try selection?.announce(in: context)
      let own = selection?.own ?? []
      let outcome = try ServersModule(of: lessons, own: own, in: checkout).build(on: context.terminal)
      // All modules become one object file, so the linker cannot tell which of them calls an unavailable function.
      if case .failed(let output) = outcome, !output.hasSymbolErrors {
        try output.requireEvidence(against: own.isEmpty ? lessons.withPrerequisites : own, in: checkout)
      }
      return outcome
    }
    guard let lesson else { return try build(nil) }
    let selection = try LessonSelection(onWrittenLabs: lesson, from: source, in: checkout)
    let outcome = try build(selection)
    guard case .failed(let errors) = outcome, let fallback = selection.fallback(after: errors, source, in: context)
    else { return outcome }
    return try build(fallback)
  }

  /// Writes the page and returns its path for display.
  private func write(_ page: Playgrounds, showing code: String, in checkout: Checkout) throws -> String {
    try ViewerPage(title: "Raft, \(subject): \(code)", content: page.content)
      .write(to: output ?? checkout.url(Self.path), in: checkout)
    return output?.path ?? Self.path
  }

  private var subject: String { lesson.map { "lesson \($0.number)" } ?? "all lessons" }

  private static let restriction = """
    The browser build uses Embedded Swift, which does not support `any`, `as?`, key paths, Foundation or untyped
    `throws`. Use generics, closures and typed throws instead.
    """
}

extension PlayCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(
      rawArguments, of: Self.name, flags: ["--reference", "--mine"], values: ["--servers", "--seed", "--output"])
    lesson = arguments.operands.isEmpty ? nil : try arguments.lesson(for: Self.name)
    try arguments.rejectOperands(after: 1)
    guard lesson != nil || !arguments.has("--mine") else {
      throw CommandError.usage("--mine requires a lesson number, as in `swift run lab play 1 --mine`")
    }
    source = lesson == nil ? .reference : try arguments.source()
    servers = try arguments.number("--servers", atLeast: 1, atMost: 9) ?? servers
    seed = try arguments.number("--seed", atLeast: 0) ?? seed
    output = arguments.text("--output").map { URL(fileURLWithPath: $0) }
  }

  static let help = """
    swift run lab play [N] [--mine | --reference] [--servers K] [--seed S] [--output FILE]

    Generates a web page that animates your servers for lesson N. The page works offline. Click a server to crash it,
    isolate it or send it a command, and click a message to drop or duplicate it. You can rewind and try something
    else. The page checks Raft's invariants after every event. Its URL encodes the run, so you can bookmark the run or
    share it along with the file.

    The page can also play the stories in `Notes/stories`, such as Figure 8 of the Raft paper, with your servers. If the
    toolchain cannot build WebAssembly, the page contains only their recordings.

      --mine           use your own code for all earlier lessons, and not just for those that you have written
      --reference      use the reference solution in Sources/; without N, the page includes all lessons
      --servers K      the number of servers, from 1 to 9 (default: 5)
      --seed S         the random seed (default: 1)
      --output FILE    where to write the page (default: .build/lab/play.html)

    Examples:
      swift run lab play 1
      swift run lab play 5 --reference --servers 3
    """
}
