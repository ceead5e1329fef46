import Console
import Foundation
import LessonPlaygrounds

/// `lab demo N --script FILE`: runs the commands of a scenario on lesson N's servers and prints the events.
struct ScriptRunner {
  let path: String
  let lesson: Int

  private static let clusterSizes = 1...9

  /// Returns whether every command could be executed and no rule was violated.
  func run(on terminal: Terminal) throws -> Bool {
    var scenario = try read()
    scenario.lesson = lesson
    let run = try scenario.run()
    guard !run.blocks.isEmpty else {
      throw CommandError.failed(
        "\(path) has no commands; write them in a fenced code block, one per line, as in \"> start all\"")
    }
    try terminal.printLine(run.blocks.map { $0.joined(separator: "\n") }.joined(separator: "\n\n"))
    return run.succeeded
  }

  private func read() throws -> NarratedScenario {
    guard let data = FileManager.default.contents(atPath: path) else {
      throw CommandError.failed("cannot read the file \(path)")
    }
    guard let text = String(data: data, encoding: .utf8), !data.contains(0) else {
      throw CommandError.failed("\(path) is not UTF-8 text")
    }
    guard let scenario = NarratedScenario(text) else {
      throw CommandError.failed("\(path) needs a line such as \"Lesson \(lesson), 3 servers, seed 1.\"")
    }
    guard Self.clusterSizes.contains(scenario.servers) else {
      throw CommandError.failed("\(path) asks for \(scenario.servers) servers; a script supports 1 to 9")
    }
    return scenario
  }
}
