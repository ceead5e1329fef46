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
    guard lesson != nil || !Lesson.all.contains(where: context.checkout.withholds) else {
      throw CommandError.usage("play needs a lesson number, as in `swift run lab play 1`")
    }
    let lessons = lesson.map { [$0] } ?? Lesson.all
    for lesson in lessons { try context.require(lesson, from: source) }
    var scenes = Scenes(count: servers, seed: "\(seed)", stories: try Self.stories(in: context))
    for lesson in lessons {
      context.terminal.note("Building lesson \(lesson.number) for the browser …")
      let module = try ServersModule(of: lesson, from: source, in: context.checkout)
      let (bytes, problems) = try module.build(on: context.terminal)
      guard let bytes else {
        try context.terminal.say(problems.screenful + "\n\n" + Self.restriction)
        return false
      }
      scenes.lessons.append(
        Scenes.Servers(number: lesson.number, title: lesson.title.lowercased(), module: bytes.base64EncodedString()))
    }
    let title = "Raft, \(subject): \(source.isOwn ? "your" : "reference") servers"
    let place = output ?? context.checkout.url(Self.path)
    try ViewerPage(title: title, content: .servers(scenes.json())).write(to: place, in: context.checkout)
    try context.terminal.say("Open this page in a browser: \(output?.path ?? Self.path)")
    return true
  }

  private var subject: String { lesson.map { "lesson \($0.number)" } ?? "all lessons" }

  /// The annotated runs in `Notes/stories` that the page can play. Any other file there is skipped with a note.
  static func stories(in context: Context) throws -> [String] {
    try context.checkout.files(below: "Notes/stories").filter { $0.hasSuffix(".md") }.sorted().compactMap { path in
      let text = try context.checkout.text(of: path)
      if text.hasPrefix("# "), text.contains(/Lesson \d+, \d+ servers?, seed \d+/) { return text }
      context.terminal.note(
        "Skipping \(path): a story needs a \"# \" title and a line such as \"Lesson 1, 3 servers, seed 1.\"")
      return nil
    }
  }

  /// The data that is embedded in the page.
  private struct Scenes: Encodable {
    struct Servers: Encodable {
      let number: Int
      let title: String
      /// The WebAssembly module, in Base64.
      let module: String
    }

    let count: Int
    let seed: String
    let stories: [String]
    var lessons: [Servers] = []
  }

  private static let restriction = """
    The browser build uses Embedded Swift, which does not support `any`, `as?`, key paths, Foundation or untyped
    `throws`. Use generics, closures and typed throws instead.
    """
}

extension PlayCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(
      words, of: Self.name, flags: ["--reference", "--mine"], values: ["--servers", "--seed", "--output"])
    lesson = arguments.operands.isEmpty ? nil : try arguments.lesson(for: Self.name)
    try arguments.refuseOperands(after: 1)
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

    Generates a web page that runs your servers for lesson N. The page works offline. You can step through events,
    deliver, drop or duplicate any message, expire a timer, crash or partition a server, and rewind to try something
    else. The page checks Raft's invariants after every event. Its URL encodes the run, so you can bookmark the run or
    share it along with the file.

    The page can also play the stories in `Notes/stories`, such as Figure 8 of the Raft paper, with your servers.

      --mine           use your own code for the earlier lessons too, instead of the reference solutions
      --reference      use the reference solution in Sources/; without N, the page includes all lessons
      --servers K      the number of servers, from 1 to 9 (default: 5)
      --seed S         the random seed (default: 1)
      --output FILE    where to write the page (default: .build/lab/play.html)

    Examples:
      swift run lab play 1
      swift run lab play 5 --reference --servers 3
    """
}
