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
  /// Parses the reply to `RAFT STATUS`. Every release of this protocol version answers that command, so a report is
  /// also available during a rolling upgrade. Release 1179732d gives the position of a committed entry only for its
  /// snapshot.
  init?(status text: String) {
    let lines = text.split(whereSeparator: \.isNewline).map { $0.split(separator: ":", maxSplits: 1) }
    let fields = Dictionary(lines.filter { $0.count == 2 }.map { ($0[0], $0[1]) }) { first, _ in first }
    func number(_ name: Substring) -> UInt64? { fields[name].flatMap { UInt64($0) } }
    func servers(in text: Substring) -> ServerSet {
      ServerSet(text.split { !$0.isNumber }.compactMap { Int($0).flatMap(ServerID.init(exactly:)) })
    }
    guard let term = number("term"), let lastTerm = number("last_term"), let lastIndex = number("last_index"),
      let committedTerm = number("known_commit_term") ?? number("snapshot_term"),
      let committedIndex = number("known_commit_index") ?? number("snapshot_index"),
      let configurationIndex = number("configuration_index"),
      let voters = fields["configuration"]?.prefix(upTo: ", learners")
    else { return nil }
    let hasLeader = fields["role"] == "leader" || fields["timers"]?.contains("stickiness") == true
    self.init(
      term: Term(term), last: LogPosition(term: Term(lastTerm), index: Index(lastIndex)),
      committed: LogPosition(term: Term(committedTerm), index: Index(committedIndex)),
      configuration: Configuration(groups: voters.split(separator: "}").map(servers)),
      configurationIndex: Index(configurationIndex),
      activeLeader: hasLeader ? fields["leader"].flatMap { servers(in: $0).min() } : nil)
  }
}

extension Substring {
  fileprivate func prefix(upTo separator: String) -> Substring {
    self[..<(firstRange(of: separator)?.lowerBound ?? endIndex)]
  }
}

/// Polls the connected peers for their reports. It accepts only replies to its own requests, so no report is older
/// than the survey.
struct PeerSurvey {
  /// The client ID under which the requests are sent.
  let name: ClientID
  var reports: [ServerID: PeerReport] = [:]
  private(set) var nextPoll: MonotonicInstant
  private var asked: ServerSet = []

  private static let interval = Duration.seconds(1)

  init(_ name: ClientID, at now: MonotonicInstant) { (self.name, nextPoll) = (name, now) }

  /// Returns the connected peers that have not been asked in the current interval, and marks them as asked.
  mutating func takeDue(among connected: ServerSet, at now: MonotonicInstant) -> ServerSet {
    if nextPoll <= now { (asked, nextPoll) = ([], now + Self.interval) }
    defer { asked.formUnion(connected) }
    return connected.subtracting(asked)
  }
}
