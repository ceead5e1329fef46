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
  private let abilities: [Ability<Server>]
  private let advice: (Violation) -> String
  /// The number of events in the test's run.
  private let length: Int
  private var playground: Playground<Server>
  /// Whether the user has taken control.
  private var isOwn = false
  /// The last event of the test's run that was shown.
  private var branch: Int
  /// The playback time that the cluster has yet to simulate.
  private var owed = Duration.zero
  /// Whether the user has switched from the full-screen player to typed commands.
  private(set) var isOver = false

  /// Creates a player positioned before the last event of a failing run, or after the first event of a passing run.
  init(
    _ scenario: Scenario<Server>, _ run: Run, abilities: [Ability<Server>],
    advice: @escaping (Violation) -> String = \.advice
  ) {
    self.advice = advice
    (self.scenario, self.run, self.abilities) = (scenario, run, abilities)
    let (cluster, violation) = scenario.record(of: run)
    self.violation = violation
    length = cluster.coverage.events
    branch = violation == nil ? 1 : max(1, length - 1)
    playground = Playground(from: scenario.record(of: run, until: branch).cluster, abilities: abilities)
  }

  var cluster: CheckedCluster<Server> { playground.cluster }

  /// The number of events so far.
  private var place: Int { cluster.coverage.events }

  /// Whether playback has reached the end of the test's run.
  private var isAtEnd: Bool { !isOwn && place >= length }

  /// The violation in the current state, if any.
  private var broken: Violation? { isAtEnd ? violation : playground.violation }

  // MARK: Commands

  /// Executes a line of user input and returns the resulting events and server states as text.
  mutating func execute(_ line: String) -> String {
    let words = line.split(separator: " ")
    if words.first == "to" {
      guard words.count == 2, let event = Int(words[1]), (1...length).contains(event) else {
        return "Choose an event from 1 to \(length)."
      }
      go(to: event)
      return picture()
    }
    let known = cluster.trace?.records.count ?? 0
    if words.isEmpty, !isOwn, !isAtEnd {
      go(to: place + 1)
    } else if broken?.moment != nil {
      return
        "The run cannot continue after a rule violation. Go back first, for example with `to \(max(1, length - 1))`."
    } else {
      guard let command = playgroundCommand(for: line), playground.execute(command) > 0 else {
        return "That command is unknown, or not possible in the current state."
      }
      isOwn = true
    }
    return picture(after: known)
  }

  /// Reruns the test up to the given event.
  private mutating func go(to event: Int) {
    playground = Playground(from: scenario.record(of: run, until: event).cluster, abilities: abilities)
    (isOwn, branch) = (false, event)
  }

  /// Parses a key or a typed line into a command. An empty line runs the next event.
  private func playgroundCommand(for line: String) -> PlaygroundCommand? {
    if let key = Key(typed: line) { return key.order(in: cluster, proposing: "x") }
    return line.isEmpty ? .step : PlaygroundCommand(line)
  }

  // MARK: Output

  /// Describes the events after the first `known` trace records, the state of the servers, and any violation.
  private func picture(after known: Int = 0) -> String {
    let columns = SuiteOptions.current.columns
    let chart = cluster.trace?.chart(last: known == 0 ? 8 : 24, after: known, columns: columns) ?? ""
    let servers = ServerTable(of: cluster, columns: columns).lines.map(\.text).joined(separator: "\n")
    let verdict = broken.map { violation in
      [violation.title + "\n" + violation.explanation.wrapped]
        + (advice(violation).isEmpty ? [] : ["Where to look: \(advice(violation))".wrapped])
    }
    return ([chart, servers] + (verdict ?? [])).joined(separator: "\n\n")
  }

  /// The input prompt, which shows the current position in the run.
  var prompt: String { whereabouts + "> " }

  private var whereabouts: String { "\(cluster.now) ms, \(isOwn ? "manual control" : "event \(place) of \(length)")" }

  /// The help text and the current state.
  private var introduction: String {
    """
    \(scenario.test) with \(run.servers == 1 ? "1 server" : "\(run.servers) servers") and seed \(run.seed).

      Return     play the next event
      to 40      go back or forward to event 40 of the test's run
    \(Key.help)
      q          quit

    You can also type any command listed in Notes/reference/pages.md, such as `deliver S1 S2` or `fire S3 election`.

    \(picture())
    """
  }

  // MARK: Playing

  /// Starts the full-screen player. Falls back to typed commands if there is no terminal or the user requests them.
  mutating func play() {
    guard RawTerminal.isThere else { return executeLines() }
    let hasColours = ProcessInfo.processInfo.environment["NO_COLOR", default: ""].isEmpty
    var player = Player(self, at: Pace(isPaused: true), hasColours: hasColours)
    _ = try? player.play()
    self = player.show
    if isOver { executeLines() }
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
    guard duration > .zero, !isAtEnd, broken == nil else { return }
    owed += duration
    let (start, end) = (cluster.now, cluster.now + max(.zero, owed))
    if isOwn {
      executeQuietly("run \(Int(owed / .milliseconds(1)))")
    } else {
      // Each seek reruns the test from the start, so the step size doubles to limit the number of reruns.
      let first = branch
      while cluster.now < end, branch < length { go(to: min(length, branch + max(1, branch - first))) }
    }
    owed -= cluster.now.duration(since: start)
  }

  mutating func press(_ key: Key) {
    owed = .zero
    switch key {
    case .step: executeQuietly("")
    case .back: go(to: isOwn ? branch : max(1, branch - 1))
    case .nextScene: go(to: isAtEnd ? 1 : length)
    case .server(let number): executeQuietly("\(number)")
    case .cut: executeQuietly("c")
    case .stall: executeQuietly("w")
    case .propose: executeQuietly("p")
    case .orders: isOver = true
    case .pause, .faster, .slower, .end: break
    }
  }

  /// Executes a command and discards the output of the code under test, which would corrupt the display.
  private mutating func executeQuietly(_ line: String) {
    _ = OutputCapture.discard { Watchdog.shared.watch(scenario.test) { execute(line) } }
  }

  /// Lays out the screen from top to bottom: the servers, the latest events, any violation, and the key bindings.
  func picture(at pace: Pace, in size: Size) -> [Line] {
    func lines(_ text: String) -> [Line] { text.split(separator: "\n").map { Line(String($0)) } }
    let title = Line(" \(scenario.test): \(whereabouts), \(pace.isPaused ? "paused" : "speed \(pace.speed)")", .strong)
    let top = [title] + ServerTable(of: cluster, columns: size.columns).lines + [Line()]
    let verdict = broken.map { [Line(), Line($0.title, .bad)] + lines($0.explanation.wrapped) } ?? []
    let bottom = verdict + keys(at: pace)
    let room = max(1, size.lines - top.count - bottom.count)
    // The player uses two columns for an arrow.
    let chart = lines(cluster.trace?.chart(last: room, columns: size.columns - 2) ?? "")
    let events = chart.prefix(1) + chart.dropFirst().suffix(room - 1)
    let all = top + events + Array(repeating: Line(), count: room - events.count) + bottom
    return all.suffix(size.lines).map { $0.cut(to: size.columns) }
  }

  private func keys(at pace: Pace) -> [Line] {
    let moves = [
      ("space", pace.isPaused ? "play" : "pause"), ("n", "step"), ("b", "back"), ("+-", "speed"),
      ("s", isAtEnd ? "first event" : "last event"), ("q", "quit"),
    ]
    let faults = [
      ("1-\(min(9, run.servers))", "crash"), ("c", cluster.isPartitioned ? "heal" : "cut"), ("w", "stall"),
      ("p", "send"), (":", "command"),
    ]
    return [Line(keys: moves), Line(keys: faults)]
  }
}
