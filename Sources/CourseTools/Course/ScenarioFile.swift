import Console
import Foundation

/// A story, which is a narrated scenario in `Notes/stories`, and the recording of its run on the reference solution.
///
/// The recordings are committed, so that pages can show a story without compiling any lesson. `StoryTests` checks
/// that they are up to date.
package struct ScenarioFile: Encodable {
  package static let folder = "Notes/stories"
  /// The stories of the website's front page and tour.
  package static let tourFolder = "\(folder)/tour"
  /// The stories that run on `ClassroomServer`.
  package static let classroomFolder = "\(folder)/classroom-server"
  package static let recordingFolder = "\(folder)/recordings"
  package static let codeFolder = "\(folder)/code"
  /// The command that regenerates the files in `codeFolder`, together with the recordings.
  package static let codeCommand =
    "RAFTLABS_TELL=1 RAFTLABS_VARIANT=scenario-code swift test --scratch-path .build/scenario-code"
  /// The output of the demo on the reference solution.
  package static let demoTranscript = "\(folder)/demo-run.txt"

  /// The path relative to the checkout.
  package let path: String
  package let text: String
  /// The lesson whose servers the story runs on.
  package let lesson: Int
  /// The lesson that the story is about. The settings line names a later one as in "lesson 4 solves".
  package let topic: Int
  /// Nil if the story has not been recorded, or if its commands or settings have changed since.
  package var recording: String?

  /// Reads a story. Returns nil if the file lacks the title or the line with the settings.
  package init?(at path: String, in checkout: Checkout) throws {
    let text = String(try checkout.text(of: path).trimmingPrefix("\u{FEFF}")).replacing("\r", with: "\n")
    guard text.hasPrefix("# "), let match = text.firstMatch(of: /Lesson (\d+), \d+ servers?, seed \d+(.*)/),
      let lesson = Int(match.1)
    else { return nil }
    self.path = path
    self.text = text
    self.lesson = lesson
    topic = match.2.firstMatch(of: /lesson (\d+) solves/).flatMap { Int($0.1) } ?? lesson
    let file = Self.recordingPath(of: path)
    let recorded = checkout.exists(file) ? try checkout.text(of: file) : ""
    let blocks = text.lines.split(omittingEmptySubsequences: false) { $0.hasPrefix("```") }
    let code = blocks.indices.filter { !$0.isMultiple(of: 2) }.flatMap { blocks[$0] }
    let isCurrent = recorded.hasPrefix(Self.heading(for: text)) && Self.commands(code) == Self.commands(recorded.lines)
    recording = isCurrent ? recorded : nil
  }

  /// Reads the lessons' stories, the tour's or the classroom server's, in teaching order. Those that their lesson does
  /// not list follow its others, by name. `skip` receives a message about any other Markdown file.
  package static func all(
    in folder: String = folder, of checkout: Checkout, skip: (String) -> Void = { _ in }
  ) throws -> [ScenarioFile] {
    try checkout.files(in: folder, endingIn: ".md").map { "\(folder)/\($0)" }
      .filter { path in [tourFolder, classroomFolder].allSatisfy { $0 == folder || !path.hasPrefix($0 + "/") } }
      .compactMap { path in
        if let story = try ScenarioFile(at: path, in: checkout) { return story }
        skip("Skipping \(path): a scenario needs a \"# \" title and a line such as \"Lesson 1, 3 servers, seed 1.\"")
        return nil
      }
      .sorted { $0.sortKey < $1.sortKey }
  }

  /// Reads the stories that can be shown with their code: the classroom server's and the lessons'.
  package static func allWithCode(of checkout: Checkout) throws -> [ScenarioFile] {
    try all(in: classroomFolder, of: checkout) + all(of: checkout)
  }

  /// Whether the story at a path runs on `ClassroomServer`.
  package static func isClassroom(_ path: String) -> Bool { path.hasPrefix(classroomFolder + "/") }

  private var sortKey: (topic: Int, position: Int, name: Substring) {
    let name = path.dropFirst(Self.folder.count + 1).dropLast(".md".count)
    let position = Lesson.all.first { $0.number == topic }?.scenarioOrder.firstIndex(of: String(name))
    return (topic, position ?? .max, name)
  }

  /// The text without the comments that direct the viewer, such as `<!-- setup -->`.
  package var readableText: String { text.replacing(/(?ms)^ *<!--.*?-->\n*/, with: "") }

  package static func recordingPath(of path: String) -> String {
    "\(recordingFolder)\(path.dropFirst(folder.count).dropLast(".md".count)).txt"
  }

  /// The file with the `ExecutedCode` of a story's recording.
  package static func codePath(of path: String) -> String {
    "\(codeFolder)\(path.dropFirst(folder.count).dropLast(".md".count)).json"
  }

  /// Reads the code that the recording executed. Nil if there is none, or if the checkout's code has changed since.
  package func code(in checkout: Checkout, _ sources: TokenizedFiles) -> CodeListing? {
    guard let recording, let json = try? Data(contentsOf: checkout.url(Self.codePath(of: path))),
      let code = try? JSONDecoder().decode(ExecutedCode.self, from: json)
    else { return nil }
    return CodeListing(code, of: recording, in: sources)
  }

  /// The first lines of a story's recording.
  package static func heading(for text: String) -> String {
    let settings = text.firstMatch(of: /Lesson \d+, \d+ servers?, seed \d+/)?.0 ?? ""
    return "# Generated by `RAFTLABS_TELL=1 swift test --filter StoryTests`.\n# \(settings)\n"
  }

  private static func commands(_ lines: [Substring]) -> [String] {
    lines.filter { $0.hasPrefix(">") }.map { $0.dropFirst().trimmed }
  }
}
