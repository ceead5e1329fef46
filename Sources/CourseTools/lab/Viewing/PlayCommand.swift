import Console
import Course
import Foundation

/// `lab play`: makes a page in which the servers of a lesson run, or those of all lessons, for a person to play with.
struct PlayCommand: Command {
  static let name = "play"
  static let example = "play 1"
  static let purpose = "your servers in a page: crash them, lose their messages"

  /// Nil: all lessons, in one page.
  let lesson: Lesson?
  var servers = 5
  var seed: UInt64 = 1
  var source = CodeSource.labs
  /// Where the page goes, if it is not its usual place.
  var output: URL?

  private static let path = ".build/lab/play.html"

  func run(in context: Context) throws -> Bool {
    guard lesson != nil || !Lesson.all.contains(where: context.checkout.withholds) else {
      throw CommandError.usage("play needs the number of a lesson, as in `swift run lab play 1`")
    }
    let lessons = lesson.map { [$0] } ?? Lesson.all
    for lesson in lessons { try context.require(lesson, from: source) }
    var scenes = Scenes(count: servers, seed: "\(seed)", stories: try stories(in: context.checkout))
    for lesson in lessons {
      context.terminal.note("Building lesson \(lesson.number) for a browser …")
      let module = try ServersModule(of: lesson, from: source, in: context.checkout)
      let (bytes, problems) = try module.build(on: context.terminal)
      guard let bytes else {
        try context.terminal.say(problems.screenful + "\n\n" + Self.restriction)
        return false
      }
      scenes.lessons.append(
        Scenes.Servers(number: lesson.number, title: lesson.title.lowercased(), module: bytes.base64EncodedString()))
    }
    let title = "Raft, \(subject): \(source.isOwn ? "your" : "the course’s") servers"
    let place = output ?? context.checkout.url(Self.path)
    try ViewerPage(title: title, content: .servers(scenes.json())).write(to: place, in: context.checkout)
    try context.terminal.say("Open it in a browser: \(output?.path ?? Self.path)")
    return true
  }

  private var subject: String { lesson.map { "lesson \($0.number)" } ?? "all lessons" }

  /// The stories that the servers can play: `Notes/stories`.
  private func stories(in checkout: Checkout) throws -> [String] {
    try checkout.files(below: "Notes/stories").filter { $0.hasSuffix(".md") }.sorted().map { try checkout.text(of: $0) }
  }

  /// What can be played in the page.
  private struct Scenes: Encodable {
    struct Servers: Encodable {
      let number: Int
      let title: String
      /// The servers, in base 64.
      let module: String
    }

    let count: Int
    let seed: String
    let stories: [String]
    var lessons: [Servers] = []
  }

  private static let restriction = """
    A page takes Embedded Swift: no `any`, no `as?`, no key paths, no Foundation, and `throws` with a type. Take
    closures, and generics.
    """
}

extension PlayCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(
      words, of: Self.name, flags: ["--reference", "--mine"], values: ["--servers", "--seed", "--output"])
    lesson = arguments.operands.isEmpty ? nil : try arguments.lesson(for: Self.name)
    try arguments.refuseOperands(after: 1)
    guard lesson != nil || !arguments.has("--mine") else {
      throw CommandError.usage("--mine plays the servers of one lesson; name it, as in `swift run lab play 1 --mine`")
    }
    source = lesson == nil ? .reference : try arguments.source()
    servers = try arguments.number("--servers", atLeast: 1, atMost: 9) ?? servers
    seed = try arguments.number("--seed", atLeast: 0) ?? seed
    output = arguments.text("--output").map { URL(fileURLWithPath: $0) }
  }

  static let help = """
    swift run lab play [N] [--mine | --reference] [--servers K] [--seed S] [--output FILE]

    Makes a page in which your servers of lesson N run. Open it in any browser; it needs no network. The next event
    happens when you ask for it. You can also deliver, lose or repeat any message, make a timer run out, crash a server
    or cut it off, go back, and try another way from there. After every event all rules are checked. The link in the
    address bar is the run: keep it, or send it with the file.

    The page also tells the stories of `Notes/stories`, such as the paper's Figure 8, with these servers.

      --mine           builds your own files of the earlier lessons, too, in place of their solutions
      --reference      takes the solution in Sources/ instead; without N the page has those of all lessons
      --servers K      how many servers there are, 1 to 9; 5 unless you say otherwise
      --seed S         what decides chance
      --output FILE    another place for the page

    Examples:
      swift run lab play 1
      swift run lab play 5 --reference --servers 3
    """
}
