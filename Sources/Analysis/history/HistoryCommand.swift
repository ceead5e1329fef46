import Console
import Course
import Foundation

/// `lab history`: checks one file after another, and writes a line about each.
struct HistoryCommand {
  private let options: Options
  private let files: [String]
  private let terminal: Terminal
  private var tally = Tally()
  private var verdicts = JSONReport()

  /// Runs a command line. Exit code 0 stands for: all histories are linearizable.
  static func run(_ words: [String], on terminal: Terminal) throws -> ExitCode {
    let options = try Options(parsing: words)
    var command = HistoryCommand(options: options, files: try Files.named(by: options.paths), terminal: terminal)
    return try command.run()
  }

  private init(options: Options, files: [String], terminal: Terminal) {
    self.options = options
    self.files = files
    self.terminal = terminal
  }

  private mutating func run() throws -> ExitCode {
    for place in files.indices { try judge(place) }
    if options.format == .json { try terminal.say(verdicts.json()) }
    if files.count > 1 { try say(Report.summary(of: tally)) }
    return tally.exitCode
  }

  /// Checks a file. One that cannot be read is a problem, and the others are checked anyway.
  private mutating func judge(_ place: Int) throws {
    let file = files[place]
    let history: RecordedHistory
    do throws(CommandError) {
      history = try Files.history(in: file)
    } catch {
      return add(error)
    }
    let judgement = HistoryResult(history, options)
    tally.add(judgement)
    verdicts.add(judgement, on: file)
    try say(Report.line(about: file, judgement, width: files.map(\.count).max() ?? 0))
    for note in judgement.notes { try say("  note: \(note)") }
    if let violation = judgement.violation { try show(violation, of: place) }
  }

  private mutating func show(_ violation: HistoryResult.Violation, of place: Int) throws {
    try say("  \(violation.sentence)")
    if options.timeline || files.count == 1 { try say("\n\(violation.timeline)\n") }
    guard let folder = options.page else { return }
    let title = URL(fileURLWithPath: files[place]).lastPathComponent
    let page = ViewerPage(title: title, content: .run(try violation.recording.text()))
    let html = try page.html(in: Context.current(terminal).checkout)
    let path: String
    do throws(CommandError) {
      path = try Files.write(html, named: Report.pageNames(for: files)[place], in: folder)
    } catch {
      return add(error)
    }
    try say("  \(path)")
  }

  private mutating func add(_ problem: CommandError) {
    tally.problems += 1
    verdicts.problems.append(problem.message)
    terminal.note("\(CommandName.history.prefix): \(problem.message)")
  }

  /// Prints a line for a person.
  private func say(_ line: String) throws {
    if options.format == .text { try terminal.say(line) }
  }
}
