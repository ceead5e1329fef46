import Checkers
import Console
import Foundation
import ServerTable
import Simulator
import TerminalPlayer

/// Runs a demo in the requested output format and prints the verdict.
struct DemoRunner {
  private let options: Options
  private let terminal: Terminal
  /// Records the run if `--record` was given.
  private let trace: Trace?
  private let recording: RecordingFile?

  init(_ options: Options, on terminal: Terminal) throws {
    self.options = options
    self.terminal = terminal
    let servers = DemoServers(servers: options.servers).all.count
    let recording = try options.recording.map { try RecordingFile(at: $0) }
    trace = recording.map { Trace(Recording(servers: servers, write: $0.write), servers: servers) }
    self.recording = recording
  }

  /// Runs the demo and returns whether it passed all checks.
  func run(as mode: OutputMode) throws -> Bool {
    let passed = try runToCompletion(as: mode)
    try recording?.requireComplete()
    return passed
  }

  private func runToCompletion(as mode: OutputMode) throws -> Bool {
    do {
      let demo = try makeDemo(as: mode)
      switch mode {
      case .plain: return try runPlain(of: demo)
      case .json: return try runJSON(of: demo)
      case .fullScreen(let hasColours): return try runFullScreen(of: demo, hasColours: hasColours)
      }
    } catch let violation as Violation {
      try report(violation)
      return false
    }
  }

  /// Creates the selected scenario or a lesson's tour. With a keyboard, a tour ends with an interactive scene.
  private func makeDemo(as mode: OutputMode) throws -> Demo {
    guard let lesson = options.lesson else {
      return try Demo(options.scenario, servers: options.servers, seed: options.seed, trace: trace)
    }
    let scenes = try Scene.tour(of: lesson) + (mode.hasKeyboard ? [.interactive] : [])
    return try Demo(scenes, of: lesson, servers: options.servers, seed: options.seed, trace: trace)
  }

  private func runPlain(of demo: Demo) throws -> Bool {
    let clients = demo.demoCluster.cluster.clients.count
    let users = clients > 0 ? ", \(counted(clients, "client"))" : ""
    let cluster = "\(options.servers) servers\(users), seed \(options.seed)"
    try terminal.printLine("Raft: \(cluster). Times are in milliseconds of simulated time.")
    var player = PlainPlayer(demo)
    try player.play(at: options.speed, on: terminal)
    return try printSummary(player.demo)
  }

  private func runJSON(of demo: Demo) throws -> Bool {
    var player = PlainPlayer(demo, asJSON: true)
    try player.play(at: options.speed, on: terminal)
    let cluster = player.demo.demoCluster.cluster
    let verdict = Verdict(on: cluster)
    try terminal.printLine(
      NoteDocument(
        kind: "verdict", milliseconds: cluster.now.milliseconds, text: verdict.text, isGood: verdict.passed
      ).jsonLine())
    return verdict.passed
  }

  private func runFullScreen(of demo: Demo, hasColours: Bool) throws -> Bool {
    var player = Player(demo, at: Pace(speed: options.speed ?? .standard), hasColours: hasColours)
    switch try player.play() {
    case .closed: throw CommandError.environment("the terminal was closed")
    case .signal(let number):
      Signals.terminate(number)
      return false
    case .finished:
      // Leaving the alternate screen erased the demo, so print its last frame above the verdict.
      let frame = Frame(of: player.content, at: player.pace).lines.dropLast(2)
      try terminal.write(frame.map { (hasColours ? $0.colouredText : $0.text) + "\n" }.joined())
      return try printSummary(player.content)
    }
  }

  /// Prints the statistics and the verdict.
  private func printSummary(_ demo: Demo) throws -> Bool {
    let cluster = demo.demoCluster.cluster
    let verdict = Verdict(on: cluster)
    let end = demo.isFinished ? "Finished at" : "Stopped in scene \(demo.sceneIndex + 1) of \(demo.scenes.count) at"
    let lines = [
      "\(end) \(cluster.now) ms after \(counted(cluster.coverage.events, "event")), all checked against the rules.",
      RunStatistics(of: cluster).phrases.joined(separator: ". ") + ".",
    ]
    try terminal.printLine(([""] + lines.map { $0.wrapped() } + [verdict.text]).joined(separator: "\n"))
    return verdict.passed
  }

  /// Prints the violated rule and the command that reproduces the run.
  func report(_ violation: Violation) throws {
    trace?.recording?.fail(with: violation)
    guard options.format == .text else {
      let text = "\(violation.title) is violated: \(violation.explanation)"
      return try terminal.printLine(
        NoteDocument(kind: "verdict", milliseconds: 0, text: text, isGood: false).jsonLine())
    }
    try terminal.printLine(
      """

      \(violation.property.name) (\(violation.property.section)) is violated.
      \(violation.property.meaning.wrapped(to: terminal.reportColumns))
      \(violation.category.explanation.wrapped(to: terminal.reportColumns))

      \(violation.explanation.wrapped(to: terminal.reportColumns))

      To reproduce this run: \(options.command)
      """)
  }
}
