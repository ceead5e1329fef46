import Vocabulary

/// The state of a peer's server in one group, as needed for a reset or a quarantine.
struct PeerReport: Equatable {
  var term: Term
  var last: LogPosition
  /// The last entry that the peer knows to be committed.
  var committed: LogPosition
  var configuration: Configuration
  var configurationIndex = Index.zero
  /// The leader from which the peer has heard within an election timeout. A leader reports itself.
  var activeLeader: ServerID?
}

extension PeerReport {
  /// Parses the reply to `RAFT STATUS`.
  init?(status text: String) {
    let fields = StatusFields(text)
    func number(_ name: Substring) -> UInt64? { UInt64(fields[name]) }
    guard let term = number("term"), let lastTerm = number("last_term"), let lastIndex = number("last_index"),
      let committedTerm = number("known_commit_term"), let committedIndex = number("known_commit_index"),
      let configurationIndex = number("configuration_index"), !fields["configuration"].isEmpty
    else { return nil }
    let hasLeader = fields["role"] == "leader" || fields["timers"].contains("stickiness")
    self.init(
      term: Term(term), last: LogPosition(term: Term(lastTerm), index: Index(lastIndex)),
      committed: LogPosition(term: Term(committedTerm), index: Index(committedIndex)),
      configuration: fields.votingConfiguration, configurationIndex: Index(configurationIndex),
      activeLeader: hasLeader ? fields.servers("leader").min() : nil)
  }
}

/// Polls the connected peers for their reports. It accepts only replies to its own requests, so no report is older
/// than the survey.
struct PeerSurvey {
  /// The client ID under which the requests are sent.
  let clientID: ClientID
  var reports: [ServerID: PeerReport] = [:]
  private(set) var nextPoll: MonotonicInstant
  private var asked: ServerSet = []

  private static let interval = Duration.seconds(1)

  init(_ clientID: ClientID, at now: MonotonicInstant) {
    self.clientID = clientID
    nextPoll = now
  }

  /// Returns the connected peers that have not been asked in the current interval, and marks them as asked.
  mutating func takeDue(among connected: ServerSet, at now: MonotonicInstant) -> ServerSet {
    if nextPoll <= now {
      asked = []
      nextPoll = now + Self.interval
    }
    defer { asked.formUnion(connected) }
    return connected.subtracting(asked)
  }
}
