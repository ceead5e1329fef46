import Console
import Course

/// A challenge's scenario, from a Markdown file with a list of settings and fixed sections.
struct ChallengeFile {
  enum Difficulty: Comparable, CaseIterable {
    case easy, medium, hard
  }

  private static let headings = ["Flaw", "Start", "Goal", "Hint 1", "Hint 2", "Solution", "Explanation"]

  private(set) var challenge: Playgrounds.Challenge
  let difficulty: Difficulty

  /// Returns whether a file is named like a challenge. Other Markdown files in the folder are ordinary notes.
  static func isScenario(_ path: String) -> Bool {
    path.hasSuffix(".md") && Lesson.all.contains { $0.isChallengeFile(path) }
  }

  /// Reads the checkout's challenges, easiest first.
  static func all(in checkout: Checkout, markdown: Markdown) throws -> [ChallengeFile] {
    try checkout.files(below: Lesson.challengeFolder).filter(isScenario)
      .map { try ChallengeFile(path: $0, text: checkout.text(of: $0), markdown: markdown) }
      .sorted { ($0.difficulty, $0.challenge.name) < ($1.difficulty, $1.challenge.name) }
  }

  init(path: String, text: String, markdown: Markdown) throws {
    let note = Note(path: path, text: String(text.trimmingPrefix("\u{FEFF}")).replacing("\r", with: "\n"))
    func required<Value>(_ value: Value?, _ what: String) throws -> Value {
      guard let value else { throw CommandError.failed("\(path): a challenge needs \(what)") }
      return value
    }
    func field(_ name: String) throws -> String {
      let line = note.introduction.lines.first { $0.hasPrefix("- \(name):") }
      return try required(line, "a line that begins with \"- \(name):\"").trimmingPrefix("- \(name):").trimmed
    }

    let settings = try required(
      note.introduction.firstMatch(of: /Lesson (\d+), ([1-9]) servers, seed (\d+)/),
      "a line such as \"Lesson 1, 3 servers, seed 1.\"")
    let lesson = try required(
      Lesson.all.first { $0.number == Int(settings.1) && $0.isChallengeFile(path) },
      "a file name that begins with its lesson's number")
    challenge = Playgrounds.Challenge(name: note.name, title: note.title, lesson: lesson.number)
    challenge.count = Int(settings.2) ?? 0
    challenge.seed = String(settings.3)
    challenge.controls = try field("Controls").split(separator: ",").map(\.trimmed)
    let level = try field("Difficulty")
    let ruleName = try field("Rule")
    let code = try field("Code")
    difficulty = try required(Difficulty.allCases.first { "\($0)" == level }, "the difficulty easy, medium or hard")

    for heading in Self.headings {
      let lines = try required(note.parts.first { $0.title == heading }, "a section \"## \(heading)\"").text.lines
      let commands = lines.filter { $0.hasPrefix(">") }.map { $0.dropFirst().trimmed }
      let prose = lines.filter { !$0.hasPrefix(">") && !$0.hasPrefix("```") }.joined(separator: "\n")
      challenge.sections[heading] = markdown.at(path).markup(of: prose).text
      if heading == "Start" { challenge.setup = commands }
      if heading == "Solution" { challenge.solution = commands }
    }
    _ = try required(challenge.setup.first, "commands in \"## Start\"")
    _ = try required(challenge.solution.first, "commands in \"## Solution\"")

    let rule = try required(Rule.all.first { $0.property.name == ruleName }, "a known rule, not \"\(ruleName)\"")
    let hole = code.wholeMatch(of: /hole (\d+)\.\d+/).map { "lesson-\($0.1).html#\(code.anchor)" }
    let address = try required(hole ?? markdown.references.types[code], "a hole or a type as its code, not \"\(code)\"")
    let links: Markup = """
      <p>See the rule “<a href="\(rule.address)">\(ruleName)</a>” and <a href="\(address)">its code</a>, which can
      reveal part of a lab’s solution.</p>
      """
    challenge.sections["Explanation"]? += links.text
  }
}
