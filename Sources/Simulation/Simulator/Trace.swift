import Vocabulary

/// Every event and effect of a run, in order.
///
/// A simulation keeps a trace only if it is given one: a run without a trace does not pay for it.
public struct Trace: Sendable {
  /// Why a message does not arrive.
  public enum Loss: Hashable, Sendable {
    /// The link is cut.
    case linkIsCut
    /// The link loses some messages, and this was one.
    case linkIsLossy
    /// The receiver does not run.
    case receiverIsDown
    /// The script says so.
    case dropped
  }

  /// Something that happened.
  public enum Happening: Hashable, Sendable {
    /// A server is about to handle an event.
    case met(Step.Event, ServerID)
    /// A server is about to handle a timer that the script makes run out.
    case fired(Timer, ServerID)
    /// A server's term, vote or role has changed.
    case became(ServerView, ServerID)
    /// A server answered a proposal.
    case answered(Proposal, ServerID)
    /// A server answered its state machine, which had returned a snapshot.
    case compacted(Compaction, ServerID)
    /// A server answered an administrator.
    case changed(ChangeAnswer, ServerID)
    /// A server reported the outcome of a membership change.
    case announced(ChangeOutcome, ServerID)
    /// A message was sent.
    case sent(Envelope)
    /// A message will not arrive.
    case lost(Envelope, Loss)
    /// A timer was started.
    case started(Timer, ServerID, until: Instant)
    /// A timer was stopped.
    case stopped(Timer, ServerID)
    /// A server wrote to its disk.
    case wrote(DiskWrite, ServerID)
    /// A server made its writes durable.
    case synced(ServerID)
    /// An entry was handed to the state machine.
    case applied(Entry, Index, ServerID)
    /// A snapshot went to the state machine.
    case restored(SnapshotMetadata, ServerID)
    /// A server crashed.
    case crashed(ServerID)
    /// A server is paused.
    case paused(ServerID)
    /// A client is about to handle a user's call.
    case called([UInt8], ClientID)
    /// A client is about to handle a server's response.
    case responded(Response, ServerID, ClientID)
    /// A client is about to handle the timeout of its retry timer.
    case retried(ClientID)
    /// A client reported the outcome of a call to its user.
    case reported(CallOutcome, ClientID)
    /// A request or a response was sent.
    case clientMessageSent(ClientEnvelope)
    /// A request or a response will not arrive.
    case clientMessageLost(ClientEnvelope, Loss)
    /// A client's retry timer was started.
    case retryStarted(ClientID, until: Instant)
    /// A client's retry timer was stopped.
    case retryStopped(ClientID)
    /// A remark.
    case noted(String)
  }

  /// Something that happened, and when.
  public struct Record: Hashable, Sendable {
    /// When.
    public let time: Instant
    /// What.
    public let happening: Happening
  }

  /// What happened, the latest last.
  public private(set) var records: [Record] = []
  /// A hash of the whole trace: two runs that differ anywhere differ in it.
  public private(set) var digest = Digest()
  /// Is called with every line as it is written, with an event before it is handled.
  public var echo: (@Sendable (String) -> Void)?
  /// The run as data, if it is recorded.
  public var recording: Recording?
  private let isOnlyRecorded: Bool
  private(set) var chart: Chart

  /// The trace of a run of this many servers.
  public init(servers count: Int) {
    chart = Chart(servers: count)
    isOnlyRecorded = false
  }

  /// A trace that passes everything on to a recording, and keeps nothing: a run may be played for hours.
  public init(_ recording: Recording, servers count: Int) {
    chart = Chart(servers: count)
    self.recording = recording
    isOnlyRecorded = true
  }

  /// There are this many clients from now on.
  mutating func setClients(_ count: Int) { chart.clients = count }

  /// The line with the servers' names, which stands above all others.
  public var header: String { chart.header }

  mutating func add(_ happening: Happening, at time: Instant) {
    recording?.add(happening, at: time, in: chart)
    guard !isOnlyRecorded else { return }
    let record = Record(time: time, happening: happening)
    records.append(record)
    let line = chart.line(for: record)
    digest.add(line)
    echo?(line)
  }
}

extension Trace.Happening {
  /// Whether it is about a heartbeat, or the reply to one.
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

/// A hash of text that is the same in every process and on every machine (FNV-1a).
public struct Digest: Hashable, Sendable, CustomStringConvertible {
  private var state: UInt64 = 0xCBF2_9CE4_8422_2325

  /// The digest of nothing.
  public init() {}

  /// The digest as a number.
  public var number: UInt64 { state }

  /// Goes on with a line.
  public mutating func add(_ line: String) {
    for byte in line.utf8 { state = (state ^ UInt64(byte)) &* 0x0000_0100_0000_01B3 }
    state = (state ^ 0x0A) &* 0x0000_0100_0000_01B3
  }

  /// Sixteen hexadecimal digits.
  public var description: String {
    let digits = String(state, radix: 16)
    return String(repeating: "0", count: 16 - digits.count) + digits
  }
}
