import Vocabulary

/// Every event and effect of a run, in order.
///
/// Tracing is optional, and a run without a trace has no tracing overhead.
public struct Trace: Sendable {
  /// The reason why a message was lost.
  public enum Loss: Hashable, Sendable {
    /// The link is cut.
    case linkIsCut
    /// The link lost the message at random.
    case linkIsLossy
    /// The receiver is down.
    case receiverIsDown
    /// The test dropped the message.
    case dropped
  }

  /// An event or effect in a trace.
  public enum Activity: Hashable, Sendable {
    /// A server is about to handle an event.
    case met(Step.Event, ServerID)
    /// A server is about to handle a timer that the test forced to expire.
    case fired(Timer, ServerID)
    /// A server's term, vote or role changed.
    case became(ServerView, ServerID)
    /// A server replied to a proposal.
    case answered(Proposal, ServerID)
    /// A server returned the outcome of a compaction.
    case compacted(Compaction, ServerID)
    /// A server replied to an administrator.
    case changed(ChangeAnswer, ServerID)
    /// A server reported the outcome of a membership change.
    case announced(ChangeOutcome, ServerID)
    /// A message was sent.
    case sent(Envelope)
    /// A message was lost.
    case lost(Envelope, Loss)
    /// A timer was armed.
    case started(Timer, ServerID, until: Instant)
    /// A timer was canceled.
    case stopped(Timer, ServerID)
    /// A server wrote to its disk.
    case wrote(DiskWrite, ServerID)
    /// A server made its writes durable.
    case synced(ServerID)
    /// An entry was passed to the state machine.
    case applied(Entry, Index, ServerID)
    /// A snapshot was passed to the state machine.
    case restored(SnapshotMetadata, ServerID)
    /// A server crashed.
    case crashed(ServerID)
    /// A server was paused.
    case paused(ServerID)
    /// A client is about to handle a user's call.
    case called([UInt8], ClientID)
    /// A client is about to handle a server's response.
    case responded(Response, ServerID, ClientID)
    /// A client is about to handle the expiration of its retry timer.
    case retried(ClientID)
    /// A client reported the outcome of a call to its user.
    case reported(CallOutcome, ClientID)
    /// A request or a response was sent.
    case clientMessageSent(ClientEnvelope)
    /// A request or a response was lost.
    case clientMessageLost(ClientEnvelope, Loss)
    /// A client's retry timer was armed.
    case retryStarted(ClientID, until: Instant)
    /// A client's retry timer was canceled.
    case retryStopped(ClientID)
    /// A free-form note.
    case noted(String)
  }

  /// A timestamped event or effect.
  public struct Record: Hashable, Sendable {
    /// The simulated time.
    public let time: Instant
    /// The event or effect.
    public let activity: Activity
    package var label: Label?
    /// The label, or what became of an applied command, as a suffix for the description.
    var remark = ""
  }

  /// All records, oldest first.
  public private(set) var records: [Record] = []
  /// A hash of the whole trace, for checking that two runs are identical.
  public private(set) var digest = Digest()
  /// Called with each line as it is written. An event's line is written before the event is handled.
  public var echo: (@Sendable (String) -> Void)?
  /// The JSON recording of the run, if enabled.
  public var recording: Recording?
  /// Called before each record is added. It returns the lines that the code under test has printed since the last call,
  /// which the trace adds as notes.
  package var observer: (@Sendable (Activity?) -> [String])?
  /// Called with the header and all lines so far whenever the columns change. They replace what `echo` has received.
  package var redraw: (@Sendable ([String]) -> Void)?
  /// Called before each record is added, with its index and its description.
  package var listener: (@Sendable (Int, Record, String) -> Void)?
  /// Called when a server or a client has returned from an event.
  package var didHandle: (@Sendable () -> Void)?
  /// Called when a test's run has ended.
  package var didEnd: (@Sendable () -> Void)?
  /// Set it to label what a test did.
  package var labels: TestLabels?
  /// Set it to show whether each applied command was executed or skipped.
  package var replicas: ReplicaObserver?
  var recorder: ScheduleRecorder?
  private let discardsRecords: Bool
  private(set) var chart: Chart

  /// Creates an empty trace for a cluster of `count` servers.
  public init(servers count: Int) {
    chart = Chart(servers: count)
    discardsRecords = false
  }

  /// Creates a trace that forwards everything to a recording and stores nothing, so that a run can last for hours.
  public init(_ recording: Recording, servers count: Int) {
    chart = Chart(servers: count)
    self.recording = recording
    discardsRecords = true
  }

  /// Creates a trace that only builds the run's `schedule`.
  package init(schedulingServers count: Int) {
    chart = Chart(servers: count)
    recorder = ScheduleRecorder()
    discardsRecords = true
  }

  /// The commands of the run so far. It is empty unless the trace was created with `init(schedulingServers:)`.
  package var schedule: Schedule { recorder?.schedule ?? [] }

  /// The prefix of a note that contains a line of output from the code under test.
  static let printPrefix = "print: "

  /// Updates the number of clients in the chart.
  mutating func setClients(_ count: Int) {
    chart.clients = count
    redraw?([header] + records.map { chart.line(for: $0) })
  }

