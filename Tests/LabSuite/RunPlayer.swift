import Checkers
import Foundation
import Playground
import ServerTable
import Simulator
import SuiteProtocol
import TerminalPlayer
import Vocabulary

/// Plays back a test run one event at a time. The user can take control after any event and continue the run
/// differently, because a cluster is a value that can be copied.
struct RunPlayer<Server: RaftServer> {
  /// The violation that ends the test's run, if any.
  let violation: Violation?
  private let scenario: Scenario<Server>
  private let run: Run
  private let customCommands: [Ability<Server>]
  /// The number of events in the test's run.
  private let totalEvents: Int
  private var playground: Playground<Server>
  /// Whether the user has taken control.
  private var isManual = false
  /// The last event of the test's run that was shown.
  private var branchPoint: Int
  /// The playback time that the cluster has yet to simulate.
  private var pendingTime = Duration.zero
  /// Whether the user has switched from the full-screen player to typed commands.
  private(set) var isFinished = false

  /// Creates a player that is paused before the last event of a failing run, or after the first event of a passing run.
  init(_ scenario: Scenario<Server>, _ run: Run, customCommands: [Ability<Server>]) {
    self.scenario = scenario
    self.run = run
    self.customCommands = customCommands
    let (cluster, violation) = scenario.record(of: run)
    self.violation = violation
    totalEvents = cluster.coverage.events
    branchPoint = violation == nil ? 1 : max(1, totalEvents - 1)
    playground = Playground(from: scenario.record(of: run, until: branchPoint).cluster, abilities: customCommands)
  }

  var cluster: CheckedCluster<Server> { playground.cluster }

  /// The number of events so far.
  private var eventCount: Int { cluster.coverage.events }

  /// Whether playback has reached the end of the test's run.
  private var isAtEnd: Bool { !isManual && eventCount >= totalEvents }

  /// The violation in the current state, if any.
  private var currentViolation: Violation? { isAtEnd ? violation : playground.violation }

  // MARK: Commands

  /// Executes a line of user input and returns the resulting events and server states as text.
  mutating func execute(_ line: String) -> String {
    let words = line.split(separator: " ")
    if words.first == "to" {
      guard words.count == 2, let event = Int(words[1]), (1...totalEvents).contains(event) else {
        return "Choose an event from 1 to \(totalEvents)."
      }
      seek(to: event)
      return stateDescription()
    }
    let shownRecords = cluster.trace?.records.count ?? 0
    if words.isEmpty, !isManual, !isAtEnd {
      seek(to: eventCount + 1)
    } else if currentViolation?.moment != nil {
      // A violation has a `moment` if a particular event caused it.
      return
        "The run cannot continue after a rule violation. Go back first, for example with `to "
        + "\(max(1, totalEvents - 1))`."
    } else {
      guard let command = playgroundCommand(for: line), playground.execute(command) > 0 else {
        return "That command is unknown, or not possible in the current state."
      }
      isManual = true
    }
    return stateDescription(after: shownRecords)
  }

  /// Reruns the test up to the given event.
  private mutating func seek(to event: Int) {
    playground = Playground(from: scenario.record(of: run, until: event).cluster, abilities: customCommands)
    isManual = false
    branchPoint = event
  }

  /// Parses a key or a typed line into a command. An empty line runs the next event.
  private func playgroundCommand(for line: String) -> PlaygroundCommand? {
    if let key = Key(typed: line) { return key.playgroundCommand(in: cluster, proposing: "x") }
    return line.isEmpty ? .step : PlaygroundCommand(line)
  }

  // MARK: Output

  /// Describes the events after the first `shownRecords` trace records, the state of the servers, and any violation.
  private func stateDescription(after shownRecords: Int = 0) -> String {
    let columns = SuiteOptions.current.columns
    let chart = cluster.trace?.chart(last: shownRecords == 0 ? 8 : 24, after: shownRecords, columns: columns) ?? ""
    let servers = ServerTable(of: cluster, columns: columns).lines.map(\.text).joined(separator: "\n")
    let violationText = currentViolation.map { $0.title + "\n" + $0.explanation.wrapped }
    return [chart, servers, violationText].compactMap(\.self).joined(separator: "\n\n")
  }

  /// The input prompt, which shows how far the run has progressed.
  var prompt: String { progressText + "> " }

  private var progressText: String {
    "\(cluster.now) ms, \(isManual ? "manual control" : "event \(eventCount) of \(totalEvents)")"
  }

