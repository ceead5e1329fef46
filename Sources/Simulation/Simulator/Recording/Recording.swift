import Vocabulary

/// A run as data, for a page that shows it: a line of JSON for everything that happens, and for every state that a
/// server reaches.
///
/// `is` says what a line is about, `by` which server or client, and `at` when it happened, in nanoseconds of simulated
/// time; a line without `at` or `by` has those of the line before. A line about a server's state has only what has
/// changed. `Notes/reference/pages.md` lists all lines.
public struct Recording: Sendable {
  /// Is called with every line as it is written, with that of an event before the event is handled.
  private let write: @Sendable ([UInt8]) -> Void
  /// The number of the message that arrives, until its receiver handles it. A message that a script made up has none.
  var arriving: Int?
  private var moment: Instant?
  /// The server or the client that the last line was about.
  private var actor: JSONLine.Actor?
  /// The words of the last message that was sent. The next one often has the same.
  private var lastWords = ""
  private var states: [RecordedState?]
  private var cutLinks: [Connection] = []

  private struct Connection: Hashable {
    let sender: ServerID
    let receiver: ServerID
  }

  /// A recording of a run of this many servers, which has just begun. `write` receives its lines, each of which ends
  /// with a line feed.
  public init(servers count: Int, write: @escaping @Sendable ([UInt8]) -> Void) {
    self.write = write
    states = Array(repeating: nil, count: count)
    write(JSONLine("run").with("format", 1).with("servers", count).finished())
  }

  /// Writes what a person can ask of the servers besides, a verb each.
  public func add(orders: [String]) {
    write(JSONLine("orders").with("verbs") { line in for verb in orders { line.string(verb) } }.finished())
  }

  /// Writes that the run broke a rule.
  ///
  /// - Parameters:
  ///   - drawing: shows it in lines of text.
  ///   - moment: that of the event that broke the rule; nil if the run as a whole did.
  public func fail(
    property: String, section: String, explanation: String, drawing: String? = nil, causedAt moment: Instant? = nil
  ) {
    var line = JSONLine("violation").with("property", property).with("section", section).with("text", explanation)
    if let drawing { line = line.with("drawing", drawing) }
    if let moment { line = line.with("cause", moment.nanoseconds) }
    write(line.finished())
  }

  /// Writes what happened, unless the state that follows says the same. Its words are those of the chart.
  mutating func add(_ happening: Trace.Happening, at time: Instant, in chart: Chart) {
    if case .crashed(let id) = happening { states[id.position] = nil }
    if let (line, words) = happening.sending {
      add(words == lastWords ? line : line.with("text", words), at: time)
      lastWords = words
    } else if let line = happening.line(arriving: arriving, in: chart) {
      add(line, at: time)
    }
    arriving = nil
  }

  /// Writes what has changed of a server.
  mutating func add(_ view: ServerView, entries: [Entry], of id: ServerID) {
    let state = RecordedState(view: view, entries: entries)
    guard let line = state.line(for: id, since: states[id.position]) else { return }
    states[id.position] = state
    add(line)
  }

  /// Writes which links between servers are cut, if others are than before.
  mutating func add(_ network: Network, of servers: ServerSet) {
    let cut = servers.flatMap { sender in
      servers.filter { $0 != sender && network[sender, $0].isCut }.map { Connection(sender: sender, receiver: $0) }
    }
    guard cut != cutLinks else { return }
    cutLinks = cut
    add(
      JSONLine("links").with("cut") { line in
        for link in cut {
          line.list {
            $0.name(.server(link.sender))
            $0.name(.server(link.receiver))
          }
        }
      })
  }

  private mutating func add(_ line: consuming JSONLine, at time: Instant) {
    add(time == moment ? line : line.with("at", time.nanoseconds))
    moment = time
  }

  private mutating func add(_ line: consuming JSONLine) {
    let last = actor
    actor = line.actor ?? actor
    write(line.finished(after: last))
  }
}
