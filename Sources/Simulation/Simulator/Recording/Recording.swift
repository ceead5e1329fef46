import Vocabulary

/// Records a run as JSON Lines for the browser viewer, with one line per event, effect and state change.
///
/// In each line, `is` is the kind of record, `by` is the server or client, and `at` is the simulated time in
/// nanoseconds. If `at` or `by` is missing, it is the same as in the previous line. A state line contains only the
/// fields that changed. `Notes/development/recording-format.md` documents the format.
public struct Recording: Sendable {
  /// Called with each line as it is written. An event's line is written before the event is handled.
  let write: @Sendable ([UInt8]) -> Void
  /// The number of the message being delivered. Nil for a message that a test constructed.
  var arriving: Int?
  /// Set it to record which code each event executes.
  package var counters: CounterReadings?
  private var lastTime: Instant?
  /// The subject of the previous line.
  private var actor: JSONLine.Actor?
  /// The description and the data of the last sent message. They are omitted from the next line if they are the same.
  private var lastSent: (text: String, data: RecordData)?
  private var states: [RecordedState?]
  private var marks: [[Presentation.Mark]?]
  private var cutLinks: [[String]] = []

  /// Starts a recording of a cluster of `count` servers. `write` receives each line, including its trailing newline.
  public init(servers count: Int, write: @escaping @Sendable ([UInt8]) -> Void) {
    self.write = write
    states = Array(repeating: nil, count: count)
    marks = Array(repeating: nil, count: count)
    write(JSONLine("run").with("format", 1).with("servers", count).with("structured", true).finished())
  }

  /// Records the verbs of the additional playground commands that these servers support.
  public func add(orders: [String]) {
    write(JSONLine("orders").with("verbs") { line in for verb in orders { line.string(verb) } }.finished())
  }

  /// Records a rule violation.
  ///
  /// - Parameters:
  ///   - drawing: a text diagram of the violation.
  ///   - moment: the time of the offending event, or nil if no single event caused the violation.
  public func fail(
    property: String, section: String, explanation: String, drawing: String? = nil, causedAt moment: Instant? = nil
  ) {
    fail(
      property: property, section: section, category: nil, explanation: explanation, drawing: drawing, causedAt: moment)
  }

  /// Records a violation together with the category of the check that failed.
  package func fail(
    property: String, section: String, category: String?, explanation: String, drawing: String?,
    calls: [TimelineCall] = [], causedAt moment: Instant?
  ) {
    var line = JSONLine("violation").with("property", property).with("section", section).with("text", explanation)
    if let category { line = line.with("category", category) }
    if let drawing { line = line.with("drawing", drawing) }
    if !calls.isEmpty { line = line.with("calls") { for call in calls { $0.object(call.fields) } } }
    if let moment { line = line.with("cause", moment.nanoseconds) }
    write(line.finished())
  }

  /// Records the two moments of a run that did harm. They are 1-based positions among all recorded events.
  ///
  /// - Parameter explanation: what went wrong in the first.
  package func mark(first: Int, harm: Int, explanation: String) {
    write(JSONLine("moments").with("first", first).with("harm", harm).with("text", explanation).finished())
  }

  /// Records a comment that is part of no trace.
  package func add(note: String) { write(JSONLine("note").with("text", note).finished()) }

  /// Records an event or effect, using the chart's description. Records that the next state line implies are skipped.
  ///
  /// - Parameter noteData: the data of a note, which the activity has only as text.
  mutating func add(
    _ activity: Trace.Activity, label: Trace.Label?, noteData: RecordData?, at time: Instant, in chart: Chart
  ) {
    if case .crashed(let id) = activity {
      states[id.position] = nil
      marks[id.position] = nil
    }
    if let (line, text, data) = activity.sending(chart.wording) {
      let isRepeated = lastSent?.text == text && lastSent?.data == data
      add(isRepeated ? line : line.with("text", text).with(data), at: time)
      lastSent = (text, data)
    } else if var line = activity.line(arriving: arriving, in: chart) {
      if let label { line = line.with("remark", label.description) }
      // The data of a numbered message is in the line that sent it.
      let data = noteData ?? (arriving != nil && activity.isReceipt ? nil : RecordData(activity, chart.wording))
      add(line.with(data), at: time)
    }
    arriving = nil
  }

  /// Records what the handler that has just returned executed, if that is wanted and has not been recorded yet.
  mutating func addCounters() {
    if let line = counters?.endHandler() { add(line) }
  }

  /// Records the changes to a server's state.
  mutating func add(_ state: RecordedState, of id: ServerID, _ presentation: Presentation?) {
    guard let line = state.line(for: id, since: states[id.position], presentation) else { return }
    states[id.position] = state
    add(line)
  }

  /// Records a server's marks, if they have changed.
  mutating func add(_ current: [Presentation.Mark], of id: ServerID) {
    guard current != marks[id.position] else { return }
    marks[id.position] = current
    add(JSONLine("marks", by: id).with("marks") { for mark in current { $0.add(mark) } })
  }

  /// Records the cut links between servers, and from clients to servers, if they have changed.
  mutating func add(_ network: Network, of servers: ServerSet) {
    let serverLinks = servers.flatMap { sender in
      servers.filter { $0 != sender && network[sender, $0].isCut }.map { ["\(sender)", "\($0)"] }
    }
    let clientLinks = (0..<network.linkIndex.clients).map { ClientID($0 + 1) }.flatMap { client in
      servers.filter { network[requestsOf: client, to: $0].isCut }.map { ["\(client)", "\($0)"] }
    }
    guard serverLinks + clientLinks != cutLinks else { return }
    cutLinks = serverLinks + clientLinks
    let line = JSONLine("links").with("cut", serverLinks)
    add(clientLinks.isEmpty ? line : line.with("clientsCut", clientLinks))
  }

  private mutating func add(_ line: consuming JSONLine, at time: Instant) {
    add(time == lastTime ? line : line.with("at", time.nanoseconds))
    lastTime = time
  }

  private mutating func add(_ line: consuming JSONLine) {
    let last = actor
    actor = line.actor ?? actor
    write(line.finished(after: last))
  }
}
