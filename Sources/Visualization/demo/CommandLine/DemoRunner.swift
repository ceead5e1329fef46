import Checkers
import Console
import Foundation
import ServerTable
import Simulator
import Synchronization
import TerminalPlayer

/// One performance of a show, and the verdict at its end.
struct DemoRunner {
  private let options: Options
  private let terminal: Terminal
  /// Records the run, if that is asked for.
  private let trace: Trace?
  private let recording: RecordingFile?

  init(_ options: Options, on terminal: Terminal) throws {
    self.options = options
    self.terminal = terminal
    let servers = DemoServers(servers: options.servers).everyone.count
    let recording = try options.recording.map { try RecordingFile(at: $0) }
    trace = recording.map { Trace(Recording(servers: servers, write: $0.write), servers: servers) }
    self.recording = recording
  }

  /// Plays the show, and returns whether all was well.
  func play(as manner: Manner) throws -> Bool {
    let isGood = try playToTheEnd(as: manner)
    try recording?.expectComplete()
    return isGood
  }

  private func playToTheEnd(as manner: Manner) throws -> Bool {
    do {
      let show = try show(as: manner)
      switch manner {
      case .lines: return try playLines(of: show)
      case .documents: return try playDocuments(of: show)
      case .pictures(let hasColours): return try playPictures(of: show, hasColours: hasColours)
      }
    } catch let violation as Violation {
      try report(violation)
      return false
    }
  }

  /// The story, or a tour of a lesson, which ends with the user's turn if there is a keyboard.
  private func show(as manner: Manner) throws -> Demo {
    guard let lesson = options.lesson else {
      return try Demo(options.story, servers: options.servers, seed: options.seed, trace: trace)
    }
    let scenes = try Scene.tour(of: lesson) + (manner.hasKeyboard ? [.free] : [])
    return try Demo(scenes, of: lesson, servers: options.servers, seed: options.seed, trace: trace)
  }

  private func playLines(of show: Demo) throws -> Bool {
    let clients = show.stage.cluster.clients.count
    let users = clients > 0 ? ", \(counted(clients, "client"))" : ""
    let cluster = "\(options.servers) servers\(users), seed \(options.seed)"
    try terminal.say("Raft: \(cluster). Times are in milliseconds of simulated time.")
    var player = PlainPlayer(show)
    try player.play(at: options.speed, on: terminal)
    return try conclude(player.show)
  }

  private func playDocuments(of show: Demo) throws -> Bool {
    var player = PlainPlayer(show, asDocuments: true)
    try player.play(at: options.speed, on: terminal)
    let cluster = player.show.stage.cluster
    let verdict = Verdict(on: cluster)
    try terminal.say(
      NoteDocument(
        kind: "verdict", milliseconds: cluster.now.milliseconds, text: verdict.text, isGood: verdict.isGood
      ).jsonLine())
    return verdict.isGood
  }

  private func playPictures(of show: Demo, hasColours: Bool) throws -> Bool {
    var player = Player(show, at: Pace(speed: options.speed ?? .usual), hasColours: hasColours)
    switch try player.play() {
    case .closed: throw CommandError.environment("the terminal is closed")
    case .signal(let number):
      Signals.terminate(number)
      return false
    case .over:
      // The screen of the show is gone. Its last picture stays above the verdict.
      let frame = Frame(of: player.show, at: player.pace).lines.dropLast(2)
      try terminal.write(frame.map { (hasColours ? $0.colouredText : $0.text) + "\n" }.joined())
      return try conclude(player.show)
    }
  }

  /// Prints the numbers and the verdict.
  private func conclude(_ show: Demo) throws -> Bool {
    let cluster = show.stage.cluster
    let verdict = Verdict(on: cluster)
    let end = show.isOver ? "The end, at" : "Ended in scene \(show.place + 1) of \(show.scenes.count), at"
    let lines = [
      "\(end) \(cluster.now) ms: \(counted(cluster.coverage.events, "event")), each checked against all invariants.",
      Tally(of: cluster).words.joined(separator: ". ") + ".",
    ]
    try terminal.say(([""] + lines.map { $0.wrapped() } + [verdict.text]).joined(separator: "\n"))
    return verdict.isGood
  }

  /// Prints which invariant is broken, and how to play the run again.
  func report(_ violation: Violation) throws {
    trace?.recording?.fail(with: violation)
    guard options.format == .text else {
      let text = "\(violation.property.name) (\(violation.property.section)) is broken: \(violation.explanation)"
      return try terminal.say(NoteDocument(kind: "verdict", milliseconds: 0, text: text, isGood: false).jsonLine())
    }
    try terminal.say(
      """

      \(violation.property.name) (\(violation.property.section)) is broken.
      \(violation.property.meaning.wrapped(to: terminal.reportColumns))
      \(violation.property.classification.wrapped(to: terminal.reportColumns))

      \(violation.explanation.wrapped(to: terminal.reportColumns))

      Replay the run: \(options.command)
      """)
  }
}

/// The file with the recording of a run, for a page.
private final class RecordingFile: Sendable {
  private let path: String
  private let file: FileHandle
  private let isComplete = Mutex(true)

  init(at path: String) throws {
    guard FileManager.default.createFile(atPath: path, contents: nil), let file = FileHandle(forWritingAtPath: path)
    else { throw CommandError.environment("the run cannot be recorded in \(path): it cannot be written") }
    (self.path, self.file) = (path, file)
  }

  /// Writes a line. The run goes on if that fails, for example because the disk is full.
  func write(_ line: [UInt8]) {
    do { try file.write(contentsOf: Data(line)) } catch { isComplete.withLock { $0 = false } }
  }

  /// Throws if a part of the recording is missing.
  func expectComplete() throws {
    guard isComplete.withLock(\.self) else {
      throw CommandError.environment("the recording in \(path) is incomplete: a part could not be written")
    }
  }
}
