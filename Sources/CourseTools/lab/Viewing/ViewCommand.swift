import Console
import Course
import Foundation

/// `lab view`: generates a web page from a recorded run.
struct ViewCommand: Command {
  static let name = "view"
  static let example = "view FILE"
  static let purpose = "view a recorded run in a browser"

  let recording: String
  /// The page's path; nil for the default.
  var output: URL?

  /// The first line of a recording.
  private struct Header: Decodable {
    let format: Int
  }

  func run(in context: Context) throws -> Bool {
    let file = URL(fileURLWithPath: recording)
    guard let page = RunPage(title: file.lastPathComponent, recordedIn: file) else {
      throw CommandError.usage(
        "\(recording) is not a recording; create one with `swift run lab demo --plain --record FILE`")
    }
    let header = try? JSONDecoder().decode(Header.self, from: Data(page.lines.prefix { $0 != "\n" }.utf8))
    if let format = header?.format, format > 1 {
      throw CommandError.environment(
        "\(recording) is from a newer version of RaftLabs (recording format \(format)). Update the course to use it")
    }
    try page.write(to: output, in: context.checkout)
    try context.terminal.printLine(PageOpener.current.announcement(of: output?.path ?? RunPage.path))
    return true
  }
}

extension ViewCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name, values: ["--output"])
    guard let file = arguments.operands.first else {
      throw CommandError.usage("view needs a recording, as in `swift run lab view run.jsonl`")
    }
    try arguments.rejectOperands(after: 1)
    recording = file
    output = arguments.text("--output").map { URL(fileURLWithPath: $0) }
  }

  static let help = """
    swift run lab view FILE [--output PAGE]

    Generates a web page from a recorded run, such as one from `lab demo --record FILE`. The page works offline.
    `Notes/reference/pages.md` describes the page, and `Notes/development/recording-format.md` the format.

      --output PAGE    where to write the page (default: .build/lab/run.html)

    Examples:
      swift run lab demo --plain --record run.jsonl
      swift run lab view run.jsonl
    """
}