  /// The help text and the current state.
  private var introduction: String {
    """
    \(scenario.test) with \(run.servers == 1 ? "1 server" : "\(run.servers) servers") and seed \(run.seed).

      Return     play the next event
      to 40      go back or forward to event 40 of the test's run
    \(Key.help)
      q          quit

    You can also type any command listed in Notes/reference/pages.md, such as `deliver S1 S2` or `fire S3 election`.

    \(stateDescription())
    """
  }

  // MARK: Playing

  /// Starts the full-screen player. Falls back to typed commands if there is no terminal or the user requests them.
  mutating func play() {
    guard RawTerminal.isAvailable else { return executeLines() }
    let hasColours = ProcessInfo.processInfo.environment["NO_COLOR", default: ""].isEmpty
    var player = Player(self, at: Pace(isPaused: true), hasColours: hasColours)
    _ = try? player.play()
    self = player.content
    if isFinished { executeLines() }
  }

  /// Executes commands from standard input until the input ends or the user types `q`.
  private mutating func executeLines() {
    print(introduction)
    while true {
      print("\n" + prompt, terminator: "")
      fflush(nil)
      guard let line = readLine(), line != "q" else { break }
      if isatty(0) == 0 { print(line) }
      print(Watchdog.shared.watch(scenario.test) { execute(line) })
    }
    print("")
  }
}

extension RunPlayer: Playable {
  /// Advances playback. The test's run stops at its last event, and a user-controlled run stops at a violation.
  mutating func play(for duration: Duration) {
    guard duration > .zero, !isAtEnd, currentViolation == nil else { return }
    pendingTime += duration
    let start = cluster.now
    let end = start + max(.zero, pendingTime)
    if isManual {
      executeQuietly("run \(Int(pendingTime / .milliseconds(1)))")
    } else {
      // Each seek reruns the test from the start, so the step size doubles to limit the number of reruns.
      let firstEvent = branchPoint
      while cluster.now < end, branchPoint < totalEvents {
        seek(to: min(totalEvents, branchPoint + max(1, branchPoint - firstEvent)))
      }
    }
    pendingTime -= cluster.now.duration(since: start)
  }

  mutating func press(_ key: Key) {
    pendingTime = .zero
    switch key {
    case .step: executeQuietly("")
    case .back: seek(to: isManual ? branchPoint : max(1, branchPoint - 1))
    // This key skips a scene in the demo. Here it jumps to the end of the run, or from there to the start.
    case .nextScene: seek(to: isAtEnd ? 1 : totalEvents)
    case .server(let number): executeQuietly("\(number)")
    case .partition: executeQuietly("c")
    case .pauseLeader: executeQuietly("w")
    case .propose: executeQuietly("p")
    case .commandPrompt: isFinished = true
    case .pause, .faster, .slower, .quit: break
    }
  }

  /// Executes a command and discards the output of the code under test, which would corrupt the display.
  private mutating func executeQuietly(_ line: String) {
    _ = OutputCapture.discard { Watchdog.shared.watch(scenario.test) { execute(line) } }
  }

  /// Lays out the screen from top to bottom: the servers, the latest events, any violation, and the key bindings.
  func render(at pace: Pace, in size: Size) -> [Line] {
    func lines(_ text: String) -> [Line] { text.split(separator: "\n").map { Line(String($0)) } }
    let title = Line(" \(scenario.test): \(progressText), \(pace.isPaused ? "paused" : "speed \(pace.speed)")", .bold)
    let top = [title] + ServerTable(of: cluster, columns: size.columns).lines + [Line()]
    let violationLines = currentViolation.map { [Line(), Line($0.title, .bad)] + lines($0.explanation.wrapped) } ?? []
    let bottom = violationLines + keys(at: pace)
    let chartHeight = max(1, size.lines - top.count - bottom.count)
    // The player uses two columns for an arrow.
    let chart = lines(cluster.trace?.chart(last: chartHeight, columns: size.columns - 2) ?? "")
    let events = chart.prefix(1) + chart.dropFirst().suffix(chartHeight - 1)
    let screen = top + events + Array(repeating: Line(), count: chartHeight - events.count) + bottom
    return screen.suffix(size.lines).map { $0.truncated(to: size.columns) }
  }

  private func keys(at pace: Pace) -> [Line] {
    let playbackKeys = [
      ("space", pace.isPaused ? "play" : "pause"), ("n", "step"), ("b", "back"), ("+-", "speed"),
      ("s", isAtEnd ? "first event" : "last event"), ("q", "quit"),
    ]
    let faultKeys = [
      ("1-\(min(9, run.servers))", "crash"), ("c", cluster.isPartitioned ? "heal" : "cut"), ("w", "stall"),
      ("p", "send"), (":", "command"),
    ]
    return [Line(keys: playbackKeys), Line(keys: faultKeys)]
  }
}
