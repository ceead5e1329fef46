import Console
import Course
import Foundation

/// `lab view`: makes a page of a run that was recorded.
struct ViewCommand: Command {
  static let name = "view"
  static let example = "view FILE"
  static let purpose = "a run that was recorded, in a browser"

  let recording: String
  /// Where the page goes, if it is not its usual place.
  var output: URL?

  /// The first line of a recording.
  private struct Header: Decodable {
    let format: Int
  }

  func run(in context: Context) throws -> Bool {
    let file = URL(fileURLWithPath: recording)
    guard let page = RunPage(title: file.lastPathComponent, recordedIn: file) else {
      throw CommandError.usage("\(recording) is no recording; `swift run lab demo --plain --record FILE` records a run")
    }
    let header = try? JSONDecoder().decode(Header.self, from: Data(page.lines.prefix { $0 != "\n" }.utf8))
    if let format = header?.format, format > 1 {
      throw CommandError.environment(
        "\(recording) is from a newer version of RaftLabs (recording format \(format)). Update the course to use it")
    }
    try page.write(to: output, in: context.checkout)
    try context.terminal.say("Open it in a browser: \(output?.path ?? RunPage.path)")
    return true
  }
}

extension ViewCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(words, of: Self.name, values: ["--output"])
    guard let file = arguments.operands.first else {
      throw CommandError.usage("name the recording: `swift run lab view FILE`")
    }
    try arguments.refuseOperands(after: 1)
    recording = file
    output = arguments.text("--output").map { URL(fileURLWithPath: $0) }
  }

  static let help = """
    swift run lab view FILE [--output PAGE]

    Makes a page of a run that was recorded, as `lab demo --record FILE` does. Open it in any browser; it needs no
    network. `Notes/reference/pages.md` says how to read it, and what is in a recording.

      --output PAGE    another place for the page

    Examples:
      swift run lab demo --plain --record run.jsonl
      swift run lab view run.jsonl
    """
}
