import Console
import Course
import Foundation

/// `lab history`: checks each file and prints its verdict.
struct HistoryCommand {
  private let options: Options
  private let files: [String]
  private let terminal: Terminal
  private var tally = Tally()
  private var jsonReport = JSONReport()

  /// Runs a command line. The exit code is 0 if all histories are linearizable.
  static func run(_ arguments: [String], on terminal: Terminal) throws -> ExitCode {
    let options = try Options(parsing: arguments)
    var command = HistoryCommand(options: options, files: try Files.named(by: options.paths), terminal: terminal)
    return try command.run()
  }

  private init(options: Options, files: [String], terminal: Terminal) {
    self.options = options
    self.files = files
    self.terminal = terminal
  }

  private mutating func run() throws -> ExitCode {
    for index in files.indices { try check(index) }
    if options.format == .json { try terminal.printLine(jsonReport.json()) }
    if files.count > 1 { try printText(Report.summary(of: tally)) }
    return tally.exitCode
  }

  /// Checks a file. An unreadable file is reported as an error, and the remaining files are still checked.
  private mutating func check(_ index: Int) throws {
    let file = files[index]
    let history: RecordedHistory
    do throws(CommandError) {
      history = try Files.history(in: file)
    } catch {
      return add(error)
    }
    let result = HistoryResult(history, options)
    tally.add(result)
    jsonReport.add(result, on: file)
    try printText(Report.line(about: file, result, width: files.map(\.count).max() ?? 0))
    for note in result.notes { try printText("  note: \(note)") }
    if let violation = result.violation { try show(violation, of: index) }
  }

  private mutating func show(_ violation: HistoryResult.Violation, of index: Int) throws {
    try printText("  \(violation.explanation)")
    if options.timeline || files.count == 1 { try printText("\n\(violation.timeline)\n") }
    guard let folder = options.pageDirectory else { return }
    let title = URL(fileURLWithPath: files[index]).lastPathComponent
    let page = ViewerPage(title: title, content: .run(try violation.recording.text()))
    let html = try page.html(in: Context.current(terminal).checkout)
    let path: String
    do throws(CommandError) {
      path = try Files.write(html, named: Report.pageNames(for: files)[index], in: folder)
    } catch {
      return add(error)
    }
    try printText("  \(path)")
  }

  private mutating func add(_ problem: CommandError) {
    tally.problems += 1
    jsonReport.problems.append(problem.message)
    terminal.printStatus("\(CommandName.history.prefix): \(problem.message)")
  }

  /// Prints a line, unless the output format is JSON.
  private func printText(_ line: String) throws {
    if options.format == .text { try terminal.printLine(line) }
  }
}