  /// Accounts for the effects that a service's server has just returned, before they are performed.
  mutating func observe(_ effects: [Effect], of id: ServerID, after event: Step.Event, serialize: () -> [UInt8]?) {
    // A resumption only repeats the effects of earlier events.
    guard event != .resumption, !discardsRecords else { return }
    let decoder = chart.wording.decoder
    replicas?.observe(effects, of: id, isBoot: event == .boot, decoder: decoder, serialize: serialize)
  }

  /// Sets how the following records are described.
  package mutating func use(_ wording: Wording, groups: [RaftGroup]) {
    chart.wording = wording
    recording?.add(wording, groups: groups)
  }

  /// Records a server's state after an event.
  mutating func add(_ state: RecordedState, of id: ServerID) {
    recording?.add(state, of: id, chart.wording.presentation)
  }

  /// The chart's header line, which contains the servers' names.
  public var header: String { chart.header }

  /// Records the number of the message that the next event delivers.
  mutating func willDeliver(_ number: Int) {
    recording?.arriving = number
    recorder?.arriving = number
    labels?.arriving = number
  }

  mutating func add(_ activity: Activity, noteData: RecordData? = nil, at time: Instant) {
    addOutput(before: activity)
    recorder?.add(activity, at: time)
    append(activity, noteData: noteData, at: time)
    if activity.startsHandler { recording?.counters?.beginHandler() }
  }

  /// Adds what the code under test has printed since the last record. `next` is nil at the end of the run.
  package mutating func addOutput(before next: Activity?) {
    guard let lines = observer?(next), !lines.isEmpty else { return }
    let arriving = recording?.arriving
    for line in lines { append(.noted(Self.printPrefix + line), at: records.last?.time ?? .start) }
    recording?.arriving = arriving
  }

  private mutating func append(_ activity: Activity, noteData: RecordData? = nil, at time: Instant) {
    var record = Record(time: time, activity: activity, label: labels?.label(for: activity, at: time))
    // The description of a fired timer already has the label.
    if case .fired = activity {} else { record.remark = record.label?.description ?? "" }
    if case .applied(_, let index, let id) = activity, let outcome = replicas?.takeOutcome(at: index, of: id) {
      record.remark = " (\(outcome))"
    }
    listener?(records.count, record, text(for: activity) + record.remark)
    recording?.add(activity, label: record.label, noteData: noteData, at: time, in: chart)
    guard !discardsRecords else { return }
    records.append(record)
    let line = chart.line(for: record)
    digest.add(line)
    echo?(line)
  }

  /// Describes the next record. An applied entry does not repeat the request that its event has delivered.
  private func text(for activity: Activity) -> String {
    guard case .applied(let entry, let index, let id) = activity,
      case .met(.request(let request, _), _)? = records.last(where: { $0.activity.isEvent })?.activity,
      chart.wording.decoder.loggedRequest(entry) == Request(number: request.number, request.call)
    else { return chart.text(for: activity) + activity.configurations }
    return "\(id) applies it at \(entry.term).\(index)"
  }
}

extension Trace.Activity {
  /// Whether a server or client is about to handle an event, or a server crashes.
  package var isEvent: Bool {
    switch self {
    case .met, .fired, .called, .responded, .retried, .crashed: true
    default: false
    }
  }

  /// Whether the record describes a reaction to the latest event, other than a message or a timer.
  package var isEffect: Bool {
    switch self {
    case .became, .answered, .compacted, .changed, .announced, .applied, .restored, .wrote, .synced, .reported: true
    default: false
    }
  }

  /// The line of output, if the record is a note that contains one.
  package var printedLine: String? {
    guard case .noted(let description) = self, description.hasPrefix(Trace.printPrefix) else { return nil }
    return String(description.dropFirst(Trace.printPrefix.count))
  }

  /// Whether a server or a client runs right after this record.
  fileprivate var startsHandler: Bool { if case .crashed = self { false } else { isEvent } }

  /// Whether the record concerns a heartbeat or an AppendEntries reply.
  var isHeartbeat: Bool {
    switch self {
    case .met(.timer(.heartbeat), _), .met(.message(.appendEntriesReply, _), _): true
    case .met(.message(.appendEntries(let request), _), _): request.entries.isEmpty
    case .lost(let envelope, _):
      if case .appendEntries(let request) = envelope.message { request.entries.isEmpty } else { false }
    default: false
    }
  }
}

/// A hash of text that is stable across processes and machines (FNV-1a).
public struct Digest: Hashable, Sendable, CustomStringConvertible {
  private var state: UInt64 = 0xCBF2_9CE4_8422_2325

  /// Creates the digest of empty input.
  public init() {}

  /// The digest as a number.
  public var number: UInt64 { state }

  /// Adds a line to the digest.
  public mutating func add(_ line: String) {
    for byte in line.utf8 { state = (state ^ UInt64(byte)) &* 0x0000_0100_0000_01B3 }
    state = (state ^ 0x0A) &* 0x0000_0100_0000_01B3
  }

  /// The digest as 16 hexadecimal digits.
  public var description: String {
    let digits = String(state, radix: 16)
    return String(repeating: "0", count: 16 - digits.count) + digits
  }
}
