import Vocabulary

/// Keeps a server that started from a copied folder out of elections until it can safely take part.
///
/// The copy may predate votes and entries that the server acknowledged. Each of those involved a quorum, so another
/// member of that quorum still has it. The server first waits to hear from a member of every quorum that it belonged
/// to. It then votes only for candidates whose logs are at least as up to date as all of the reported logs.
struct Quarantine {
  /// The end of the most up-to-date reported log, or nil until enough peers have reported.
  private(set) var floor: LogPosition?
  /// The election timeout. During quarantine, an expired election timer is restarted without an election.
  let timeout: ClosedRange<Duration>

  init(timeout: ClosedRange<Duration>) { self.timeout = timeout }

  /// Whether the server may handle a message.
  func admits(_ message: Message) -> Bool {
    guard let floor else { return false }
    switch message {
    case .requestVote(let request), .requestVoteInTransfer(let request): return request.last >= floor
    case .preVote(let request): return request.last >= floor
    case .timeoutNow: return false
    default: return true
    }
  }

  /// Sets the floor if enough voters have reported their logs.
  ///
  /// - Returns: the highest reported term, if this call set the floor.
  mutating func setFloor(
    from reports: [ServerID: LogEnd], for server: ServerID, in configuration: Configuration
  ) -> Term? {
    let unheard = configuration.voters.subtracting(ServerSet(reports.keys)).subtracting([server])
    guard floor == nil, unheard.isEmpty || !configuration.hasQuorum(unheard.union([server])) else { return nil }
    floor = reports.values.map(\.last).max() ?? .origin
    return reports.values.map(\.term).max()
  }
}
