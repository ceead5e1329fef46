import Checkers
import Foundation
import Playground
import ServerTable
import Simulator
import SuiteProtocol
import TerminalPlayer
import Vocabulary

/// Shows a run of a test to a person, event after event. After any of them the person can take over: a cluster is a
/// value, and goes on from there with other events than the test's.
struct RunPlayer<Server: RaftServer> {
  /// What the run breaks, if it breaks anything.
  let violation: Violation?
  private let scenario: Scenario<Server>
  private let run: Run
  private let abilities: [Ability<Server>]
  /// How many events the test's run has.
  private let length: Int
  private var playground: Playground<Server>
  /// Whether the person has taken over.
  private var isOwn = false
  /// The latest event of the test's run that was shown.
  private var branch: Int
  /// The simulated time that has passed in the player, and not yet in the cluster.
  private var owed = Duration.zero
  /// Whether the person wants to type orders.
  private(set) var isOver = false

  /// A player that stands right before the last event of a run that fails, or after the first one of a run that passes.
  init(_ scenario: Scenario<Server>, _ run: Run, abilities: [Ability<Server>]) {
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

  /// Whether the test's run is at its end.
  private var isAtEnd: Bool { !isOwn && place >= length }

  /// What is broken now, if anything is.
  private var broken: Violation? { isAtEnd ? violation : playground.violation }

  // MARK: Orders

  /// Does what the person has typed, and returns what happened then, and how the servers are.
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
      guard let order = order(for: line), playground.execute(order) > 0 else {
        return "That command is unknown, or not possible in the current state."
      }
      isOwn = true
    }
    return picture(after: known)
  }

  /// Plays the test's run again, up to an event.
  private mutating func go(to event: Int) {
    playground = Playground(from: scenario.record(of: run, until: event).cluster, abilities: abilities)
    (isOwn, branch) = (false, event)
  }

  /// The order for a key or a typed line. An empty line plays the next event.
  private func order(for line: String) -> PlaygroundCommand? {
    if let key = Key(typed: line) { return key.order(in: cluster, proposing: "x") }
    return line.isEmpty ? .step : PlaygroundCommand(line)
  }

  // MARK: Words

  /// What has happened since the trace had so many records; how the servers are; and which rule is broken, if one is.
  private func picture(after known: Int = 0) -> String {
    let columns = SuiteOptions.current.columns
    let chart = cluster.trace?.chart(last: known == 0 ? 8 : 24, after: known, columns: columns) ?? ""
    let servers = ServerTable(of: cluster, columns: columns).lines.map(\.text).joined(separator: "\n")
    let verdict = broken.map { violation in
      let property = "\(violation.property.name) (\(violation.property.section))"
      return [property + "\n" + violation.explanation.wrapped, "Where to look: \(violation.advice)".wrapped]
    }
    return ([chart, servers] + (verdict ?? [])).joined(separator: "\n\n")
  }

  /// Where the person is.
  var prompt: String { whereabouts + "> " }

  private var whereabouts: String { "\(cluster.now) ms, \(isOwn ? "manual control" : "event \(place) of \(length)")" }

  /// What the person can do.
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

  /// Plays in the demo's player. Without a terminal, or when the person asks for it, orders are typed.
  mutating func play() {
    guard RawTerminal.isThere else { return obeyLines() }
    let hasColours = ProcessInfo.processInfo.environment["NO_COLOR", default: ""].isEmpty
    var player = Player(self, at: Pace(isPaused: true), hasColours: hasColours)
    _ = try? player.play()
    self = player.show
    if isOver { obeyLines() }
  }

  /// Obeys the lines of the process's input, until there are no more, or until `q`.
  private mutating func obeyLines() {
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
  /// The test's run stops at its end, and the person's own at a broken rule.
  mutating func play(for duration: Duration) {
    guard duration > .zero, !isAtEnd, broken == nil else { return }
    owed += duration
    let (start, end) = (cluster.now, cluster.now + max(.zero, owed))
    if isOwn {
      obeyQuietly("run \(Int(owed / .milliseconds(1)))")
    } else {
      // Each step plays the run from its beginning, so the steps grow.
      let first = branch
      while cluster.now < end, branch < length { go(to: min(length, branch + max(1, branch - first))) }
    }
    owed -= cluster.now.duration(since: start)
  }

  mutating func press(_ key: Key) {
    owed = .zero
    switch key {
    case .step: obeyQuietly("")
    case .back: go(to: isOwn ? branch : max(1, branch - 1))
    case .nextScene: go(to: isAtEnd ? 1 : length)
    case .server(let number): obeyQuietly("\(number)")
    case .cut: obeyQuietly("c")
    case .stall: obeyQuietly("w")
    case .propose: obeyQuietly("p")
    case .orders: isOver = true
    case .pause, .faster, .slower, .end: break
    }
  }

  /// What the code under test prints would spoil the picture.
  private mutating func obeyQuietly(_ line: String) {
    _ = Printout.discard { Watchdog.shared.watch(scenario.test) { execute(line) } }
  }

  /// From top to bottom: the servers, the latest events, the rule that is broken, and the keys.
  func picture(at pace: Pace, in size: Size) -> [Line] {
    func lines(_ text: String) -> [Line] { text.split(separator: "\n").map { Line(String($0)) } }
    let title = Line(" \(scenario.test): \(whereabouts), \(pace.isPaused ? "paused" : "speed \(pace.speed)")", .strong)
    let top = [title] + ServerTable(of: cluster, columns: size.columns).lines + [Line()]
    let verdict = broken.map { [Line(), Line($0.property.name, .bad)] + lines($0.explanation.wrapped) } ?? []
    let bottom = verdict + keys(at: pace)
    let room = max(1, size.lines - top.count - bottom.count)
    // The player writes an arrow in two characters.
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
      ("1-\(min(9, run.servers))", "crash"), ("c", cluster.isPartitioned ? "heal" : "cut"), ("w", "halt"),
      ("p", "write"), (":", "command"),
    ]
    return [Line(keys: moves), Line(keys: faults)]
  }
}
